---
- case: maxReplicas 5 with two nodes
  input:
    - kind: HorizontalPodAutoscaler
      apiVersion: autoscaling/v2
      metadata: {name: web}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
        minReplicas: 1
        maxReplicas: 5
        metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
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
  expected:
    - severity: warning
      certainty: fragile
      object: HorizontalPodAutoscaler default/web
      field: spec.maxReplicas
      message: "Deployment web cannot scale to 5: required anti-affinity allows one pod per node, and the pods can use 2 nodes"
      fix: lower maxReplicas, add nodes, or relax the constraint
- case: maxReplicas equals the number of nodes, or the nodes are unknown
  input:
    - kind: HorizontalPodAutoscaler
      apiVersion: autoscaling/v2
      metadata: {name: web}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
        minReplicas: 1
        maxReplicas: 2
        metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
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
