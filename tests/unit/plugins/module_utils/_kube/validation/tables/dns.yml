# Objects and their errors in the newest version; tests/kubernetes/test_tables.py verifies them with its API server.
# texts.yml defines the placeholders.
---
- title: name servers and search domains
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      dnsPolicy: None
      dnsConfig:
        nameservers:
          - a
          - 010.0.0.1
          - '::ffff:1.2.3.4'
          - 1.2.3.4
        searches:
          - A
          - _x.y.
          - .
        options:
          - {}
  errors:
    - 'spec.dnsConfig.nameservers: Invalid value: ["a","010.0.0.1","::ffff:1.2.3.4","1.2.3.4"]: must not have more than
      3 nameservers'
    - 'spec.dnsConfig.nameservers[0]: Invalid value: "a": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)'
    - 'spec.dnsConfig.nameservers[1]: Invalid value: "010.0.0.1": must not have leading 0s'
    - 'spec.dnsConfig.nameservers[2]: Invalid value: "::ffff:1.2.3.4": must not be an IPv4-mapped IPv6 address'
    - 'spec.dnsConfig.searches[0]: Invalid value: "A": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric
      characters, ''_'', ''-'' or ''.'', and must start and end with an alphanumeric character (e.g. ''example.com'',
      regex used for validation is ''_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?(\._?[a-z0-9]([-_a-z0-9]*[a-z0-9])?)*'')'
    - 'spec.dnsConfig.options[0]: Required value: must not be empty'

- title: a policy that needs a server
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      dnsPolicy: None
  errors:
    - 'spec.dnsConfig: Required value: must provide `dnsConfig` when `dnsPolicy` is None'

- title: aliases and the host name
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      hostAliases:
        - ip: 1.2.3
          hostnames:
            - A
      hostname: a.b
      subdomain: '-'
  errors:
    - 'spec.hostname: Invalid value: "a.b": must not contain dots'
    - 'spec.subdomain: Invalid value: "-": <label>'
    - 'spec.hostAliases[0].ip: Invalid value: "1.2.3": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)'
    - 'spec.hostAliases[0].hostnames[0]: Invalid value: "A": <subdomain>'

- title: a pod without a network
  object:
    apiVersion: v1
    kind: Pod
    metadata: {name: p}
    spec:
      podNetwork: Isolated
      containers: [{name: a, image: b, ports: [{containerPort: 80, hostPort: 80}], startupProbe: {grpc: {port: 80}}}]
  errors:
    - 'spec.podNetwork: Forbidden: the NetworkIsolatedPods feature gate is disabled'
    - 'spec.containers[0].startupProbe.grpc: Forbidden: may not be set when podNetwork is "Isolated"'
    - 'spec.containers[0].ports[0].hostPort: Forbidden: may not be set when podNetwork is "Isolated"'
