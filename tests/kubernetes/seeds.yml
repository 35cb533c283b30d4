# Valid objects of every built-in kind that the gate validates; test_mutations.py changes them at random.
---
- apiVersion: v1
  kind: Pod
  spec: &pod
    containers:
      - name: web
        image: example.com/web:1
        ports: [{name: http, containerPort: 80}]
        env: [{name: MODE, value: fast}]
        resources: {requests: {cpu: 100m}, limits: {memory: 1Gi}}
        readinessProbe: {httpGet: {path: /, port: http}}
        volumeMounts: [{name: config, mountPath: /config}]
    volumes: [{name: config, configMap: {name: web}}]
- {apiVersion: v1, kind: PodTemplate, template: &template {metadata: {labels: {app: web}}, spec: *pod}}
- {apiVersion: v1, kind: ReplicationController, spec: {template: *template}}
- {apiVersion: apps/v1, kind: Deployment, spec: &set {selector: {matchLabels: {app: web}}, template: *template}}
- {apiVersion: apps/v1, kind: DaemonSet, spec: *set}
- {apiVersion: apps/v1, kind: ReplicaSet, spec: *set}
- {apiVersion: apps/v1, kind: StatefulSet, spec: *set}
- {apiVersion: batch/v1, kind: Job, spec: &job {template: {spec: {<<: *pod, restartPolicy: Never}}}}
- {apiVersion: batch/v1, kind: CronJob, spec: {schedule: 0 3 * * *, jobTemplate: {spec: *job}}}
- {apiVersion: v1, kind: Node, spec: {taints: [{key: gpu, effect: NoSchedule}]}}
- {apiVersion: v1, kind: Namespace, spec: {finalizers: [kubernetes]}}
- {apiVersion: v1, kind: ServiceAccount, imagePullSecrets: [{name: registry}]}
- {apiVersion: v1, kind: ConfigMap, data: {a: text}, binaryData: {b: aGk=}}
- {apiVersion: v1, kind: Secret, type: kubernetes.io/tls, data: {tls.crt: aGk=}, stringData: {tls.key: text}}
- {apiVersion: v1, kind: Secret, type: kubernetes.io/basic-auth, stringData: {username: a}}
- {apiVersion: v1, kind: Secret, type: kubernetes.io/ssh-auth, data: {ssh-privatekey: aGk=}}
- apiVersion: v1
  kind: Secret
  type: kubernetes.io/dockerconfigjson
  stringData: {.dockerconfigjson: '{"auths": {"a": [1, true]}}'}
- apiVersion: v1
  kind: Secret
  metadata: {name: token, annotations: {kubernetes.io/service-account.name: web}}
  type: kubernetes.io/service-account-token
- {apiVersion: v1, kind: LimitRange, spec: {limits: [{type: Container, min: {cpu: 10m}, max: {cpu: "2"}}]}}
- {apiVersion: v1, kind: ResourceQuota, spec: {hard: {pods: "10"}, scopes: [BestEffort]}}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  spec: {minAvailable: 1, selector: &selector {matchExpressions: [{key: app, operator: In, values: [web]}]}}
- {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, value: 1000}
- {apiVersion: node.k8s.io/v1, kind: RuntimeClass, handler: runsc, overhead: {podFixed: {cpu: 10m}}}
- {apiVersion: coordination.k8s.io/v1, kind: Lease, spec: {holderIdentity: a, leaseDurationSeconds: 15}}
- apiVersion: autoscaling/v1
  kind: HorizontalPodAutoscaler
  spec: {scaleTargetRef: &target {apiVersion: apps/v1, kind: Deployment, name: web}, maxReplicas: 5}
- apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  spec:
    scaleTargetRef: *target
    minReplicas: 2
    maxReplicas: 5
    metrics:
      - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}}
      - {type: Pods, pods: {metric: {name: load}, target: &average {type: AverageValue, averageValue: "1"}}}
      - {type: ContainerResource, containerResource: {name: cpu, container: web, target: *average}}
      - {type: External, external: {metric: {name: queue}, target: *average}}
      - {type: Object, object: {describedObject: *target, metric: {name: hits}, target: {type: Value, value: 2k}}}
    behavior: {scaleDown: {stabilizationWindowSeconds: 60, policies: [{type: Pods, value: 1, periodSeconds: 60}]}}

- apiVersion: v1
  kind: Service
  metadata: {name: web, annotations: {service.beta.kubernetes.io/load-balancer-source-ranges: 10.0.0.0/8}}
  spec:
    type: LoadBalancer
    externalTrafficPolicy: Local
    ports: [{name: tcp, port: 53, nodePort: 30053}, {name: udp, port: 53, protocol: UDP}]
- apiVersion: v1
  kind: Service
  spec:
    clusterIP: 10.0.0.10
    clusterIPs: [10.0.0.10]
    ipFamilies: [IPv4]
    externalIPs: [192.0.2.1]
    sessionAffinity: ClientIP
    sessionAffinityConfig: {clientIP: {timeoutSeconds: 60}}
    ports: [{port: 80}]
