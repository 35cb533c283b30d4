# Objects and their errors in the newest version; tests/kubernetes/test_tables.py verifies them with its API server.
# texts.yml defines the placeholders.
---
- title: one bound
  object:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      name: a
    spec:
      minAvailable: 50%
      selector: {}
  errors: []

- title: both bounds
  object:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      name: a
    spec:
      minAvailable: 1
      maxUnavailable: 1
  errors:
    - 'spec: Invalid value: {"MinAvailable":1,"Selector":null,"MaxUnavailable":1,"UnhealthyPodEvictionPolicy":null}: minAvailable
      and maxUnavailable cannot be both set'

- title: a share above all, and a bad selector
  object:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      name: a
    spec:
      minAvailable: 101%
      selector:
        matchLabels:
          a: -b
  errors:
    - 'spec.minAvailable: Invalid value: "101%": must not be greater than 100%'
    - 'spec.selector.matchLabels: Invalid value: "-b": <value>'

- title: a number in words, and an unknown policy
  object:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      name: a
    spec:
      maxUnavailable: one
      unhealthyPodEvictionPolicy: Never
  errors:
    - 'spec.maxUnavailable: Invalid value: "one": a valid percent string must be a numeric string followed by an ending
      ''%'' (e.g. ''1%'',  or ''93%'', regex used for validation is ''[0-9]+%'')'
    - 'spec.unhealthyPodEvictionPolicy: Unsupported value: "Never": supported values: "AlwaysAllow", "IfHealthyBudget"'

- title: a prefix that would be invalid as a name
  object:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: a, generateName: ..}
  errors: []
