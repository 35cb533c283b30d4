---
- case: the selector contradicts spec.os
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        os: {name: windows}
        nodeSelector: {kubernetes.io/os: linux}
  expected:
    - severity: error
      certainty: impossible
      object: Pod default/web
      field: spec.os.name
      message: 'the pod can be bound to a linux node, where the kubelet rejects it: PodOSNotSupported:
        Failed to admit pod as the OS field doesn''t match node OS'
      fix: 'set nodeSelector: {kubernetes.io/os: windows}'
- case: the runtime lacks features
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: a}
      spec:
        securityContext: {supplementalGroupsPolicy: Strict}
    - kind: Pod
      apiVersion: v1
      metadata: {name: b}
      spec:
        hostUsers: false
    - kind: Pod
      apiVersion: v1
      metadata: {name: c}
      spec:
        containers: [{volumeMounts: [{recursiveReadOnly: Enabled}]}]
  cluster:
    - kind: Node
      apiVersion: v1
      metadata: {name: n1}
      status:
        features: {supplementalGroupsPolicy: false}
        runtimeHandlers: [{name: "", features: {recursiveReadOnlyMounts: false, userNamespaces: false}}]
  expected:
    - severity: error
      certainty: impossible
      object: Pod default/a
      field: spec.securityContext.supplementalGroupsPolicy
      message: 'the pod can be bound to n1, where the kubelet rejects it: SupplementalGroupsPolicyNotSupported:
        SupplementalGroupsPolicy=Strict is not supported in this node'
      fix: remove the field, or upgrade the container runtime and the kernel
    - severity: error
      certainty: impossible
      object: Pod default/b
      field: spec.hostUsers
      message: 'the pod can be bound to n1, where the kubelet rejects it: FailedCreatePodSandBox:
        the runtime does not support user namespaces'
      fix: remove the field, or upgrade the container runtime and the kernel
    - severity: error
      certainty: impossible
      object: Pod default/c
      field: spec.containers
      message: 'the pod can be bound to n1, where the kubelet rejects it: CreateContainerConfigError:
        a volume requested recursive read-only mode, but it is not supported by the runtime'
      fix: 'set recursiveReadOnly: IfPossible'
- case: the features are unknown
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: a}
      spec:
        securityContext: {supplementalGroupsPolicy: Strict}
    - kind: Pod
      apiVersion: v1
      metadata: {name: b}
      spec:
        hostUsers: false
    - kind: Pod
      apiVersion: v1
      metadata: {name: c}
      spec:
        containers: [{volumeMounts: [{recursiveReadOnly: Enabled}]}]
  cluster:
    - kind: Node
      apiVersion: v1
      metadata: {name: n1}
      status: {}
  expected: []
