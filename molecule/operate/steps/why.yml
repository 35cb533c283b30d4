---
# No image of the lab uses much memory, so the first pod runs the host's tail on an endless line.
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: Namespace
    metadata: {name: why, labels: {pod-security.kubernetes.io/enforce: privileged}}
  - apiVersion: v1
    kind: Pod
    metadata: {name: hungry, namespace: why}
    spec:
      terminationGracePeriodSeconds: 0
      containers:
        - name: web
          image: quorum.invalid/web:1
          command: [/usr/bin/tail, /dev/zero]
          resources: {limits: {memory: 48Mi}}
          volumeMounts:
            - {name: usr, mountPath: /usr, readOnly: true}
            - {name: lib, mountPath: /lib, readOnly: true}
            - {name: lib64, mountPath: /lib64, readOnly: true}
      volumes:
        - {name: usr, hostPath: {path: /usr}}
        - {name: lib, hostPath: {path: /lib}}
        - {name: lib64, hostPath: {path: /lib64}}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: search, namespace: why}
    spec:
      selector: {matchLabels: {app: search}}
      template:
        metadata: {labels: {app: search}}
        spec:
          terminationGracePeriodSeconds: 0
          nodeSelector: {why-disk: sdd}
          containers: [{name: web, image: "quorum.invalid/web:1"}]
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, namespace: why}
    spec:
      replicas: 2
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - name: web
              image: quorum.invalid/web:1
              readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 1}
  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: web, namespace: why}
    spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
