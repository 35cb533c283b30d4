---
- case: the first pod requires affinity to the last
  input:
    - &set
      kind: StatefulSet
      apiVersion: apps/v1
      metadata: {name: db}
      spec: &spec
        replicas: 3
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec:
            containers: [{name: c}]
            affinity:
              podAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - {topologyKey: zone, labelSelector: {matchLabels: {statefulset.kubernetes.io/pod-name: db-2}}}
  expected:
    - severity: note
      certainty: blocked
      object: StatefulSet default/db
      field: spec.template.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0]
      message: the first pod requires affinity to db-2, which is created only after the first is ready
      fix: set spec.podManagementPolicy to Parallel, or select a pod that starts earlier
- case: the cluster has no such pod
  input: [*set]
  cluster:
    - {kind: Pod, apiVersion: v1, metadata: {name: other, labels: {app: other}}, spec: {nodeName: a, containers: [{name: c}]}}
  expected:
    - severity: error
      certainty: blocked
      object: StatefulSet default/db
      field: spec.template.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0]
      message: the first pod requires affinity to db-2, which is created only after the first is ready
      fix: set spec.podManagementPolicy to Parallel, or select a pod that starts earlier
- case: Parallel, affinity to the first pod, to a running pod, and to another workload
  input:
    - {<<: *set, spec: {<<: *spec, podManagementPolicy: Parallel}}
    - kind: StatefulSet
      apiVersion: apps/v1
      metadata: {name: first}
      spec:
        replicas: 3
        selector: {matchLabels: {app: first}}
        template:
          metadata: {labels: {app: first}}
          spec:
            containers: [{name: c}]
            affinity:
              podAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - {topologyKey: zone, labelSelector: {matchLabels: {app: first, apps.kubernetes.io/pod-index: "0"}}}
                  - {topologyKey: zone, labelSelector: {matchLabels: {app: first}}}
                  - {topologyKey: zone, labelSelector: {matchLabels: {statefulset.kubernetes.io/pod-name: db-2}}}
  expected: []
- case: its pods are already running
  input: [*set]
  cluster:
    - kind: Pod
      apiVersion: v1
      metadata: {name: db-2, labels: {app: db, statefulset.kubernetes.io/pod-name: db-2}}
      spec: {nodeName: a, containers: [{name: c}]}
  expected: []
