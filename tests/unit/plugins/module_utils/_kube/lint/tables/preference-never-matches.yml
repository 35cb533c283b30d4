---
- case: no node has the label
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        containers: [{name: c}]
        affinity:
          nodeAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
              - {weight: 1, preference: {matchExpressions: [{key: disk, operator: In, values: [nvme]}]}}
  cluster:
    - {kind: Node, apiVersion: v1, metadata: {name: node-1, labels: {disk: ssd}}}
  expected:
    - severity: warning
      certainty: dead
      object: Pod default/web
      field: spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].preference
      message: "the preference has no effect: it matches no node"
      fix: correct or remove the preference
- case: the preference contradicts the nodeSelector, whatever nodes there are
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        containers: [{name: c}]
        nodeSelector: {disk: hdd}
        affinity:
          nodeAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
              - {weight: 1, preference: {matchExpressions: [{key: disk, operator: In, values: [ssd]}]}}
  expected:
    - severity: warning
      certainty: dead
      object: Pod default/web
      field: spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].preference
      message: "the preference has no effect: it contradicts nodeSelector or itself on disk"
      fix: correct or remove the preference
- case: the preferred node is not among the required ones
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        containers: [{name: c}]
        nodeSelector: {disk: hdd}
        affinity:
          nodeAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
              - {weight: 1, preference: {matchExpressions: [{key: zone, operator: In, values: [a]}]}}
  cluster:
    - {kind: Node, apiVersion: v1, metadata: {name: node-1, labels: {disk: hdd, zone: b}}}
    - {kind: Node, apiVersion: v1, metadata: {name: node-2, labels: {disk: ssd, zone: a}}}
  expected:
    - severity: warning
      certainty: dead
      object: Pod default/web
      field: spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].preference
      message: "the preference has no effect: it matches no node that the pod can use"
      fix: correct or remove the preference
- case: a node has the label, or the nodes are not known
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        containers: [{name: c}]
        affinity:
          nodeAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
              - {weight: 1, preference: {matchExpressions: [{key: disk, operator: In, values: [ssd]}]}}
  cluster:
    - {kind: Node, apiVersion: v1, metadata: {name: node-1, labels: {disk: ssd}}}
  expected: []
