---
- case: two DaemonSets and a Pod use the same host ports
  input:
    - kind: DaemonSet
      apiVersion: apps/v1
      metadata: {name: proxy}
      spec:
        selector: {matchLabels: {app: proxy}}
        template:
          metadata: {labels: {app: proxy}}
          spec:
            containers: [{name: c, ports: [{containerPort: 80, hostPort: 80}, {containerPort: 443, hostPort: 443}]}]
    - kind: DaemonSet
      apiVersion: apps/v1
      metadata: {name: agent}
      spec:
        selector: {matchLabels: {app: agent}}
        template:
          metadata: {labels: {app: agent}}
          spec:
            containers: [{name: c, ports: [{containerPort: 80, hostPort: 80}, {containerPort: 443, hostPort: 443}]}]
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec: {containers: [{name: c, ports: [{containerPort: 80, hostPort: 80, hostIP: 10.0.0.1}]}]}
  expected:
    - severity: error
      certainty: blocked
      object: DaemonSet default/agent
      field: spec.template.spec.containers
      message: DaemonSet proxy already uses host port 80/TCP, 443/TCP on nodes where DaemonSet agent can run
      fix: use different host ports, or run the workloads on separate nodes
    - severity: error
      certainty: blocked
      object: Pod default/web
      field: spec.containers
      message: DaemonSet proxy already uses host port 80/TCP on every node where Pod web can run
      fix: use different host ports, or run the workloads on separate nodes
- case: the DaemonSet is on the only node that the pod may use
  input:
    - kind: DaemonSet
      apiVersion: apps/v1
      metadata: {name: proxy}
      spec:
        selector: {matchLabels: {app: proxy}}
        template:
          metadata: {labels: {app: proxy}}
          spec: {containers: [{name: c, ports: [{containerPort: 80, hostPort: 80}]}], nodeSelector: {edge: "true"}}
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        containers: [{name: c, ports: [{containerPort: 80, hostPort: 80}]}]
        nodeSelector: {kubernetes.io/hostname: node-1}
  cluster:
    - {kind: Node, apiVersion: v1, metadata: {name: node-1, labels: {edge: "true", kubernetes.io/hostname: node-1}}}
    - {kind: Node, apiVersion: v1, metadata: {name: node-2, labels: {kubernetes.io/hostname: node-2}}}
  expected:
    - severity: error
      certainty: blocked
      object: Pod default/web
      field: spec.containers
      message: DaemonSet proxy already uses host port 80/TCP on every node where Pod web can run
      fix: use different host ports, or run the workloads on separate nodes
- case: other ports, protocols, addresses and nodes, and unknown nodes
  input:
    - kind: DaemonSet
      apiVersion: apps/v1
      metadata: {name: proxy}
      spec:
        selector: {matchLabels: {app: proxy}}
        template:
          metadata: {labels: {app: proxy}}
          spec:
            containers: [{name: c, ports: [{containerPort: 80, hostPort: 80, hostIP: 10.0.0.1}]}]
            nodeSelector: {edge: "true"}
    - kind: DaemonSet
      apiVersion: apps/v1
      metadata: {name: agent}
      spec:
        selector: {matchLabels: {app: agent}}
        template:
          metadata: {labels: {app: agent}}
          spec:
            containers: [{name: c, ports: [{containerPort: 80, hostPort: 80, hostIP: 10.0.0.1}]}]
            nodeSelector: {edge: "false"}
    - kind: DaemonSet
      apiVersion: apps/v1
      metadata: {name: udp}
      spec:
        selector: {matchLabels: {app: udp}}
        template:
          metadata: {labels: {app: udp}}
          spec: {containers: [{name: c, ports: [{containerPort: 80, hostPort: 80, protocol: UDP}]}]}
    - kind: DaemonSet
      apiVersion: apps/v1
      metadata: {name: other}
      spec:
        selector: {matchLabels: {app: other}}
        template:
          metadata: {labels: {app: other}}
          spec: {containers: [{name: c, ports: [{containerPort: 80, hostPort: 80, hostIP: 10.0.0.2}]}]}
    - kind: DaemonSet
      apiVersion: apps/v1
      metadata: {name: inner}
      spec:
        selector: {matchLabels: {app: inner}}
        template: {metadata: {labels: {app: inner}}, spec: {containers: [{name: c, ports: [{containerPort: 80}]}]}}
    - kind: Pod
      apiVersion: v1
      metadata: {name: everywhere}
      spec:
        containers: [{name: c, ports: [{containerPort: 80, hostPort: 80, protocol: UDP}]}]
        tolerations: [{operator: Exists}]
  expected: []
