# The Service of a validating webhook has no pods.
---
time: '2027-01-02T04:42:48Z'
objects:
  - {kind: Node, metadata: {name: node-1, labels: {kubernetes.io/hostname: node-1}}, status: {allocatable: {cpu: '2', memory: 22606564Ki, pods: '110'}}}
  - kind: Deployment
    metadata: {name: webhook, namespace: hooked}
    spec:
      replicas: 1
      selector: {matchLabels: {app: webhook}}
      template:
        metadata: {labels: {app: webhook}}
        spec: {nodeSelector: {kubernetes.io/hostname: node-1}, containers: [{name: app, image: 'quorum.invalid/web:1'}]}
    status:
      conditions:
        - type: ReplicaFailure
          status: 'True'
          reason: FailedCreate
          message: 'Internal error occurred: failed calling webhook "pods.policy.example.com": failed to call webhook:
            Post "https://policy.apps.svc:443/?timeout=2s": dial tcp 10.96.124.153:443: connect: connection refused'
