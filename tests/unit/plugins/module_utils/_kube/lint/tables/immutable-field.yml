---
- case: a selector loses a label
  input:
    - {kind: Deployment, apiVersion: apps/v1, metadata: {name: web}, spec: {selector: {matchLabels: {a: b}}}}
  cluster:
    - {kind: Deployment, apiVersion: apps/v1, metadata: {name: web}, spec: {selector: {matchLabels: {a: b, c: d}}}}
  expected:
    - severity: error
      certainty: blocked
      object: Deployment default/web
      field: spec.selector
      message: 'Invalid value: {"matchLabels":{"a":"b"}}: field is immutable'
      fix: undo the change of spec.selector.matchLabels[c], or delete the Deployment first, or give it a new name
- case: Helm may have kept a hook that has failed
  input:
    - kind: Job
      apiVersion: batch/v1
      metadata: {name: migrate, annotations: {helm.sh/hook: pre-upgrade, helm.sh/hook-delete-policy: hook-succeeded}}
      spec: {template: {spec: {containers: [{name: c, image: new}]}}}
  cluster:
    - {kind: Job, metadata: {name: migrate}, spec: {template: {spec: {containers: [{name: c, image: old}]}}}}
  expected:
    - severity: note
      certainty: blocked
      object: Job default/migrate
      field: spec.template
      message: "Invalid value: field is immutable"
      fix: undo the change of spec.template.spec.containers[0].image, or delete the Job first, or give it a new name
- case: a claim grows, and omits what the cluster has set
  input: &larger
    - kind: PersistentVolumeClaim
      apiVersion: v1
      metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}
  cluster:
    - &bound
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: a, volumeName: v}
      status: {phase: Bound}
    - {kind: StorageClass, metadata: {name: a}, allowVolumeExpansion: true}
  expected: []
- case: the class does not allow expansion
  input: *larger
  cluster: [*bound, {kind: StorageClass, metadata: {name: a}}]
  expected:
    - severity: error
      certainty: blocked
      object: PersistentVolumeClaim default/data
      field: spec.resources.requests.storage
      message: >-
        only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support
        resize
      fix: "keep the size, or set allowVolumeExpansion: true in the StorageClass a"
- case: admission has added a sidecar and a variable to a pod
  input:
    - {kind: Pod, apiVersion: v1, metadata: {name: web}, spec: {containers: [{name: c, image: i, env: [{name: A}]}]}}
  cluster:
    - kind: Pod
      metadata: {name: web}
      spec: {containers: [{name: proxy, image: p}, {name: c, image: i, env: [{name: TOKEN}, {name: A}]}]}
  expected: []
