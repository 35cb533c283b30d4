---
- case: no room for a surge pod, by count and by request
  input:
    - {kind: ResourceQuota, apiVersion: v1, metadata: {name: team}, spec: {hard: {pods: "4"}}}
    - {kind: ResourceQuota, apiVersion: v1, metadata: {name: cpu}, spec: {hard: {requests.cpu: "4"}}}
    - &web
      kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec: &spec
        replicas: 3
        selector: {matchLabels: {app: web}}
        template: &template
          metadata: {labels: {app: web}}
          spec: {containers: [{name: c, resources: {requests: {cpu: "1"}}}]}
    - {kind: Pod, apiVersion: v1, metadata: {name: p}, spec: {containers: [{name: c, resources: {requests: {cpu: 500m}}}]}}
  expected:
    - severity: warning
      certainty: fragile
      object: Deployment default/web
      field: spec.strategy
      message: "once its pods run, a rollout with maxUnavailable 0 hangs: ResourceQuota team limits pods to 4, but a surge pod brings the total to 5"
      fix: raise the quota by one pod, or set spec.strategy.rollingUpdate.maxUnavailable to 1
    - severity: warning
      certainty: fragile
      object: Deployment default/web
      field: spec.strategy
      message: "once its pods run, a rollout with maxUnavailable 0 hangs: ResourceQuota cpu limits requests.cpu to 4, but a surge pod brings the total to 4500m"
      fix: raise the quota by one pod, or set spec.strategy.rollingUpdate.maxUnavailable to 1
- case: room for a surge pod, maxUnavailable 1, Recreate, no replicas, and a quota that is already exceeded
  input:
    - {kind: ResourceQuota, apiVersion: v1, metadata: {name: team, namespace: a}, spec: {hard: {pods: "4"}}}
    - {kind: ResourceQuota, apiVersion: v1, metadata: {name: team, namespace: b}, spec: {hard: {pods: "4"}}}
    - {kind: ResourceQuota, apiVersion: v1, metadata: {name: team, namespace: c}, spec: {hard: {pods: "3"}}}
    - {kind: ResourceQuota, apiVersion: v1, metadata: {name: team, namespace: d}, spec: {hard: {pods: "0"}}}
    - {kind: ResourceQuota, apiVersion: v1, metadata: {name: team, namespace: e}, spec: {hard: {pods: "2"}}}
    - {kind: ResourceQuota, apiVersion: v1, metadata: {name: low, namespace: e}, spec: {hard: {pods: "3"}, scopes: [BestEffort]}}
    - {<<: *web, metadata: {name: web, namespace: a}}
    - {<<: *web, metadata: {name: web, namespace: b}, spec: {<<: *spec, replicas: 4}}
    - {<<: *web, metadata: {name: web, namespace: c}, spec: {<<: *spec, strategy: {type: Recreate}}}
    - {<<: *web, metadata: {name: web, namespace: d}, spec: {<<: *spec, replicas: 0}}
    - {<<: *web, metadata: {name: web, namespace: e}}
    - {kind: StatefulSet, apiVersion: apps/v1, metadata: {name: db, namespace: c}, spec: {replicas: 0, template: *template}}
  expected: []
