---
- case: a quota on limits, and a container without limits
  input:
    - kind: ResourceQuota
      apiVersion: v1
      metadata: {name: team}
      spec: {hard: {requests.cpu: "4", limits.memory: 8Gi}}
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        initContainers: [{name: i, resources: {requests: {cpu: 1}}}]
        containers: [{name: c}, {name: d, resources: {requests: {cpu: 1}, limits: {memory: 1Gi}}}]
  expected:
    - severity: error
      certainty: impossible
      object: Pod default/web
      field: spec.containers
      message: "ResourceQuota team rejects the pods: must specify limits.memory for i, c; requests.cpu for c"
      fix: set them in the containers, or add a LimitRange with defaults to the namespace
  cluster:
    - {kind: LimitRangeList, apiVersion: v1, items: []}
- case: an unknown LimitRange may set the defaults
  input:
    - kind: ResourceQuota
      apiVersion: v1
      metadata: {name: team}
      spec: {hard: {requests.cpu: "4", limits.memory: 8Gi}}
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        initContainers: [{name: i, resources: {requests: {cpu: 1}}}]
        containers: [{name: c}, {name: d, resources: {requests: {cpu: 1}, limits: {memory: 1Gi}}}]
  expected:
    - severity: note
      certainty: impossible
      object: Pod default/web
      field: spec.containers
      message: "ResourceQuota team rejects the pods: must specify limits.memory for i, c; requests.cpu for c"
      fix: set them in the containers, or add a LimitRange with defaults to the namespace
- case: the input creates the namespace, so all its LimitRanges are known
  input:
    - {kind: Namespace, apiVersion: v1, metadata: {name: shop}}
    - kind: ResourceQuota
      apiVersion: v1
      metadata: {name: team, namespace: shop}
      spec: {hard: {requests.cpu: "4", limits.memory: 8Gi}}
    - kind: Pod
      apiVersion: v1
      metadata: {name: web, namespace: shop}
      spec:
        initContainers: [{name: i, resources: {requests: {cpu: 1}}}]
        containers: [{name: c}, {name: d, resources: {requests: {cpu: 1}, limits: {memory: 1Gi}}}]
  expected:
    - severity: error
      certainty: impossible
      object: Pod shop/web
      field: spec.containers
      message: "ResourceQuota team rejects the pods: must specify limits.memory for i, c; requests.cpu for c"
      fix: set them in the containers, or add a LimitRange with defaults to the namespace
- case: defaults from a LimitRange, other scopes, and resources that are not required
  input:
    - kind: ResourceQuota
      apiVersion: v1
      metadata: {name: team}
      spec: {hard: {requests.cpu: "4", pods: "10", requests.nvidia.com/gpu: "1"}}
    - kind: LimitRange
      apiVersion: v1
      metadata: {name: bounds}
      spec: {limits: [{type: Container, defaultRequest: {cpu: 100m}}]}
    - kind: ResourceQuota
      apiVersion: v1
      metadata: {name: jobs}
      spec: {hard: {limits.cpu: "4"}, scopes: [Terminating]}
    - kind: ResourceQuota
      apiVersion: v1
      metadata: {name: high}
      spec:
        hard: {limits.cpu: "4"}
        scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [high]}]}
    - {kind: Pod, apiVersion: v1, metadata: {name: web}, spec: {containers: [{name: c}]}}
  expected: []
- case: the pod level exempts only the amounts that it sets
  version: "1.38"
  input: &pod_level
    - {kind: ResourceQuota, apiVersion: v1, metadata: {name: team}, spec: {hard: {cpu: "4", limits.memory: 8Gi}}}
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec: {resources: {requests: {cpu: 1}}, containers: [{name: c}]}
  cluster: &no_ranges
    - {kind: LimitRangeList, apiVersion: v1, items: []}
  expected:
    - severity: error
      certainty: impossible
      object: Pod default/web
      field: spec.containers
      message: "ResourceQuota team rejects the pods: must specify limits.memory for c"
      fix: set them in the containers, or add a LimitRange with defaults to the namespace
- case: the pod level exempts all amounts in 1.37
  version: "1.37"
  input: *pod_level
  cluster: *no_ranges
  expected: []
