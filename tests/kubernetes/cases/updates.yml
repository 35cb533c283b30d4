---
# A name starts with the kind. Each change is a merge patch for the manifest; a mapping changes a list's first item.
Deployment: &workload
  object:
    apiVersion: apps/v1
    spec: &spec
      selector: {matchLabels: {a: b, c: d}}
      template: {metadata: {labels: {a: b, c: d, e: f}}, spec: {containers: [{name: c, image: i}]}}
  changes:
    - spec: {selector: {matchLabels: {e: f}}}
    - spec: {selector: {matchLabels: {c: null}}}
    - spec: {selector: {matchExpressions: []}}
    - spec: {selector: {matchExpressions: [{key: a, operator: Exists}]}}
    - spec: {template: {spec: {containers: {image: new}}}}
Deployment of a Workload:
  object:
    apiVersion: apps/v1
    metadata:
      name: of-a-workload
      annotations: {scheduling.k8s.io/workload-name: a, scheduling.k8s.io/group-template-name: a}
    spec: *spec
  changes:
    - metadata: {annotations: {scheduling.k8s.io/workload-name: b}}
    - spec: {selector: {matchLabels: {e: f}}}
DaemonSet: *workload
ReplicaSet: *workload
StatefulSet:
  object:
    apiVersion: apps/v1
    spec:
      <<: *spec
      serviceName: a
      volumeClaimTemplates:
        - metadata: {name: data, labels: {version: "1"}}
          spec: &claim {accessModes: [ReadWriteOnce], storageClassName: a, resources: {requests: {storage: 2Gi}}}
  changes:
    - spec: {replicas: 3, podManagementPolicy: OrderedReady}
    - spec: {revisionHistoryLimit: 3}
    - spec: {serviceName: b, podManagementPolicy: Parallel}
    - spec: {selector: {matchLabels: {e: f}}}
    - spec: {volumeClaimTemplates: []}
    - spec: {volumeClaimTemplates: {metadata: {labels: {version: "2"}}}}
    - spec: {volumeClaimTemplates: {spec: {storageClassName: null}}}
    - spec: {volumeClaimTemplates: {spec: {resources: {requests: {storage: 3Gi}}}}}
    - spec: {volumeClaimTemplates: {spec: {volumeMode: Filesystem, resources: {requests: {storage: 2048Mi}}}}}
Job:
  object:
    apiVersion: batch/v1
    spec: &job
      podReplacementPolicy: Failed
      template:
        spec: &pod
          restartPolicy: Never
          schedulerName: none
          activeDeadlineSeconds: 60
          containers:
            - {name: c, image: i, args: [a], env: [{name: A, value: a}], resources: {limits: {cpu: 0.5}}}
  changes: &job_changes
    - spec: {parallelism: 2, backoffLimit: 1}
    - spec: {completions: 3}
    - spec: {completions: 3, parallelism: 3}
    - spec: {podFailurePolicy: {rules: [{action: Ignore, onExitCodes: {operator: In, values: [1]}}]}}
    - spec: {template: {metadata: {labels: {a: b}}}}
    - spec: {template: {metadata: {annotations: {checksum: b}}}}
    - spec: {template: {spec: {nodeSelector: {a: b}}}}
    - spec: {template: {spec: {hostNetwork: false, dnsPolicy: ClusterFirst, volumes: []}}}
    - spec: {template: {spec: {automountServiceAccountToken: false}}}
    - spec: {template: {spec: {containers: {image: new}}}}
    - spec: {template: {spec: {containers: {args: [b]}}}}
    - spec: {template: {spec: {containers: {env: {value: b}}}}}
    - spec: {template: {spec: {containers: {resources: {limits: {cpu: 500m}}}}}}
    - spec: {template: {spec: {containers: {resources: {limits: {cpu: 1}}}}}}
Job suspended and indexed:
  object: {apiVersion: batch/v1, spec: {<<: *job, suspend: true, completionMode: Indexed, completions: 2}}
  changes: *job_changes
Pod:
  object: {spec: *pod}
  changes:
    - spec: {containers: {image: new}, activeDeadlineSeconds: 30}
    - spec: {activeDeadlineSeconds: 90}
    - spec: {containers: {resources: {limits: {cpu: 1}}}}
    - spec: {containers: {args: [b]}}
    - spec: {containers: {env: {value: b}}}
    - spec: {initContainers: [{name: init, image: i}]}
    - spec: {nodeSelector: {a: b}}
Service:
  object: {spec: {type: LoadBalancer, externalTrafficPolicy: Local, healthCheckNodePort: 30001, ports: [{port: 1}]}}
  changes:
    - spec: {clusterIP: "", ports: {port: 2}}
    - spec: {loadBalancerClass: example.com/a}
    - spec: {healthCheckNodePort: 30002}
Service with an IP:
  object: {spec: {clusterIP: 10.0.0.5, ports: [{port: 1}]}}
  changes:
    - spec: {clusterIP: null}
    - spec: {clusterIP: None}
    - spec: {clusterIP: 10.0.0.6}
    - spec: {type: NodePort}
    - spec: {type: ExternalName, externalName: a, clusterIP: null}
