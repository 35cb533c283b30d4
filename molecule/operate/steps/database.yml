---
# Kubernetes never replaces the pod of a StatefulSet while its node is only unreachable.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: database, namespace: default}
spec:
  selector: {matchLabels: {app: database}}
  template:
    metadata: {labels: {app: database}}
    spec:
      terminationGracePeriodSeconds: 1
      tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              preference: {matchFields: [{key: metadata.name, operator: In, values: ["{{ dead }}"]}]}
      containers: [{name: database, image: "quorum.invalid/web:1", imagePullPolicy: IfNotPresent}]
