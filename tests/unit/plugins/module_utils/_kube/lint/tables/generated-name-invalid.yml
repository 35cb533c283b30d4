---
- case: a long StatefulSet name
  input:
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: monitoring-kube-prometheus-stack-alertmanager-production}
  expected:
    - severity: error
      certainty: impossible
      object: StatefulSet default/monitoring-kube-prometheus-stack-alertmanager-production
      field: metadata.name
      message: >-
        no pod is created: the pod label controller-revision-hash consists of this name (56 characters), a hyphen and
        a hash of up to 10 characters, but must be no more than 63 characters
      fix: use a name of at most 52 characters
- case: a claim template with a dot
  input:
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec: {volumeClaimTemplates: [{metadata: {name: data.v2}}]}
  expected:
    - severity: error
      certainty: impossible
      object: StatefulSet default/db
      field: spec.volumeClaimTemplates[0].metadata.name
      message: 'no pod is created: data.v2 becomes a volume name of the pods, which must be a DNS label'
      fix: use at most 63 lowercase letters, digits and hyphens
- case: an index of two digits
  input:
    - apiVersion: batch/v1
      kind: CronJob
      metadata: {name: cccccccccccccccccccccccccccccccccccccccccccccccccccc}
      spec: {jobTemplate: {spec: {completionMode: Indexed, completions: 11}}}
  expected:
    - severity: error
      certainty: impossible
      object: CronJob default/cccccccccccccccccccccccccccccccccccccccccccccccccccc
      field: metadata.name
      message: >-
        no Job is created: a pod's hostname, such as cccccccccccccccccccccccccccccccccccccccccccccccccccc-30000000-10,
        must be a DNS label
      fix: use a name of at most 51 characters, without dots
- case: an index of one digit
  input:
    - apiVersion: batch/v1
      kind: CronJob
      metadata: {name: cccccccccccccccccccccccccccccccccccccccccccccccccccc}
      spec: {jobTemplate: {spec: {completionMode: Indexed, completions: 10}}}
  expected: []
