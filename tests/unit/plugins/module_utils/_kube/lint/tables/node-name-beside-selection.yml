---
- case: nodeName and nodeSelector name two hosts
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec: {containers: [{name: c}], nodeName: node-1, nodeSelector: {kubernetes.io/hostname: node-2}}
  expected:
    - severity: error
      certainty: impossible
      object: Pod default/web
      field: spec.nodeName
      message: nodeName is node-1, but nodeSelector requires node-2, so the kubelet rejects the pod
      fix: remove nodeName and let the scheduler choose, or remove the nodeSelector and node affinity
- case: nodeName with a node selection, and unknown nodes
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec: {containers: [{name: c}], nodeName: node-1, nodeSelector: {disk: ssd}}
  expected:
    - severity: note
      certainty: style
      object: Pod default/web
      field: spec.nodeName
      message: the pod is bound to node-1, so its nodeSelector or affinity can only make the kubelet reject it
      fix: remove nodeName and let the scheduler choose, or remove the nodeSelector and node affinity
- case: the node has other labels, or does not exist
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec: {containers: [{name: c}], nodeName: node-1, nodeSelector: {disk: ssd}}
    - {kind: Pod, apiVersion: v1, metadata: {name: api}, spec: {containers: [{name: c}], nodeName: node-9}}
  cluster:
    - {kind: Node, apiVersion: v1, metadata: {name: node-1, labels: {disk: hdd}}}
  expected:
    - severity: error
      certainty: impossible
      object: Pod default/web
      field: spec.nodeName
      message: node node-1 does not match the nodeSelector or affinity, so its kubelet rejects the pod
      fix: remove nodeName and let the scheduler choose, or remove the nodeSelector and node affinity
    - severity: error
      certainty: blocked
      object: Pod default/api
      field: spec.nodeName
      message: node node-9 does not exist, so the pod stays Pending until it is deleted
      fix: correct nodeName, or remove it
- case: nodeName alone, and a selection that the node matches
  input:
    - {kind: Pod, apiVersion: v1, metadata: {name: web}, spec: {containers: [{name: c}], nodeName: node-1}}
    - kind: Pod
      apiVersion: v1
      metadata: {name: api}
      spec: {containers: [{name: c}], nodeName: node-1, nodeSelector: {disk: hdd}}
  cluster:
    - {kind: Node, apiVersion: v1, metadata: {name: node-1, labels: {disk: hdd}}}
  expected: []
