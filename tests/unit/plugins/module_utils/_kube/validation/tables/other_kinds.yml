# Objects and their errors in the newest version; tests/kubernetes/test_tables.py verifies them with its API server.
---
- title: an autoscaler whose maximum is below its minimum
  object:
    apiVersion: autoscaling/v1
    kind: HorizontalPodAutoscaler
    metadata: {name: a}
    spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}, minReplicas: 5, maxReplicas: 2}
  errors:
    - 'spec.maxReplicas: Invalid value: 2: must be greater than or equal to `minReplicas`'

- title: a metric without its source
  object:
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: {name: a}
    spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}, metrics: [{type: Pods}]}
  errors:
    - 'spec.maxReplicas: Invalid value: 0: must be greater than or equal to `minReplicas`'
    - 'spec.metrics[0].pods: Required value: must populate information for the given metric source'
    - 'spec.maxReplicas: Required value'

- title: an ingress path without a type
  object:
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: a}
    spec: {rules: [{host: 192.0.2.1, http: {paths: [{path: /}]}}]}
  errors:
    - 'spec.rules[0].host: Invalid value: "192.0.2.1": must be a DNS name, not an IP address'
    - 'spec.rules[0].http.paths[0].pathType: Required value: pathType must be specified'

- title: an ingress controller without a domain
  object:
    apiVersion: networking.k8s.io/v1
    kind: IngressClass
    metadata: {name: a}
    spec: {controller: nginx}
  errors:
    - 'spec.controller: Invalid value: "nginx": must be a domain-prefixed path (such as "acme.io/foo")'

- title: an exception outside its block
  object:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: a}
    spec: {egress: [{to: [{ipBlock: {cidr: 10.0.0.1/8, except: [192.0.2.0/24]}}]}]}
  errors:
    - 'spec.egress[0].to[0].ipBlock.cidr: Invalid value: "10.0.0.1/8": must not have bits set beyond the prefix length'
    - 'spec.egress[0].to[0].ipBlock.except[0]: Invalid value: "192.0.2.0/24": must be a strict subset of `cidr`'

- title: two ranges of one family
  object:
    apiVersion: networking.k8s.io/v1
    kind: ServiceCIDR
    metadata: {name: a}
    spec: {cidrs: [10.1.0.0/24, 10.2.0.0/24]}
  errors:
    - >-
      spec.cidrs: Invalid value: ["10.1.0.0/24","10.2.0.0/24"]: may specify no more than one IP for each IP family, i.e
      192.168.0.0/24 and 2001:db8::/64

- title: load balancer settings of an internal service
  object:
    apiVersion: v1
    kind: Service
    metadata: {name: a}
    spec: {ports: [{port: 80}], externalTrafficPolicy: Local, loadBalancerSourceRanges: [10.0.0.0/8]}
  errors:
    - >-
      spec.LoadBalancerSourceRanges: Forbidden: may only be used when `type` is 'LoadBalancer'
    - 'spec.externalTrafficPolicy: Invalid value: "Local": may only be set for externally-accessible services'

- title: a node port for two ports
  object:
    apiVersion: v1
    kind: Service
    metadata: {name: a}
    spec: {type: NodePort, ports: [{port: 1, nodePort: 30001}, {port: 2, nodePort: 30001}]}
  errors:
    - 'spec.ports[1].nodePort: Invalid value: 30001: provided port is already allocated'

- title: a loopback endpoint
  object:
    apiVersion: v1
    kind: Endpoints
    metadata: {name: a}
    subsets: [{addresses: [{ip: 127.0.0.1}]}]
  errors:
    - 'subsets[0].addresses[0].ip: Invalid value: "127.0.0.1": may not be in the loopback range (127.0.0.0/8, ::1/128)'

- title: an address of the other family
  object:
    apiVersion: discovery.k8s.io/v1
    kind: EndpointSlice
    metadata: {name: a}
    addressType: IPv6
    endpoints: [{addresses: [192.0.2.1]}]
  errors:
    - 'endpoints[0].addresses: Invalid value: "192.0.2.1": must be an IPv6 address'

- title: a rule without verbs and groups
  object:
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: a}
    rules: [{resources: [pods]}]
  errors:
    - 'rules[0].apiGroups: Required value: resource rules must supply at least one api group'
    - 'rules[0].verbs: Required value'

- title: an account without a namespace
  object:
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: {name: a}
    roleRef: {kind: Role, name: a}
    subjects: [{kind: ServiceAccount, name: a}]
  errors:
    - 'roleRef.kind: Unsupported value: "Role": supported values: "ClusterRole"'
    - 'subjects[0].namespace: Required value'

