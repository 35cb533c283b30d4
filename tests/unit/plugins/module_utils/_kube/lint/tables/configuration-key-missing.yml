---
- case: a projected key
  input:
    - kind: Secret
      apiVersion: v1
      metadata: {name: s}
      stringData: {token: a}
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        containers: [{name: c, volumeMounts: [{name: v}]}]
        volumes: [{name: v, projected: {sources: [{secret: {name: s, items: [{key: token}, {key: ca.crt}]}}]}}]
  expected:
    - severity: error
      certainty: impossible
      object: Pod default/web
      field: spec.volumes[0].projected.sources[0].secret.items[1].key
      message: 'the pod never starts: FailedMount: references non-existent secret key:
        ca.crt'
      fix: 'add the key to Secret s, correct it, or set optional: true'
- case: an empty Secret
  input:
    - kind: Secret
      apiVersion: v1
      metadata: {name: s}
      data: {}
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        containers: [{name: c, volumeMounts: [{name: v}]}]
        volumes: [{name: v, projected: {sources: [{secret: {name: s, items: [{key: token}, {key: ca.crt}]}}]}}]
  expected:
    - severity: note
      certainty: fragile
      object: Pod default/web
      field: spec.volumes[0].projected.sources[0].secret.items[0].key
      message: Secret s is empty, so the pod starts only after another tool fills it
      fix: 'add the key to Secret s, correct it, or set optional: true'
- case: optional keys
  input:
    - kind: Secret
      apiVersion: v1
      metadata: {name: s}
      stringData: {a: a}
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        containers: [{name: c, volumeMounts: [{name: v}]}]
        volumes: [{name: v, projected: {sources: [{secret: {name: s, items: [{key: token}, {key: ca.crt}], optional: true}}]}}]
  expected: []
- case: the token controller adds the keys
  input:
    - kind: Secret
      apiVersion: v1
      metadata: {name: s}
      type: kubernetes.io/service-account-token
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        containers: [{name: c, volumeMounts: [{name: v}]}]
        volumes: [{name: v, projected: {sources: [{secret: {name: s, items: [{key: token}, {key: ca.crt}]}}]}}]
  expected: []
