---
- case: all containers inherit user 0
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        securityContext: {runAsNonRoot: true, runAsUser: 0}
        containers: [{name: a}, {name: b}]
  expected:
    - severity: error
      certainty: impossible
      object: Pod default/web
      field: spec.securityContext.runAsUser
      message: 'the pod never starts: CreateContainerConfigError: container''s runAsUser
        breaks non-root policy'
      fix: 'run as another user, or set runAsNonRoot: false in the container''s securityContext'
- case: a container overrides the pod
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        securityContext: {runAsNonRoot: true, runAsUser: 0}
        containers: [{securityContext: {runAsUser: 1}}, {securityContext: {runAsNonRoot: false}}]
  expected: []
- case: image names
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        containers: [{image: "team/Web:1"}, {image: "web:${TAG}"}, {image: "Registry.example.com:5000/a__b/c:V1"}]
  expected:
    - severity: error
      certainty: impossible
      object: Pod default/web
      field: spec.containers[0].image
      message: 'the pod never starts: InvalidImageName: couldn''t parse image name "team/Web:1"'
      fix: write registry/lowercase-name:tag
    - severity: warning
      certainty: fragile
      object: Pod default/web
      field: spec.containers[1].image
      message: 'the pod never starts: InvalidImageName: couldn''t parse image name "web:${TAG}"'
      fix: replace the placeholder before you apply
- case: variables in subPathExpr
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        containers:
          - {env: [{name: A, value: /logs}], volumeMounts: [{subPathExpr: $(A)}, {subPathExpr: $(B)/$$(C)}]}
          - {envFrom: [{configMapRef: {name: a}}], volumeMounts: [{subPathExpr: $(B)}]}
  expected:
    - severity: error
      certainty: impossible
      object: Pod default/web
      field: spec.containers[0].volumeMounts[0].subPathExpr
      message: 'the pod never starts: CreateContainerConfigError: error SubPath `$(A)`
        must not be an absolute path'
      fix: define the variables in the container's env, so that they form a relative path
    - severity: error
      certainty: impossible
      object: Pod default/web
      field: spec.containers[0].volumeMounts[1].subPathExpr
      message: 'the pod never starts: CreateContainerConfigError: missing value for B'
      fix: define the variables in the container's env, so that they form a relative path
- case: an FQDN of 65 characters, and one of 64
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        {setHostnameAsFQDN: true, subdomain: sssssssssssssssssssssssssssssssssss}
    - kind: Pod
      apiVersion: v1
      metadata: {name: db}
      spec:
        {setHostnameAsFQDN: true, subdomain: sssssssssssssssssssssssssssssssssss}
  expected:
    - severity: error
      certainty: impossible
      object: Pod default/web
      field: spec.setHostnameAsFQDN
      message: 'the pod never starts: FailedCreatePodSandBox: FQDN web.sssssssssssssssssssssssssssssssssss.default.svc.cluster.local
        is too long (64 characters is the max, 65 characters requested)'
      fix: shorten the names, or remove the field
- case: a block volume in volumeMounts
  input:
    - kind: PersistentVolumeClaim
      apiVersion: v1
      metadata: {name: data}
      spec: {volumeMode: Block}
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        containers: [{name: c, volumeMounts: [{name: v}]}]
        volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]
  expected:
    - severity: error
      certainty: impossible
      object: Pod default/web
      field: spec.containers[0].volumeMounts[0]
      message: 'the pod never starts: FailedMount: volume v has volumeMode Block, but
        is specified in volumeMounts'
      fix: use volumeDevices
