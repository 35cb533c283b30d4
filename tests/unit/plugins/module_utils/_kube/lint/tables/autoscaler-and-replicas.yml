---
- case: both set the replicas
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
        replicas: 2
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c}]}}
  expected:
    - severity: note
      certainty: style
      object: Deployment default/web
      field: spec.replicas
      message: HorizontalPodAutoscaler web manages the replicas, but every apply resets them to 2
      fix: >-
        remove spec.replicas from the manifest; if the workload runs, first delete it from the last applied
        configuration (kubectl apply edit-last-applied deployment/web -n default)
- case: only the autoscaler sets the replicas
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
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c}]}}
  expected: []
