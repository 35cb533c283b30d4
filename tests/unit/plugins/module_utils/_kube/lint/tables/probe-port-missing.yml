---
- case: the readiness probe of an ordered StatefulSet uses a port of another container
  input:
    - kind: StatefulSet
      apiVersion: apps/v1
      metadata: {name: db}
      spec:
        replicas: 3
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec:
            containers:
              - {name: c, ports: [{name: sql, containerPort: 5432}], readinessProbe: {tcpSocket: {port: metrics}}}
              - {name: exporter, ports: [{name: metrics, containerPort: 9187}]}
  expected:
    - severity: error
      certainty: blocked
      object: StatefulSet default/db
      field: spec.template.spec.containers[0].readinessProbe.tcpSocket.port
      message: container c has no port named metrics (it has sql), so the pod never becomes ready and the StatefulSet never creates its other replicas
      fix: use a port name of this container, or the port number
- case: startup and liveness probes of a sidecar and of a container without ports
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: p}
      spec:
        initContainers: [{name: s, restartPolicy: Always, startupProbe: {httpGet: {port: http}}}]
        containers: [{name: c, livenessProbe: {httpGet: {port: http}}}]
  expected:
    - severity: error
      certainty: blocked
      object: Pod default/p
      field: spec.initContainers[0].startupProbe.httpGet.port
      message: container s has no port named http, so the pod never becomes ready
      fix: use a port name of this container, or the port number
    - severity: warning
      certainty: dead
      object: Pod default/p
      field: spec.containers[0].livenessProbe.httpGet.port
      message: container c has no port named http, so the probe never restarts it
      fix: use a port name of this container, or the port number
- case: an existing name, numbers, a number as a string, and other kinds of probes
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: p}
      spec:
        containers:
          - name: c
            ports: [{name: http, containerPort: 80}]
            readinessProbe: {httpGet: {port: http}}
            livenessProbe: {tcpSocket: {port: 80}}
            startupProbe: {grpc: {port: 9000}}
          - {name: d, readinessProbe: {httpGet: {port: "8080"}}, livenessProbe: {exec: {command: [a]}}}
  expected: []
