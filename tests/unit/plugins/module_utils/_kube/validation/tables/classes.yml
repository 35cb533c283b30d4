# Objects and their errors in the newest version; tests/kubernetes/test_tables.py verifies them with its API server.
# texts.yml defines the placeholders.
---
- title: a priority of the user's own
  object:
    apiVersion: scheduling.k8s.io/v1
    kind: PriorityClass
    metadata:
      name: gold
    value: 1000000000
  errors: []

- title: a priority that is Kubernetes' own
  object:
    apiVersion: scheduling.k8s.io/v1
    kind: PriorityClass
    metadata:
      name: gold
    value: 1000000001
    preemptionPolicy: Always
  errors:
    - 'value: Forbidden: maximum allowed value of a user defined priority is 1000000000'
    - 'preemptionPolicy: Unsupported value: "Always": supported values: "PreemptLowerPriority", "Never"'

- title: a name that is Kubernetes' own
  object:
    apiVersion: scheduling.k8s.io/v1
    kind: PriorityClass
    metadata:
      name: system-gold
    value: 1
  errors:
    - 'metadata.name: Forbidden: priority class names with ''system-'' prefix are reserved for system use only. error: system-gold
      is not a known system priority class'

- title: a class that Kubernetes makes itself, with another value
  object:
    apiVersion: scheduling.k8s.io/v1
    kind: PriorityClass
    metadata:
      name: system-node-critical
    value: 1
  errors:
    - 'metadata.name: Forbidden: priority class names with ''system-'' prefix are reserved for system use only. error: value
      of system-node-critical PriorityClass must be 2000001000'

- title: a class that Kubernetes makes itself, as the default
  object:
    apiVersion: scheduling.k8s.io/v1
    kind: PriorityClass
    metadata:
      name: system-cluster-critical
    value: 2000000000
    globalDefault: true
  errors:
    - 'metadata.name: Forbidden: priority class names with ''system-'' prefix are reserved for system use only. error: globalDefault
      of system-cluster-critical PriorityClass must be false'

- title: a runtime without a handler
  object:
    apiVersion: node.k8s.io/v1
    kind: RuntimeClass
    metadata:
      name: a
  errors:
    - 'handler: Required value'

- title: a handler with a dot
  object:
    apiVersion: node.k8s.io/v1
    kind: RuntimeClass
    metadata:
      name: a
    handler: run.c
  errors:
    - 'handler: Invalid value: "run.c": must not contain dots'

- title: an overhead that no container could request
  object:
    apiVersion: node.k8s.io/v1
    kind: RuntimeClass
    metadata:
      name: a
    handler: kata
    overhead:
      podFixed:
        pods: '1'
        memory: '-1'
  errors:
    - 'overhead.limits[pods]: Invalid value: "pods": must be a standard resource for containers'
    - 'overhead.limits[memory]: Invalid value: "-1": must be greater than or equal to 0'

- title: a toleration that appears twice
  object:
    apiVersion: node.k8s.io/v1
    kind: RuntimeClass
    metadata:
      name: a
    handler: kata
    scheduling:
      nodeSelector:
        a: b c
      tolerations:
        - key: a
          operator: Exists
        - key: a
          operator: Exists
  errors:
    - 'scheduling.nodeSelector: Invalid value: "b c": <value>'
    - 'scheduling.tolerations[1]: Duplicate value: {"Key":"a","Operator":"Exists","Value":"","Effect":"","TolerationSeconds":null}'
