---
- case: every kind of reference, in a namespace that the input creates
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
      message: ConfigMap e is not in the manifests, so the cluster, a hook or an operator must supply it for Pod web
      fix: add the object, or correct the name
    - severity: note
      certainty: blocked
      object: Pod shop/web
      field: spec.volumes[1].secret.secretName
      message: Secret f is not in the manifests, so the cluster, a hook or an operator must supply it for Pod web
      fix: add the object, or correct the name
    - severity: note
      certainty: blocked
      object: Pod shop/web
      field: spec.volumes[2].projected.sources[0].configMap.name
      message: ConfigMap g is not in the manifests, so the cluster, a hook or an operator must supply it for Pod web
      fix: add the object, or correct the name
    - severity: note
      certainty: blocked
      object: Pod shop/web
      field: spec.volumes[2].projected.sources[1].secret.name
      message: Secret h is not in the manifests, so the cluster, a hook or an operator must supply it for Pod web
      fix: add the object, or correct the name
    - severity: note
      certainty: blocked
      object: Pod shop/web
      field: spec.containers[0].envFrom[0].configMapRef.name
      message: >-
        ConfigMap a is not in the manifests, so the cluster, a hook or an operator must supply it for Pod web and 1
        more
      fix: add the object, or correct the name
    - severity: note
      certainty: blocked
      object: Pod shop/web
      field: spec.containers[0].envFrom[1].secretRef.name
      message: Secret b is not in the manifests, so the cluster, a hook or an operator must supply it for Pod web
      fix: add the object, or correct the name
    - severity: note
      certainty: blocked
      object: Pod shop/web
      field: spec.containers[0].env[0].valueFrom.configMapKeyRef.name
      message: ConfigMap c is not in the manifests, so the cluster, a hook or an operator must supply it for Pod web
      fix: add the object, or correct the name
    - severity: note
      certainty: blocked
      object: Pod shop/web
      field: spec.containers[0].env[1].valueFrom.secretKeyRef.name
      message: Secret d is not in the manifests, so the cluster, a hook or an operator must supply it for Pod web
      fix: add the object, or correct the name
- case: in the input, in the cluster, optional, published everywhere, issued for a Certificate, and an unknown namespace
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
- case: a misspelled Secret of an operator
  input:
    - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: orders}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec:
        containers:
          - {name: c, image: i, envFrom: [{secretRef: {name: order-app}}, {secretRef: {name: orders-superuser}}]}
  expected:
    - severity: warning
      certainty: fragile
      object: Pod default/web
      field: spec.containers[0].envFrom[0].secretRef.name
      message: >-
        Secret order-app is not in the manifests (did you mean "orders-app"?); without it, Pod web cannot start
      fix: add the object, or correct the name
    - severity: warning
      certainty: fragile
      object: Pod default/web
      field: spec.containers[0].envFrom[1].secretRef.name
      message: >-
        Secret orders-superuser is not in the manifests, and Cluster orders does not create it without
        spec.enableSuperuserAccess; without it, Pod web cannot start
      fix: add the object, or correct the name
- case: an ExternalSecret with a target does not create its own name
  input:
    - apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: web}
      spec: {target: {name: credentials}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {containers: [{name: c, image: i, envFrom: [{secretRef: {name: web}}, {secretRef: {name: credentials}}]}]}
  expected:
    - severity: note
      certainty: blocked
      object: Pod default/web
      field: spec.containers[0].envFrom[0].secretRef.name
      message: Secret web is not in the manifests, so the cluster, a hook or an operator must supply it for Pod web
      fix: add the object, or correct the name
- case: CloudNativePG creates no Secret for credentials that it is given
  input:
    - apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: db}
      spec: {bootstrap: {initdb: {secret: {name: owner}}}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {containers: [{name: c, image: i, envFrom: [{secretRef: {name: db-app}}]}]}
  expected:
    - severity: warning
      certainty: fragile
      object: Pod default/web
      field: spec.containers[0].envFrom[0].secretRef.name
      message: >-
        Secret db-app is not in the manifests, and Cluster db does not create it with
        spec.bootstrap.initdb.secret.name; without it, Pod web cannot start
      fix: add the object, or correct the name
- case: CloudNativePG with access for the superuser
  input:
    - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db}, spec: {enableSuperuserAccess: true}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {containers: [{name: c, image: i, envFrom: [{secretRef: {name: db-superuser}}]}]}
  expected: []
- case: a Secret that another pod uses has the key, and a longer name
  input:
    - {apiVersion: v1, kind: Secret, metadata: {name: shop-cache}, stringData: {cache-password: a}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: api}
      spec: {containers: [{name: c, envFrom: [{secretRef: {name: shop-cache}}]}]}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec: {containers: [{name: c, env: [{name: A, valueFrom: {secretKeyRef: {name: cache, key: cache-password}}}]}]}
  expected:
    - severity: warning
      certainty: fragile
      object: Pod default/web
      field: spec.containers[0].env[0].valueFrom.secretKeyRef.name
      message: Secret cache is not in the manifests (did you mean "shop-cache"?); without it, Pod web cannot start
      fix: add the object, or correct the name
