# Objects and their errors in the newest version; tests/kubernetes/test_tables.py verifies them with its API server.
# texts.yml defines the placeholders.
---
- title: no terms at all
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: []
  errors:
    - '<required>: Required value: must have at least one node selector term'

- title: In without values
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - key: zone
                    operator: In
  errors:
    - '<required>[0].matchExpressions[0].values: Required value: must be specified when `operator` is ''In'' or ''NotIn'''

- title: Exists with values
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - key: zone
                    operator: Exists
                    values:
                      - a
  errors:
    - '<required>[0].matchExpressions[0].values: Forbidden: may not be specified when `operator` is ''Exists'' or ''DoesNotExist'''

- title: Gt with two values
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - key: gen
                    operator: Gt
                    values:
                      - '1'
                      - '2'
  errors:
    - '<required>[0].matchExpressions[0].values: Required value: must be specified single value when `operator` is ''Lt''
      or ''Gt'''

- title: a number that is invalid is accepted
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - key: gen
                    operator: Gt
                    values:
                      - many
  errors: []

- title: an unknown operator, a bad key and a bad value in one expression
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - key: a b
                    operator: Near
                    values:
                      - -x
  errors:
    - '<required>[0].matchExpressions[0].operator: Invalid value: "Near": not a valid selector operator'
    - '<required>[0].matchExpressions[0].key: Invalid value: "a b": <key>'
    - '<required>[0].matchExpressions[0].values[0]: Invalid value: "-x": <value>'

- title: an empty term is accepted
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - {}
  errors: []

- title: fields other than the name, two names, another operator
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchFields:
                  - key: metadata.uid
                    operator: In
                    values:
                      - a
                  - key: metadata.name
                    operator: NotIn
                    values:
                      - a
                      - b
                  - key: metadata.name
                    operator: Exists
                  - key: metadata.name
                    operator: In
                    values:
                      - A_B
  errors:
    - '<required>[0].matchFields[0].key: Invalid value: "metadata.uid": not a valid field selector key'
    - '<required>[0].matchFields[1].values: Required value: must be only one value when `operator` is ''In'' or ''NotIn''
      for node field selector'
    - '<required>[0].matchFields[2].operator: Invalid value: "Exists": not a valid selector operator'
    - '<required>[0].matchFields[3].values[0]: Invalid value: "A_B": <subdomain>'

- title: weights out of range; values of preferred terms are not looked at
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 0
              preference: {}
            - weight: 101
              preference:
                matchExpressions:
                  - key: zone
                    operator: In
                    values:
                      - -x
            - weight: 1
              preference:
                matchExpressions:
                  - key: zone
                    operator: In
  errors:
    - '<preferred>[0].weight: Invalid value: 0: must be in the range 1-100'
    - '<preferred>[1].weight: Invalid value: 101: must be in the range 1-100'
    - '<preferred>[2].preference.matchExpressions[0].values: Required value: must be specified when `operator` is ''In''
      or ''NotIn'''

- title: a selector of bad keys and values is reported without its keys
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      nodeSelector:
        a/b/c: x
        zone: not ok
  errors:
    - 'spec.nodeSelector: Invalid value: "a/b/c": a valid label key must consist of alphanumeric characters, ''-'', ''_''
      or ''.'', and must start and end with an alphanumeric character (e.g. ''MyName'',  or ''my.name'',  or ''123-abc'',
      regex used for validation is ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]'') with an optional DNS subdomain prefix
      and ''/'' (e.g. ''example.com/MyName'')'
    - 'spec.nodeSelector: Invalid value: "not ok": <value>'

- title: nothing but a prefix
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      nodeSelector:
        example.com/: x
  errors:
    - 'spec.nodeSelector: Invalid value: "example.com/": name part must be non-empty'
    - 'spec.nodeSelector: Invalid value: "example.com/": <key>'

- title: a prefix in capitals and a name that is too long
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      nodeSelector:
        Example.com/nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn: x
  errors:
    - 'spec.nodeSelector: Invalid value: "Example.com/nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn":
      prefix part <subdomain>'
    - 'spec.nodeSelector: Invalid value: "Example.com/nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn":
      name part must be no more than 63 bytes'
