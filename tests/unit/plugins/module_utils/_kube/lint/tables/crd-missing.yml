---
- case: the cluster has no such CRD
  input: &input
    - {kind: Backup, apiVersion: example.com/v1, metadata: {name: daily}}
    - {kind: Backup, apiVersion: example.com/v1, metadata: {name: weekly}}
  cluster:
    - &none {kind: CustomResourceDefinitionList, items: []}
    - {kind: APIServiceList, items: []}
  expected:
    - severity: error
      certainty: blocked
      object: Backup default/daily
      field: kind
      message: >-
        no matches for kind "Backup" in version "example.com/v1": no CRD defines it, so the API server rejects
        Backup daily and 1 more
      fix: install the CRD first, add it to the manifests, or correct apiVersion and kind
- case: a CRD defines the kind
  input: *input
  cluster: [{kind: CustomResourceDefinition, spec: {group: example.com, names: {kind: Backup}}}]
  expected: []
- case: an aggregated API serves the group
  input: *input
  cluster: [*none, {kind: APIService, spec: {group: example.com, service: {name: api}}}]
  expected: []
- case: the CRDs of the cluster are unknown
  input: *input
  expected: []
