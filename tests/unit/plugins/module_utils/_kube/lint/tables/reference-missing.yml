---
- case: a ClusterRole is named as a Role
  input:
    - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: reader}}
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: web}
      roleRef: {kind: Role, name: reader}
      subjects: []
  expected:
    - severity: warning
      certainty: dead
      object: RoleBinding default/web
      field: roleRef
      message: >-
        Role default/reader is not in the manifests, but ClusterRole reader exists; without it, the binding grants
        nothing
      fix: refer to the kind ClusterRole, or add the Role
- case: the cluster lacks the role
  input:
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: web}
      roleRef: {kind: ClusterRole, name: reader}
      subjects: []
  cluster:
    - {apiVersion: quorum.kube/v1, kind: ClusterSnapshot, kinds: [ClusterRole]}
  expected:
    - severity: warning
      certainty: dead
      object: RoleBinding default/web
      field: roleRef
      message: ClusterRole reader does not exist; without it, the binding grants nothing
      fix: add the ClusterRole, or correct the name
- case: the account is in another namespace
  input:
    - {apiVersion: v1, kind: ServiceAccount, metadata: {name: web, namespace: shop}}
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: web, namespace: shop}
      roleRef: {kind: ClusterRole, name: view}
      subjects: [{kind: ServiceAccount, name: web, namespace: default}]
  expected:
    - severity: warning
      certainty: dead
      object: RoleBinding shop/web
      field: subjects[0]
      message: >-
        ServiceAccount default/web is not in the manifests, but namespace shop has one; without it, no pod gets these
        rights
      fix: correct the namespace, or add the ServiceAccount
- case: rights in advance
  input:
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: web}
      roleRef: {kind: ClusterRole, name: view}
      subjects: [{kind: ServiceAccount, name: prometheus, namespace: monitoring}]
  cluster:
    - {apiVersion: quorum.kube/v1, kind: ClusterSnapshot, kinds: [ServiceAccount]}
  expected:
    - severity: note
      certainty: dead
      object: RoleBinding default/web
      field: subjects[0]
      message: ServiceAccount monitoring/prometheus does not exist; without it, no pod gets these rights
      fix: add the ServiceAccount, or correct the name
- case: the account of the release has no binding
  input:
    - {apiVersion: v1, kind: ServiceAccount, metadata: {name: web}}
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: web}
      roleRef: {kind: ClusterRole, name: view}
      subjects: [{kind: ServiceAccount, name: frontend, namespace: default}]
  cluster:
    - {apiVersion: quorum.kube/v1, kind: ClusterSnapshot, kinds: [ServiceAccount]}
  expected:
    - severity: warning
      certainty: dead
      object: RoleBinding default/web
      field: subjects[0]
      message: ServiceAccount default/frontend does not exist; without it, no pod gets these rights
      fix: add the ServiceAccount, or correct the name
- case: built-in roles, users and the default account
  input:
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: web}
      roleRef: {kind: ClusterRole, name: 'system:auth-delegator'}
      subjects: [{kind: ServiceAccount, name: default, namespace: default}, {kind: User, name: admin}]
  cluster:
    - {apiVersion: quorum.kube/v1, kind: ClusterSnapshot, kinds: [ClusterRole, ServiceAccount]}
  expected: []
- case: the kind of an issuer defaults to Issuer
  input:
    - {apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: web}, spec: {issuerRef: {name: acme}}}
  cluster:
    - {apiVersion: cert-manager.io/v1, kind: ClusterIssuer, metadata: {name: acme}}
    - {apiVersion: quorum.kube/v1, kind: ClusterSnapshot, kinds: [Issuer]}
  expected:
    - severity: warning
      certainty: dead
      object: Certificate default/web
      field: spec.issuerRef
      message: Issuer default/acme does not exist, but ClusterIssuer acme exists; without it, no certificate is issued
      fix: refer to the kind ClusterIssuer, or add the Issuer
- case: an external issuer
  input:
    - apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: web}
      spec: {issuerRef: {group: awspca.cert-manager.io, kind: Issuer, name: acme}}
  cluster:
    - {apiVersion: quorum.kube/v1, kind: ClusterSnapshot, kinds: [Issuer]}
  expected: []
- case: the class and the issuer of an Ingress
  input:
    - apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: web, annotations: {cert-manager.io/cluster-issuer: acme}}
      spec: {ingressClassName: nginx, tls: [{secretName: web-tls}]}
  cluster:
    - {apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: traefik}}
    - {apiVersion: quorum.kube/v1, kind: ClusterSnapshot, kinds: [ClusterIssuer]}
  expected:
    - severity: warning
      certainty: dead
      object: Ingress default/web
      field: spec.ingressClassName
      message: IngressClass nginx does not exist; without it, most controllers ignore the Ingress
      fix: set spec.ingressClassName to traefik, or install an ingress controller with the class nginx
    - severity: warning
      certainty: dead
      object: Ingress default/web
      field: metadata.annotations[cert-manager.io/cluster-issuer]
      message: ClusterIssuer acme does not exist; without it, no certificate is issued
      fix: add the ClusterIssuer, or correct the name
- case: a misspelled Secret of a Certificate
  input:
    - {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web}, spec: {tls: [{secretName: web-tsl}]}}
    - {apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: web}, spec: {secretName: web-tls}}
  expected:
    - severity: warning
      certainty: dead
      object: Ingress default/web
      field: spec.tls[0].secretName
      message: >-
        Secret default/web-tsl is not in the manifests (did you mean "web-tls"?); without it, clients get the
        controller's default certificate, or none
      fix: add the Secret, or correct the name
