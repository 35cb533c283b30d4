---
- case: the cluster has another default
  input:
    - {kind: PriorityClass, apiVersion: scheduling.k8s.io/v1, metadata: {name: new}, value: 2, globalDefault: true}
  cluster:
    - {kind: PriorityClass, apiVersion: scheduling.k8s.io/v1, metadata: {name: new}, value: 2}
    - {kind: PriorityClass, apiVersion: scheduling.k8s.io/v1, metadata: {name: old}, value: 1, globalDefault: true}
  expected:
    - severity: error
      certainty: blocked
      object: PriorityClass /new
      field: globalDefault
      message: PriorityClass old is already marked as default. Only one default can exist
      fix: set globalDefault in only one PriorityClass
- case: the release moves the default
  input:
    - {kind: PriorityClass, apiVersion: scheduling.k8s.io/v1, metadata: {name: old}, value: 1, globalDefault: false}
    - {kind: PriorityClass, apiVersion: scheduling.k8s.io/v1, metadata: {name: new}, value: 2, globalDefault: true}
  cluster:
    - {kind: PriorityClass, apiVersion: scheduling.k8s.io/v1, metadata: {name: old}, value: 1, globalDefault: true}
  expected: []
- case: a pod sets its own preemption policy
  input:
    - {kind: PriorityClass, apiVersion: scheduling.k8s.io/v1, metadata: {name: gold}, value: 2}
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec: {priorityClassName: gold, priority: 2, preemptionPolicy: Never, containers: [{name: c}]}
  expected:
    - severity: error
      certainty: impossible
      object: Pod default/web
      field: spec.preemptionPolicy
      message: "the API server rejects the pods: preemptionPolicy (Never) must not be provided in pod spec; priority
        admission controller computed PreemptLowerPriority from the given PriorityClass name"
      fix: remove this field, and set it in a PriorityClass
- case: the default class of the cluster is unknown
  input:
    - {kind: Pod, apiVersion: v1, metadata: {name: web}, spec: {priority: 2, containers: [{name: c}]}}
  expected: []
