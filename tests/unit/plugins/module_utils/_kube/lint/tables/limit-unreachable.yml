---
- case: a volume above the memory limit
  input:
    - apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers: [{name: c, image: c, resources: {requests: {memory: 1Gi}, limits: {memory: 1Gi}}}]
        volumes: [{name: shm, emptyDir: {medium: Memory, sizeLimit: 2Gi}}]
  expected:
    - severity: warning
      certainty: dead
      object: Pod default/web
      field: spec.volumes[0].emptyDir.sizeLimit
      message: 'the volume never holds 2Gi: the pod is killed at its memory limit of 1Gi'
      fix: raise the memory limit, or lower sizeLimit
- case: a volume within the limit, and one without a limit
  input:
    - apiVersion: v1
      kind: Pod
      metadata: {name: a}
      spec:
        containers: [{name: c, image: c, resources: {requests: {memory: 1Gi}, limits: {memory: 3Gi}}}]
        volumes: [{name: shm, emptyDir: {medium: Memory, sizeLimit: 2Gi}}]
    - apiVersion: v1
      kind: Pod
      metadata: {name: b}
      spec: {containers: [{name: c, image: c}], volumes: [{name: shm, emptyDir: {medium: Memory, sizeLimit: 2Gi}}]}
  expected: []
- case: a utilization at the limit
  input:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: c, image: c, resources: {requests: {cpu: 500m}, limits: {cpu: 1}}}]}
    - apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: web}
      spec:
        scaleTargetRef: {kind: Deployment, name: web}
        metrics: [{resource: {name: cpu, target: {averageUtilization: 200}}}]
  expected:
    - severity: warning
      certainty: dead
      object: HorizontalPodAutoscaler default/web
      field: spec.metrics[0].resource.target
      message: 'the target of 200% never adds a pod: the cpu limit is 200% of the request'
      fix: lower the target, or raise the cpu limit
- case: a utilization below the limit
  input:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: c, image: c, resources: {requests: {cpu: 500m}, limits: {cpu: 1}}}]}
    - apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: web}
      spec:
        scaleTargetRef: {kind: Deployment, name: web}
        metrics: [{resource: {name: cpu, target: {averageUtilization: 150}}}]
  expected: []
- case: a value without its unit
  input:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: c, image: c, resources: {requests: {cpu: 500m}, limits: {cpu: 1}}}]}
    - apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: web}
      spec:
        scaleTargetRef: {kind: Deployment, name: web}
        metrics: [{resource: {name: cpu, target: {averageValue: 500}}}]
  expected:
    - severity: warning
      certainty: dead
      object: HorizontalPodAutoscaler default/web
      field: spec.metrics[0].resource.target
      message: 'the target of 500 never adds a pod: the cpu limit is not above it'
      fix: lower the target, or raise the cpu limit
- case: a limit above every node
  input:
    - apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec: {containers: [{name: c, image: c, resources: {requests: {memory: 1Gi}, limits: {memory: 512Gi}}}]}
  cluster:
    - {apiVersion: v1, kind: Node, metadata: {name: n1}, status: {allocatable: {memory: 8Gi}}}
  expected:
    - severity: warning
      certainty: dead
      object: Pod default/web
      field: spec.containers[0].resources.limits[memory]
      message: no node has 512Gi of memory, so the container can exhaust its node
      fix: check the unit, and lower the limit
