---
- case: a webhook matches
  input: &input0
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: example.com/web:1}]}
  cluster:
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: guard}
      webhooks:
        - name: guard.example.com
          rules: [{apiGroups: [apps], resources: [deployments], apiVersions: [v1], operations: [CREATE, UPDATE]}]
  expected:
    - severity: note
      certainty: blocked
      object: Deployment default/web
      field: ''
      message: 'the webhook guard.example.com is not checked for Deployment web: it can reject objects'
      fix: ask the API server with a server-side dry run
- case: a webhook matches the pods
  input: *input0
  cluster:
    - apiVersion: admissionregistration.k8s.io/v1
      kind: MutatingWebhookConfiguration
      metadata: {name: guard}
      webhooks:
        - name: guard.example.com
          rules: [{apiGroups: [''], resources: [pods], apiVersions: [v1], operations: [CREATE, UPDATE]}]
  expected:
    - severity: note
      certainty: blocked
      object: Deployment default/web
      field: spec.template
      message: 'the webhook guard.example.com is not checked for the pods of Deployment web: it can change
        or reject objects'
      fix: ask the API server with a server-side dry run
- case: a policy for the pods needs the CEL runtime
  has_cel: false
  input: *input0
  cluster:
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: guard}
      spec:
        matchConstraints:
          resourceRules: [{apiGroups: [''], resources: [pods], apiVersions: [v1], operations: [CREATE]}]
        validations: [{expression: '!has(object.spec.nodeName)'}]
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: {name: guard}
      spec: {policyName: guard, validationActions: [Deny]}
  expected:
    - severity: note
      certainty: blocked
      object: Deployment default/web
      field: spec.template
      message: 'ValidatingAdmissionPolicy guard is not checked for the pods of Deployment web: the CEL runtime is not installed'
      fix: pip install '.[cel]' in your clone of quorum.kube, with Python 3.14 or older
- case: the object selector does not match
  input: *input0
  cluster:
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: guard}
      webhooks:
        - name: guard.example.com
          objectSelector: {matchLabels: {guard: strict}}
          rules: [{apiGroups: [apps], resources: [deployments], apiVersions: [v1], operations: [CREATE, UPDATE]}]
  expected: []
- case: a match condition is false
  input: *input0
  cluster:
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: guard}
      webhooks:
        - name: guard.example.com
          matchConditions: [{name: shop, expression: "request.namespace == 'shop'"}]
          rules: [{apiGroups: [apps], resources: [deployments], apiVersions: [v1], operations: [CREATE, UPDATE]}]
  expected: []
- case: the result depends on the user
  input: *input0
  cluster:
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: rules}
      spec:
        matchConstraints:
          resourceRules: [{apiGroups: [apps], resources: [deployments], apiVersions: [v1], operations: [CREATE, UPDATE]}]
        validations: [{expression: "request.userInfo.username == 'ci'", message: run two replicas}]
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: {name: rules}
      spec: {policyName: rules, validationActions: [Deny]}
  expected:
    - severity: note
      certainty: blocked
      object: Deployment default/web
      field: ''
      message: 'ValidatingAdmissionPolicy rules is not checked for Deployment web: it reads request.userInfo.username'
      fix: ask the API server with a server-side dry run
- case: the user does not matter
  input: *input0
  cluster:
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: rules}
      spec:
        matchConstraints:
          resourceRules: [{apiGroups: [apps], resources: [deployments], apiVersions: [v1], operations: [CREATE, UPDATE]}]
        validations: [{expression: "request.userInfo.username == 'ci' || object.spec.replicas == 1", message: run two replicas}]
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: {name: rules}
      spec: {policyName: rules, validationActions: [Deny]}
  expected: []
- case: the parameters are unknown
  input: *input0
  cluster:
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: rules}
      spec:
        matchConstraints:
          resourceRules: [{apiGroups: [apps], resources: [deployments], apiVersions: [v1], operations: [CREATE, UPDATE]}]
        paramKind: {apiVersion: v1, kind: ConfigMap}
        validations: [{expression: "has(params.data)", message: run two replicas}]
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: {name: rules}
      spec: {policyName: rules, validationActions: [Deny], paramRef: {name: limits}}
  expected:
    - severity: note
      certainty: blocked
      object: Deployment default/web
      field: ''
      message: 'ValidatingAdmissionPolicy rules is not checked for Deployment web: its parameters, ConfigMap
        limits, are not in the manifests or the snapshot'
      fix: ask the API server with a server-side dry run
