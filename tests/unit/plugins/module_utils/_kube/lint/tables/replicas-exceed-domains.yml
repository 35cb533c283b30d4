---
- case: three replicas, and two nodes without a taint
  input:
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        replicas: 3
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
    - severity: error
      certainty: blocked
      object: Deployment default/web
      field: spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0]
      message: "1 of 3 replicas cannot run: required anti-affinity allows one pod per node, and the pods can use 2 nodes"
      fix: run fewer replicas, add nodes, or relax the constraint
- case: two replicas with a host port that select a single node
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
            containers: [{name: c, ports: [{containerPort: 80, hostPort: 80}]}]
            nodeSelector: {kubernetes.io/hostname: node-1}
  expected:
    - severity: error
      certainty: blocked
      object: Deployment default/web
      field: spec.template.spec.containers
      message: "1 of 2 replicas cannot run: host port 80 allows one pod per node, and the pods can use 1 node"
      fix: run fewer replicas, add nodes, or relax the constraint
- case: as many replicas as nodes, one replica, and pods of a Job that wait their turn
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
    - kind: Pod
      apiVersion: v1
      metadata: {name: one}
      spec:
        containers: [{name: c, ports: [{containerPort: 80, hostPort: 80}]}]
        nodeSelector: {kubernetes.io/hostname: node-1}
    - kind: Job
      apiVersion: batch/v1
      metadata: {name: job}
      spec:
        parallelism: 2
        template:
          metadata: {labels: {app: job}}
          spec:
            restartPolicy: Never
            nodeSelector: {kubernetes.io/hostname: node-1}
            containers: [{name: c, ports: [{containerPort: 80, hostPort: 80}]}]
  cluster:
    - {kind: Node, apiVersion: v1, metadata: {name: node-1, labels: {kubernetes.io/hostname: node-1}}}
    - {kind: Node, apiVersion: v1, metadata: {name: node-2, labels: {kubernetes.io/hostname: node-2}}}
    - kind: Node
      apiVersion: v1
      metadata: {name: node-3, labels: {kubernetes.io/hostname: node-3}}
      spec: {taints: [{key: dedicated, value: batch, effect: NoSchedule}]}
  expected: []
