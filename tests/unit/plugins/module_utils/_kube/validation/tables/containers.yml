# Objects and their errors in the newest version; tests/kubernetes/test_tables.py verifies them with its API server.
# texts.yml defines the placeholders.
---
- title: none at all
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers: []
  errors:
    - 'spec.containers: Required value'

- title: without name and image, with a dot, and twice
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - {}
        - name: a.b
          image: ' x'
        - name: a.b
          image: x
  errors:
    - 'spec.containers[0].name: Required value'
    - 'spec.containers[0].image: Required value'
    - 'spec.containers[1].name: Invalid value: "a.b": must not contain dots'
    - 'spec.containers[2].name: Invalid value: "a.b": must not contain dots'
    - 'spec.containers[2].name: Duplicate value: "a.b"'
    - 'spec.containers[1].image: Invalid value: " x": must not have leading or trailing whitespace'

- title: 'ports: none, too high, twice, of unknown protocol'
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
          ports:
            - {}
            - containerPort: 70000
            - containerPort: 1
              hostPort: 80
              protocol: HTTP
              name: A--1
            - containerPort: 2
              hostPort: 81
            - containerPort: 3
              hostPort: 81
  errors:
    - 'spec.containers[0].ports[0].containerPort: Required value'
    - 'spec.containers[0].ports[1].containerPort: Invalid value: 70000: must be between 1 and 65535, inclusive'
    - 'spec.containers[0].ports[2].name: Invalid value: "A--1": must contain only alpha-numeric characters (a-z, 0-9),
      and hyphens (-)'
    - 'spec.containers[0].ports[2].name: Invalid value: "A--1": must contain at least one letter (a-z)'
    - 'spec.containers[0].ports[2].name: Invalid value: "A--1": must not contain consecutive hyphens'
    - 'spec.containers[0].ports[2].protocol: Unsupported value: "HTTP": supported values: "SCTP", "TCP", "UDP"'
    - 'spec.containers[0].ports[4].hostPort: Duplicate value: "TCP//81"'

- title: the host network takes the container port
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
          ports:
            - containerPort: 80
            - containerPort: 81
              hostPort: 82
      hostNetwork: true
  errors:
    - 'spec.containers[0].ports[1].hostPort: Invalid value: 82: must match `containerPort` when `hostNetwork` is true'

- title: policies that do not exist
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
          imagePullPolicy: Sometimes
          terminationMessagePolicy: Stdout
  errors:
    - 'spec.containers[0].terminationMessagePolicy: Unsupported value: "Stdout": supported values: "File", "FallbackToLogsOnError"'
    - 'spec.containers[0].imagePullPolicy: Unsupported value: "Sometimes": supported values: "Always", "IfNotPresent",
      "Never"'

- title: 'variables: no name, an equal sign, two sources, a value besides'
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
          env:
            - {}
            - name: a=b
            - name: A
              valueFrom: {}
            - name: B
              value: '1'
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: C
              valueFrom:
                fieldRef:
                  fieldPath: spec.image
            - name: D
              valueFrom:
                resourceFieldRef:
                  resource: limits.gpu
                  divisor: '2'
            - name: E
              valueFrom:
                secretKeyRef:
                  name: A
                  key: a b
  errors:
    - 'spec.containers[0].env[0].name: Required value'
    - 'spec.containers[0].env[1].name: Invalid value: "a=b": a valid environment variable name must consist only of printable
      ASCII characters other than ''='''
    - 'spec.containers[0].env[2].valueFrom: Invalid value: "": must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`,
      `secretKeyRef` or `fileKeyRef`'
    - 'spec.containers[0].env[3].valueFrom: Invalid value: "": may not be specified when `value` is not empty'
    - 'spec.containers[0].env[4].valueFrom.fieldRef.fieldPath: Invalid value: "spec.image": error converting fieldPath:
      field label not supported: spec.image'
    - 'spec.containers[0].env[5].valueFrom.resourceFieldRef.resource: Unsupported value: "limits.gpu": supported values:
      "limits.cpu", "limits.ephemeral-storage", "limits.memory", "requests.cpu", "requests.ephemeral-storage", "requests.memory"'
    - 'spec.containers[0].env[6].valueFrom.secretKeyRef.name: Invalid value: "A": <subdomain>'
    - 'spec.containers[0].env[6].valueFrom.secretKeyRef.key: Invalid value: "a b": a valid config key must consist of
      alphanumeric characters, ''-'', ''_'' or ''.'' (e.g. ''key.name'',  or ''KEY_NAME'',  or ''key-name'', regex used
      for validation is ''[-._a-zA-Z0-9]+'')'

- title: sources of variables
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
          envFrom:
            - {}
            - prefix: '='
              configMapRef: {}
            - configMapRef:
                name: a
              secretRef:
                name: B_
  errors:
    - 'spec.containers[0].envFrom: Invalid value: "": must specify one of: `configMapRef` or `secretRef`'
    - 'spec.containers[0].envFrom[1].prefix: Invalid value: "=": a valid environment variable name must consist only of
      printable ASCII characters other than ''='''
    - 'spec.containers[0].envFrom[1].configMapRef.name: Required value'
    - 'spec.containers[0].envFrom[2].secretRef.name: Invalid value: "B_": <subdomain>'
    - 'spec.containers[0].envFrom: Invalid value: "": may not have more than one field specified at a time'

