---
- case: a misspelled label names the closest pod
  input:
    - {kind: Service, apiVersion: v1, metadata: {name: web, namespace: shop}, spec: {selector: {app: wbe}}}
    - kind: Pod
      apiVersion: v1
      metadata: {name: web-0, namespace: shop, labels: {app: web}}
      spec: {containers: [{name: c}]}
  expected:
    - severity: warning
      certainty: dead
      object: Service shop/web
      field: spec.selector
      message: no known pod matches app=wbe; without one, the Service has no endpoints; Pod web-0 has app=web
      fix: set spec.selector to labels of the pod template
- case: the pod is in another namespace
  input:
    - {kind: Service, apiVersion: v1, metadata: {name: web}, spec: {selector: {app: web}}}
    - kind: Pod
      apiVersion: v1
      metadata: {name: web-0, namespace: shop, labels: {app: web}}
      spec: {containers: [{name: c}]}
  expected:
    - severity: warning
      certainty: dead
      object: Service default/web
      field: spec.selector
      message: >-
        no known pod matches app=web; without one, the Service has no endpoints; Pod web-0 matches, but is in
        namespace shop
      fix: pass -n shop if you apply it there, or set metadata.namespace in Service web
- case: one label of two differs
  input:
    - {kind: Service, apiVersion: v1, metadata: {name: web}, spec: {selector: {app: web, tier: front}}}
    - kind: Pod
      apiVersion: v1
      metadata: {name: web-0, labels: {app: web, tier: frontend}}
      spec: {containers: [{name: c}]}
  expected:
    - severity: warning
      certainty: dead
      object: Service default/web
      field: spec.selector
      message: >-
        no known pod matches app=web,tier=front; without one, the Service has no endpoints; Pod web-0 has
        tier=frontend, and no Service selects it
      fix: set spec.selector to labels of the pod template
- case: all pods are known, so it is a warning
  input:
    - {kind: Service, apiVersion: v1, metadata: {name: web}, spec: {selector: {app: web}}}
  cluster:
    - {kind: PodList, apiVersion: v1, items: [{metadata: {name: db-0, labels: {app: db}}, spec: {nodeName: a}}]}
  expected:
    - severity: warning
      certainty: dead
      object: Service default/web
      field: spec.selector
      message: no pod matches app=web, so the Service has no endpoints
      fix: set spec.selector to labels of the pod template
- case: with a custom resource in the input, an operator may create pods
  input:
    - {kind: Service, apiVersion: v1, metadata: {name: db}, spec: {selector: {app: db}}}
    - {kind: Cluster, apiVersion: databases.example.com/v1, metadata: {name: db}}
  cluster:
    - {kind: PodList, apiVersion: v1, items: []}
  expected:
    - severity: note
      certainty: dead
      object: Service default/db
      field: spec.selector
      message: no known pod matches app=db; without one, the Service has no endpoints
      fix: set spec.selector to labels of the pod template
- case: a label that a pod may get while it runs, such as that of the leader
  input:
    - {kind: Service, apiVersion: v1, metadata: {name: primary}, spec: {selector: {app: db, role: primary}}}
    - kind: StatefulSet
      apiVersion: apps/v1
      metadata: {name: db}
      spec:
        replicas: 3
        selector: {matchLabels: {app: db}}
        template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c}]}}
  cluster:
    - {kind: PodList, apiVersion: v1, items: []}
  expected:
    - severity: note
      certainty: dead
      object: Service default/primary
      field: spec.selector
      message: >-
        no known pod matches app=db,role=primary; without one, the Service has no endpoints; StatefulSet db has no
        label role
      fix: set spec.selector to labels of the pod template
