---
- case: replicas share a ReadWriteOnce or ReadWriteOncePod claim
  input:
    - {kind: PersistentVolumeClaim, apiVersion: v1, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce]}}
    - {kind: PersistentVolumeClaim, apiVersion: v1, metadata: {name: pod}, spec: {accessModes: [ReadWriteOncePod]}}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: c}], volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: api}
      spec:
        replicas: 2
        selector: {matchLabels: {app: api}}
        template:
          metadata: {labels: {app: api}}
          spec: {containers: [{name: c}], volumes: [{name: data, persistentVolumeClaim: {claimName: pod}}]}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: one}
      spec:
        replicas: 1
        selector: {matchLabels: {app: one}}
        template:
          metadata: {labels: {app: one}}
          spec: {containers: [{name: c}], volumes: [{name: data, persistentVolumeClaim: {claimName: pod}}]}
    - kind: DaemonSet
      apiVersion: apps/v1
      metadata: {name: agent}
      spec:
        selector: {matchLabels: {app: agent}}
        template:
          metadata: {labels: {app: agent}}
          spec: {containers: [{name: c}], volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}
  expected:
    - severity: warning
      certainty: fragile
      object: Deployment default/web
      field: spec.template.spec.volumes[0].persistentVolumeClaim.claimName
      message: 2 replicas share the ReadWriteOnce claim data, which only one node can mount
      fix: use a StatefulSet with volumeClaimTemplates, or a new ReadWriteMany claim if the storage is a shared file system
    - severity: error
      certainty: blocked
      object: Deployment default/api
      field: spec.template.spec.volumes[0].persistentVolumeClaim.claimName
      message: 2 replicas share the ReadWriteOncePod claim pod, so only one of them can run
      fix: use a StatefulSet with volumeClaimTemplates, or a new ReadWriteMany claim if the storage is a shared file system
    - severity: error
      certainty: blocked
      object: Deployment default/one
      field: spec.template.spec.volumes[0].persistentVolumeClaim.claimName
      message: "a rollout hangs: the new pod cannot start while the old one uses ReadWriteOncePod claim pod"
      fix: set spec.strategy.type to Recreate
    - severity: warning
      certainty: fragile
      object: DaemonSet default/agent
      field: spec.template.spec.volumes[0].persistentVolumeClaim.claimName
      message: the pods on all nodes share the ReadWriteOnce claim data, which only one node can mount
      fix: use a StatefulSet with volumeClaimTemplates, or a new ReadWriteMany claim if the storage is a shared file system
- case: maxUnavailable 1, ReadWriteMany, a single node, a Job, and the Recreate strategy
  input:
    - {kind: PersistentVolumeClaim, apiVersion: v1, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce]}}
    - kind: PersistentVolumeClaim
      apiVersion: v1
      metadata: {name: many}
      spec: {accessModes: [ReadWriteOnce, ReadWriteMany]}
    - {kind: PersistentVolumeClaim, apiVersion: v1, metadata: {name: pod}, spec: {accessModes: [ReadWriteOncePod]}}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        replicas: 1
        strategy: {rollingUpdate: {maxUnavailable: 1}}
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: c}], volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: api}
      spec:
        replicas: 2
        selector: {matchLabels: {app: api}}
        template:
          metadata: {labels: {app: api}}
          spec: {containers: [{name: c}], volumes: [{name: data, persistentVolumeClaim: {claimName: many}}]}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: one}
      spec:
        replicas: 1
        strategy: {type: Recreate}
        selector: {matchLabels: {app: one}}
        template:
          metadata: {labels: {app: one}}
          spec: {containers: [{name: c}], volumes: [{name: data, persistentVolumeClaim: {claimName: pod}}]}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: pinned}
      spec:
        replicas: 2
        selector: {matchLabels: {app: pinned}}
        template:
          metadata: {labels: {app: pinned}}
          spec:
            nodeSelector: {kubernetes.io/hostname: node-1}
            containers: [{name: c}]
            volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
    - kind: Job
      apiVersion: batch/v1
      metadata: {name: job}
      spec:
        parallelism: 2
        template:
          spec:
            restartPolicy: Never
            containers: [{name: c}]
            volumes: [{name: data, persistentVolumeClaim: {claimName: pod}}]
  expected: []
- case: pod affinity keeps the replicas on one node
  input:
    - kind: PersistentVolumeClaim
      apiVersion: v1
      metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: together}
      spec:
        replicas: 2
        selector: {matchLabels: {app: together}}
        template:
          metadata: {labels: {app: together}}
          spec:
            containers: [{name: c}]
            volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
            affinity:
              podAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: together}}}
  expected: []
- case: server-side apply may reject a change to Recreate
  method: FLUX
  input:
    - {kind: PersistentVolumeClaim, apiVersion: v1, metadata: {name: data}, spec: {accessModes: [ReadWriteOncePod]}}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: before}
      spec:
        template: &with_claim
          spec: {containers: [{name: c}], volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: after-the-fix}
      spec: {strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 100%}}, template: *with_claim}
  expected:
    - severity: error
      certainty: blocked
      object: Deployment default/before
      field: spec.template.spec.volumes[0].persistentVolumeClaim.claimName
      message: "a rollout hangs: the new pod cannot start while the old one uses ReadWriteOncePod claim data"
      fix: "set spec.strategy.rollingUpdate to maxSurge: 0 and maxUnavailable: 100%"
