---
# Objects that cause warnings. A name starts with the kind; with "(older)", the newest server does not warn.
pods:
  annotations:
    metadata:
      annotations:
        scheduler.alpha.kubernetes.io/critical-pod: ""
        security.alpha.kubernetes.io/sysctls: a
        seccomp.security.alpha.kubernetes.io/pod: runtime/default
        container.seccomp.security.alpha.kubernetes.io/c: runtime/default
        container.apparmor.security.beta.kubernetes.io/c: runtime/default
  two AppArmor profiles (older):
    metadata: {annotations: {container.apparmor.security.beta.kubernetes.io/c: unconfined}}
    spec: {securityContext: {appArmorProfile: {type: RuntimeDefault}}}
  duplicates:
    spec:
      terminationGracePeriodSeconds: -1
      hostAliases: [{ip: "FD00::1", hostnames: [a]}, {ip: "FD00::1", hostnames: [b]}]
      imagePullSecrets: [{name: a}, {name: a}, {}]
      containers:
        - name: a
          image: i
          env: [{name: A}, {name: A, value: $(A)}, {name: A, value: $(A)b}, {name: A, value: b}]
          ports: [{containerPort: 1, name: web}, {containerPort: 2, hostPort: 2}, {containerPort: 2, hostIP: 1.1.1.1}]
        - name: b
          image: i
          ports: [{containerPort: 1, name: web}, {containerPort: 2, hostPort: 2, hostIP: 1.1.1.1}]
  leading zeros (older): {spec: {dnsConfig: {nameservers: [01.1.1.1, "::ffff:1.1.1.1"]}}}
  a preference:
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - {weight: 1, preference: {matchExpressions: [{key: beta.kubernetes.io/os, operator: In, values: [a b]}]}}
  volumes:
    spec:
      volumes:
        - {name: a, gitRepo: {repository: r}}
        - {name: b, cephfs: {monitors: [m]}}
        - {name: c, storageos: {volumeName: v}}
        - {name: d, secret: {secretName: s, items: [{key: a, path: a}, {key: b, path: a/b}, {key: c, path: ab}]}}
        - name: e
          projected:
            sources:
              - {}
              - configMap: {name: c, items: [{key: a, path: a/b}]}
              - downwardAPI: {items: [{path: a, fieldRef: {fieldPath: metadata.name}}]}
        - name: f
          ephemeral:
            volumeClaimTemplate: {spec: &claim {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1.1Gi}}}}
  volumes that depend on feature gates:
    spec:
      volumes:
        - {name: a, image: {reference: r}}
        - {name: b, cephfs: {monitors: [m]}}
        - name: c
          projected:
            sources:
              - configMap: {name: c, items: [{key: a, path: a}]}
              - clusterTrustBundle: {name: b, path: a/b}
              - podCertificate: {signerName: example.com/a, keyType: ED25519, credentialBundlePath: a/c}
objects:
  Service:
    metadata: {annotations: {service.kubernetes.io/topology-aware-hints: auto}}
    spec: {ports: [{port: 1}], externalIPs: ["FD00::1"], externalName: a, trafficDistribution: PreferClose}
  Service without an IP:
    spec: {clusterIP: None, externalIPs: [1.1.1.1], loadBalancerIP: 01.1.1.1, sessionAffinity: ClientIP}
  Service as an alias: {spec: {type: ExternalName, externalName: a, externalIPs: [1.1.1.1]}}
  Service with ranges (older):
    spec: {type: LoadBalancer, ports: [{port: 1}], loadBalancerSourceRanges: [1.1.1.1/8, 01.0.0.0/8, "FD00::/8"]}
  Endpoints: {subsets: [{addresses: [{ip: "FD00::1"}], ports: [{port: 1}]}]}
  EndpointSlice: {apiVersion: discovery.k8s.io/v1, addressType: FQDN, endpoints: [{addresses: [a.example.com]}]}
  Ingress:
    apiVersion: networking.k8s.io/v1
    metadata: {annotations: {kubernetes.io/ingress.class: a}}
    spec: {defaultBackend: {service: {name: a, port: {number: 1}}}}
  NetworkPolicy:
    apiVersion: networking.k8s.io/v1
    spec: {podSelector: {}, egress: [{to: [{ipBlock: {cidr: "::0/0", except: ["FD00::/16"]}}]}]}
  Node: {spec: {externalID: a, podCIDR: "FD00::/64", configSource: {}}}
  ServiceAccount: {metadata: {annotations: {kubernetes.io/enforce-mountable-secrets: "true"}}}
  ResourceQuota: {spec: {hard: {cpu: 2, limits.cpu: 1000m, requests.memory: 1Gi, limits.memory: 1Gi}}}
  PersistentVolumeClaim: {metadata: {annotations: {volume.beta.kubernetes.io/storage-class: a}}, spec: *claim}
  PersistentVolume:
    metadata: {annotations: {volume.beta.kubernetes.io/storage-class: a, volume.beta.kubernetes.io/mount-options: ro}}
    spec:
      accessModes: [ReadWriteOnce]
      capacity: {storage: 1Gi}
      persistentVolumeReclaimPolicy: Recycle
      rbd: {monitors: [m], image: i}
      nodeAffinity:
        required: {nodeSelectorTerms: [{matchExpressions: [&old {key: beta.kubernetes.io/os, operator: Exists}]}]}
  StorageClass:
    apiVersion: storage.k8s.io/v1
    provisioner: a
    allowedTopologies: [{matchLabelExpressions: [{key: beta.kubernetes.io/os, values: [a]}]}]
  CSIStorageCapacity:
    apiVersion: storage.k8s.io/v1
    storageClassName: a
    nodeTopology: {matchLabels: {beta.kubernetes.io/arch: a}, matchExpressions: [*old]}
  CSIDriver: {apiVersion: storage.k8s.io/v1, spec: {tokenRequests: [{audience: a}]}}
  RuntimeClass: {apiVersion: node.k8s.io/v1, handler: a, scheduling: {nodeSelector: {beta.kubernetes.io/os: a}}}
  ResourceSlice:
    apiVersion: resource.k8s.io/v1
    spec: {driver: GPU.example.com, allNodes: true, pool: {name: a, resourceSliceCount: 1}}
  StatefulSet:
    apiVersion: apps/v1
    spec:
      revisionHistoryLimit: -1
      selector: {matchLabels: {a: b}}
      template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}
      volumeClaimTemplates: [{metadata: {name: a}, spec: *claim}]
  CronJob:
    apiVersion: batch/v1
    metadata: {name: a.b}
    spec:
      schedule: "@daily"
      jobTemplate:
        spec:
          completionMode: Indexed
          completions: 100001
          parallelism: 10001
          template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}
  ValidatingWebhookConfiguration:
    apiVersion: admissionregistration.k8s.io/v1
    webhooks:
      - name: a.example.com
        sideEffects: None
        admissionReviewVersions: [v1]
        clientConfig: {url: "https://example.com"}
        rules:
          - {operations: [CREATE], apiGroups: [authentication.k8s.io], apiVersions: [v1], resources: [tokenreviews]}
  MutatingWebhookConfiguration (older): {apiVersion: admissionregistration.k8s.io/v1, metadata: {name: a.static.k8s.io}}
  FlowSchema (older):
    apiVersion: flowcontrol.apiserver.k8s.io/v1beta3
    spec: {priorityLevelConfiguration: {name: a}}
