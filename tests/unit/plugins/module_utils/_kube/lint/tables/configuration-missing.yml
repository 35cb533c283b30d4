---
- case: every way to name one, in a namespace that the input creates
  input:
    - {kind: Namespace, apiVersion: v1, metadata: {name: shop}}
    - kind: Pod
      apiVersion: v1
      metadata: {name: web, namespace: shop}
      spec:
        containers:
          - name: c
            envFrom: [{configMapRef: {name: a}}, {secretRef: {name: b}}]
            env:
              - {name: X, valueFrom: {configMapKeyRef: {name: c, key: k}}}
              - {name: Y, valueFrom: {secretKeyRef: {name: d, key: k}}}
        volumes:
          - {name: e, configMap: {name: e}}
          - {name: f, secret: {secretName: f}}
          - {name: g, projected: {sources: [{configMap: {name: g}}, {secret: {name: h}}]}}
    - kind: Pod
      apiVersion: v1
      metadata: {name: api, namespace: shop}
      spec: {containers: [{name: c, envFrom: [{configMapRef: {name: a}}]}]}
  expected:
    - severity: note
      certainty: blocked
      object: Pod shop/web
      field: spec.volumes[0].configMap.name
      message: the input has no ConfigMap e, without which the containers of Pod web do not start
      fix: add the object to the input, correct the name, or mark the reference optional
    - severity: note
      certainty: blocked
      object: Pod shop/web
      field: spec.volumes[1].secret.secretName
      message: the input has no Secret f, without which the containers of Pod web do not start
      fix: add the object to the input, correct the name, or mark the reference optional
    - severity: note
      certainty: blocked
      object: Pod shop/web
      field: spec.volumes[2].projected.sources[0].configMap.name
      message: the input has no ConfigMap g, without which the containers of Pod web do not start
      fix: add the object to the input, correct the name, or mark the reference optional
    - severity: note
      certainty: blocked
      object: Pod shop/web
      field: spec.volumes[2].projected.sources[1].secret.name
      message: the input has no Secret h, without which the containers of Pod web do not start
      fix: add the object to the input, correct the name, or mark the reference optional
    - severity: note
      certainty: blocked
      object: Pod shop/web
      field: spec.containers[0].envFrom[0].configMapRef.name
      message: the input has no ConfigMap a, without which the containers of Pod web and 1 more do not start
      fix: add the object to the input, correct the name, or mark the reference optional
    - severity: note
      certainty: blocked
      object: Pod shop/web
      field: spec.containers[0].envFrom[1].secretRef.name
      message: the input has no Secret b, without which the containers of Pod web do not start
      fix: add the object to the input, correct the name, or mark the reference optional
    - severity: note
      certainty: blocked
      object: Pod shop/web
      field: spec.containers[0].env[0].valueFrom.configMapKeyRef.name
      message: the input has no ConfigMap c, without which the containers of Pod web do not start
      fix: add the object to the input, correct the name, or mark the reference optional
    - severity: note
      certainty: blocked
      object: Pod shop/web
      field: spec.containers[0].env[1].valueFrom.secretKeyRef.name
      message: the input has no Secret d, without which the containers of Pod web do not start
      fix: add the object to the input, correct the name, or mark the reference optional
- case: in the input, in the cluster, optional, published everywhere, made for a certificate, and an unknown namespace
  input:
    - {kind: ConfigMap, apiVersion: v1, metadata: {name: a}}
    - {kind: Certificate, apiVersion: cert-manager.io/v1, metadata: {name: web}, spec: {secretName: tls}}
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        containers:
          - name: c
            envFrom: [{configMapRef: {name: a}}, {configMapRef: {name: b}}, {configMapRef: {name: c, optional: true}}]
        volumes: [{name: ca, configMap: {name: kube-root-ca.crt}}, {name: tls, secret: {secretName: tls}}]
    - kind: Pod
      apiVersion: v1
      metadata: {name: web, namespace: shop}
      spec: {containers: [{name: c, envFrom: [{configMapRef: {name: a}}]}]}
  cluster:
    - {kind: ConfigMap, apiVersion: v1, metadata: {name: b}}
    - {kind: ConfigMap, apiVersion: v1, metadata: {name: a, namespace: shop}}
  expected: []
