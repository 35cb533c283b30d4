---
- case: two workloads that are too large together, and too many pods
  input:
    - {kind: ResourceQuota, apiVersion: v1, metadata: {name: team}, spec: {hard: {requests.cpu: "3", pods: "3"}}}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, resources: {requests: {cpu: "1"}}}]}}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: api}
      spec:
        replicas: 2
        selector: {matchLabels: {app: api}}
        template: {metadata: {labels: {app: api}}, spec: {containers: [{name: c, resources: {requests: {cpu: "1"}}}]}}
  expected:
    - severity: error
      certainty: blocked
      object: Deployment default/api
      field: spec.template.spec.containers
      message: ResourceQuota team limits pods to 3, but Deployment api adds 2 for a total of 4
      fix: raise the quota, or run fewer or smaller pods in the namespace
    - severity: error
      certainty: blocked
      object: Deployment default/api
      field: spec.template.spec.containers
      message: ResourceQuota team limits requests.cpu to 3, but Deployment api adds 2 for a total of 4
      fix: raise the quota, or run fewer or smaller pods in the namespace
- case: more objects than the quota of the cluster allows
  input:
    - {kind: Service, apiVersion: v1, metadata: {name: a}, spec: {type: LoadBalancer}}
    - {kind: Service, apiVersion: v1, metadata: {name: b}, spec: {type: LoadBalancer}}
    - {kind: Role, apiVersion: rbac.authorization.k8s.io/v1, metadata: {name: a}}
  cluster:
    - kind: ResourceQuota
      apiVersion: v1
      metadata: {name: team}
      spec: {hard: {services.loadbalancers: "1", count/roles.rbac.authorization.k8s.io: "0", services: "5"}}
  expected:
    - severity: error
      certainty: blocked
      object: Service default/b
      field: ""
      message: ResourceQuota team limits services.loadbalancers to 1, but Service b adds 1 for a total of 2
      fix: raise the quota, or remove objects from the namespace
    - severity: error
      certainty: blocked
      object: Role default/a
      field: ""
      message: ResourceQuota team limits count/roles.rbac.authorization.k8s.io to 0, but Role a adds 1 for a total of 1
      fix: raise the quota, or remove objects from the namespace
- case: other pods already use part of the quota
  input:
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, resources: {requests: {cpu: "1"}}}]}}
  cluster:
    - kind: ResourceQuota
      apiVersion: v1
      metadata: {name: team}
      spec: {hard: {requests.cpu: "3"}}
      status: {used: {requests.cpu: 1500m}}
    - kind: Pod
      apiVersion: v1
      metadata: {name: db, labels: {app: db}}
      spec: {nodeName: a, containers: [{name: c}]}
  expected:
    - severity: error
      certainty: blocked
      object: Deployment default/web
      field: spec.template.spec.containers
      message: ResourceQuota team limits requests.cpu to 3 (1500m already in use), but Deployment web adds 2 for a total of 3500m
      fix: raise the quota, or run fewer or smaller pods in the namespace
- case: exactly at the limit, out of scope, in another namespace, and pods that run later
  input:
    - kind: ResourceQuota
      apiVersion: v1
      metadata: {name: team}
      spec: {hard: {requests.cpu: "3", pods: "3", limits.memory: 3Gi}}
    - kind: ResourceQuota
      apiVersion: v1
      metadata: {name: best-effort}
      spec: {hard: {pods: "0"}, scopes: [BestEffort]}
    - kind: ResourceQuota
      apiVersion: v1
      metadata: {name: cross}
      spec: {hard: {pods: "0"}, scopes: [CrossNamespacePodAffinity]}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: c, resources: {requests: {cpu: "1"}, limits: {memory: 1Gi}}}]}
    - kind: CronJob
      apiVersion: batch/v1
      metadata: {name: nightly}
      spec:
        schedule: 0 1 * * *
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                containers: [{name: c, resources: {requests: {cpu: "1"}, limits: {memory: 1Gi}}}]
    - kind: Pod
      apiVersion: v1
      metadata: {name: web, namespace: shop}
      spec: {containers: [{name: c, resources: {requests: {cpu: "9"}}}]}
  expected: []
