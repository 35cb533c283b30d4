---
# A pod with a volume on a control plane node. The example's application has one on a worker node.
apiVersion: v1
kind: Namespace
metadata:
  name: ledger
  labels: {admission.quorum.kube/control-plane: allow}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: ledger, namespace: ledger}
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 1Mi}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ledger, namespace: ledger}
spec:
  selector:
    matchLabels: {app: ledger}
  template:
    metadata:
      labels: {app: ledger}
    spec:
      nodeSelector: {node-role.kubernetes.io/control-plane: ""}
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
      securityContext: {runAsUser: 70, runAsGroup: 70}
      terminationGracePeriodSeconds: 1
      containers:
        - name: ledger
          image: docker.io/library/busybox:1.37.0
          command: [sleep, infinity]
          volumeMounts:
            - {name: data, mountPath: /data}
      volumes:
        - name: data
          persistentVolumeClaim: {claimName: ledger}