Service headless:
  object: {spec: {clusterIP: None, selector: {a: b}, ports: [{port: 1}]}}
  changes:
    - spec: {clusterIP: null}
    - spec: {clusterIP: 10.0.0.7}
    - spec: {clusterIP: null, type: NodePort}
    - spec: {clusterIP: null, type: LoadBalancer}
PersistentVolumeClaim:
  object: {spec: *claim}
  changes: &claim_changes
    - spec: {volumeName: a}
    - spec: {storageClassName: b}
    - spec: {accessModes: [ReadWriteMany]}
    - spec: {volumeMode: Block}
    - spec: {resources: {requests: {storage: 1Gi}}}
    - spec: {resources: {requests: {storage: 3Gi}}}
PersistentVolumeClaim bound:
  object: {spec: {<<: *claim, volumeName: b}}
  status: {phase: Bound, capacity: {storage: 2Gi}}
  changes: *claim_changes
PersistentVolume:
  object:
    spec:
      accessModes: [ReadWriteOnce]
      capacity: {storage: 1Gi}
      hostPath: {path: /a}
      nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Exists}]}]}}
  changes:
    - spec: {capacity: {storage: 2Gi}, persistentVolumeReclaimPolicy: Delete}
    - spec: {hostPath: {path: /b}, volumeMode: Block}
    - spec: {nodeAffinity: {required: {nodeSelectorTerms: {matchExpressions: {key: b}}}}}
StorageClass:
  object: {apiVersion: storage.k8s.io/v1, provisioner: a, parameters: {a: b, c: d}}
  changes:
    - {allowVolumeExpansion: true, reclaimPolicy: Delete}
    - {provisioner: b, reclaimPolicy: Retain, volumeBindingMode: WaitForFirstConsumer}
    - {parameters: {c: null}}
VolumeAttributesClass:
  object: {apiVersion: storage.k8s.io/v1, driverName: a, parameters: {a: b}}
  changes: [{driverName: b, parameters: {a: c}}]
CSIDriver:
  object: {apiVersion: storage.k8s.io/v1, spec: {podInfoOnMount: false}}
  changes:
    - spec: {attachRequired: false, volumeLifecycleModes: [Persistent, Ephemeral]}
    - spec: {podInfoOnMount: true}
CSIStorageCapacity:
  object: {apiVersion: storage.k8s.io/v1, storageClassName: a}
  changes: [{storageClassName: b, nodeTopology: {matchLabels: {a: b}}}]
ConfigMap:
  object: {immutable: true, data: {a: b}}
  changes: [{immutable: false}, {data: {a: c}}, {binaryData: {b: YQ==}}]
Secret:
  object: {immutable: true, stringData: {a: a}}
  changes: [{type: example.com/a}, {stringData: {a: b}}, {stringData: null, data: {a: YQ==}}]
RoleBinding: &binding
  object: {apiVersion: rbac.authorization.k8s.io/v1, roleRef: {apiGroup: "", kind: ClusterRole, name: a}}
  changes: [{roleRef: {name: b}}, {subjects: [{kind: User, name: a}]}]
ClusterRoleBinding: *binding
PriorityClass:
  object: {apiVersion: scheduling.k8s.io/v1, value: 1}
  changes: [{value: 0}, {preemptionPolicy: Never}, {description: a}]
RuntimeClass: {object: {apiVersion: node.k8s.io/v1, handler: a}, changes: [{handler: b}]}
IngressClass:
  object: {apiVersion: networking.k8s.io/v1, spec: {controller: example.com/a}}
  changes: [{spec: {controller: example.com/b}}]
ServiceCIDR:
  object: {apiVersion: networking.k8s.io/v1, spec: {cidrs: [10.1.0.0/24]}}
  changes: [{spec: {cidrs: [10.2.0.0/24]}}]
EndpointSlice: {object: {apiVersion: discovery.k8s.io/v1, addressType: IPv4}, changes: [{addressType: IPv6}]}
ResourceQuota:
  object: {metadata: {name: a, namespace: kube-public}, spec: {scopes: [BestEffort, Terminating]}}
  changes: [{spec: {scopes: [Terminating, BestEffort]}}, {spec: {scopes: [BestEffort]}}]
ResourceClaimTemplate:
  object:
    apiVersion: resource.k8s.io/v1
    spec: {spec: {devices: {requests: [{name: a, exactly: {deviceClassName: a}}]}}}
  changes: [{spec: {spec: {devices: {requests: {exactly: {count: 2}}}}}}]
Node:
  object: {spec: {podCIDR: 10.1.0.0/24, providerID: a}}
  changes: [{spec: {podCIDR: 10.2.0.0/24}}, {spec: {providerID: b}}]
CustomResourceDefinition:
  object:
    apiVersion: apiextensions.k8s.io/v1
    metadata: {name: things.updated.example.com}
    spec:
      group: updated.example.com
      scope: Cluster
      names: {kind: Thing, plural: things}
      versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
  status: {conditions: [{type: NamesAccepted, status: "True"}, {type: Established, status: "True"}]}
  changes:
    - spec: {scope: Namespaced, names: {kind: Other}}
    - spec: {versions: {name: v2}}
    - spec:
        conversion:
          strategy: Webhook
          webhook: {conversionReviewVersions: [v1], clientConfig: {url: "https://example.com", caBundle: Cg==}}
