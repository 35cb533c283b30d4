# Objects and their errors in the newest version; tests/kubernetes/test_tables.py verifies them with its API server.
# texts.yml defines the placeholders.
---
- title: 'gates: bad, twice, and with a node'
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      schedulingGates:
        - name: a b
        - name: example.com/a
        - name: example.com/a
      nodeName: n
  errors:
    - 'spec.schedulingGates[0]: Invalid value: "a b": <key>'
    - 'spec.schedulingGates[2]: Duplicate value: "example.com/a"'
    - 'spec.nodeName: Forbidden: cannot be set until all schedulingGates have been cleared'

- title: names of nodes and classes, and the preemption policy
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      nodeName: A
      preemptionPolicy: Sometimes
  errors:
    - 'spec.nodeName: Invalid value: "A": <subdomain>'
    - 'spec.preemptionPolicy: Unsupported value: "Sometimes": supported values: "PreemptLowerPriority", "Never"'
  admission: rejects it before it is validated

- title: an empty preemption policy
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      preemptionPolicy: ''
  errors:
    - 'spec.preemptionPolicy: Required value'
  admission: rejects it before it is validated

- title: overhead is limits
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      overhead:
        gpu: '1'
  errors:
    - 'spec.overhead.limits[gpu]: Invalid value: "gpu": must be a standard resource type or fully qualified'
    - 'spec.overhead.limits[gpu]: Invalid value: "gpu": must be a standard resource for containers'
