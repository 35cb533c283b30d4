---
- case: an autoscaler of the cluster
  input:
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec: {replicas: 0}
  cluster:
    - kind: HorizontalPodAutoscaler
      apiVersion: autoscaling/v2
      metadata: {name: web}
      spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, minReplicas: 2, maxReplicas: 5}
  expected:
    - severity: error
      certainty: blocked
      object: Deployment default/web
      field: spec.replicas
      message: 'no pod starts, despite minReplicas of HorizontalPodAutoscaler web: ScalingDisabled:
        scaling is disabled since the replica count of the target is zero'
      fix: remove spec.replicas from the manifest
- case: scaled to zero in the cluster
  input:
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec: {}
    - kind: HorizontalPodAutoscaler
      apiVersion: autoscaling/v2
      metadata: {name: web}
      spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, minReplicas: 2, maxReplicas: 5}
  cluster:
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec: {replicas: 0}
  expected:
    - severity: warning
      certainty: dead
      object: Deployment default/web
      field: spec.replicas
      message: 'no pod starts, despite minReplicas of HorizontalPodAutoscaler web: ScalingDisabled:
        scaling is disabled since the replica count of the target is zero'
      fix: scale the workload to 1 with kubectl scale
- case: zero is the minimum
  input:
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec: {replicas: 0}
    - kind: HorizontalPodAutoscaler
      apiVersion: autoscaling/v2
      metadata: {name: web}
      spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, minReplicas: 0, maxReplicas: 5}
  expected: []