- title: a key with text and bytes
  object:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: a}
    data: {a: b}
    binaryData: {a: aGk=}
  errors:
    - 'data[a]: Invalid value: "a": duplicate of key present in binaryData'

- title: a certificate with line breaks, but no key
  object:
    apiVersion: v1
    kind: Secret
    metadata: {name: a}
    type: kubernetes.io/tls
    data: {tls.crt: "aG\nk=\n"}
  errors:
    - 'data[tls.key]: Required value'

- title: empty registry credentials
  object:
    apiVersion: v1
    kind: Secret
    metadata: {name: a}
    type: kubernetes.io/dockerconfigjson
    data: {.dockerconfigjson: ""}
  errors:
    - 'data[.dockerconfigjson]: Invalid value: "<secret contents redacted>": unexpected end of JSON input'

- title: a finalizer without a domain
  object:
    apiVersion: v1
    kind: Namespace
    metadata: {name: a}
    spec: {finalizers: [cleanup]}
  errors:
    - 'spec.finalizers: Invalid value: "cleanup": name is neither a standard finalizer name nor is it fully qualified'

- title: a lease without a duration
  object:
    apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata: {name: a}
    spec: {leaseDurationSeconds: 0}
  errors:
    - 'spec.leaseDurationSeconds: Invalid value: 0: must be greater than 0'

- title: a local volume without a node
  object:
    apiVersion: v1
    kind: PersistentVolume
    metadata: {name: a}
    spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, local: {path: /a}}
  errors:
    - 'spec.nodeAffinity: Required value: Local volume requires node affinity'

- title: a class that recycles
  object:
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: a}
    reclaimPolicy: Recycle
  errors:
    - 'reclaimPolicy: Unsupported value: "Recycle": supported values: "Delete", "Retain"'
    - 'provisioner: Required value'

- title: attributes without parameters
  object:
    apiVersion: storage.k8s.io/v1
    kind: VolumeAttributesClass
    metadata: {name: a}
    driverName: a
  errors:
    - 'parameters: Required value: must contain at least one key/value pair'

- title: a short token
  object:
    apiVersion: storage.k8s.io/v1
    kind: CSIDriver
    metadata: {name: a}
    spec: {tokenRequests: [{expirationSeconds: 60}]}
  errors:
    - 'spec.tokenRequests[0].expirationSeconds: Invalid value: 60: may not specify a duration less than 10 minutes'

- title: a webhook written for v1beta1
  object:
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata: {name: a}
    webhooks: [{name: example.com, clientConfig: {url: "http://example.com"}}]
  errors:
    - >-
      webhooks[0].name: Invalid value: "example.com": should be a domain with at least three segments separated by dots
    - 'webhooks[0].sideEffects: Required value: must specify one of None, NoneOnDryRun'
    - >-
      webhooks[0].clientConfig.url: Invalid value: "http": 'https' is the only allowed URL scheme; desired format:
      https://host[/path]
    - 'webhooks[0].admissionReviewVersions: Required value: must specify one of v1, v1beta1'

- title: a policy that matches nothing
  object:
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingAdmissionPolicy
    metadata: {name: a}
    spec: {validations: [{expression: "true"}]}
  errors:
    - 'spec.matchConstraints: Required value'

- title: a binding without actions
  object:
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingAdmissionPolicyBinding
    metadata: {name: a}
    spec: {policyName: a, paramRef: {name: a}}
  errors:
    - 'spec.paramRef.parameterNotFoundAction: Required value'
    - 'spec.validationActions: Required value'

- title: an API service with another name
  object:
    apiVersion: apiregistration.k8s.io/v1
    kind: APIService
    metadata: {name: a}
    spec: {group: example.com, version: v1, versionPriority: 1}
  errors:
    - 'metadata.name: Invalid value: "a": must be `spec.version+"."+spec.group`: "v1.example.com"'
    - 'spec.groupPriorityMinimum: Invalid value: 0: must be positive and less than 20000'

- title: the precedence of the exempt schema
  object:
    apiVersion: flowcontrol.apiserver.k8s.io/v1
    kind: FlowSchema
    metadata: {name: a}
    spec: {matchingPrecedence: 1}
  errors:
    - >-
      spec.matchingPrecedence: Invalid value: 1: only the schema named 'exempt' may have matchingPrecedence 1
    - 'spec.priorityLevelConfiguration.name: Required value: must reference a priority level'