- case: a Secret that another pod uses has a key that many have
  input:
    - {apiVersion: v1, kind: Secret, metadata: {name: cache}, stringData: {password: a}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: api}
      spec: {containers: [{name: c, envFrom: [{secretRef: {name: cache}}]}]}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec: {containers: [{name: c, env: [{name: A, valueFrom: {secretKeyRef: {name: database, key: password}}}]}]}
  expected:
    - severity: note
      certainty: blocked
      object: Pod default/web
      field: spec.containers[0].env[0].valueFrom.secretKeyRef.name
      message: Secret database is not in the manifests, so the cluster, a hook or an operator must supply it for Pod web
      fix: add the object, or correct the name
- case: a Secret that nothing uses has the key
  input:
    - {apiVersion: v1, kind: Secret, metadata: {name: cache}, stringData: {password: a}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec: {containers: [{name: c, env: [{name: A, valueFrom: {secretKeyRef: {name: redis, key: password}}}]}]}
  expected:
    - severity: warning
      certainty: fragile
      object: Pod default/web
      field: spec.containers[0].env[0].valueFrom.secretKeyRef.name
      message: >-
        Secret redis is not in the manifests (did you mean "cache", to which nothing refers?); without it, Pod web
        cannot start
      fix: add the object, or correct the name
- case: a Secret that nothing uses lacks the key
  input:
    - {apiVersion: v1, kind: Secret, metadata: {name: web}, stringData: {token: a}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec: {containers: [{name: c, env: [{name: A, valueFrom: {secretKeyRef: {name: redis, key: password}}}]}]}
  expected:
    - severity: note
      certainty: blocked
      object: Pod default/web
      field: spec.containers[0].env[0].valueFrom.secretKeyRef.name
      message: Secret redis is not in the manifests, so the cluster, a hook or an operator must supply it for Pod web
      fix: add the object, or correct the name
- case: nothing uses the only ConfigMap with variables
  input:
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {MODE: a}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec: {containers: [{name: c, envFrom: [{configMapRef: {name: environment}}]}]}
  expected:
    - severity: warning
      certainty: fragile
      object: Pod default/web
      field: spec.containers[0].envFrom[0].configMapRef.name
      message: >-
        ConfigMap environment is not in the manifests (did you mean "settings", to which nothing refers?); without it,
        Pod web cannot start
      fix: add the object, or correct the name
- case: a program gets the name of the other ConfigMap
  input:
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {MODE: a}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec: {containers: [{name: c, args: [--from=settings], envFrom: [{configMapRef: {name: environment}}]}]}
  expected:
    - severity: note
      certainty: blocked
      object: Pod default/web
      field: spec.containers[0].envFrom[0].configMapRef.name
      message: >-
        ConfigMap environment is not in the manifests, so the cluster, a hook or an operator must supply it for Pod
        web
      fix: add the object, or correct the name
- case: a ConfigMap with files is not meant for variables
  input:
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {a.conf: a}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec: {containers: [{name: c, envFrom: [{configMapRef: {name: environment}}]}]}
  expected:
    - severity: note
      certainty: blocked
      object: Pod default/web
      field: spec.containers[0].envFrom[0].configMapRef.name
      message: >-
        ConfigMap environment is not in the manifests, so the cluster, a hook or an operator must supply it for Pod
        web
      fix: add the object, or correct the name
- case: an optional reference and a label for Grafana are uses
  input:
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: web-extra-values}, data: {MODE: a}}
    - apiVersion: v1
      kind: ConfigMap
      metadata: {name: web-overview-board, labels: {grafana_dashboard: '1'}}
      data: {board: a}
    - apiVersion: v1
      kind: Pod
      metadata: {name: api}
      spec: {containers: [{name: c, envFrom: [{configMapRef: {name: web-extra-values, optional: true}}]}]}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec: {containers: [{name: c, envFrom: [{configMapRef: {name: web}}]}]}
  expected:
    - severity: note
      certainty: blocked
      object: Pod default/web
      field: spec.containers[0].envFrom[0].configMapRef.name
      message: ConfigMap web is not in the manifests, so the cluster, a hook or an operator must supply it for Pod web
      fix: add the object, or correct the name
- case: a ConfigMap has the name of the Secret
  input:
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {MODE: a}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec: {containers: [{name: c, envFrom: [{secretRef: {name: settings}}]}]}
  expected:
    - severity: warning
      certainty: fragile
      object: Pod default/web
      field: spec.containers[0].envFrom[0].secretRef.name
      message: >-
        Secret settings is not in the manifests, but ConfigMap default/settings exists; without it, Pod web cannot
        start
      fix: add the object, or correct the name
- case: the ConfigMap with the file of a subPath has another name
  input:
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: proxy}, data: {nginx.conf: a}}
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: pages}, data: {index.html: a}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers: [{name: c, volumeMounts: [{name: v, mountPath: /a, subPath: nginx.conf}]}]
        volumes: [{name: v, configMap: {name: nginx}}]
  expected:
    - severity: warning
      certainty: fragile
      object: Pod default/web
      field: spec.volumes[0].configMap.name
      message: >-
        ConfigMap nginx is not in the manifests (did you mean "proxy", to which nothing refers?); without it, Pod web
        cannot start
      fix: add the object, or correct the name