- title: 'mounts: unknown, twice, upwards'
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
          volumeMounts:
            - name: x
              mountPath: /a
            - name: y
              mountPath: /a
              subPath: ../b
              mountPropagation: Bidirectional
  errors:
    - 'spec.containers[0].volumeMounts[0].name: Not found: "x"'
    - 'spec.containers[0].volumeMounts[1].name: Not found: "y"'
    - 'spec.containers[0].volumeMounts[1].mountPath: Invalid value: "/a": must be unique'
    - 'spec.containers[0].volumeMounts.subPath: Invalid value: "../b": must not contain ''..'''
    - 'spec.containers[0].volumeMounts.mountPropagation: Forbidden: Bidirectional mount propagation is available only
      to privileged containers'

- title: probes and hooks
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
          livenessProbe:
            successThreshold: 2
          readinessProbe:
            httpGet:
              port: 0
              scheme: FTP
            exec:
              command:
                - a
            terminationGracePeriodSeconds: 1
          lifecycle:
            preStop:
              sleep:
                seconds: 31
  errors:
    - 'spec.containers[0].lifecycle.preStop.sleep: Invalid value: 31: must be non-negative and less than terminationGracePeriodSeconds
      (30)'
    - 'spec.containers[0].livenessProbe: Required value: must specify a handler type'
    - 'spec.containers[0].livenessProbe.successThreshold: Invalid value: 2: must be 1'
    - 'spec.containers[0].readinessProbe.httpGet: Forbidden: may not specify more than 1 handler type'
    - 'spec.containers[0].readinessProbe.terminationGracePeriodSeconds: Invalid value: 1: must not be set for readinessProbes'

- title: an init container with a probe, a sidecar without a handler
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      initContainers:
        - name: i
          image: b
          livenessProbe:
            exec:
              command:
                - a
        - name: a
          image: b
          restartPolicy: Always
          startupProbe: {}
        - name: s
          image: b
          restartPolicy: Sometimes
  errors:
    - 'spec.initContainers[0].livenessProbe: Forbidden: may not be set for init containers without restartPolicy=Always'
    - 'spec.initContainers[1].name: Duplicate value: "a"'
    - 'spec.initContainers[1].startupProbe: Required value: must specify a handler type'
    - 'spec.initContainers[2].restartPolicy: Unsupported value: "Sometimes": supported values: "Always", "Never", "OnFailure"'

- title: ephemeral containers come later
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      ephemeralContainers:
        - name: a
          image: b
          ports: []
  errors:
    - 'spec.ephemeralContainers[0].name: Duplicate value: "a"'
    - 'spec.ephemeralContainers[0].ports: Forbidden: cannot be set for an Ephemeral Container'
    - 'spec.ephemeralContainers: Forbidden: cannot be set on create'

- title: an ephemeral container with a stop signal
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      ephemeralContainers:
        - name: c
          image: b
          lifecycle:
            stopSignal: SIGTERM
        - name: d
          image: b
          lifecycle: {}
  errors:
    - 'spec.ephemeralContainers[0].lifecycle: Forbidden: cannot be set for an Ephemeral Container'
    - 'spec.ephemeralContainers[1].lifecycle: Forbidden: cannot be set for an Ephemeral Container'
    - 'spec.ephemeralContainers: Forbidden: cannot be set on create'

- title: an ephemeral container's port on the network of the host, which takes no host port by default
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      hostNetwork: true
      containers:
        - name: a
          image: b
      ephemeralContainers:
        - name: c
          image: b
          ports:
            - containerPort: 70000
  errors:
    - 'spec.ephemeralContainers[0].ports[0].containerPort: Invalid value: 70000: must be between 1 and 65535, inclusive'
    - 'spec.ephemeralContainers[0].ports: Forbidden: cannot be set for an Ephemeral Container'
    - 'spec.ephemeralContainers: Forbidden: cannot be set on create'
