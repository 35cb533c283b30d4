# Objects and their errors in the newest version; tests/kubernetes/test_tables.py verifies them with its API server.
# texts.yml defines the placeholders.
# yamllint disable rule:line-length
---
- title: a Deployment that selects others and never restarts
  object:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: w
    spec:
      selector:
        matchLabels:
          app: x
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: a
              image: b
          restartPolicy: Never
          activeDeadlineSeconds: 1
      replicas: -1
  errors:
    - 'spec.replicas: Invalid value: -1: must be greater than or equal to 0'
    - 'spec.template.metadata.labels: Invalid value: {"app":"web"}: `selector` does not match template `labels`'
    - 'spec.template.spec.restartPolicy: Unsupported value: "Never": supported values: "Always"'
    - 'spec.template.spec.activeDeadlineSeconds: Forbidden: activeDeadlineSeconds in ReplicaSet is not Supported'

- title: a Deployment without selector, and one that may not move
  object:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: w
    spec:
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: a
              image: b
      strategy:
        rollingUpdate:
          maxSurge: 0
          maxUnavailable: 0%
      progressDeadlineSeconds: 5
      minReadySeconds: 5
  errors:
    - 'spec.selector: Required value'
    - 'spec.template.metadata.labels: Invalid value: {"app":"web"}: `selector` does not match template `labels`'
    - 'spec.strategy.rollingUpdate.maxUnavailable: Invalid value: "0%": may not be 0 when `maxSurge` is 0'
    - 'spec.progressDeadlineSeconds: Invalid value: 5: must be greater than minReadySeconds'

- title: an unknown strategy
  object:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: w
    spec:
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: a
              image: b
      strategy:
        type: Rolling
  errors:
    - 'spec.strategy: Unsupported value: {"Type":"Rolling","RollingUpdate":null}: supported values: "Recreate", "RollingUpdate"'

- title: requests above limits in a template, and no defaults there
  object:
    apiVersion: apps/v1
    kind: ReplicaSet
    metadata:
      name: w
    spec:
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: a
              image: b
              resources:
                limits:
                  cpu: '-1'
  errors:
    - 'spec.template.spec.containers[0].resources.limits[cpu]: Invalid value: "-1": must be greater than or equal to 0'

- title: a DaemonSet that surges and lacks
  object:
    apiVersion: apps/v1
    kind: DaemonSet
    metadata:
      name: w
    spec:
      selector: {}
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: a
              image: b
      updateStrategy:
        rollingUpdate:
          maxSurge: 1
          maxUnavailable: 1
  errors:
    - 'spec.selector: Invalid value: {}: empty selector is invalid for daemonset'
    - 'spec.updateStrategy.rollingUpdate.maxSurge: Invalid value: 1: may not be set when maxUnavailable is non-zero'

- title: a StatefulSet with claims and a service name
  object:
    apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: w
    spec:
      selector:
        matchLabels:
          app: web
      serviceName: A
      podManagementPolicy: All
      updateStrategy:
        type: OnDelete
        rollingUpdate:
          partition: 1
      volumeClaimTemplates:
        - metadata:
            name: d
          spec: {}
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: a
              image: b
              volumeMounts:
                - name: d
                  mountPath: /d
  errors:
    - 'spec.podManagementPolicy: Invalid value: "All": must be ''OrderedReady'' or ''Parallel'''
    - 'spec.updateStrategy.rollingUpdate: Invalid value: {"Partition":1,"MaxUnavailable":null}: only allowed for updateStrategy
      ''RollingUpdate'''
    - 'spec.volumeClaimTemplates[0].spec.accessModes: Required value: at least 1 access mode is required'
    - 'spec.volumeClaimTemplates[0].spec.resources[storage]: Required value'
    - 'spec.serviceName: Invalid value: "A": <label>'

- title: a ReplicationController of nothing
  object:
    apiVersion: v1
    kind: ReplicationController
    metadata:
      name: w
    spec:
      replicas: -1
  errors:
    - 'spec.selector: Required value'
    - 'spec.template: Required value'
    - 'spec.replicas: Invalid value: -1: must be greater than or equal to 0'

- title: a Job that always restarts
  object:
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: w
    spec:
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: a
              image: b
      completionMode: Indexed
      parallelism: 2
      maxFailedIndexes: 1
  errors:
    - 'spec.completions: Required value: when completion mode is Indexed'
    - 'spec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"'
    - 'spec.backoffLimitPerIndex: Required value: must be set when maxFailedIndexes is set'

- title: a Job whose failures are sorted out
  object:
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: w
    spec:
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: a
              image: b
          restartPolicy: OnFailure
      podFailurePolicy:
        rules:
          - {}
          - action: FailJob
            onExitCodes:
              operator: In
              values:
                - 1
                - 0
                - 1
              containerName: x
  errors:
    - 'spec.podFailurePolicy.rules[0].action: Required value: valid values: ["Count" "FailIndex" "FailJob" "Ignore"]'
    - 'spec.podFailurePolicy.rules[0]: Invalid value: specifying one of OnExitCodes and OnPodConditions is required'
    - 'spec.podFailurePolicy.rules[1].onExitCodes.containerName: Invalid value: "x": must be one of the container or initContainer
      names in the pod template'
    - 'spec.podFailurePolicy.rules[1].onExitCodes.values[1]: Invalid value: 0: must not be 0 for the In operator'
    - 'spec.podFailurePolicy.rules[1].onExitCodes.values[2]: Duplicate value: 1'
    - 'spec.podFailurePolicy.rules[1].onExitCodes.values: Invalid value: [1,0,1]: must be ordered'
    - 'spec.template.spec.restartPolicy: Invalid value: "OnFailure": only "Never" is supported when podFailurePolicy is
      specified'

- title: a Job with the labels of another
  object:
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: w
    spec:
      template:
        metadata:
          labels:
            job-name: other
        spec:
          containers:
            - name: a
              image: b
          restartPolicy: Never
  errors:
    - 'spec.template.metadata.labels[job-name]: Invalid value: {"batch.kubernetes.io/controller-uid":"uid-of-the-job","batch.kubernetes.io/job-name":"w","controller-uid":"uid-of-the-job","job-name":"other"}:
      must be ''w'''

