---
argument_specs:
  main:
    short_description: A balancer over the API servers
    description:
      - Installs haproxy, writes its configuration when haproxy accepts it without a warning, and reloads it; sessions go on.
    options:
      haproxy_backends:
        description:
          - 'The API servers: a list of name, address and port (6443 when not given).'
          - The order is the order in the configuration.
        type: list
        default: []
        elements: dict
        options:
          name:
            description: The API server's name.
            type: str
            required: true
          address:
            description: Its address.
            type: str
            required: true
          port:
            description: Its port.
            type: int
            default: 6443
      haproxy_bind_addresses:
        description:
          - Where clients connect.
          - '"*" is every IPv4 address, "::" every address of both families; IPv6 is written without brackets.'
        type: list
        default: ["*"]
        elements: str
      haproxy_bind_port:
        description:
          - The endpoint's port. kube-apiserver itself takes 6443 on all addresses of a master, so a balancer on a master needs another one.
        type: int
        default: 8443
      haproxy_bind_nonlocal:
        description:
          - Allows binding an address that this host does not hold yet, such as a virtual address.
          - Sets sysctls; not needed with "*" or "::".
        type: bool
        default: false
      haproxy_load_balancers:
        description:
          - All load balancers of the cluster, this host included, as a list of name and address.
          - The others tell this one that it is cut off.
        type: list
        default: []
        elements: dict
        options:
          name:
            description: The host's name.
            type: str
            required: true
          address:
            description: Its address.
            type: str
            required: true
      haproxy_hostname:
        description:
          - This host's name in haproxy_load_balancers.
        type: str
        default: "{{ inventory_hostname }}"
      haproxy_balance:
        description:
          - 'How connections are spread: roundrobin or leastconn.'
        type: str
        default: roundrobin
        choices: [roundrobin, leastconn]
      haproxy_fail_open:
        description:
          - Whether connections go to API servers that answer but are not ready while none is ready.
          - A client then hears "429, retry after", not silence.
        type: bool
        default: true
      haproxy_check_path:
        description:
          - The request of the health check.
          - An API server takes traffic only while it answers 200.
        type: str
        default: /readyz
      haproxy_backend_verify:
        description:
          - What the health check asks of an API server's certificate.
          - '"required": that haproxy_backend_ca_file, which must exist, signed it.'
          - '"when_present": the same once that file exists, and until then only that the port answers.'
          - '"none": nothing.'
        type: str
        default: when_present
        choices: [required, when_present, none]
      haproxy_backend_ca_file:
        description:
          - The authority that signed the API servers' certificates, on the host.
        type: path
        default: /etc/kubernetes/pki/ca.crt
      haproxy_backend_server_name:
        description:
          - The name that the API servers' certificates must carry. kubeadm writes "kubernetes" into every one.
          - Empty accepts any name.
        type: str
        default: kubernetes
      haproxy_check_client_pem:
        description:
          - 'A file on the host with a client certificate and its key for the health check, needed where anonymous requests get 401. Empty: none is shown.'
        type: str
        default: ""
      haproxy_check_interval_ms:
        description:
          - Milliseconds between two checks of a server, and how many in a row take it out or bring it back.
        type: int
        default: 1000
      haproxy_check_fall:
        description:
          - Milliseconds between two checks of a server, and how many in a row take it out or bring it back.
        type: int
        default: 3
      haproxy_check_rise:
        description:
          - Milliseconds between two checks of a server, and how many in a row take it out or bring it back.
        type: int
        default: 2
      haproxy_connect_timeout_ms:
        description:
          - Milliseconds until a connection to an API server is given up and tried at the next one.
        type: int
        default: 100
      haproxy_idle_timeout_seconds:
        description:
          - Seconds that a connection may be silent in both directions.
          - Watches and "kubectl exec" sessions are silent for long.
        type: int
        default: 14400
      haproxy_fin_timeout_seconds:
        description:
          - Seconds that a half-closed connection may last.
        type: int
        default: 30
      haproxy_tcp_user_timeout_seconds:
        description:
          - Seconds until a peer that does not acknowledge is given up, and until a silent peer is first asked whether it is there.
        type: int
        default: 60
      haproxy_keepalive_seconds:
        description:
          - Seconds until a peer that does not acknowledge is given up, and until a silent peer is first asked whether it is there.
        type: int
        default: 30
      haproxy_hard_stop_after_seconds:
        description:
          - Seconds that connections of before a reload may go on under the old configuration.
        type: int
        default: 3600
      haproxy_status_port:
        description:
          - Port on 127.0.0.1 of /healthz (may this balancer hold the virtual address), /readyz (is an API server ready), /metrics and the page of statistics.
        type: int
        default: 8404
      haproxy_log_connections:
        description:
          - Whether a connection that went well is logged.
          - Failures are always logged, to the journal.
        type: bool
        default: true
      haproxy_package:
        description:
          - Package and paths of the distribution.
        type: str
        default: haproxy
      haproxy_config_path:
        description:
          - Package and paths of the distribution.
        type: path
        default: /etc/haproxy/haproxy.cfg
      haproxy_program:
        description:
          - Package and paths of the distribution.
        type: path
        default: /usr/sbin/haproxy
      haproxy_selinux_managed:
        description:
          - Whether SELinux is told that haproxy may use the endpoint's and the API servers' ports.
          - Does nothing where SELinux is off.
        type: bool
        default: true
  uninstall:
    short_description: Put the host back to what it was before haproxy was set up
    description:
      - A package that this role has installed is removed; a configuration that was there before is put back.