- case: status.used includes running pods of the input
  skip_api_server: true
  input:
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, resources: {requests: {cpu: "1"}}}]}}
  cluster:
    - kind: ResourceQuota
      apiVersion: v1
      metadata: {name: team}
      spec: {hard: {requests.cpu: "3"}}
      status: {used: {requests.cpu: 1500m}}
    - kind: Pod
      apiVersion: v1
      metadata: {name: db, labels: {app: db}}
      spec: {nodeName: a, containers: [{name: c}]}
    - kind: Pod
      apiVersion: v1
      metadata: {name: web-0, labels: {app: web}}
      spec: {nodeName: a, containers: [{name: c, resources: {requests: {cpu: "1"}}}]}
  expected: []
- case: storage of a claim, of volumeClaimTemplates, and of ephemeral volumes
  input:
    - {kind: ResourceQuota, apiVersion: v1, metadata: {name: team}, spec: {hard: {requests.storage: 40Gi, persistentvolumeclaims: "5"}}}
    - &claim
      kind: PersistentVolumeClaim
      apiVersion: v1
      metadata: {name: data-db-0}
      spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
    - &set
      kind: StatefulSet
      apiVersion: apps/v1
      metadata: {name: db}
      spec:
        replicas: 3
        selector: {matchLabels: {app: db}}
        template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c}]}}
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers: [{name: c}]
            volumes:
              - name: scratch
                ephemeral:
                  volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5500Mi}}}}
  expected:
    - severity: error
      certainty: blocked
      object: Deployment default/web
      field: ""
      message: ResourceQuota team limits requests.storage to 40Gi, but Deployment web adds 11000Mi for a total of 41720Mi
      fix: raise the quota, or remove objects from the namespace
- case: claims of a StorageClass
  input:
    - kind: ResourceQuota
      apiVersion: v1
      metadata: {name: team}
      spec: {hard: {fast.storageclass.storage.k8s.io/persistentvolumeclaims: "2", slow.storageclass.storage.k8s.io/requests.storage: 1Gi}}
    - *claim
    - *set
  expected:
    - severity: error
      certainty: blocked
      object: StatefulSet default/db
      field: ""
      message: ResourceQuota team limits fast.storageclass.storage.k8s.io/persistentvolumeclaims to 2, but StatefulSet db adds 2 for a total of 3
      fix: raise the quota, or remove objects from the namespace
- case: a CronJob and a Job without room for one pod, and an autoscaler at its maximum
  input:
    - {kind: ResourceQuota, apiVersion: v1, metadata: {name: team}, spec: {hard: {requests.cpu: "3"}}}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, resources: {requests: {cpu: "1"}}}]}}
    - kind: HorizontalPodAutoscaler
      apiVersion: autoscaling/v2
      metadata: {name: web}
      spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, minReplicas: 2, maxReplicas: 5}
    - kind: CronJob
      apiVersion: batch/v1
      metadata: {name: nightly}
      spec:
        schedule: 0 1 * * *
        jobTemplate: &large
          spec:
            parallelism: 2
            template: {spec: {restartPolicy: Never, containers: [{name: c, resources: {requests: {cpu: "2"}}}]}}
    - {kind: Job, apiVersion: batch/v1, metadata: {name: once}, <<: *large}
  expected:
    - severity: warning
      certainty: fragile
      object: HorizontalPodAutoscaler default/web
      field: spec.maxReplicas
      message: ResourceQuota team limits requests.cpu to 3, but scaling Deployment web to 5 pods brings the total to 5
      fix: lower maxReplicas, or raise the quota
    - severity: error
      certainty: blocked
      object: CronJob default/nightly
      field: spec.jobTemplate.spec.template.spec.containers
      message: ResourceQuota team limits requests.cpu to 3 and other workloads use 2, but one pod of CronJob nightly needs 2
      fix: raise the quota, or run fewer or smaller pods in the namespace
    - severity: error
      certainty: blocked
      object: Job default/once
      field: spec.template.spec.containers
      message: ResourceQuota team limits requests.cpu to 3 and other workloads use 2, but one pod of Job once needs 2
      fix: raise the quota, or run fewer or smaller pods in the namespace
