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
- case: a key that CloudNativePG does not write
  input:
    - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec:
        containers:
          - {name: c, image: i, env: [{name: A, valueFrom: {secretKeyRef: {name: db-app, key: postgres-password}}}]}
  expected:
    - severity: warning
      certainty: fragile
      object: Pod default/web
      field: spec.containers[0].env[0].valueFrom.secretKeyRef.key
      message: >-
        Cluster db writes no key postgres-password to Secret db-app; without it, the pod never starts (its keys:
        dbname, fqdn-jdbc-uri, fqdn-uri, host, jdbc-uri, password, pgpass, port, uri, user, username)
      fix: use one of these keys, or add it
- case: a key that an ExternalSecret does not list
  input:
    - apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: db}
      spec: {data: [{secretKey: PASSWORD}]}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {containers: [{name: c, image: i, env: [{name: A, valueFrom: {secretKeyRef: {name: db, key: password}}}]}]}
  expected:
    - severity: warning
      certainty: fragile
      object: Pod default/web
      field: spec.containers[0].env[0].valueFrom.secretKeyRef.key
      message: >-
        ExternalSecret db writes no key password to Secret db; without it, the pod never starts (its keys: PASSWORD)
      fix: use one of these keys, or add it
- case: an ExternalSecret that imports all keys
  input:
    - apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: db}
      spec: {data: [{secretKey: user}], dataFrom: [{extract: {key: db}}]}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {containers: [{name: c, image: i, env: [{name: A, valueFrom: {secretKeyRef: {name: db, key: password}}}]}]}
  expected: []
- case: a key of a Certificate
  input:
    - {apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: web}, spec: {secretName: tls}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {containers: [{name: c, image: i, env: [{name: A, valueFrom: {secretKeyRef: {name: tls, key: tls.crt}}}]}]}
  expected: []