- case: a misspelled pull secret
  input:
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {containers: [{name: c, image: i}], imagePullSecrets: [{name: regitsry}]}
    - {apiVersion: v1, kind: Secret, metadata: {name: registry}}
  expected:
    - severity: warning
      certainty: dead
      object: Pod default/web
      field: spec.imagePullSecrets[0]
      message: >-
        Secret default/regitsry is not in the manifests (did you mean "registry"?); without it, private images cannot
        be pulled
      fix: add the Secret, or correct the name
- case: names that differ in a digit are no typing error
  input:
    - {apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {name: web}, spec: {scaleTargetRef: {name: web-2}}}
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web-1}
      spec:
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: i}]}}
  expected:
    - severity: note
      certainty: dead
      object: ScaledObject default/web
      field: spec.scaleTargetRef
      message: Deployment default/web-2 is not in the manifests; without it, nothing scales
      fix: add the Deployment, or correct the name
- case: the Service of a Rollout
  input:
    - apiVersion: argoproj.io/v1alpha1
      kind: Rollout
      metadata: {name: web}
      spec: {strategy: {blueGreen: {activeService: web}}}
  cluster:
    - {apiVersion: quorum.kube/v1, kind: ClusterSnapshot, kinds: [Service]}
  expected:
    - severity: error
      certainty: blocked
      object: Rollout default/web
      field: spec.strategy.blueGreen.activeService
      message: >-
        Service default/web does not exist; without it, the Rollout is degraded (InvalidSpec) and starts no new pod
      fix: add the Service, or correct the name
- case: an installer may create the store
  input:
    - apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: web}
      spec: {secretStoreRef: {kind: ClusterSecretStore, name: vault}}
    - {apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: stores, namespace: flux}}
  cluster:
    - {apiVersion: quorum.kube/v1, kind: ClusterSnapshot, kinds: [ClusterSecretStore]}
  expected:
    - severity: note
      certainty: dead
      object: ExternalSecret default/web
      field: spec.secretStoreRef
      message: >-
        ClusterSecretStore vault does not exist; without it, the Secret is not created; HelmRelease stores may create
        it
      fix: add the ClusterSecretStore, or correct the name
- case: the storage class of a database
  input:
    - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db}, spec: {storage: {storageClass: fast}}}
  cluster:
    - {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: standard}}
  expected:
    - severity: warning
      certainty: dead
      object: Cluster default/db
      field: spec.storage.storageClass
      message: StorageClass fast does not exist; without it, no volume is provisioned
      fix: add the StorageClass, or correct the name
- case: a FlowSchema misspells its priority level
  input:
    - {kind: PriorityLevelConfiguration, apiVersion: flowcontrol.apiserver.k8s.io/v1, metadata: {name: operators}}
    - kind: FlowSchema
      apiVersion: flowcontrol.apiserver.k8s.io/v1
      metadata: {name: a}
      spec:
        priorityLevelConfiguration: {name: operator}
        rules: [{subjects: [{kind: ServiceAccount, serviceAccount: {namespace: a, name: '*'}}]}]
  expected:
    - severity: warning
      certainty: dead
      object: FlowSchema /a
      field: spec.priorityLevelConfiguration
      message: PriorityLevelConfiguration operator is not in the manifests (did you mean "operators"?); without it,
        the API server ignores the FlowSchema
      fix: add the PriorityLevelConfiguration, or correct the name
- case: a binding is left over from a Role that the release no longer has
  input:
    - &binding
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: web}
      roleRef: {kind: Role, name: web}
      subjects: []
  cluster:
    - {apiVersion: quorum.kube/v1, kind: ClusterSnapshot, kinds: [Role]}
  expected:
    - severity: note
      certainty: dead
      object: RoleBinding default/web
      field: roleRef
      message: Role default/web does not exist; without it, the binding grants nothing
      fix: add the Role, or correct the name
- case: the Role of the release has no binding
  input:
    - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: reader}}
    - *binding
  cluster:
    - {apiVersion: quorum.kube/v1, kind: ClusterSnapshot, kinds: [Role]}
  expected:
    - severity: warning
      certainty: dead
      object: RoleBinding default/web
      field: roleRef
      message: Role default/web does not exist; without it, the binding grants nothing
      fix: add the Role, or correct the name
- case: the role has got a prefix
  input:
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: b}
      roleRef: {kind: ClusterRole, name: reader}
    - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: shop-reader}}
  expected:
    - severity: warning
      certainty: dead
      object: ClusterRoleBinding /b
      field: roleRef
      message: >-
        ClusterRole reader is not in the manifests (did you mean "shop-reader", to which nothing refers?); without it,
        the binding grants nothing
      fix: add the ClusterRole, or correct the name
- case: the role with a prefix is part of another role
  input:
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: b}
      roleRef: {kind: ClusterRole, name: reader}
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: shop-reader, labels: {aggregate-to-reader: 'true'}}
  expected: []
- case: the fix for an Ingress of ingress-nginx says what Traefik's class would ignore
  input:
    - apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: web, annotations: {nginx.ingress.kubernetes.io/auth-type: basic}}
      spec: {ingressClassName: nginx}
  cluster:
    - apiVersion: networking.k8s.io/v1
      kind: IngressClass
      metadata: {name: traefik}
      spec: {controller: traefik.io/ingress-controller}
  expected:
    - severity: warning
      certainty: dead
      object: Ingress default/web
      field: spec.ingressClassName
      message: IngressClass nginx does not exist; without it, most controllers ignore the Ingress
      fix: >-
        set spec.ingressClassName to traefik, or install an ingress controller with the class nginx.
        But the class traefik ignores nginx.ingress.kubernetes.io/auth-type,
        which opens the site to all clients;
        the add-on traefik serves the class nginx, and many of its annotations, with the value `nginx: true`
