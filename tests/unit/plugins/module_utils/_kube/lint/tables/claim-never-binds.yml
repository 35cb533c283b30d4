---
- case: a template with a missing class
  input:
    - kind: StatefulSet
      apiVersion: apps/v1
      metadata: {name: db}
      spec: {volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: fast}}]}
  cluster:
    - kind: StorageClass
      apiVersion: storage.k8s.io/v1
      metadata: {name: block}
      provisioner: disk.example.com
  expected:
    - severity: error
      certainty: blocked
      object: StatefulSet default/db
      field: spec.volumeClaimTemplates[0]
      message: 'claim data-db-0 never binds, so the pod stays Pending: StorageClass fast
        does not exist; the cluster has block'
      fix: set storageClassName to a class that provisions volumes, or add a matching
        PersistentVolume
- case: the classes are unknown
  input:
    - kind: StatefulSet
      apiVersion: apps/v1
      metadata: {name: db}
      spec: {volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: fast}}]}
  expected: []
- case: the claim is already bound
  input:
    - kind: StatefulSet
      apiVersion: apps/v1
      metadata: {name: db}
      spec: {volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: fast}}]}
  cluster:
    - kind: StorageClass
      apiVersion: storage.k8s.io/v1
      metadata: {name: block}
      provisioner: disk.example.com
    - kind: PersistentVolumeClaim
      apiVersion: v1
      metadata: {name: data-db-0, annotations: {pv.kubernetes.io/bind-completed: "yes"}}
      spec: {volumeName: disk, storageClassName: fast}
  expected: []
- case: two claims name one volume
  input:
    - kind: PersistentVolume
      apiVersion: v1
      metadata: {name: disk}
      spec: {}
    - kind: PersistentVolumeClaim
      apiVersion: v1
      metadata: {name: a}
      spec: {volumeName: disk, storageClassName: ""}
    - kind: PersistentVolumeClaim
      apiVersion: v1
      metadata: {name: b}
      spec: {volumeName: disk, storageClassName: ""}
  expected:
    - severity: warning
      certainty: dead
      object: PersistentVolumeClaim default/b
      field: spec
      message: 'the claim never binds: volume "disk" already bound to a different claim
        (default/a)'
      fix: >-
        use another volume or, if that claim was deleted and its data is yours, name this claim in the claimRef of the
        volume, without a uid