- case: a pod of a StatefulSet that does not exist
  input:
    - kind: Service
      apiVersion: v1
      metadata: {name: one}
      spec: {selector: {statefulset.kubernetes.io/pod-name: dbs-1}}
    - kind: StatefulSet
      apiVersion: apps/v1
      metadata: {name: db}
      spec:
        replicas: 3
        selector: {matchLabels: {app: db}}
        template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c}]}}
  cluster:
    - {kind: PodList, apiVersion: v1, items: []}
  expected:
    - severity: warning
      certainty: dead
      object: Service default/one
      field: spec.selector
      message: no pod matches statefulset.kubernetes.io/pod-name=dbs-1, so the Service has no endpoints
      fix: set spec.selector to labels of the pod template
- case: a pod of the input, a pod of the cluster, no selector, another kind of Service
  input:
    - {kind: Service, apiVersion: v1, metadata: {name: web}, spec: {selector: {app: web}}}
    - {kind: Service, apiVersion: v1, metadata: {name: db}, spec: {selector: {app: db}}}
    - {kind: Service, apiVersion: v1, metadata: {name: outside}, spec: {}}
    - kind: Service
      apiVersion: v1
      metadata: {name: name}
      spec: {type: ExternalName, externalName: a.example.com, selector: {app: none}}
    - {kind: Service, apiVersion: serving.knative.dev/v1, metadata: {name: function}, spec: {selector: {app: none}}}
    - {kind: Pod, apiVersion: v1, metadata: {name: web-0, labels: {app: web}}, spec: {containers: [{name: c}]}}
  cluster:
    - {kind: Pod, apiVersion: v1, metadata: {name: db-0, labels: {app: db}}, spec: {nodeName: a}}
  expected: []
- case: labels that controllers add
  input:
    - kind: Service
      apiVersion: v1
      metadata: {name: one}
      spec: {selector: {statefulset.kubernetes.io/pod-name: db-1}}
    - kind: Service
      apiVersion: v1
      metadata: {name: two}
      spec: {selector: {app: db, statefulset.kubernetes.io/pod-name: db-2}}
    - kind: StatefulSet
      apiVersion: apps/v1
      metadata: {name: db}
      spec:
        replicas: 3
        selector: {matchLabels: {app: db}}
        template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c}]}}
    - kind: Service
      apiVersion: v1
      metadata: {name: job}
      spec: {selector: {batch.kubernetes.io/job-name: nightly}}
    - kind: Job
      apiVersion: batch/v1
      metadata: {name: nightly}
      spec: {template: {spec: {restartPolicy: Never, containers: [{name: c}]}}}
  cluster:
    - {kind: PodList, apiVersion: v1, items: []}
  expected: []
- case: an update drops the label that a Service of the cluster selects
  input:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {metadata: {labels: {app: shop}}, spec: {containers: [{name: c, image: c}]}}}
  cluster:
    - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: c}]}}}
  expected:
    - severity: warning
      certainty: dead
      object: Deployment default/web
      field: spec.template.metadata.labels
      message: 'Service web loses its endpoints: the new pods lack app=web'
      fix: keep the labels, or update the Service in the same release
- case: the pods of a known operator, and a label that they lack
  input:
    - {apiVersion: monitoring.coreos.com/v1, kind: Prometheus, metadata: {name: main}}
    - apiVersion: v1
      kind: Service
      metadata: {name: main}
      spec: {selector: {prometheus: main}, ports: [{name: http, port: 80, targetPort: 8080}]}
    - apiVersion: v1
      kind: Service
      metadata: {name: other}
      spec: {selector: {operator.prometheus.io/name: other}, ports: [{name: http, port: 80, targetPort: 8080}]}
  cluster:
    - {apiVersion: quorum.kube/v1, kind: ClusterSnapshot, kinds: [Pod]}
  expected:
    - severity: warning
      certainty: dead
      object: Service default/other
      field: spec.selector
      message: no pod matches operator.prometheus.io/name=other, so the Service has no endpoints
      fix: set spec.selector to labels of the pod template
