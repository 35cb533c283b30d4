---
- case: nodeSelector and the only required term select different zones
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        containers: [{name: c}]
        nodeSelector: {topology.kubernetes.io/zone: a}
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [b]}]}]
  expected:
    - severity: error
      certainty: impossible
      object: Pod default/web
      field: spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0]
      message: the term contradicts nodeSelector on topology.kubernetes.io/zone, so no node fits
      fix: remove or correct one of the conflicting requirements
- case: one of two terms can match
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        containers: [{name: c}]
        nodeSelector: {disk: ssd}
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms:
                - {matchExpressions: [{key: disk, operator: DoesNotExist}]}
                - {matchExpressions: [{key: disk, operator: Exists}]}
  expected:
    - severity: warning
      certainty: dead
      object: Pod default/web
      field: spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0]
      message: the term contradicts nodeSelector on disk, so it never matches
      fix: remove or correct one of the conflicting requirements
- case: both select the same value
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        containers: [{name: c}]
        nodeSelector: {topology.kubernetes.io/zone: a}
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms:
                - {matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [a, b]}]}
  expected: []
