---
- case: minAvailable 1 with one replica
  input:
    - kind: PodDisruptionBudget
      apiVersion: policy/v1
      metadata: {name: web}
      spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        replicas: 1
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c}]}}
  expected:
    - severity: warning
      certainty: fragile
      object: PodDisruptionBudget default/web
      field: spec.minAvailable
      message: minAvailable 1 allows no eviction with 1 pod of Deployment web, so node drains hang
      fix: "use maxUnavailable: 1 in place of minAvailable, or add a replica"
- case: two thirds of three round up to three
  input:
    - kind: PodDisruptionBudget
      apiVersion: policy/v1
      metadata: {name: web}
      spec: {minAvailable: 67%, selector: {matchLabels: {app: web}}}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        replicas: 3
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c}]}}
  expected:
    - severity: warning
      certainty: fragile
      object: PodDisruptionBudget default/web
      field: spec.minAvailable
      message: minAvailable 67% allows no eviction with 3 pods of Deployment web, so node drains hang
      fix: "use maxUnavailable: 1 in place of minAvailable, or add a replica"
- case: maxUnavailable 0
  input:
    - kind: PodDisruptionBudget
      apiVersion: policy/v1
      metadata: {name: web}
      spec: {maxUnavailable: 0, selector: {matchLabels: {app: web}}}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        replicas: 3
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c}]}}
  expected:
    - severity: warning
      certainty: fragile
      object: PodDisruptionBudget default/web
      field: spec.maxUnavailable
      message: maxUnavailable 0 allows no eviction with 3 pods of Deployment web, so node drains hang
      fix: "use maxUnavailable: 1, or add a replica"
- case: no eviction while the autoscaler is at its minimum
  input:
    - kind: PodDisruptionBudget
      apiVersion: policy/v1
      metadata: {name: web}
      spec: {minAvailable: 80%, selector: {matchLabels: {app: web}}}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c}]}}
    - kind: HorizontalPodAutoscaler
      apiVersion: autoscaling/v2
      metadata: {name: web}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
        minReplicas: 1
        maxReplicas: 5
        metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]
  expected:
    - severity: note
      certainty: fragile
      object: PodDisruptionBudget default/web
      field: spec.minAvailable
      message: minAvailable 80% allows no eviction with 1 pod of Deployment web, so node drains hang until the workload scales up
      fix: "use maxUnavailable: 1 in place of minAvailable, or add a replica"
- case: another kind of autoscaler sets the replicas
  input:
    - kind: PodDisruptionBudget
      apiVersion: policy/v1
      metadata: {name: web}
      spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        replicas: 1
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c}]}}
    - {kind: ScaledObject, apiVersion: keda.sh/v1alpha1, metadata: {name: web}, spec: {scaleTargetRef: {name: web}}}
  expected:
    - severity: note
      certainty: fragile
      object: PodDisruptionBudget default/web
      field: spec.minAvailable
      message: minAvailable 1 allows no eviction with 1 pod of Deployment web, so node drains hang until the workload scales up
      fix: "use maxUnavailable: 1 in place of minAvailable, or add a replica"
- case: one of two may be evicted, a percentage that rounds up, no replicas, and an unknown count
  input:
    - kind: PodDisruptionBudget
      apiVersion: policy/v1
      metadata: {name: web}
      spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c}]}}
    - kind: PodDisruptionBudget
      apiVersion: policy/v1
      metadata: {name: one-of-three}
      spec: {maxUnavailable: 1%, selector: {matchLabels: {app: three}}}
    - kind: StatefulSet
      apiVersion: apps/v1
      metadata: {name: three}
      spec:
        replicas: 3
        selector: {matchLabels: {app: three}}
        template: {metadata: {labels: {app: three}}, spec: {containers: [{name: c}]}}
    - kind: PodDisruptionBudget
      apiVersion: policy/v1
      metadata: {name: false}
      spec: {minAvailable: 1, selector: {matchLabels: {app: none}}}
    - kind: StatefulSet
      apiVersion: apps/v1
      metadata: {name: none}
      spec:
        replicas: 0
        selector: {matchLabels: {app: none}}
        template: {metadata: {labels: {app: none}}, spec: {containers: [{name: c}]}}
    - kind: PodDisruptionBudget
      apiVersion: policy/v1
      metadata: {name: daemon}
      spec: {maxUnavailable: 0, selector: {matchLabels: {app: daemon}}}
    - kind: DaemonSet
      apiVersion: apps/v1
      metadata: {name: daemon}
      spec:
        selector: {matchLabels: {app: daemon}}
        template: {metadata: {labels: {app: daemon}}, spec: {containers: [{name: c}]}}
  expected: []
- case: an Argo Rollout
  input:
    - apiVersion: argoproj.io/v1alpha1
      kind: Rollout
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: i}]}}
        replicas: 2
    - apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: web}
      spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}
  expected:
    - severity: warning
      certainty: fragile
      object: PodDisruptionBudget default/web
      field: spec.minAvailable
      message: minAvailable 2 allows no eviction with 2 pods of Rollout web, so node drains hang
      fix: 'use maxUnavailable: 1 in place of minAvailable, or add a replica'