- title: a CronJob without schedule
  object:
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      name: w
    spec:
      jobTemplate:
        spec:
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
                - name: a
                  image: b
  errors:
    - 'spec.jobTemplate.spec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"'
    - 'spec.schedule: Required value'

- title: a CronJob at minute 61
  object:
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      name: w
    spec:
      schedule: 61 * * * *
      concurrencyPolicy: Never
      jobTemplate:
        spec:
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
                - name: a
                  image: b
              restartPolicy: Never
  errors:
    - 'spec.schedule: Invalid value: "61 * * * *": end of range (61) above maximum (59): 61'
    - 'spec.concurrencyPolicy: Unsupported value: "Never": supported values: "Allow", "Forbid", "Replace"'

- title: claims whose sources disagree
  object:
    apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: w
    spec:
      selector:
        matchLabels:
          app: web
      volumeClaimTemplates:
        - metadata:
            name: a
          spec: &claim
            accessModes: [ReadWriteOnce]
            resources:
              requests:
                storage: 1Gi
            dataSource:
              kind: PersistentVolumeClaim
              name: a
            dataSourceRef:
              kind: PersistentVolumeClaim
              name: b
        - metadata:
            name: b
          spec:
            <<: *claim
            dataSourceRef:
              kind: PersistentVolumeClaim
              name: a
              namespace: A
        - metadata:
            name: c
          spec:
            <<: *claim
            dataSourceRef:
              apiGroup: ''
              kind: PersistentVolumeClaim
              name: a
        - metadata:
            name: d
          spec:
            <<: *claim
            dataSourceRef:
              kind: PersistentVolumeClaim
              name: a
              namespace: ''
        - metadata:
            name: e
          spec:
            <<: *claim
            dataSource: null
            dataSourceRef:
              kind: PersistentVolumeClaim
              name: a
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: a
              image: b
  errors:
    - 'spec.volumeClaimTemplates[0].spec: Invalid value: {}: must match dataSourceRef'
    - 'spec.volumeClaimTemplates[1].spec.dataSourceRef.namespace: Invalid value: "A": <label>'
    - 'spec.volumeClaimTemplates[1].spec: Invalid value: {}: may not be specified when dataSourceRef.namespace is specified'
    - 'spec.volumeClaimTemplates[2].spec: Invalid value: {}: must match dataSourceRef'

- title: empty success rules, without completions
  object:
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: w
    spec:
      parallelism: 1
      completionMode: Indexed
      successPolicy:
        rules:
          - {}
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: a
              image: b
  errors:
    - 'spec.completions: Required value: when completion mode is Indexed'
    - 'spec.successPolicy.rules[0]: Required value: at least one of succeededCount or succeededIndexes must be specified'

- title: a Workload without the name of its template
  object:
    apiVersion: batch/v1
    kind: Job
    metadata: {name: p, annotations: {scheduling.k8s.io/workload-name: a}}
    spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: b}]}}}
  errors:
    - 'metadata.annotations[scheduling.k8s.io/group-template-name]: Required value: must be set to a non-empty value
      when scheduling.k8s.io/workload-name or scheduling.k8s.io/group-template-name is set'
