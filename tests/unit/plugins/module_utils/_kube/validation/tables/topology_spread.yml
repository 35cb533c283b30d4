# Objects and their errors in the newest version; tests/kubernetes/test_tables.py verifies them with its API server.
# texts.yml defines the placeholders.
---
- title: everything wrong at once
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      topologySpreadConstraints:
        - maxSkew: 0
          topologyKey: ''
          whenUnsatisfiable: Never
          minDomains: 0
          nodeAffinityPolicy: Maybe
          nodeTaintsPolicy: ''
  errors:
    - 'spec.topologySpreadConstraints[0].maxSkew: Invalid value: 0: must be greater than zero'
    - 'spec.topologySpreadConstraints[0].topologyKey: Required value: can not be empty'
    - 'spec.topologySpreadConstraints[0].whenUnsatisfiable: Unsupported value: "Never": supported values: "DoNotSchedule",
      "ScheduleAnyway"'
    - 'spec.topologySpreadConstraints[0].minDomains: Invalid value: 0: must be greater than zero'
    - 'spec.topologySpreadConstraints[0].minDomains: Invalid value: 0: can only use minDomains if whenUnsatisfiable=DoNotSchedule,
      not Never'
    - 'spec.topologySpreadConstraints[0].nodeAffinityPolicy: Unsupported value: "Maybe": supported values: "Honor", "Ignore"'
    - 'spec.topologySpreadConstraints[0].nodeTaintsPolicy: Unsupported value: "": supported values: "Honor", "Ignore"'

- title: the same key and action again is reported at the earlier one
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector: {}
        - maxSkew: 2
          topologyKey: zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector: {}
  errors:
    - 'spec.topologySpreadConstraints[0].{topologyKey, whenUnsatisfiable}: Duplicate value: "{zone, DoNotSchedule}"'

- title: the same key with the other action is fine
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector: {}
        - maxSkew: 1
          topologyKey: zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {}
  errors: []

- title: a least number of domains for a wish
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {}
          minDomains: 2
  errors:
    - 'spec.topologySpreadConstraints[0].minDomains: Invalid value: 2: can only use minDomains if whenUnsatisfiable=DoNotSchedule,
      not ScheduleAnyway'

- title: label keys without a selector
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: zone
          whenUnsatisfiable: DoNotSchedule
          matchLabelKeys:
            - app
  errors:
    - 'spec.topologySpreadConstraints[0].matchLabelKeys: Forbidden: must not be specified when labelSelector is not set'

- title: a label key that the selector uses already
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
      labels:
        app: web
    spec:
      containers:
        - name: a
          image: b
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels:
              app: web
          matchLabelKeys:
            - tier
            - app
  errors:
    - 'spec.topologySpreadConstraints[0][1]: Invalid value: "app": exists in both matchLabelKeys and labelSelector'

- title: the syntax of the topology key is not looked at
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: a b
          whenUnsatisfiable: DoNotSchedule
          labelSelector: {}
  errors: []

- title: a selector with an incomplete requirement, and one of an unknown kind
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchExpressions:
              - key: app
                operator: In
              - key: app
                operator: Exists
                values:
                  - x
              - key: app
                operator: Like
  errors:
    - 'spec.topologySpreadConstraints[0].labelSelector.matchExpressions[0].values: Required value: must be specified when `operator`
      is ''In'' or ''NotIn'''
    - 'spec.topologySpreadConstraints[0].labelSelector.matchExpressions[1].values: Forbidden: may not be specified when `operator`
      is ''Exists'' or ''DoesNotExist'''
    - 'spec.topologySpreadConstraints[0].labelSelector.matchExpressions[2].operator: Invalid value: "Like": not a valid selector
      operator'
