# Objects and their errors in the newest version; tests/kubernetes/test_tables.py verifies them with its API server.
# texts.yml defines the placeholders.
---
- title: no source is an emptyDir; two are rejected
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      volumes:
        - name: a
        - name: b
          emptyDir: {}
          hostPath:
            path: /x
        - name: c
          cephfs:
            monitors:
              - m
          secret:
            secretName: s
  errors:
    - 'spec.volumes[1].hostPath: Forbidden: may not specify more than 1 volume type'
    - 'spec.volumes[2].cephFS: Forbidden: may not specify more than 1 volume type'

- title: 'names: none, bad, twice'
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      volumes:
        - emptyDir: {}
        - name: A
          emptyDir: {}
        - name: a
          emptyDir: {}
        - name: a
          emptyDir: {}
  errors:
    - 'spec.volumes[0].name: Required value'
    - 'spec.volumes[1].name: Invalid value: "A": <label>'
    - 'spec.volumes[3].name: Duplicate value: "a"'

- title: 'files: no key, absolute, upwards, reserved, a mode too high'
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      volumes:
        - name: a
          configMap:
            name: c
            items:
              - path: /x
              - key: k
                path: ../x
              - key: k
                path: ..x
                mode: 512
  errors:
    - 'spec.volumes[0].configMap.items[0].key: Required value'
    - 'spec.volumes[0].configMap.items[0].path: Invalid value: "/x": must be a relative path'
    - 'spec.volumes[0].configMap.items[1].path: Invalid value: "../x": must not contain ''..'''
    - 'spec.volumes[0].configMap.items[2].path: Invalid value: "..x": must not start with ''..'''
    - 'spec.volumes[0].configMap.items[2].mode: Invalid value: 512: must be a number between 0 and 0777 (octal), both
      inclusive'

- title: 'projected: the same path twice, a short token'
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      serviceAccountName: s
      volumes:
        - name: a
          projected:
            sources:
              - secret:
                  name: s
                  items:
                    - key: k
                      path: x
              - configMap:
                  name: c
                  items:
                    - key: k
                      path: x
              - serviceAccountToken:
                  expirationSeconds: 1
                  path: t
              - secret: {}
                downwardAPI:
                  items:
                    - path: d
  errors:
    - 'spec.volumes[0].projected: Invalid value: "c": conflicting duplicate paths'
    - 'spec.volumes[0].projected.sources[2].serviceAccountToken.expirationSeconds: Invalid value: 1: may not specify a
      duration less than 10 minutes'
    - 'spec.volumes[0].projected.sources[3].secret.name: Required value'
    - 'spec.volumes[0].projected.sources[3].downwardAPI: Required value: one of fieldRef and resourceFieldRef is required'
    - 'spec.volumes[0].projected.sources[3]: Forbidden: may not specify more than 1 volume type per source'

- title: host paths, disks and drivers
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      volumes:
        - name: a
          hostPath:
            path: /a/..
            type: Pipe
        - name: b
          gcePersistentDisk:
            partition: 256
        - name: c
          csi:
            driver: D_
        - name: d
          nfs:
            path: x
        - name: e
          ephemeral:
            volumeClaimTemplate:
              metadata:
                name: n
              spec:
                accessModes:
                  - Once
  errors:
    - 'spec.volumes[0].hostPath.path: Invalid value: "/a/..": must not contain ''..'''
    - 'spec.volumes[0].hostPath.type: Unsupported value: "Pipe": supported values: "", "BlockDevice", "CharDevice",
      "Directory", "DirectoryOrCreate", "File", "FileOrCreate", "Socket"'
    - 'spec.volumes[1].persistentDisk.pdName: Required value'
    - 'spec.volumes[1].persistentDisk.partition: Invalid value: 256: must be between 1 and 255, inclusive'
    - 'spec.volumes[2].csi.driver: Invalid value: "D_": <subdomain>'
    - 'spec.volumes[3].nfs.server: Required value'
    - 'spec.volumes[3].nfs.path: Invalid value: "x": must be an absolute path'
    - 'spec.volumes[4].ephemeral.volumeClaimTemplate.metadata.name: Forbidden: cannot be set'
    - 'spec.volumes[4].ephemeral.volumeClaimTemplate.spec.accessModes: Unsupported value: "Once": supported values: "ReadOnlyMany",
      "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod"'
    - 'spec.volumes[4].ephemeral.volumeClaimTemplate.spec.resources[storage]: Required value'
