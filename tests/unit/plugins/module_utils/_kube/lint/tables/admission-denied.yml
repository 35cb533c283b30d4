---
- case: the default of a field violates the policy
  input: &input0
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: example.com/web:1}]}
  cluster: &cluster1
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: rules}
      spec:
        matchConstraints:
          resourceRules: [{apiGroups: [apps], resources: [deployments], apiVersions: [v1], operations: [CREATE, UPDATE]}]
        validations: [{expression: "object.spec.replicas >= 2", message: run two replicas}]
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: {name: rules}
      spec: {policyName: rules, validationActions: [Deny]}
  expected:
    - severity: error
      certainty: blocked
      object: Deployment default/web
      field: ''
      message: 'ValidatingAdmissionPolicy ''rules'' with binding ''rules'' denies it: run two replicas'
      fix: change the manifest; to see the rule, run kubectl get validatingadmissionpolicy rules -o yaml
- case: the policy holds
  input:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: example.com/web:1}]}
  cluster: *cluster1
  expected: []
- case: the binding only warns
  input: *input0
  cluster:
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: rules}
      spec:
        matchConstraints:
          resourceRules: [{apiGroups: [apps], resources: [deployments], apiVersions: [v1], operations: [CREATE, UPDATE]}]
        validations: [{expression: "object.spec.replicas >= 2", message: run two replicas}]
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: {name: rules}
      spec: {policyName: rules, validationActions: [Warn]}
  expected:
    - severity: warning
      certainty: fragile
      object: Deployment default/web
      field: ''
      message: 'ValidatingAdmissionPolicy ''rules'' with binding ''rules'' warns about it: run two replicas'
      fix: change the manifest; to see the rule, run kubectl get validatingadmissionpolicy rules -o yaml
- case: the policy is about pods
  input: *input0
  cluster:
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: rules}
      spec:
        matchConstraints:
          resourceRules: [{apiGroups: [''], resources: [pods], apiVersions: [v1], operations: [CREATE, UPDATE]}]
        validations: [{expression: "has(object.spec.nodeSelector)", message: choose a pool}]
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: {name: rules}
      spec: {policyName: rules, validationActions: [Deny]}
  expected:
    - severity: error
      certainty: blocked
      object: Deployment default/web
      field: spec.template
      message: 'ValidatingAdmissionPolicy ''rules'' with binding ''rules'' denies its pods: choose a pool'
      fix: change the manifest; to see the rule, run kubectl get validatingadmissionpolicy rules -o yaml
- case: a webhook may correct the object
  input: *input0
  cluster:
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: rules}
      spec:
        matchConstraints:
          resourceRules: [{apiGroups: [apps], resources: [deployments], apiVersions: [v1], operations: [CREATE, UPDATE]}]
        validations: [{expression: "object.spec.replicas >= 2", message: run two replicas}]
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: {name: rules}
      spec: {policyName: rules, validationActions: [Deny]}
    - apiVersion: admissionregistration.k8s.io/v1
      kind: MutatingWebhookConfiguration
      metadata: {name: guard}
      webhooks:
        - name: guard.example.com
          rules: [{apiGroups: [apps], resources: [deployments], apiVersions: [v1], operations: [CREATE, UPDATE]}]
  expected:
    - severity: warning
      certainty: fragile
      object: Deployment default/web
      field: ''
      message: 'ValidatingAdmissionPolicy ''rules'' with binding ''rules'' denies it: run two replicas (if
        the webhook guard.example.com does not correct it)'
      fix: change the manifest; to see the rule, run kubectl get validatingadmissionpolicy rules -o yaml
- case: the user may be exempt
  input: *input0
  cluster:
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: rules}
      spec:
        matchConstraints:
          resourceRules: [{apiGroups: [apps], resources: [deployments], apiVersions: [v1], operations: [CREATE, UPDATE]}]
        matchConditions: [{name: people, expression: "request.userInfo.username != 'ci'"}]
        validations: [{expression: "object.spec.replicas >= 2", message: run two replicas}]
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: {name: rules}
      spec: {policyName: rules, validationActions: [Deny]}
  expected:
    - severity: warning
      certainty: fragile
      object: Deployment default/web
      field: ''
      message: 'ValidatingAdmissionPolicy ''rules'' with binding ''rules'' denies it: run two replicas (if
        its match condition people holds)'
      fix: change the manifest; to see the rule, run kubectl get validatingadmissionpolicy rules -o yaml
- case: the release adds the policy
  input:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: example.com/web:1}]}
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: rules}
      spec:
        matchConstraints:
          resourceRules: [{apiGroups: [apps], resources: [deployments], apiVersions: [v1], operations: [CREATE, UPDATE]}]
        validations: [{expression: "object.spec.replicas >= 2", message: run two replicas}]
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: {name: rules}
      spec: {policyName: rules, validationActions: [Deny]}
  expected:
    - severity: warning
      certainty: fragile
      object: Deployment default/web
      field: ''
      message: 'ValidatingAdmissionPolicy ''rules'' with binding ''rules'' denies it: run two replicas (if
        the policy, which this release adds, is in effect by then)'
      fix: change the manifest, or the policy in input.yml
