---
- case: two pods
  input:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers: [{name: web, image: web, volumeMounts: [{name: data, mountPath: /data}]}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
    - apiVersion: v1
      kind: Pod
      metadata: {name: worker}
      spec:
        containers: [{name: worker, image: worker, volumeMounts: [{name: data, mountPath: /data}]}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
  expected:
    - severity: warning
      certainty: fragile
      object: Pod default/worker
      field: spec.volumes[0].persistentVolumeClaim.claimName
      message: Pod web also uses the ReadWriteOnce claim data, so a pod on another node gets a Multi-Attach error
      fix: >-
        keep the pods on one node with required pod affinity, or use separate claims, or a new ReadWriteMany claim if the
        storage is a shared file system
- case: two definitions of one pod
  input:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers: [{name: web, image: web, volumeMounts: [{name: data, mountPath: /data}]}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
    - apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers: [{name: web, image: web, volumeMounts: [{name: data, mountPath: /data}]}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
  expected: []
