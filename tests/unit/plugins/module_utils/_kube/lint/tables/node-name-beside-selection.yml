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
      message: "nodeName is node-1 and the nodeSelector wants node-2: the kubelet refuses the pod"
      fix: leave spec.nodeName out and let the scheduler choose, or leave the selection out
- case: a selection beside nodeName, without the nodes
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
      message: "the selection chooses nothing: the pod goes to node-1, or is refused there"
      fix: leave spec.nodeName out and let the scheduler choose, or leave the selection out
- case: the named node has other labels, or is not there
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
      message: "the node node-1 is not one that its own selection matches: the kubelet refuses the pod"
      fix: leave spec.nodeName out and let the scheduler choose, or leave the selection out
    - severity: error
      certainty: blocked
      object: Pod default/api
      field: spec.nodeName
      message: "there is no node node-9: the pod stays Pending until it is deleted"
      fix: leave spec.nodeName out and let the scheduler choose, or leave the selection out
- case: nodeName alone, and a selection that the node meets
  input:
    - {kind: Pod, apiVersion: v1, metadata: {name: web}, spec: {containers: [{name: c}], nodeName: node-1}}
    - kind: Pod
      apiVersion: v1
      metadata: {name: api}
      spec: {containers: [{name: c}], nodeName: node-1, nodeSelector: {disk: hdd}}
  cluster:
    - {kind: Node, apiVersion: v1, metadata: {name: node-1, labels: {disk: hdd}}}
  expected: []
