# Objects and their errors in the newest version; tests/kubernetes/test_tables.py verifies them with its API server.
# texts.yml defines the placeholders.
---
- title: an empty topology key is reported three times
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
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: ''
              labelSelector: {}
  errors:
    - '<near>[0].topologyKey: Required value: can not be empty'
    - '<near>[0].topologyKey: Invalid value: "": name part must be non-empty'
    - '<near>[0].topologyKey: Invalid value: "": <key>'

- title: a selector with an operator of nodes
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
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: zone
              labelSelector:
                matchExpressions:
                  - key: app
                    operator: Gt
                    values:
                      - '1'
  errors:
    - '<near>[0].labelSelector.matchExpressions[0].operator: Invalid value: "Gt": not a valid selector operator'

- title: a bad namespace and a bad namespace selector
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
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: zone
              labelSelector: {}
              namespaces:
                - A
              namespaceSelector:
                matchLabels:
                  a b: c d
  errors:
    - '<near>[0].namespaceSelector.matchLabels: Invalid value: "a b": <key>'
    - '<near>[0].namespaceSelector.matchLabels: Invalid value: "c d": <value>'
    - '<near>[0].namespace: Invalid value: "A": <label>'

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
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: zone
              matchLabelKeys:
                - a
              mismatchLabelKeys:
                - b
  errors:
    - '<near>[0].matchLabelKeys: Forbidden: must not be specified when labelSelector is not set'
    - '<near>[0].mismatchLabelKeys: Forbidden: must not be specified when labelSelector is not set'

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
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: zone
              labelSelector:
                matchLabels:
                  app: web
              matchLabelKeys:
                - app
  errors:
    - '<near>[0][0]: Invalid value: "app": exists in both matchLabelKeys and labelSelector'

- title: a label key that the selector uses but the pod lacks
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
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: zone
              labelSelector:
                matchLabels:
                  app: web
              matchLabelKeys:
                - app
  errors: []

- title: a key in both lists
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
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: zone
              labelSelector: {}
              matchLabelKeys:
                - app
              mismatchLabelKeys:
                - app
  errors:
    - '<near>[0][0]: Invalid value: "app": exists in both matchLabelKeys and labelSelector'
    - '<near>[0].matchLabelKeys[0]: Invalid value: "app": exists in both matchLabelKeys and mismatchLabelKeys'

- title: a weight and its term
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
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 0
              podAffinityTerm:
                topologyKey: a/b/c
  errors:
    - '<away>[0].weight: Invalid value: 0: must be in the range 1-100'
    - '<away>[0].podAffinityTerm.topologyKey: Invalid value: "a/b/c": a valid label key must consist of alphanumeric characters,
      ''-'', ''_'' or ''.'', and must start and end with an alphanumeric character (e.g. ''MyName'',  or ''my.name'',  or
      ''123-abc'', regex used for validation is ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]'') with an optional DNS subdomain
      prefix and ''/'' (e.g. ''example.com/MyName'')'
