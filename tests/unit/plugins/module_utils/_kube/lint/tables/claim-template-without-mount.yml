---
- case: an unused template next to a mounted one and a device
  input:
    - kind: StatefulSet
      apiVersion: apps/v1
      metadata: {name: db}
      spec:
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec:
            initContainers: [{name: i, volumeDevices: [{name: raw, devicePath: /dev/raw}]}]
            containers: [{name: c, volumeMounts: [{name: data, mountPath: /data}]}]
        volumeClaimTemplates:
          - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
          - {metadata: {name: raw}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
          - {metadata: {name: logs}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  expected:
    - severity: warning
      certainty: dead
      object: StatefulSet default/db
      field: spec.volumeClaimTemplates[2].metadata.name
      message: each pod gets a volume from the template logs, but no container mounts it
      fix: add it to volumeMounts, or remove the template
- case: no template
  input:
    - kind: StatefulSet
      apiVersion: apps/v1
      metadata: {name: db}
      spec:
        selector: {matchLabels: {app: db}}
        template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c}]}}
  expected: []