- case: the experiment of a Rollout has labels of its own
  input:
    - apiVersion: argoproj.io/v1alpha1
      kind: Rollout
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: i}]}}
        strategy: {canary: {steps: [{experiment: {duration: 1h}}]}}
    - {apiVersion: v1, kind: Service, metadata: {name: preview}, spec: {selector: {app: preview}}}
  cluster:
    - {apiVersion: quorum.kube/v1, kind: ClusterSnapshot, kinds: [Pod]}
  expected:
    - severity: note
      certainty: dead
      object: Service default/preview
      field: spec.selector
      message: no known pod matches app=preview; without one, the Service has no endpoints
      fix: set spec.selector to labels of the pod template
- case: a ClusterRole lets an operator create pods
  input:
    - {apiVersion: v1, kind: Service, metadata: {name: engine}, spec: {selector: {app: engine}}}
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: operator}
      rules: [{apiGroups: [""], resources: [pods], verbs: [create]}]
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: operator}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: operator}
      subjects: [{kind: ServiceAccount, name: default, namespace: default}]
  cluster:
    - {apiVersion: quorum.kube/v1, kind: ClusterSnapshot, kinds: [Pod]}
  expected:
    - severity: note
      certainty: dead
      object: Service default/engine
      field: spec.selector
      message: no known pod matches app=engine; without one, the Service has no endpoints
      fix: set spec.selector to labels of the pod template
- case: the workload with the name of the Service has another label key
  input:
    - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app.kubernetes.io/name: web}}
      spec: {containers: [{name: c}]}
  expected:
    - severity: warning
      certainty: dead
      object: Service default/web
      field: spec.selector
      message: >-
        no known pod matches app=web; without one, the Service has no endpoints; Pod web has
        app.kubernetes.io/name=web, and no Service selects it
      fix: set spec.selector to labels of the pod template
