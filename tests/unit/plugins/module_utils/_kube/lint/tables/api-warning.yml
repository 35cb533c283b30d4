---
- case: a variable that is defined twice
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec: {containers: [{name: c, image: i, env: [{name: A}, {name: A, value: $(A)b}, {name: A, value: c}]}]}
  expected:
    - severity: warning
      certainty: fragile
      object: Pod default/web
      field: spec.containers[0].env[2]
      message: hides previous definition of "A", which may be dropped when using apply
      fix: correct or remove the field
- case: a deprecated API version
  version: "1.37"
  input:
    - {kind: DeviceClass, apiVersion: resource.k8s.io/v1beta1, metadata: {name: gpu}}
  expected:
    - severity: warning
      certainty: fragile
      object: DeviceClass /gpu
      field: apiVersion
      message: resource.k8s.io/v1beta1 DeviceClass is deprecated in v1.35+, unavailable in v1.38+
      fix: correct or remove the field
- case: a custom resource with the name of a built-in kind
  input:
    - {kind: Service, apiVersion: serving.knative.dev/v1, metadata: {name: web}, spec: {externalName: a}}
  expected: []
- case: a projected source that the version drops
  version: "1.34"
  input:
    - &projecting
      kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        containers: [{name: c, image: i}]
        volumes:
          - name: v
            projected: {sources: [{serviceAccountToken: {path: a}}, {clusterTrustBundle: {name: b, path: a/b}}]}
  expected:
    - &projected
      severity: warning
      certainty: fragile
      object: Pod default/web
      field: spec.volumes[0]
      message: volume "v" (Projected) has no sources provided
      fix: correct or remove the field
- case: a projected source that the version keeps
  input: [*projecting]
  expected:
    - <<: *projected
      message: 'volume "v" (Projected): overlapping paths: "a/b" (ClusterTrustBundle "b") with "a" (ServiceAccountToken)'
- case: a taint for all devices, without saying so
  version: "1.38"
  input: &taint
    - {kind: DeviceTaintRule, apiVersion: resource.k8s.io/v1, metadata: {name: gpu}, spec: {deviceSelector: {}}}
  expected:
    - severity: warning
      certainty: fragile
      object: DeviceTaintRule /gpu
      field: spec.deviceSelector
      message: >-
        an empty selector matches every device from every driver in the cluster; set `all: true` to make this explicit
        and silence this warning
      fix: correct or remove the field
- case: a taint for all devices in 1.37
  version: "1.37"
  input: *taint
  expected: []
