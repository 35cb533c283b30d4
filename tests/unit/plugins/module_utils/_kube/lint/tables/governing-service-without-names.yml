---
- case: a Service that selects other pods, and an ExternalName
  input:
    - {kind: Service, apiVersion: v1, metadata: {name: db}, spec: {clusterIP: None, selector: {app: database}}}
    - {kind: Service, apiVersion: v1, metadata: {name: out}, spec: {type: ExternalName, externalName: db.example.com}}
    - kind: StatefulSet
      apiVersion: apps/v1
      metadata: {name: db}
      spec:
        serviceName: db
        selector: {matchLabels: {app: db}}
        template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c}]}}
    - kind: StatefulSet
      apiVersion: apps/v1
      metadata: {name: outer}
      spec:
        serviceName: out
        selector: {matchLabels: {app: outer}}
        template: {metadata: {labels: {app: outer}}, spec: {containers: [{name: c}]}}
  expected:
    - severity: warning
      certainty: dead
      object: StatefulSet default/db
      field: spec.serviceName
      message: the pods do not match the selector app=database of Service db, so they get no DNS names
      fix: "use a headless Service (clusterIP: None) that selects the pods"
    - severity: warning
      certainty: dead
      object: StatefulSet default/outer
      field: spec.serviceName
      message: Service out has the type ExternalName, so the pods get no DNS names
      fix: "use a headless Service (clusterIP: None) that selects the pods"
- case: a Service with a cluster IP and several pods
  input:
    - {kind: Service, apiVersion: v1, metadata: {name: db}, spec: {selector: {app: db}}}
    - kind: StatefulSet
      apiVersion: apps/v1
      metadata: {name: db}
      spec:
        serviceName: db
        replicas: 3
        selector: {matchLabels: {app: db}}
        template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c}]}}
  expected:
    - severity: note
      certainty: style
      object: StatefulSet default/db
      field: spec.serviceName
      message: Service db is not headless, so DNS names for the pods are not guaranteed
      fix: "use a headless Service (clusterIP: None) that selects the pods"
- case: headless Services, labels set at run time, manual endpoints, and a cluster IP with a single pod
  input:
    - {kind: Service, apiVersion: v1, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}}}
    - {kind: Service, apiVersion: v1, metadata: {name: leader}, spec: {clusterIP: None, selector: {app: db, role: leader}}}
    - kind: Service
      apiVersion: v1
      metadata: {name: first}
      spec: {clusterIP: None, selector: {statefulset.kubernetes.io/pod-name: db-0}}
    - {kind: Service, apiVersion: v1, metadata: {name: by-hand}, spec: {clusterIP: None}}
    - {kind: Service, apiVersion: v1, metadata: {name: single}, spec: {selector: {app: db}}}
    - &set
      kind: StatefulSet
      apiVersion: apps/v1
      metadata: {name: db}
      spec: &spec
        serviceName: db
        replicas: 3
        selector: {matchLabels: {app: db}}
        template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c}]}}
    - {<<: *set, metadata: {name: b}, spec: {<<: *spec, serviceName: leader}}
    - {<<: *set, metadata: {name: c}, spec: {<<: *spec, serviceName: first}}
    - {<<: *set, metadata: {name: d}, spec: {<<: *spec, serviceName: by-hand}}
    - {<<: *set, metadata: {name: e}, spec: {<<: *spec, serviceName: single, replicas: 1}}
    - {<<: *set, metadata: {name: f}, spec: {<<: *spec, serviceName: elsewhere}}
  expected: []
