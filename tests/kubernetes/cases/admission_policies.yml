---
cluster:
  - {apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {tier: prod}}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: limits, namespace: default}, data: {replicas: "2"}}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: running, namespace: default, labels: {team: a}}
    spec: &controller
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: &pod
          hostNetwork: false
          serviceAccountName: default
          volumes: [{name: a}, {name: b, configMap: {name: b}}, {name: c, hostPath: {path: /c}}]
          containers:
            - name: web
              image: example.com:5000/web
              args: []
              env: [{name: A, value: ""}, {name: B, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
              ports: [{containerPort: 80, hostPort: 0}]
              readinessProbe: {httpGet: {port: 80}}
              resources: {limits: {cpu: 0.5, memory: 1024Mi}}
            - {name: proxy, image: "example.com/proxy:1", securityContext: {privileged: false}}
objects:
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: running, labels: {team: b}}, spec: *controller}
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: shop}, spec: *controller}
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: large}, spec: {<<: *controller, replicas: 3}}
  - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, labels: {exempt: "yes"}}, spec: *controller}
  - {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, spec: *controller}
  - apiVersion: batch/v1
    kind: CronJob
    metadata: {name: backup}
    spec: {schedule: "@daily", jobTemplate: {spec: &job {template: {spec: {<<: *pod, restartPolicy: Never}}}}}
  - {apiVersion: batch/v1, kind: Job, metadata: {name: migrate}, spec: *job}
  - {apiVersion: v1, kind: Pod, metadata: {name: debug}, spec: *pod}
  - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: LoadBalancer, ports: [{port: 80}]}}
  - {apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {user: shop}}
  - {apiVersion: v1, kind: Namespace, metadata: {name: blog}}
  - {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: {name: admins}
    roleRef: {kind: ClusterRole, name: cluster-admin}
    subjects: [{kind: Group, name: admins}]
rules:
  all: {apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: ["*"]}
  apps: {apiGroups: [apps], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [deployments, statefulsets]}
  cluster: {apiGroups: ["*"], apiVersions: ["*"], operations: [CREATE], resources: ["*"], scope: Cluster}
  named: {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [services], resourceNames: [web]}
  pods: {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}
  updates: {apiGroups: [apps], apiVersions: [v1], operations: [UPDATE], resources: ["*"]}
policies:
  defaults:
    rule: apps
    policy:
      validations:
        - {expression: object.spec.replicas > 1, message: too few}
        - expression: object.spec.template.spec.containers.all(c, c.imagePullPolicy == 'Always')
        - expression: has(object.spec.template.spec.hostNetwork)
        - expression: object.spec.template.spec.containers[0].resources.limits.cpu != '500m'
  variables:
    rule: apps
    policy:
      variables:
        - {name: containers, expression: object.spec.template.spec.containers}
        - {name: failing, expression: object.spec.missing}
        - {name: names, expression: "variables.containers.filter(c, !has(c.resources.limits)).map(c, c.name)"}
      validations:
        - expression: size(variables.names) == 0 // of containers without limits
          messageExpression: "'no limits in ' + variables.names.join(', ') + ' (variables.names)'"
  error:
    rule: apps
    policy: {validations: [{expression: object.metadata.labels.team == 'b'}]}
  ignored-error:
    rule: apps
    policy: {failurePolicy: Ignore, validations: [{expression: object.spec.missing == 1}]}
  parameters:
    rule: apps
    policy:
      paramKind: {apiVersion: v1, kind: ConfigMap}
      validations: [{expression: object.spec.replicas <= int(params.data.replicas)}]
    binding: {paramRef: {name: limits, namespace: default, parameterNotFoundAction: Allow}}
  selectors:
    rule: all
    policy: {validations: [{expression: "false"}]}
    binding:
      matchResources:
        namespaceSelector: {matchExpressions: [{key: tier, operator: DoesNotExist}]}
        objectSelector: {matchExpressions: [{key: exempt, operator: DoesNotExist}]}
        excludeResourceRules: [{apiGroups: [batch], apiVersions: ["*"], operations: ["*"], resources: [jobs]}]
  conditions:
    rule: all
    policy:
      matchConditions: [{name: apps, expression: request.kind.group == 'apps' && request.operation == 'CREATE'}]
      validations:
        - expression: namespaceObject.metadata.labels.?tier.orValue('') != 'prod' && oldObject == null
          messageExpression: request.resource.resource + ' in ' + request.namespace
  scope:
    rule: cluster
    policy: {validations: [{expression: "has(object.metadata.labels) && 'team' in object.metadata.labels"}]}
  names:
    rule: named
    policy: {validations: [{expression: object.spec.externalTrafficPolicy == 'Local'}]}
  pods:
    rule: pods
    policy:
      validations:
        - expression: object.spec.volumes.all(v, !has(v.projected))
        - expression: quantity(object.spec.containers[0].resources.requests.memory).isLessThan(quantity('1Gi'))
  updates:
    rule: updates
    policy: {validations: [{expression: object.metadata.labels.team == oldObject.metadata.labels.team}]}