- {apiVersion: v1, kind: Service, spec: {clusterIP: None, selector: {app: web}}}
- {apiVersion: v1, kind: Service, spec: {type: ExternalName, externalName: example.com}}
- {apiVersion: v1, kind: Endpoints, subsets: [{addresses: [{ip: 192.0.2.1}], ports: [{port: 80}]}]}
- &slice
  apiVersion: discovery.k8s.io/v1
  kind: EndpointSlice
  addressType: IPv4
  endpoints: [{addresses: [192.0.2.1], hints: {forZones: [{name: a}]}}]
  ports: [{name: http, port: 80}]
- {<<: *slice, addressType: IPv6, endpoints: [{addresses: ["2001:db8::1"]}]}
- {<<: *slice, addressType: FQDN, endpoints: [{addresses: [example.com]}]}
- apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata: {name: web, annotations: {kubernetes.io/ingress.class: public}}
  spec:
    ingressClassName: public
    defaultBackend: {resource: {apiGroup: example.com, kind: Bucket, name: static}}
    tls: [{hosts: ["*.example.com"], secretName: tls}]
    rules:
      - host: www.example.com
        http: {paths: [{path: /shop, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}
- apiVersion: networking.k8s.io/v1
  kind: IngressClass
  spec: {controller: example.com/ingress, parameters: {kind: Settings, name: a, scope: Namespace, namespace: a}}
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  spec:
    policyTypes: [Ingress, Egress]
    ingress: [{from: [{podSelector: *selector}], ports: [{port: http}]}]
    egress: [{to: [{ipBlock: {cidr: 10.0.0.0/8, except: [10.1.0.0/16]}}], ports: [{port: 80, endPort: 90}]}]
- {apiVersion: networking.k8s.io/v1, kind: ServiceCIDR, spec: {cidrs: [10.1.0.0/24, "2001:db8::/112"]}}
- apiVersion: networking.k8s.io/v1
  kind: IPAddress
  metadata: {name: 192.0.2.1}
  spec: {parentRef: {resource: services, name: web}}

- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  rules: [&read {apiGroups: [""], resources: [pods], verbs: [get]}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  rules: [*read, {nonResourceURLs: [/metrics], verbs: [get]}]
  aggregationRule: {clusterRoleSelectors: [*selector]}
- &binding
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
  subjects: [{kind: ServiceAccount, name: web, namespace: shop}, {kind: Group, name: admins}]
- {<<: *binding, kind: ClusterRoleBinding}
- apiVersion: certificates.k8s.io/v1
  kind: CertificateSigningRequest
  spec:
    signerName: example.com/signer
    usages: [client auth]
    request: |
      LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHUk1FVUNBUUF3RWpFUU1BNEdBMVVFQXd3SFpYaGhiWEJzWlRBcU1BVUdB
      eXRsY0FNaEFBSjVFZVRqcXl0dgpPTWNiZlY5RXFrSHozdjZTdGFPNXhWYUJEaHdlaXVBSW9BQXdCUVlESzJWd0EwRUFBOVdYWTVrSk4ycGRk
      azRaCnYrM2NWZDZRZGl1Mnlvby91V1NPdkZPNWRLNmVLVzNZbk5XZVlSU2p6b0IwVjA2MXd1LytYUHJiYzlRd2N4ZjAKRmJybkFRPT0KLS0t
      LS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==
- apiVersion: certificates.k8s.io/v1
  kind: ClusterTrustBundle
  metadata: {name: "example.com:signer:a"}
  spec:
    signerName: example.com/signer
    trustBundle: |
      -----BEGIN CERTIFICATE-----
      MIIBODCB66ADAgECAhRIjpFMlDPT59YPUzkaTg9EnB50XTAFBgMrZXAwEjEQMA4G
      A1UEAwwHZXhhbXBsZTAeFw0yNjEyMjUwOTM1NTVaFw0yNzAxMjQwOTM1NTVaMBIx
      EDAOBgNVBAMMB2V4YW1wbGUwKjAFBgMrZXADIQB0SpzA84+nj1fnphTd0TaQZ2np
      a7R7ubcuKGWQol/EwqNTMFEwHQYDVR0OBBYEFEv9ZWZihVe/M8fcVWk1AtLwQCEP
      MB8GA1UdIwQYMBaAFEv9ZWZihVe/M8fcVWk1AtLwQCEPMA8GA1UdEwEB/wQFMAMB
      Af8wBQYDK2VwA0EAqtkW5Gy3nRmLKO8VM6tULO3Jr1NHHD1t3JPkUFQMtR1Ypvdo
      TUXrcUJYAup9qX4Y1D98soZstYl7Y2PrE4e7Cw==
      -----END CERTIFICATE-----
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingWebhookConfiguration
  webhooks:
    - &webhook
      name: hook.example.com
      admissionReviewVersions: [v1]
      sideEffects: None
      clientConfig: {service: {name: hook, namespace: shop, path: /check}}
      rules: &rules [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods, pods/*]}]
      matchConditions: &conditions [{name: always, expression: "true"}]
- apiVersion: admissionregistration.k8s.io/v1
  kind: MutatingWebhookConfiguration
  webhooks: [{<<: *webhook, clientConfig: {url: "https://example.com:8443/check"}}]
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicy
  spec:
    paramKind: {apiVersion: example.com/v1, kind: Limits}
    matchConstraints: {resourceRules: *rules}
    validations: [{expression: "true", message: too many}]
    auditAnnotations: [{key: count, valueExpression: "'1'"}]
- apiVersion: admissionregistration.k8s.io/v1
  kind: MutatingAdmissionPolicy
  spec:
    matchConstraints: {resourceRules: *rules}
    variables: *conditions
    reinvocationPolicy: Never
    mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{}"}}]
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicyBinding
  spec: {policyName: limits, validationActions: [Deny, Audit], paramRef: {name: a, parameterNotFoundAction: Deny}}
- apiVersion: admissionregistration.k8s.io/v1
  kind: MutatingAdmissionPolicyBinding
  spec: {policyName: limits, matchResources: {resourceRules: *rules}}
- apiVersion: apiregistration.k8s.io/v1
  kind: APIService
  metadata: {name: v1.metrics.example.com}
  spec:
    group: metrics.example.com
    version: v1
    groupPriorityMinimum: 100
    versionPriority: 100
    insecureSkipTLSVerify: true
    service: {name: metrics, namespace: shop}
- apiVersion: flowcontrol.apiserver.k8s.io/v1
  kind: FlowSchema
  spec:
    priorityLevelConfiguration: {name: low}
    distinguisherMethod: {type: ByUser}
    rules:
      - subjects: [{kind: ServiceAccount, serviceAccount: {name: "*", namespace: a}}, {kind: User, user: {name: a}}]
        resourceRules: [{<<: *read, namespaces: [shop]}]
        nonResourceRules: [{verbs: ["*"], nonResourceURLs: [/healthz/*]}]
- apiVersion: flowcontrol.apiserver.k8s.io/v1
  kind: PriorityLevelConfiguration
  spec: {type: Limited, limited: {limitResponse: {type: Queue, queuing: {queues: 16, handSize: 4}}}}

- apiVersion: v1
  kind: PersistentVolumeClaim
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
- apiVersion: v1
  kind: PersistentVolume
  spec:
    <<: &volume {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}}
    csi: {driver: csi.example.com, volumeHandle: a, nodePublishSecretRef: {name: a, namespace: a}}
- apiVersion: v1
  kind: PersistentVolume
  spec: {<<: *volume, local: {path: /data}, nodeAffinity: {required: {nodeSelectorTerms: [*selector]}}}
- apiVersion: v1
  kind: PersistentVolume
  spec: {<<: *volume, iscsi: {targetPortal: 192.0.2.1, iqn: "iqn.2001-04.com.example:a"}}
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  provisioner: csi.example.com
  parameters: {type: ssd}
  allowedTopologies: [{matchLabelExpressions: [{key: zone, values: [a]}]}]
- {apiVersion: storage.k8s.io/v1, kind: VolumeAttributesClass, driverName: csi.example.com, parameters: {iops: "1"}}
- {apiVersion: storage.k8s.io/v1, kind: CSIDriver, spec: {tokenRequests: [{audience: a, expirationSeconds: 600}]}}
- {apiVersion: storage.k8s.io/v1, kind: CSINode, spec: {drivers: [{name: a, nodeID: a, topologyKeys: [zone]}]}}
- {apiVersion: storage.k8s.io/v1, kind: CSIStorageCapacity, storageClassName: fast, capacity: 1Ti}
- {apiVersion: storagemigration.k8s.io/v1, kind: StorageVersionMigration, spec: {resource: {resource: secrets}}}
- apiVersion: resource.k8s.io/v1
  kind: DeviceClass
  spec:
    selectors: [{cel: {expression: "true"}}]
    config: &config [{opaque: {driver: gpu.example.com, parameters: {sharing: time}}}]
- apiVersion: resource.k8s.io/v1
  kind: ResourceClaim
  spec: &claim
    devices:
      requests:
        - {name: gpu, exactly: {deviceClassName: gpu, count: 2, tolerations: [{key: a, operator: Exists}]}}
        - {name: nic, firstAvailable: [{name: fast, deviceClassName: nic}]}
      constraints: [{requests: [gpu, nic/fast], matchAttribute: example.com/numa}]
      config: *config
- {apiVersion: resource.k8s.io/v1, kind: ResourceClaimTemplate, spec: {spec: *claim}}
- apiVersion: resource.k8s.io/v1
  kind: DeviceTaintRule
  spec: {deviceSelector: {driver: gpu.example.com, pool: a/b}, taint: {key: broken, effect: NoSchedule}}
