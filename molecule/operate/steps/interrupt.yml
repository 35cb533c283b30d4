---
# A Job that an eviction would end, and a pod that can run only on the same node.
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: Namespace
    metadata: {name: interrupt}
  - apiVersion: batch/v1
    kind: Job
    metadata: {name: report, namespace: interrupt}
    spec:
      backoffLimit: 0
      template:
        spec:
          restartPolicy: Never
          terminationGracePeriodSeconds: 1
          nodeSelector: {kubernetes.io/hostname: node-1}
          containers: [{name: report, image: "quorum.invalid/web:1", imagePullPolicy: IfNotPresent}]
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: database, namespace: interrupt}
    spec:
      selector: {matchLabels: {app: database}}
      template:
        metadata: {labels: {app: database}}
        spec:
          terminationGracePeriodSeconds: 1
          nodeSelector: {kubernetes.io/hostname: node-1}
          containers: [{name: database, image: "quorum.invalid/web:1", imagePullPolicy: IfNotPresent}]
