---
# A policy for quorum.kube.manifest and quorum.kube.gate. See docs/policy.md.
version: 1
extends: [baseline]
longest_waiver_days: 180

# Severities of built-in rules: treat valid but harmful settings as errors.
findings:
  trap: error

rules:
  - name: databases-guaranteed
    reason: the shop is down if its database is OOM-killed
    match: kind == 'StatefulSet' && metadata.namespace == 'shop'
    require:
      qos: Guaranteed
      spread_over: kubernetes.io/hostname
    severity: error

  - name: front-spread
    match: kind == 'Deployment' && replicas > `1`
    require:
      spread_over:
        key: kubernetes.io/hostname
        preferred: true
    severity: error

  - name: small-pods
    reason: no node has more than four CPUs
    require:
      max_requests:
        cpu: "4"
        memory: 16Gi
    severity: error

  - name: no-host-network
    match: pod.spec.hostNetwork && metadata.namespace != 'monitoring'
    require:
      images:
        from: [registry.example.com/trusted/*]
    severity: error

# Each test case lists the rules that report a finding. Run them with `policy_test: true`.
policy_test:
  - name: a database without limits is rejected
    objects: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db, namespace: shop}
      spec:
        serviceName: db
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec:
            containers: [{name: postgres, image: "postgres:18", resources: {requests: {memory: 1Gi}}}]
    expect: [databases-guaranteed]

  - name: a giant is rejected
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: {name: giant}
        spec:
          containers:
            - name: giant
              image: giant:1
              resources: {limits: {cpu: "64", memory: 8Gi}}
    expect: [small-pods]

  - name: monitoring may use the host's network
    objects: |
      apiVersion: v1
      kind: Pod
      metadata: {name: exporter, namespace: monitoring}
      spec:
        hostNetwork: true
        containers: [{name: exporter, image: "exporter:1", resources: {requests: {memory: 32Mi}}}]
    expect: []
