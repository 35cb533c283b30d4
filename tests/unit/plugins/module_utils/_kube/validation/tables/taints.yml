# Objects and their errors in the newest version; tests/kubernetes/test_tables.py verifies them with its API server.
# texts.yml defines the placeholders.
---
- title: no key needs Exists
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      tolerations:
        - {}
        - operator: Equal
        - operator: Exists
  errors:
    - 'spec.tolerations[0].operator: Invalid value: "": operator must be Exists when `key` is empty, which means "match
      all values and all keys"'
    - 'spec.tolerations[1].operator: Invalid value: "Equal": operator must be Exists when `key` is empty, which means
      "match all values and all keys"'

- title: seconds need NoExecute
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      tolerations:
        - key: a
          operator: Exists
          tolerationSeconds: 1
        - key: a
          operator: Exists
          effect: NoSchedule
          tolerationSeconds: 1
  errors:
    - 'spec.tolerations[0].effect: Invalid value: "": effect must be ''NoExecute'' when `tolerationSeconds` is set'
    - 'spec.tolerations[1].effect: Invalid value: "NoSchedule": effect must be ''NoExecute'' when `tolerationSeconds`
      is set'

- title: a bad value is reported at the operator
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      tolerations:
        - key: a
          value: -x
        - key: a
          operator: Exists
          value: x
  errors:
    - 'spec.tolerations[0].operator: Invalid value: "-x": <value>'
    - 'spec.tolerations[1].operator: Invalid value: "x": value must be empty when `operator` is ''Exists'''

- title: unknown operators and effects
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      tolerations:
        - key: a
          operator: In
        - key: a
          operator: Gt
          value: '1'
        - operator: Like
          effect: Soft
  errors:
    - 'spec.tolerations[0].operator: Unsupported value: "In": supported values: "Equal", "Exists"'
    - 'spec.tolerations[1].operator: Unsupported value: "Gt": supported values: "Equal", "Exists", "Lt", "Gt"'
    - 'spec.tolerations[2].operator: Invalid value: "Like": operator must be Exists when `key` is empty, which means "match
      all values and all keys"'
    - 'spec.tolerations[2].operator: Unsupported value: "Like": supported values: "Equal", "Exists"'
    - 'spec.tolerations[2].effect: Unsupported value: "Soft": supported values: "NoSchedule", "PreferNoSchedule", "NoExecute"'

- title: a bad key
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      tolerations:
        - key: a b
          operator: Exists
  errors:
    - 'spec.tolerations[0].key: Invalid value: "a b": <key>'

- title: taints are reported at metadata; one key and effect twice
  object:
    apiVersion: v1
    kind: Node
    metadata:
      name: n
    spec:
      taints:
        - key: a
          effect: NoSchedule
        - key: a
          effect: NoExecute
        - key: a
          value: b
          effect: NoSchedule
        - key: ''
          effect: Soft
          value: '-'
        - key: b
  errors:
    - 'metadata.taints[2]: Duplicate value: {"Key":"a","Value":"b","Effect":"NoSchedule","TimeAdded":null}: taints must
      be unique by key and effect pair'
    - 'metadata.taints[3].key: Invalid value: "": name part must be non-empty'
    - 'metadata.taints[3].key: Invalid value: "": <key>'
    - 'metadata.taints[3].value: Invalid value: "-": <value>'
    - 'metadata.taints[3].effect: Unsupported value: "Soft": supported values: "NoSchedule", "PreferNoSchedule", "NoExecute"'
    - 'metadata.taints[4].effect: Required value'

- title: counted resources of a node are integers
  object:
    apiVersion: v1
    kind: Node
    metadata:
      name: n
    status:
      capacity:
        cpu: 1500m
        example.com/gpu: 1500m
        pods: '-1'
      allocatable:
        example.com/gpu: 1500m
  errors:
    - 'status.capacity.example.com/gpu: Invalid value: "1500m": must be an integer'
    - 'status.capacity.pods: Invalid value: "-1": must be greater than or equal to 0'
    - 'status.allocatable.example.com/gpu: Invalid value: "1500m": must be an integer'

- title: the key of a toleration is checked last
  object:
    apiVersion: v1
    kind: Pod
    metadata: {name: p}
    spec:
      containers: [{name: a, image: b}]
      tolerations: [{key: -a}]
      os: {}
  errors:
    - 'spec.os.name: Required value'
    - 'spec.tolerations[0].key: Invalid value: "-a": <key>'

- title: who keeps resizes from preempting pods
  object:
    apiVersion: v1
    kind: Node
    metadata: {name: node}
    spec: {podPreemptionPolicy: {disableResizePreemption: [a, a, -a]}}
  errors:
    - 'spec.podPreemptionPolicy.disableResizePreemption[2]: Invalid value: "-a": <key>'
    - 'spec.podPreemptionPolicy.disableResizePreemption[1]: Duplicate value: "a"'
