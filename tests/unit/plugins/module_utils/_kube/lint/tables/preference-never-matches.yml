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
      message: no node matches the preference
      fix: correct the labels of the preference, or leave it out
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
      message: the preference and what is required ask for values of disk that exclude each other
      fix: correct the labels of the preference, or leave it out
- case: the preferred node is none of those that are required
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
      message: none of the nodes that the pod may use matches the preference
      fix: correct the labels of the preference, or leave it out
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