- title: fewer queues than the default hand
  object:
    apiVersion: flowcontrol.apiserver.k8s.io/v1
    kind: PriorityLevelConfiguration
    metadata: {name: a}
    spec: {type: Limited, limited: {limitResponse: {type: Queue, queuing: {queues: 4}}}}
  errors:
    - 'spec.limited.limitResponse.queuing.handSize: Invalid value: 8: should not be greater than queues (4)'

- title: a device selector without CEL
  object:
    apiVersion: resource.k8s.io/v1
    kind: DeviceClass
    metadata: {name: a}
    spec: {selectors: [{}]}
  errors:
    - 'spec.selectors[0].cel: Required value'

- title: a device request written for v1beta1
  object:
    apiVersion: resource.k8s.io/v1
    kind: ResourceClaimTemplate
    metadata: {name: a}
    spec: {spec: {devices: {requests: [{name: a, deviceClassName: a}]}}}
  errors:
    - 'spec.spec.devices.requests[0]: Required value: exactly one of `exactly` or `firstAvailable` is required'

- title: a signing request that is not PEM
  object:
    apiVersion: certificates.k8s.io/v1
    kind: CertificateSigningRequest
    metadata: {name: a}
    spec: {request: aGk=, signerName: example.com/a}
  errors:
    - 'spec.request: Invalid value: "aGk=": PEM block type must be CERTIFICATE REQUEST'
    - 'spec.usages: Required value'

- title: the prefix of a role keeps the character before its last dash
  object: {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: a, generateName: a/-}}
  errors:
    - 'metadata.generateName: Invalid value: "a/-": may not contain ''/'''

- title: the port of a webhook begins at the first colon
  object:
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata: {name: a}
    webhooks:
      - {name: a.example.com, admissionReviewVersions: [v1], sideEffects: None, clientConfig: {url: "https://a:b:443"}}
  errors:
    - 'webhooks[0].clientConfig.url: Required value: url must be a valid URL: parse "https://a:b:443": invalid port ":b:443"
      after host; desired format: https://host[/path]'

- title: a PEM block whose end has another type does not count
  object:
    apiVersion: certificates.k8s.io/v1
    kind: ClusterTrustBundle
    metadata: {name: a}
    spec: {trustBundle: "-----BEGIN A-----\naGk=\n-----END B-----\n"}
  errors:
    - 'spec.trustBundle: Invalid value: "<value omitted>": at least one trust anchor must be provided'

- title: an autoscaler without a target
  object:
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: {name: p}
    spec: {scaleTargetRef: {}, maxReplicas: 1}
  errors:
    - 'spec.scaleTargetRef.apiVersion: Invalid value: "": apiVersion must specify API group'
    - 'spec.scaleTargetRef.kind: Required value'
    - 'spec.scaleTargetRef.name: Required value'

- title: names and amounts of devices
  object:
    apiVersion: resource.k8s.io/v1
    kind: ResourceClaim
    metadata: {name: p}
    spec:
      devices:
        requests: [{name: a, exactly: {deviceClassName: a, capacity: {requests: {/a: -1}}}}]
        constraints: [{matchAttribute: a/b/c}]
  errors:
    - 'spec.devices.requests[0].exactly.capacity.requests: Invalid value: "": the domain must not be empty'
    - 'spec.devices.requests[0].exactly.capacity.requests[/a]: Invalid value: "-1": must be greater than or equal to
      0'
    - 'spec.devices.constraints[0].matchAttribute: Invalid value: "a/b/c": must not contain more than one slash'

- title: a taint for all devices of one pool
  object:
    apiVersion: resource.k8s.io/v1
    kind: DeviceTaintRule
    metadata: {name: p}
    spec: {deviceSelector: {all: false, pool: a}, taint: {key: a, effect: NoSchedule}}
  errors:
    - 'spec.deviceSelector.pool: Forbidden: may not be set when all is set'
    - 'spec.deviceSelector.all: Invalid value: false: must not be equal to false'

- title: a capacity without a class
  object:
    apiVersion: storage.k8s.io/v1
    kind: CSIStorageCapacity
    metadata: {name: p}
    capacity: 1Gi
  errors:
    - 'storageClassName: Required value'

- title: a volume of a negative size
  object:
    apiVersion: v1
    kind: PersistentVolume
    metadata: {name: p}
    spec: {capacity: {storage: -1Ki}, accessModes: [ReadWriteOnce], hostPath: {path: /a}}
  errors:
    - 'spec.capacity[storage]: Invalid value: "-1Ki": must be a valid resource quantity'
    - 'spec.capacity[storage]: Invalid value: "-1Ki": must be greater than zero'
