---
# The release of docs/guides/first-check.md. The anti-affinity of web has a typo, so the gate warns.
apiVersion: v1
kind: List
items:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 2
      selector:
        matchLabels: {app: web}
      strategy:
        rollingUpdate: {maxSurge: 0, maxUnavailable: 1}
      template:
        metadata:
          labels: {app: web}
        spec:
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector:
                    matchLabels: {app: wbe}
          containers:
            - name: web
              image: nginx:1.29
              resources:
                requests: {cpu: 500m, memory: 256Mi}
                limits: {memory: 256Mi}
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: cache
    spec:
      replicas: 1
      selector:
        matchLabels: {app: cache}
      template:
        metadata:
          labels: {app: cache}
        spec:
          containers:
            - name: cache
              image: redis:8.2
              resources:
                requests: {cpu: "1", memory: 2Gi}
                limits: {cpu: "1", memory: 2Gi}