- case: the only workload without a Service has the port
  input:
    - {apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {selector: {app: store}, ports: [{port: 80}]}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {containers: [{name: c, ports: [{containerPort: 80}]}]}
  expected:
    - severity: warning
      certainty: dead
      object: Service default/shop
      field: spec.selector
      message: >-
        no known pod matches app=store; without one, the Service has no endpoints; Pod web has app=web, and no Service
        selects it
      fix: set spec.selector to labels of the pod template
- case: the only workload without a Service has other ports
  input:
    - {apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {selector: {app: store}, ports: [{port: 80}]}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {containers: [{name: c, ports: [{containerPort: 9090}]}]}
  expected:
    - severity: note
      certainty: dead
      object: Service default/shop
      field: spec.selector
      message: no known pod matches app=store; without one, the Service has no endpoints
      fix: set spec.selector to labels of the pod template
- case: several workloads without a Service have the port
  input:
    - {apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {selector: {app: store}, ports: [{port: 80}]}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {containers: [{name: c, ports: [{containerPort: 80}]}]}
    - apiVersion: v1
      kind: Pod
      metadata: {name: api, labels: {app: api}}
      spec: {containers: [{name: c, ports: [{containerPort: 80}]}]}
  expected:
    - severity: note
      certainty: dead
      object: Service default/shop
      field: spec.selector
      message: no known pod matches app=store; without one, the Service has no endpoints
      fix: set spec.selector to labels of the pod template
- case: an operator may create the pods, and only the port is alike
  input:
    - {apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {selector: {app: store}, ports: [{port: 80}]}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {containers: [{name: c, ports: [{containerPort: 80}]}]}
    - {apiVersion: databases.example.com/v1, kind: Cluster, metadata: {name: db}}
  expected:
    - severity: note
      certainty: dead
      object: Service default/shop
      field: spec.selector
      message: no known pod matches app=store; without one, the Service has no endpoints
      fix: set spec.selector to labels of the pod template
- case: an operator does not excuse the workload with the name of the Service
  input:
    - {apiVersion: v1, kind: Service, metadata: {name: web-svc}, spec: {selector: {app: store}, ports: [{port: 80}]}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {containers: [{name: c, ports: [{containerPort: 80}]}]}
    - {apiVersion: databases.example.com/v1, kind: Cluster, metadata: {name: db}}
  expected:
    - severity: warning
      certainty: dead
      object: Service default/web-svc
      field: spec.selector
      message: >-
        no known pod matches app=store; without one, the Service has no endpoints; Pod web has app=web, and no Service
        selects it
      fix: set spec.selector to labels of the pod template
- case: the workload has its Service, and a part of the chart is off
  input:
    - {apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {selector: {app: web}, ports: [{port: 80}]}}
    - apiVersion: v1
      kind: Service
      metadata: {name: shop-metrics}
      spec: {selector: {app: exporter}, ports: [{port: 80}]}
    - apiVersion: v1
      kind: Pod
      metadata: {name: shop, labels: {app: web}}
      spec: {containers: [{name: c, ports: [{containerPort: 80}]}]}
  expected:
    - severity: note
      certainty: dead
      object: Service default/shop-metrics
      field: spec.selector
      message: no known pod matches app=exporter; without one, the Service has no endpoints
      fix: set spec.selector to labels of the pod template
- case: the second Service of a workload has a misspelled key
  input:
    - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
    - {apiVersion: v1, kind: Service, metadata: {name: public}, spec: {selector: {apps: web}, ports: [{port: 80}]}}
    - {apiVersion: v1, kind: Pod, metadata: {name: web-0, labels: {app: web}}, spec: {containers: [{name: c}]}}
  expected:
    - severity: warning
      certainty: dead
      object: Service default/public
      field: spec.selector
      message: no known pod matches apps=web; without one, the Service has no endpoints; Pod web-0 has app=web
      fix: set spec.selector to labels of the pod template
- case: the pods lack one of two labels
  input:
    - apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web, tier: front}, ports: [{port: 80}]}
    - {apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}}, spec: {containers: [{name: c}]}}
  expected:
    - severity: warning
      certainty: dead
      object: Service default/web
      field: spec.selector
      message: >-
        no known pod matches app=web,tier=front; without one, the Service has no endpoints; Pod web has no label tier,
        and no Service selects it
      fix: set spec.selector to labels of the pod template
- case: the workload with the name of the Service gets its role while it runs
  input:
    - apiVersion: v1
      kind: Service
      metadata: {name: db}
      spec: {selector: {app: db, role: primary}, ports: [{port: 80}]}
    - apiVersion: v1
      kind: Pod
      metadata: {name: db, labels: {app: db}}
      spec: {containers: [{name: c, ports: [{containerPort: 80}]}]}
  expected:
    - severity: note
      certainty: dead
      object: Service default/db
      field: spec.selector
      message: >-
        no known pod matches app=db,role=primary; without one, the Service has no endpoints; Pod db has no label role
      fix: set spec.selector to labels of the pod template
- case: a Job is no partner
  input:
    - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: site}, ports: [{port: 80}]}}
    - {apiVersion: batch/v1, kind: Job, metadata: {name: web}, spec: {template: {spec: {containers: [{name: c}]}}}}
  expected:
    - severity: note
      certainty: dead
      object: Service default/web
      field: spec.selector
      message: no known pod matches app=site; without one, the Service has no endpoints
      fix: set spec.selector to labels of the pod template
- case: the name of the workload sounds like a role
  input:
    - apiVersion: v1
      kind: Service
      metadata: {name: db-primary}
      spec: {selector: {app: db-primary}, ports: [{port: 80}]}
    - apiVersion: v1
      kind: Pod
      metadata: {name: db-primary, labels: {name: db-primary}}
      spec: {containers: [{name: c}]}
  expected:
    - severity: warning
      certainty: dead
      object: Service default/db-primary
      field: spec.selector
      message: >-
        no known pod matches app=db-primary; without one, the Service has no endpoints; Pod db-primary has
        name=db-primary, and no Service selects it
      fix: set spec.selector to labels of the pod template
