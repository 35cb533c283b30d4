---
- case: two of the input, and one of the cluster
  input:
    - &scaler
      kind: HorizontalPodAutoscaler
      apiVersion: autoscaling/v2
      metadata: {name: a}
      spec: &spec {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, maxReplicas: 5}
    - {<<: *scaler, metadata: {name: b}}
  cluster:
    - {<<: *scaler, metadata: {name: c, namespace: default}}
  expected:
    - severity: warning
      certainty: dead
      object: HorizontalPodAutoscaler default/a
      field: spec.scaleTargetRef
      message: Deployment web is also the target of b and c, so no autoscaler scales it
      fix: merge the metrics into one HorizontalPodAutoscaler
- case: the input replaces the autoscaler of the cluster, another namespace, and another target
  input:
    - *scaler
    - {<<: *scaler, metadata: {name: a, namespace: shop}}
    - {<<: *scaler, metadata: {name: b}, spec: {<<: *spec, scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: web}}}
  cluster:
    - *scaler
  expected: []
- case: an autoscaler that is defined twice with different targets
  input:
    - kind: HorizontalPodAutoscaler
      apiVersion: autoscaling/v2
      metadata: {name: a}
      spec: {scaleTargetRef: {kind: Deployment, name: web}, maxReplicas: 3}
    - kind: HorizontalPodAutoscaler
      apiVersion: autoscaling/v2
      metadata: {name: a}
      spec: {scaleTargetRef: {kind: Deployment, name: api}, maxReplicas: 3}
  expected: []
- case: a ScaledObject beside an autoscaler
  input:
    - {apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {name: web}, spec: {scaleTargetRef: {name: web}}}
  cluster:
    - apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: web}
      spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, maxReplicas: 5}
  expected:
    - severity: warning
      certainty: dead
      object: ScaledObject default/web
      field: spec.scaleTargetRef
      message: Deployment web is also the target of HorizontalPodAutoscaler web, so KEDA rejects the ScaledObject
      fix: keep only one ScaledObject, with all triggers
- case: two ScaledObjects, and the autoscaler that KEDA has created
  input:
    - {apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {name: web}, spec: {scaleTargetRef: {name: web}}}
    - {apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {name: second}, spec: {scaleTargetRef: {name: web}}}
  cluster:
    - apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: keda-hpa-web}
      spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, maxReplicas: 5}
  expected:
    - severity: warning
      certainty: dead
      object: ScaledObject default/second
      field: spec.scaleTargetRef
      message: >-
        Deployment web is also the target of HorizontalPodAutoscaler keda-hpa-web, so KEDA rejects the ScaledObject
      fix: keep only one ScaledObject, with all triggers