- case: Service ports, objects that controllers create, and existing objects
  input:
    - {kind: Service, apiVersion: v1, metadata: {name: a}, spec: {type: NodePort, ports: [{port: 80}, {port: 443}]}}
    - kind: Service
      apiVersion: v1
      metadata: {name: b}
      spec: {type: LoadBalancer, allocateLoadBalancerNodePorts: false, ports: [{port: 80}, {port: 443, nodePort: 30443}]}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        replicas: 1
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c}]}}
  cluster:
    - kind: ResourceQuota
      apiVersion: v1
      metadata: {name: ports}
      spec: {hard: {services.nodeports: "3"}}
      status: {used: {services.nodeports: "2"}}
    - {kind: ResourceQuota, apiVersion: v1, metadata: {name: sets}, spec: {hard: {count/replicasets.apps: "0"}}}
    - {kind: Service, apiVersion: v1, metadata: {name: a}, spec: {type: NodePort, ports: [{port: 80}, {port: 443}]}}
  expected:
    - severity: error
      certainty: blocked
      object: Deployment default/web
      field: ""
      message: ResourceQuota sets limits count/replicasets.apps to 0, but Deployment web adds 1 for a total of 1
      fix: raise the quota, or remove objects from the namespace
- case: Jobs that take turns, and autoscalers
  skip_api_server: true
  input:
    - {kind: ResourceQuota, apiVersion: v1, metadata: {name: team}, spec: {hard: {requests.cpu: "3"}}}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec: &scaled
        replicas: 4
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, resources: {requests: {cpu: 500m}}}]}}
    - kind: HorizontalPodAutoscaler
      apiVersion: autoscaling/v2
      metadata: {name: web}
      spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, minReplicas: 2, maxReplicas: 6}
    - {kind: Deployment, apiVersion: apps/v1, metadata: {name: other}, spec: {<<: *scaled, replicas: 9}}
    - {kind: ScaledObject, apiVersion: keda.sh/v1alpha1, metadata: {name: o}, spec: {scaleTargetRef: {name: other}}}
    - &job
      kind: Job
      apiVersion: batch/v1
      metadata: {name: a}
      spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, resources: {requests: {cpu: "2"}}}]}}}
    - {<<: *job, metadata: {name: b}}
    - {<<: *job, metadata: {name: c}, spec: {suspend: true, template: {spec: {containers: [{name: c}]}}}}
  expected: []
- case: a Job whose pods fit one after another, and one whose pods all fit
  input:
    - {kind: ResourceQuota, apiVersion: v1, metadata: {name: team}, spec: {hard: {requests.cpu: "3"}}}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, resources: {requests: {cpu: "1"}}}]}}
    - kind: Job
      apiVersion: batch/v1
      metadata: {name: wide}
      spec:
        parallelism: 1000000000
        template: {spec: {restartPolicy: Never, containers: [{name: c, resources: {requests: {cpu: "1"}}}]}}
    - kind: Job
      apiVersion: batch/v1
      metadata: {name: short}
      spec:
        parallelism: 5
        completions: 2
        template: {spec: {restartPolicy: Never, containers: [{name: c, resources: {requests: {cpu: "1"}}}]}}
  expected:
    - severity: note
      certainty: style
      object: Job default/wide
      field: spec.template.spec.containers
      message: ResourceQuota team limits requests.cpu to 3 and other workloads use 1, so Job wide cannot run 1000000000 pods in parallel
      fix: raise the quota, or lower parallelism
