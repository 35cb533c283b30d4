---
- case: of the node, and unsafe
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        securityContext: {sysctls: [{name: vm.max_map_count}, {name: net.core.somaxconn}]}
  expected:
    - severity: error
      certainty: impossible
      object: Pod default/web
      field: spec.securityContext.sysctls[0].name
      message: 'every kubelet rejects the pod, because the sysctl applies to the whole
        node: SysctlForbidden: forbidden sysctl: "vm.max_map_count" not allowlisted'
      fix: remove the sysctl, and set it on the nodes
    - severity: warning
      certainty: fragile
      object: Pod default/web
      field: spec.securityContext.sysctls[1].name
      message: 'a kubelet with the default configuration rejects the pod: SysctlForbidden:
        forbidden sysctl: "net.core.somaxconn" not allowlisted'
      fix: remove the sysctl, or check that the kubelets list it in allowedUnsafeSysctls
- case: safe, also with slashes
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        securityContext: {sysctls: [{name: net/ipv4/tcp_syncookies}, {name: net.ipv4.tcp_rmem}]}
  expected: []
