---
- case: validation reports a maximum below the minimum
  input:
    - kind: HorizontalPodAutoscaler
      apiVersion: autoscaling/v2
      metadata: {name: web}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
        minReplicas: 5
        maxReplicas: 2
        metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]
  expected: []
- case: equal bounds
  input:
    - kind: HorizontalPodAutoscaler
      apiVersion: autoscaling/v2
      metadata: {name: web}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
        minReplicas: 2
        maxReplicas: 2
        metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]
  expected:
    - severity: warning
      certainty: dead
      object: HorizontalPodAutoscaler default/web
      field: spec.maxReplicas
      message: minReplicas and maxReplicas are both 2, so the autoscaler never scales
      fix: raise maxReplicas, or remove the autoscaler and set the workload's spec.replicas
- case: room to scale
  input:
    - kind: HorizontalPodAutoscaler
      apiVersion: autoscaling/v2
      metadata: {name: web}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
        minReplicas: 1
        maxReplicas: 5
        metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]
  expected: []
