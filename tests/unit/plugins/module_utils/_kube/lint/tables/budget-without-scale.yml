---
- case: a Job, a DaemonSet, and bare pods
  input:
    - &budget
      kind: PodDisruptionBudget
      apiVersion: policy/v1
      metadata: {name: job}
      spec: {maxUnavailable: 1, selector: {matchLabels: {app: job}}}
    - {<<: *budget, metadata: {name: daemons}, spec: {minAvailable: 50%, selector: {matchLabels: {app: daemons}}}}
    - {<<: *budget, metadata: {name: pods}, spec: {maxUnavailable: 50%, selector: {matchLabels: {app: pods}}}}
    - &job
      kind: Job
      apiVersion: batch/v1
      metadata: {name: job}
      spec: {template: {metadata: {labels: {app: job}}, spec: {restartPolicy: Never, containers: [{name: c}]}}}
    - kind: DaemonSet
      apiVersion: apps/v1
      metadata: {name: daemons}
      spec:
        selector: {matchLabels: {app: daemons}}
        template: {metadata: {labels: {app: daemons}}, spec: {containers: [{name: c}]}}
    - &pod {kind: Pod, apiVersion: v1, metadata: {name: p, labels: {app: pods}}, spec: {containers: [{name: c}]}}
  expected:
    - severity: warning
      certainty: fragile
      object: PodDisruptionBudget default/job
      field: spec.maxUnavailable
      message: >-
        maxUnavailable 1 allows no eviction because Job job has no scale subresource, so node drains wait until the pods
        finish
      fix: use minAvailable with an integer in place of maxUnavailable, or remove the budget
    - severity: warning
      certainty: fragile
      object: PodDisruptionBudget default/daemons
      field: spec.minAvailable
      message: minAvailable 50% allows no eviction because DaemonSet daemons has no scale subresource, so node drains hang
      fix: use minAvailable with an integer, or remove the budget
    - severity: warning
      certainty: fragile
      object: PodDisruptionBudget default/pods
      field: spec.maxUnavailable
      message: maxUnavailable 50% allows no eviction because Pod p has no scale subresource, so node drains hang
      fix: use minAvailable with an integer in place of maxUnavailable, or remove the budget
- case: an integer, a suspended Job, bare pods next to a Deployment, and no pods
  input:
    - {<<: *budget, metadata: {name: a}, spec: {minAvailable: 1, selector: {matchLabels: {app: pods}}}}
    - {<<: *budget, metadata: {name: b}, spec: {maxUnavailable: 1, selector: {matchLabels: {app: suspended}}}}
    - {<<: *budget, metadata: {name: c}, spec: {maxUnavailable: 1, selector: {matchLabels: {app: mixed}}}}
    - {<<: *budget, metadata: {name: d}, spec: {maxUnavailable: 1, selector: {matchLabels: {app: none}}}}
    - *pod
    - {<<: *pod, metadata: {name: m, labels: {app: mixed}}}
    - {<<: *job, spec: {suspend: true, template: {metadata: {labels: {app: suspended}}, spec: {containers: [{name: c}]}}}}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        replicas: 2
        selector: {matchLabels: {app: mixed}}
        template: {metadata: {labels: {app: mixed}}, spec: {containers: [{name: c}]}}
  expected: []
