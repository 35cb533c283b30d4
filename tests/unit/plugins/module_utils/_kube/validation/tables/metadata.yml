# Objects and their errors in the newest version; tests/kubernetes/test_tables.py verifies them with its API server.
# texts.yml defines the placeholders.
---
- title: names, labels, annotations, owners and finalizers
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: A
      labels:
        -a: b c
      annotations:
        a b: x
      finalizers:
        - x
        - a.b/c
      ownerReferences:
        - apiVersion: v1
          kind: Event
    spec:
      containers:
        - name: a
          image: b
  errors:
    - 'metadata.name: Invalid value: "A": <subdomain>'
    - 'metadata.labels: Invalid value: "-a": <key>'
    - 'metadata.labels: Invalid value: "b c": <value>'
    - 'metadata.annotations: Invalid value: "a b": <key>'
    - 'metadata.ownerReferences[0]: Invalid value: {"apiVersion":"v1","kind":"Event","name":"","uid":""}: /v1, Kind=Event
      is disallowed from being an owner'
    - 'metadata.finalizers[0]: Invalid value: "x": name is neither a standard finalizer name nor is it fully qualified'
    - 'metadata.ownerReferences[0].name: Required value'
    - 'metadata.ownerReferences[0].uid: Required value'

- title: old annotations
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
      annotations:
        controller.kubernetes.io/pod-deletion-cost: '01'
        container.apparmor.security.beta.kubernetes.io/x: none
        seccomp.security.alpha.kubernetes.io/pod: x
        kubernetes.io/config.mirror: ''
    spec:
      containers:
        - name: a
          image: b
  errors:
    - 'metadata.annotations[kubernetes.io/config.mirror]: Invalid value: "": must set spec.nodeName if mirror pod annotation
      is set'
    - 'metadata.annotations[controller.kubernetes.io/pod-deletion-cost]: Invalid value: "01": must be a 32bit integer'
    - 'metadata.annotations.seccomp.security.alpha.kubernetes.io/pod: Invalid value: "x": must be a valid seccomp profile'
    - 'metadata.annotations[container.apparmor.security.beta.kubernetes.io/x]: Invalid value: "x": container not found'
    - 'metadata.annotations[container.apparmor.security.beta.kubernetes.io/x]: Invalid value: "none": invalid AppArmor
      profile name: "none"'

- title: the namespace of a node is dropped without a word
  object:
    apiVersion: v1
    kind: Node
    metadata:
      name: n
      namespace: Foo bar_
  errors: []
