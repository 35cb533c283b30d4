---
- case: verbs that do not exist
  input:
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: web}
      rules: [{apiGroups: [''], resources: [pods], verbs: [Get, lsit, restart, edit, patch]}]
  expected:
    - severity: warning
      certainty: dead
      object: Role default/web
      field: rules[0].verbs[0]
      message: no request has the verb Get, so it grants nothing
      fix: use the verb get
    - severity: warning
      certainty: dead
      object: Role default/web
      field: rules[0].verbs[1]
      message: no request has the verb lsit, so it grants nothing
      fix: use the verb list
    - severity: warning
      certainty: dead
      object: Role default/web
      field: rules[0].verbs[2]
      message: no request has the verb restart, so it grants nothing
      fix: remove it, or use a verb such as get
    - severity: note
      certainty: dead
      object: Role default/web
      field: rules[0].verbs[3]
      message: no request has the verb edit, so it grants nothing
      fix: remove it, or use a verb such as get
- case: a kind, a singular and a wrong subresource
  input:
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: web}
      rules: [{apiGroups: [''], resources: [ConfigMap, secret, pods/logs], verbs: [get]}]
  expected:
    - severity: warning
      certainty: dead
      object: Role default/web
      field: rules[0].resources[0]
      message: there is no resource ConfigMap, so the rule does not grant it
      fix: write configmaps
    - severity: warning
      certainty: dead
      object: Role default/web
      field: rules[0].resources[1]
      message: there is no resource secret, so the rule does not grant it
      fix: write secrets
    - severity: warning
      certainty: dead
      object: Role default/web
      field: rules[0].resources[2]
      message: there is no resource pods/logs, so the rule does not grant it
      fix: write pods/log
- case: the wrong API group
  input:
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: web}
      rules: [{apiGroups: [''], resources: [deployments], verbs: [get]}]
  expected:
    - severity: warning
      certainty: dead
      object: Role default/web
      field: rules[0].resources[0]
      message: the API group "" has no resource deployments, so the rule does not grant it
      fix: if it is needed, grant it in the group "apps"
- case: a cluster-scoped resource in a Role
  input:
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: web}
      rules: [{apiGroups: [''], resources: [namespaces, nodes], verbs: [get]}]
  expected:
    - severity: warning
      certainty: dead
      object: Role default/web
      field: rules[0].resources[1]
      message: nodes are cluster-scoped, so a Role cannot grant them
      fix: if it is needed, use a ClusterRole and a ClusterRoleBinding
- case: old and new groups, subresources, and the verbs of an extension
  input:
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: web}
      rules:
        - {apiGroups: [extensions], resources: [ingresses, podsecuritypolicies], verbs: [get, use]}
        - {apiGroups: [networking.k8s.io], resources: [ingresses], verbs: [get]}
        - {apiGroups: ['', apps], resources: [endpoints, deployments/scale, nodes/metrics], verbs: [get]}
        - {apiGroups: [example.com], resources: [pod], verbs: [sync]}
  expected: []
