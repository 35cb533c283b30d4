# Objects and their errors in the newest version; tests/kubernetes/test_tables.py verifies them with its API server.
# texts.yml defines the placeholders.
---
- title: a claim
  object:
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: a
    spec:
      accessModes:
        - ReadWriteOnce
      resources:
        requests:
          storage: 1Gi
  errors: []

- title: nothing but a class
  object:
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: a
    spec:
      storageClassName: Fast
  errors:
    - 'spec.accessModes: Required value: at least 1 access mode is required'
    - 'spec.resources[storage]: Required value'
    - 'spec.storageClassName: Invalid value: "Fast": <subdomain>'

- title: a mode that is invalid
  object:
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: a
    spec:
      accessModes:
        - ReadWrite
      resources:
        requests:
          storage: '0'
  errors:
    - 'spec.accessModes: Unsupported value: "ReadWrite": supported values: "ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce",
      "ReadWriteOncePod"'
    - 'spec.resources[storage]: Invalid value: "0": must be greater than zero'

- title: a source that the older field never took is dropped
  object:
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: a
    spec:
      accessModes:
        - ReadWriteOnce
      resources:
        requests:
          storage: 1Gi
      dataSource:
        kind: Disk
        name: x
  errors: []

- title: an older field speaks for the newer one
  object:
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: a
    spec:
      accessModes:
        - ReadWriteOnce
      resources:
        requests:
          storage: 1Gi
      dataSourceRef:
        kind: PersistentVolumeClaim
        name: ''
  errors:
    - 'spec.dataSource.name: Required value'
    - 'spec.dataSourceRef.name: Required value'
