---
- case: two replicas on two nodes with maxUnavailable 0
  input:
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers: [{name: c}]
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}
  cluster:
    - {kind: Node, apiVersion: v1, metadata: {name: node-1, labels: {kubernetes.io/hostname: node-1}}}
    - {kind: Node, apiVersion: v1, metadata: {name: node-2, labels: {kubernetes.io/hostname: node-2}}}
    - kind: Node
      apiVersion: v1
      metadata: {name: node-3, labels: {kubernetes.io/hostname: node-3}}
      spec: {taints: [{key: dedicated, value: batch, effect: NoSchedule}]}
  expected:
    - severity: warning
      certainty: fragile
      object: Deployment default/web
      field: spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0]
      message: >-
        once its pods run, a rollout with maxUnavailable 0 hangs unless 3 pods fit at once:
        required anti-affinity allows one pod per node, and the pods can use 2 nodes
      fix: set spec.strategy.rollingUpdate.maxUnavailable to 1
- case: the number of nodes is unknown
  input:
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers: [{name: c}]
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}
  expected:
    - severity: note
      certainty: fragile
      object: Deployment default/web
      field: spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0]
      message: "a rollout with maxUnavailable 0 hangs unless 3 pods fit at once: required anti-affinity allows one pod per node"
      fix: set spec.strategy.rollingUpdate.maxUnavailable to 1
- case: the old pod holds the host port on the only selected node
  input:
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers: [{name: c, ports: [{containerPort: 80, hostPort: 80}]}]
            nodeSelector: {kubernetes.io/hostname: node-1}
  expected:
    - severity: error
      certainty: blocked
      object: Deployment default/web
      field: spec.template.spec.containers
      message: "a rollout with maxUnavailable 0 hangs unless 2 pods fit at once: host port 80 allows one pod per node, and the pods can use 1 node"
      fix: set spec.strategy.rollingUpdate.maxUnavailable to 1
- case: maxUnavailable 1, Recreate, anti-affinity per revision, and a third node
  input:
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        replicas: 2
        strategy: {rollingUpdate: {maxUnavailable: 1}}
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers: [{name: c}]
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: again}
      spec:
        replicas: 2
        strategy: {type: Recreate}
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers: [{name: c}]
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: by-revision}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers: [{name: c}]
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - topologyKey: kubernetes.io/hostname
                    labelSelector: {matchLabels: {app: web}}
                    matchLabelKeys: [pod-template-hash]
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: single}
      spec:
        replicas: 1
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers: [{name: c}]
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}
  cluster:
    - {kind: Node, apiVersion: v1, metadata: {name: node-1, labels: {kubernetes.io/hostname: node-1}}}
    - {kind: Node, apiVersion: v1, metadata: {name: node-2, labels: {kubernetes.io/hostname: node-2}}}
    - kind: Node
      apiVersion: v1
      metadata: {name: node-3, labels: {kubernetes.io/hostname: node-3}}
      spec: {taints: [{key: dedicated, value: batch, effect: NoSchedule}]}
  expected: []
