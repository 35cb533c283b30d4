# Objects and their errors in the newest version; tests/kubernetes/test_tables.py verifies them with its API server.
# texts.yml defines the placeholders.
---
- title: amounts and scopes
  object:
    apiVersion: v1
    kind: ResourceQuota
    metadata:
      name: a
    spec:
      hard:
        pods: '10'
        requests.cpu: '4'
      scopes:
        - NotBestEffort
  errors: []

- title: a negative amount, half a pod, and a resource that is not counted
  object:
    apiVersion: v1
    kind: ResourceQuota
    metadata:
      name: a
    spec:
      hard:
        cpu: '-1'
        pods: 500m
        storage: 1Gi
  errors:
    - 'spec.hard[cpu]: Invalid value: "-1": must be greater than or equal to 0'
    - 'spec.hard[pods]: Invalid value: "500m": must be an integer'
    - 'spec.hard[storage]: Invalid value: "storage": must be a standard resource for quota'

- title: a scope that counts pods alone
  object:
    apiVersion: v1
    kind: ResourceQuota
    metadata:
      name: a
    spec:
      hard:
        cpu: '1'
      scopes:
        - BestEffort
  errors:
    - 'spec.scopes: Invalid value: ["BestEffort"]: unsupported scope applied to resource'

- title: scopes against each other, and one that is invalid
  object:
    apiVersion: v1
    kind: ResourceQuota
    metadata:
      name: a
    spec:
      scopes:
        - Terminating
        - NotTerminating
        - Mine
  errors:
    - 'spec.scopes: Invalid value: ["Terminating","NotTerminating","Mine"]: unsupported scope'
    - 'spec.scopes: Invalid value: ["Terminating","NotTerminating","Mine"]: conflicting scopes'

- title: a selector that cannot be
  object:
    apiVersion: v1
    kind: ResourceQuota
    metadata:
      name: a
    spec:
      scopeSelector:
        matchExpressions:
          - scopeName: BestEffort
            operator: In
          - scopeName: PriorityClass
            operator: Exists
            values:
              - a
  errors:
    - 'spec.scopeSelector.matchExpressions.operator: Invalid value: "In": must be ''Exists'' when scope is any of ResourceQuotaScopeTerminating,
      ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity'
    - 'spec.scopeSelector.matchExpressions.values: Required value: must be at least one value when `operator` is ''In''
      or ''NotIn'' for scope selector'
    - 'spec.scopeSelector.matchExpressions.values: Invalid value: ["a"]: must be no value when `operator` is ''Exist'' or
      ''DoesNotExist'' for scope selector'

- title: an operator that is invalid
  object:
    apiVersion: v1
    kind: ResourceQuota
    metadata:
      name: a
    spec:
      scopeSelector:
        matchExpressions:
          - scopeName: PriorityClass
            operator: Is
            values:
              - a
  errors:
    - 'spec.scopeSelector.matchExpressions.operator: Invalid value: "Is": not a valid selector operator'
