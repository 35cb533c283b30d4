---
- case: another Deployment has the labels, too
  input:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: i}]}}
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: exporter}
      spec:
        selector: {matchLabels: {app: web, part: metrics}}
        template: {metadata: {labels: {app: web, part: metrics}}, spec: {containers: [{name: c, image: i}]}}
    - apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: web}
      spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, maxReplicas: 5}
  expected:
    - severity: warning
      certainty: fragile
      object: HorizontalPodAutoscaler default/web
      field: spec.scaleTargetRef
      message: >-
        Deployment web also selects the pods of another workload, Deployment exporter, so the autoscaler counts their
        usage, and fails if they lack the metric or its request
      fix: change the labels of the other pods; a selector can change only if you recreate its workload
- case: the pods of a Job count only while they run
  input:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: i}]}}
    - apiVersion: batch/v1
      kind: Job
      metadata: {name: migrate}
      spec:
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: i}]}}
    - apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: web}
      spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, maxReplicas: 5}
  expected:
    - severity: note
      certainty: fragile
      object: HorizontalPodAutoscaler default/web
      field: spec.scaleTargetRef
      message: >-
        Deployment web also selects the pods of another workload, Job migrate, so the autoscaler counts their usage,
        and fails if they lack the metric or its request
      fix: change the labels of the other pods; a selector can change only if you recreate its workload
- case: an external metric does not read pods
  input:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: i}]}}
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: exporter}
      spec:
        selector: {matchLabels: {app: web, part: metrics}}
        template: {metadata: {labels: {app: web, part: metrics}}, spec: {containers: [{name: c, image: i}]}}
    - apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: web}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
        maxReplicas: 5
        metrics: [{type: External}]
  expected: []
- case: distinct labels
  input:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: i}]}}
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: exporter}
      spec:
        selector: {matchLabels: {app: exporter}}
        template: {metadata: {labels: {app: exporter}}, spec: {containers: [{name: c, image: i}]}}
    - apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: web}
      spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, maxReplicas: 5}
  expected: []
