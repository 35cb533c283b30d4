---
- case: a resource of the chart
  input:
    - apiVersion: v1
      kind: Pod
      metadata: {name: migrate, annotations: {helm.sh/hook: pre-install}}
      spec: {containers: [{name: c, image: c}], serviceAccountName: shop}
    - {apiVersion: v1, kind: ServiceAccount, metadata: {name: shop}}
  expected:
    - severity: error
      certainty: blocked
      object: Pod default/migrate
      field: spec.serviceAccountName
      message: 'helm install hangs: this pre-install hook needs ServiceAccount shop, which Helm creates later'
      fix: make it a hook of the same event with a lower helm.sh/hook-weight, or run the hook at another event
- case: a hook of the same weight with a later name
  input:
    - apiVersion: v1
      kind: Pod
      metadata: {name: migrate, annotations: {helm.sh/hook: post-install}}
      spec: {containers: [{name: c, image: c}], serviceAccountName: shop}
    - {apiVersion: v1, kind: ServiceAccount, metadata: {name: shop, annotations: {helm.sh/hook: post-install}}}
  expected:
    - severity: error
      certainty: blocked
      object: Pod default/migrate
      field: spec.serviceAccountName
      message: 'helm install hangs: this post-install hook needs ServiceAccount shop, which Helm creates later'
      fix: make it a hook of the same event with a lower helm.sh/hook-weight, or run the hook at another event
- case: a Secret
  input:
    - apiVersion: v1
      kind: Pod
      metadata: {name: migrate, annotations: {helm.sh/hook: pre-install}}
      spec: {containers: [{name: c, image: c, envFrom: [{secretRef: {name: db}}]}]}
    - {apiVersion: v1, kind: Secret, metadata: {name: db}}
  expected:
    - severity: error
      certainty: blocked
      object: Pod default/migrate
      field: spec.containers[0].envFrom[0].secretRef.name
      message: 'helm install hangs: this pre-install hook needs Secret db, which Helm creates later'
      fix: make it a hook of the same event with a lower helm.sh/hook-weight, or run the hook at another event
- case: an earlier hook
  input:
    - apiVersion: v1
      kind: Pod
      metadata: {name: migrate, annotations: {helm.sh/hook: pre-install}}
      spec: {containers: [{name: c, image: c}], serviceAccountName: shop}
    - apiVersion: v1
      kind: ServiceAccount
      metadata: {name: shop, annotations: {helm.sh/hook: pre-install, helm.sh/hook-weight: '-1'}}
  expected: []
- case: hooks after the installation
  input:
    - apiVersion: v1
      kind: Pod
      metadata: {name: migrate, annotations: {helm.sh/hook: 'post-install,pre-upgrade'}}
      spec: {containers: [{name: c, image: c}], serviceAccountName: shop}
    - {apiVersion: v1, kind: ServiceAccount, metadata: {name: shop}}
  expected: []
- case: an upgrade adds the object
  input:
    - apiVersion: v1
      kind: Pod
      metadata: {name: migrate, annotations: {helm.sh/hook: pre-upgrade}}
      spec: {containers: [{name: c, image: c}], serviceAccountName: shop}
    - {apiVersion: v1, kind: ServiceAccount, metadata: {name: shop}}
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: c}]}}}
  cluster:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: c}]}}}
    - {apiVersion: v1, kind: ServiceAccount, metadata: {name: default}}
  expected:
    - severity: error
      certainty: blocked
      object: Pod default/migrate
      field: spec.serviceAccountName
      message: 'helm upgrade hangs: this pre-upgrade hook needs ServiceAccount shop, which Helm creates later'
      fix: make it a hook of the same event with a lower helm.sh/hook-weight, or run the hook at another event
- case: an upgrade keeps the object
  input:
    - apiVersion: v1
      kind: Pod
      metadata: {name: migrate, annotations: {helm.sh/hook: 'pre-install,pre-upgrade'}}
      spec: {containers: [{name: c, image: c}], serviceAccountName: shop}
    - {apiVersion: v1, kind: ServiceAccount, metadata: {name: shop}}
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: c}]}}}
  cluster:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: c}]}}}
    - {apiVersion: v1, kind: ServiceAccount, metadata: {name: shop}}
  expected: []
- case: after the deletion
  input:
    - apiVersion: v1
      kind: Pod
      metadata: {name: migrate, annotations: {helm.sh/hook: post-delete}}
      spec: {containers: [{name: c, image: c}], serviceAccountName: shop}
    - {apiVersion: v1, kind: ServiceAccount, metadata: {name: shop}}
  expected:
    - severity: warning
      certainty: fragile
      object: Pod default/migrate
      field: spec.serviceAccountName
      message: 'helm uninstall hangs: this post-delete hook needs ServiceAccount shop, which Helm has deleted by then'
      fix: make it a hook of the same event with a lower helm.sh/hook-weight, or run the hook at another event
- case: the order depends on the release name
  input:
    - apiVersion: v1
      kind: Pod
      metadata: {name: migrate-release-name, annotations: {helm.sh/hook: pre-install}}
      spec: {containers: [{name: c, image: c}], serviceAccountName: release-name-shop}
    - apiVersion: v1
      kind: ServiceAccount
      metadata: {name: release-name-shop, annotations: {helm.sh/hook: pre-install}}
  expected:
    - severity: warning
      certainty: fragile
      object: Pod default/migrate-release-name
      field: spec.serviceAccountName
      message: >-
        helm install hangs with some release names: this pre-install hook needs ServiceAccount release-name-shop,
        and hooks of equal weight run in the order of their names
      fix: make it a hook of the same event with a lower helm.sh/hook-weight, or run the hook at another event
- case: the order is wrong with every release name
  input:
    - apiVersion: v1
      kind: Pod
      metadata: {name: release-name-migrate, annotations: {helm.sh/hook: pre-install}}
      spec: {containers: [{name: c, image: c}], serviceAccountName: release-name-shop}
    - apiVersion: v1
      kind: ServiceAccount
      metadata: {name: release-name-shop, annotations: {helm.sh/hook: pre-install}}
  expected:
    - severity: error
      certainty: blocked
      object: Pod default/release-name-migrate
      field: spec.serviceAccountName
      message: >-
        helm install hangs: this pre-install hook needs ServiceAccount release-name-shop, which Helm creates later
      fix: make it a hook of the same event with a lower helm.sh/hook-weight, or run the hook at another event
