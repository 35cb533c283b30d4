# Objects and their errors in the newest version; tests/kubernetes/test_tables.py verifies them with its API server.
# texts.yml defines the placeholders.
# yamllint disable rule:line-length
---
- title: identities out of range and profiles that are none
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      securityContext:
        runAsUser: -1
        fsGroup: 4294967296
        seccompProfile:
          type: Localhost
        fsGroupChangePolicy: Never
        sysctls:
          - name: A
          - name: net.ipv4.x
            value: '1'
      hostNetwork: true
  errors:
    - 'spec.securityContext.fsGroup: Invalid value: 4294967296: must be between 0 and 2147483647, inclusive'
    - 'spec.securityContext.runAsUser: Invalid value: -1: must be between 0 and 2147483647, inclusive'
    - 'spec.securityContext.sysctls[0].name: Invalid value: "A": must have at most 253 characters and match regex ^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$'
    - 'spec.securityContext.sysctls[1].name: Invalid value: "net.ipv4.x": may not be specified when ''hostNetwork'' is
      true'
    - 'spec.securityContext.fsGroupChangePolicy: Unsupported value: "Never": supported values: "Always", "OnRootMismatch"'
    - 'spec.securityContext.seccompProfile.localhostProfile: Required value: must be set when seccomp type is Localhost'

- title: no escalation for the privileged
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
          securityContext:
            allowPrivilegeEscalation: false
            privileged: true
            runAsUser: 1
  errors:
    - 'spec.containers[0].securityContext: Invalid value: {"Capabilities":null,"Privileged":true,"SELinuxOptions":null,"WindowsOptions":null,"RunAsUser":1,"RunAsGroup":null,"RunAsNonRoot":null,"ReadOnlyRootFilesystem":null,"AllowPrivilegeEscalation":false,"ProcMount":null,"SeccompProfile":null,"AppArmorProfile":null,"CgroupOptions":null}:
      cannot set `allowPrivilegeEscalation` to false and `privileged` to true'

- title: profiles with and without a file
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
          securityContext:
            seccompProfile:
              type: RuntimeDefault
              localhostProfile: x
            appArmorProfile:
              type: Localhost
              localhostProfile: ' x'
            procMount: Unmasked
  errors:
    - 'spec.containers[0].securityContext.procMount: Invalid value: "Unmasked": `hostUsers` must be false to use `Unmasked`'
    - 'spec.containers[0].securityContext.seccompProfile.localhostProfile: Invalid value: {"Type":"RuntimeDefault","LocalhostProfile":"x","OCI":null}:
      can only be set when seccomp type is Localhost'
    - 'spec.containers[0].securityContext.appArmorProfile.localhostProfile: Invalid value: " x": must not be padded with
      whitespace'

- title: windows options of a linux pod
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      os:
        name: linux
      securityContext:
        windowsOptions:
          runAsUserName: a/b
  errors:
    - 'spec.securityContext.windowsOptions.runAsUserName: Invalid value: "a/b": runAsUserName''s User cannot contain the
      following characters: "/\:;|=,+*?<>@[]'
    - 'spec.securityContext.windowsOptions: Forbidden: windows options cannot be set for a linux pod'

- title: what windows does not have
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      os:
        name: windows
      hostPID: true
      securityContext:
        runAsUser: 1
  errors:
    - 'spec.securityContext.runAsUser: Forbidden: cannot be set for a windows pod'
    - 'spec.hostPID: Forbidden: cannot be set for a windows pod'

- title: namespaces of the host
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      hostUsers: false
      hostNetwork: true
      hostPID: true
      shareProcessNamespace: true
  errors:
    - 'spec.shareProcessNamespace: Invalid value: true: ShareProcessNamespace and HostPID cannot both be enabled'
    - 'spec.hostNetwork: Forbidden: when `hostUsers` is false'
    - 'spec.HostPID: Forbidden: when `hostUsers` is false'

- title: a profile from a registry
  object:
    apiVersion: v1
    kind: Pod
    metadata: {name: p}
    spec:
      containers:
        - {name: a, image: b, securityContext: {seccompProfile: {type: OCI}}}
        - {name: b, image: b, securityContext: {seccompProfile: {type: Unconfined, oci: {ref: example.com/a:1}}}}
      securityContext:
        seccompProfile: {type: Unconfined, oci: {ref: A, baseProfile: {type: RuntimeDefault, localhostProfile: /a}}}
  errors:
    - 'spec.containers[0].securityContext.seccompProfile.type: Unsupported value: "OCI": supported values:
      "Localhost", "RuntimeDefault", "Unconfined"'
    - 'spec.containers[0].securityContext.seccompProfile.oci: Invalid value: "": must be specified when `type` is
      "OCI"'
    - 'spec.containers[1].securityContext.seccompProfile.oci: Invalid value: "": may only be specified when `type` is
      "OCI"'
    - 'spec.containers[1].securityContext.seccompProfile.oci.ref: Invalid value: "example.com/a:1": must not contain a
      tag'
    - 'spec.securityContext.seccompProfile.oci: Invalid value: "": may only be specified when `type` is "OCI"'
    - 'spec.securityContext.seccompProfile.oci.ref: Invalid value: "A": must be a digest-pinned reference in canonical
      form (<registry>/<repository>@<algorithm>:<digest>): invalid reference format:
      repository name (library/A) must be lowercase'
    - 'spec.securityContext.seccompProfile.oci.baseProfile.localhostProfile: Invalid value: "": may only be specified
      when `type` is "Localhost"'
    - 'spec.securityContext.seccompProfile.oci.baseProfile.localhostProfile: Invalid value: "/a": must be a relative
      path'
