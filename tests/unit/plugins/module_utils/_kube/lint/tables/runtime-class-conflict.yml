---
- case: the pod selects other nodes and has a different overhead
  input:
    - kind: RuntimeClass
      apiVersion: node.k8s.io/v1
      metadata: {name: kata}
      handler: kata
      overhead: {podFixed: {cpu: 250m}}
      scheduling: {nodeSelector: {runtime: kata}}
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec: {containers: [{name: c}], runtimeClassName: kata, nodeSelector: {runtime: runc}, overhead: {cpu: 500m}}
  expected:
    - severity: error
      certainty: impossible
      object: Pod default/web
      field: spec.nodeSelector[runtime]
      message: the pod selects runtime=runc, but RuntimeClass kata requires runtime=kata
      fix: remove this field, because the RuntimeClass sets it
    - severity: error
      certainty: impossible
      object: Pod default/web
      field: spec.overhead
      message: the overhead of the pod differs from that of RuntimeClass kata
      fix: remove this field, because the RuntimeClass sets it
- case: overhead without a class
  input:
    - {kind: Pod, apiVersion: v1, metadata: {name: web}, spec: {containers: [{name: c}], overhead: {cpu: 500m}}}
  expected:
    - severity: error
      certainty: impossible
      object: Pod default/web
      field: spec.overhead
      message: "pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead"
      fix: remove this field, or set runtimeClassName to a class with this overhead
- case: equal values in another notation, and no values
  input:
    - kind: RuntimeClass
      apiVersion: node.k8s.io/v1
      metadata: {name: kata}
      handler: kata
      overhead: {podFixed: {cpu: 250m}}
      scheduling: {nodeSelector: {runtime: kata}}
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        containers: [{name: c}]
        runtimeClassName: kata
        nodeSelector: {runtime: kata, disk: ssd}
        overhead: {cpu: "0.25"}
    - {kind: Pod, apiVersion: v1, metadata: {name: api}, spec: {containers: [{name: c}], runtimeClassName: kata}}
  expected: []
