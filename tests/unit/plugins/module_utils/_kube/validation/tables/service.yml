# Objects and their errors in the newest version; tests/kubernetes/test_tables.py verifies them with its API server.
# texts.yml defines the placeholders.
---
- title: a port
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      ports:
        - port: 80
      selector:
        app: web
  errors: []

- title: no port
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      selector:
        app: web
  errors:
    - 'spec.ports: Required value'

- title: no port, and no address of its own
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      clusterIP: None
      selector:
        app: web
  errors: []

- title: port 0
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      ports:
        - port: 0
  errors:
    - 'spec.ports[0].port: Invalid value: 0: must be between 1 and 65535, inclusive'
    - 'spec.ports[0].targetPort: Invalid value: 0: must be between 1 and 65535, inclusive'

- title: a target that is no name of a port
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      ports:
        - port: 80
          targetPort: HTTP
  errors:
    - 'spec.ports[0].targetPort: Invalid value: "HTTP": must contain only alpha-numeric characters (a-z, 0-9), and hyphens
      (-)'
    - 'spec.ports[0].targetPort: Invalid value: "HTTP": must contain at least one letter (a-z)'

- title: two ports without names
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      ports:
        - port: 80
        - port: 81
  errors:
    - 'spec.ports[0].name: Required value'
    - 'spec.ports[1].name: Required value'

- title: the same port twice
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      ports:
        - name: a
          port: 80
        - name: a
          port: 80
          protocol: tcp
        - name: b
          port: 80
  errors:
    - 'spec.ports[1].name: Duplicate value: "a"'
    - 'spec.ports[1].protocol: Unsupported value: "tcp": supported values: "SCTP", "TCP", "UDP"'
    - 'spec.ports[2]: Duplicate value: {"Name":"","Protocol":"TCP","AppProtocol":null,"Port":80,"TargetPort":0,"NodePort":0}'

- title: a port of the nodes on an inner address
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      ports:
        - port: 80
          nodePort: 30000
  errors:
    - 'spec.ports[0].nodePort: Forbidden: may not be used when `type` is ''ClusterIP'''

- title: a name in capitals, an unknown type, and a bad selector
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: Web
    spec:
      type: Internal
      ports:
        - port: 80
      selector:
        app: a b
  errors:
    - 'metadata.name: Invalid value: "Web": <label>'
    - 'spec.selector: Invalid value: "a b": <value>'
    - 'spec.type: Unsupported value: "Internal": supported values: "ClusterIP", "ExternalName", "LoadBalancer", "NodePort"'

- title: another name
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      type: ExternalName
      externalName: db.example.com.
  errors: []

- title: another name that is missing
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      type: ExternalName
  errors:
    - 'spec.externalName: Required value'
