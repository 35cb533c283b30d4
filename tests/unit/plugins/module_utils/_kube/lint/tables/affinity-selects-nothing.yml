---
- case: required affinity to a pod that may be in the cluster
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web, labels: {app: web}}
      spec:
        containers: [{name: c}]
        affinity:
          podAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: cache}}}
  expected:
    - severity: note
      certainty: blocked
      object: Pod default/web
      field: spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0]
      message: "no pod is selected by app=cache: no node can have one"
      fix: make the term's labelSelector and namespaces select the pods that are meant, or leave the term out
- case: required and preferred affinity to a pod that is not in the cluster
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web, labels: {app: web}}
      spec:
        containers: [{name: c}]
        affinity:
          podAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: cache}}}
            preferredDuringSchedulingIgnoredDuringExecution:
              - weight: 1
                podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: disk}}}
  cluster:
    - {kind: PodList, apiVersion: v1, items: []}
  expected:
    - severity: error
      certainty: blocked
      object: Pod default/web
      field: spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0]
      message: "no pod is selected by app=cache: no node can have one"
      fix: make the term's labelSelector and namespaces select the pods that are meant, or leave the term out
    - severity: warning
      certainty: dead
      object: Pod default/web
      field: spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].podAffinityTerm
      message: "no pod is selected by app=disk: the preference counts for nothing"
      fix: make the term's labelSelector and namespaces select the pods that are meant, or leave the term out
- case: the term reaches another namespace than the pod's, where there is no such pod
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web, labels: {app: web}}
      spec:
        containers: [{name: c}]
        affinity:
          podAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              - {topologyKey: kubernetes.io/hostname, namespaces: [shop], labelSelector: {matchLabels: {app: web}}}
  expected:
    - severity: note
      certainty: blocked
      object: Pod default/web
      field: spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0]
      message: "no pod is selected by app=web: no node can have one; it would select Pod web of the namespace default"
      fix: make the term's labelSelector and namespaces select the pods that are meant, or leave the term out
- case: affinity to the pod itself, to another of the input, and to one of a namespace by its labels
  input:
    - {kind: Namespace, apiVersion: v1, metadata: {name: data, labels: {team: db}}}
    - kind: Pod
      apiVersion: v1
      metadata: {name: db, namespace: data, labels: {app: db}}
      spec: {containers: [{name: c}]}
    - {kind: Pod, apiVersion: v1, metadata: {name: cache, labels: {app: cache}}, spec: {containers: [{name: c}]}}
    - kind: Pod
      apiVersion: v1
      metadata: {name: web, labels: {app: web}}
      spec:
        containers: [{name: c}]
        affinity:
          podAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}
              - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: cache}}}
              - topologyKey: kubernetes.io/hostname
                namespaceSelector: {matchLabels: {team: db}}
                labelSelector: {matchLabels: {app: db}}
  expected: []
