---
- case: one of two containers has no request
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
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: c, resources: {requests: {cpu: 100m}}}, {name: log}]}
  expected:
    - severity: warning
      certainty: dead
      object: HorizontalPodAutoscaler default/web
      field: spec.metrics[0].resource
      message: "the autoscaler cannot compute the utilization: missing request for cpu in container log of Deployment web"
      fix: set the request in every container, or target an averageValue
  cluster:
    - {kind: LimitRangeList, apiVersion: v1, items: []}
- case: the metric of autoscaling/v1
  input:
    - kind: HorizontalPodAutoscaler
      apiVersion: autoscaling/v1
      metadata: {name: web}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
        maxReplicas: 5
        targetCPUUtilizationPercentage: 80
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c}]}}
  expected:
    - severity: warning
      certainty: dead
      object: HorizontalPodAutoscaler default/web
      field: spec.targetCPUUtilizationPercentage
      message: "the autoscaler cannot compute the utilization: missing request for cpu in container c of Deployment web"
      fix: set the request in every container, or target an averageValue
  cluster:
    - {kind: LimitRangeList, apiVersion: v1, items: []}
- case: an unknown LimitRange may set the request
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
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: c, resources: {requests: {cpu: 100m}}}, {name: log}]}
  expected:
    - severity: note
      certainty: dead
      object: HorizontalPodAutoscaler default/web
      field: spec.metrics[0].resource
      message: "the autoscaler cannot compute the utilization: missing request for cpu in container log of Deployment web"
      fix: set the request in every container, or target an averageValue
- case: a request from the limit or a LimitRange, an averageValue, and a containerResource metric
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
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, resources: {limits: {cpu: 100m}}}]}}
    - kind: LimitRange
      apiVersion: v1
      metadata: {name: defaults, namespace: shop}
      spec: {limits: [{type: Container, defaultRequest: {cpu: 100m}}]}
    - kind: HorizontalPodAutoscaler
      apiVersion: autoscaling/v2
      metadata: {name: web, namespace: shop}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
        minReplicas: 1
        maxReplicas: 5
        metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web, namespace: shop}
      spec:
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c}]}}
    - kind: HorizontalPodAutoscaler
      apiVersion: autoscaling/v2
      metadata: {name: amount}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: plain}
        maxReplicas: 5
        metrics:
          - {type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 1Gi}}}
          - type: ContainerResource
            containerResource: {name: cpu, container: c, target: {type: Utilization, averageUtilization: 80}}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: plain}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: c, resources: {requests: {cpu: 100m}}}, {name: log}]}
  expected: []
- case: a container that the pod template does not have
  input:
    - kind: HorizontalPodAutoscaler
      apiVersion: autoscaling/v2
      metadata: {name: web}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
        maxReplicas: 5
        metrics:
          - type: ContainerResource
            containerResource: {name: cpu, container: app, target: {type: Utilization, averageUtilization: 80}}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, resources: {requests: {cpu: 100m}}}]}}
  expected:
    - severity: note
      certainty: dead
      object: HorizontalPodAutoscaler default/web
      field: spec.metrics[0].containerResource
      message: the metric refers to container app, which Deployment web does not have
      fix: correct the container name, unless a webhook injects this container
- case: a trigger of KEDA
  input:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: i}]}}
    - apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: web}
      spec:
        scaleTargetRef: {name: web}
        triggers: [{type: cpu, metricType: Utilization}, {type: memory, metricType: AverageValue}]
  cluster:
    - {apiVersion: quorum.kube/v1, kind: ClusterSnapshot, kinds: [LimitRange]}
  expected:
    - severity: warning
      certainty: dead
      object: ScaledObject default/web
      field: spec.triggers[0]
      message: 'the autoscaler cannot compute the utilization: missing request for cpu in container c of Deployment web'
      fix: set the request in every container, or target an averageValue
