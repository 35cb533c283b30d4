---
- case: the Service selects another version
  input:
    - apiVersion: argoproj.io/v1alpha1
      kind: Rollout
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web, version: v2}}
        template: {metadata: {labels: {app: web, version: v2}}, spec: {containers: [{name: c, image: i}]}}
        strategy: {canary: {stableService: web}}
    - apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web, version: v1}, ports: [{name: http, port: 80, targetPort: 8080}]}
  expected:
    - severity: error
      certainty: blocked
      object: Rollout default/web
      field: spec.strategy.canary.stableService
      message: >-
        the Rollout is degraded (InvalidSpec) and starts no new pod: Service web selects version=v1, which the pod
        template lacks
      fix: select only labels of the pod template; the controller adds the revision to the selector
- case: the template of a referenced Deployment
  input:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: i}]}}
    - apiVersion: argoproj.io/v1alpha1
      kind: Rollout
      metadata: {name: web}
      spec: {workloadRef: {kind: Deployment, name: web}, strategy: {canary: {stableService: web}}}
    - apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: shop}, ports: [{name: http, port: 80, targetPort: 8080}]}
  expected:
    - severity: error
      certainty: blocked
      object: Rollout default/web
      field: spec.strategy.canary.stableService
      message: >-
        the Rollout is degraded (InvalidSpec) and starts no new pod: Service web selects app=shop, which the pod
        template lacks
      fix: select only labels of the pod template; the controller adds the revision to the selector
- case: the controller has added the revision
  input:
    - apiVersion: argoproj.io/v1alpha1
      kind: Rollout
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: i}]}}
        strategy: {canary: {stableService: web}}
  cluster:
    - apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web, rollouts-pod-template-hash: 5f6d}, ports: [{name: http, port: 80, targetPort: 8080}]}
  expected: []
