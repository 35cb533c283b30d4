---
argument_specs:
  main:
    short_description: Reach the API through a provider's balancer
    description:
      - Counts the connections that the balancer answers, says whether the failures are a hairpin, puts one way around it on the host and takes the others away.
      - Proves at the end that every connection to the endpoint answers, unless no API server is up yet.
    author: [The quorum.kube authors]
    options: &options
      external_lb_method:
        description: >-
          The way around the balancer. local_proxy gives every host an haproxy of its own on loopback, local_address gives the masters one at the
          balancer's address, redirect keeps a master's connections at home while its API server is ready, hosts_name maps the endpoint's name to each
          master itself.
        type: str
        default: local_proxy
        choices: [hosts_name, local_address, local_proxy, redirect]
      external_lb_name:
        description: >-
          The endpoint's name, which the API servers' certificates must have. Needed by local_proxy and hosts_name.
        type: str
        default: ""
      external_lb_address:
        description: >-
          The balancer's address, IPv4 or IPv6. Must be given.
        type: str
        default: ""
      external_lb_port:
        description: >-
          The balancer's port, which is the endpoint's on every host.
        type: int
        default: 6443
      external_lb_backends:
        description: >-
          The API servers behind the balancer. At least one must be given.
        type: list
        elements: dict
        default: []
        options:
          name: {type: str, required: true, description: Its name; on its own host the value of external_lb_hostname.}
          address: {type: str, required: true, description: Its own address.}
          port: {type: int, default: 6443, description: Its own port.}
      external_lb_hostname:
        description: >-
          Which of external_lb_backends is this host's own; any other name on a host without an API server.
        type: str
        default: "{{ inventory_hostname }}"
      external_lb_proxy_address:
        description: >-
          For local_proxy, the loopback address that this host's haproxy listens on; not 127.0.0.1.
        type: str
        default: 127.0.64.43
      external_lb_proxy_port:
        description: >-
          Where haproxy listens on a host whose API server has the endpoint's port.
        type: int
        default: 8443
      external_lb_ca_path:
        description: >-
          The authority that signed the API servers' certificates, on the host. Certificates are not verified while it does not exist.
        type: path
        default: /etc/kubernetes/pki/ca.crt
      external_lb_client_certificate:
        description: >-
          A client certificate on the host, for API servers that refuse anonymous requests.
        type: str
        default: ""
      external_lb_client_key:
        description: >-
          The key of external_lb_client_certificate, on the host.
        type: str
        default: ""
      external_lb_check_path:
        description: >-
          The path that an API server answers with 200 while it takes requests.
        type: str
        default: /readyz
      external_lb_probe_attempts:
        description: >-
          How many connections are counted before and after.
        type: int
        default: 24
      external_lb_probe_timeout:
        description: >-
          Seconds that each of them may take.
        type: float
        default: 3.0
      external_lb_probe_wait:
        description: >-
          Seconds for which the endpoint is counted anew after a change, until every connection answers.
        type: int
        default: 30
      external_lb_watch_interval:
        description: >-
          For redirect, seconds between two looks at the local API server.
        type: float
        default: 1.0
      external_lb_watch_timeout:
        description: >-
          For redirect, seconds that one look may take.
        type: float
        default: 2.0
      external_lb_watch_rise:
        description: >-
          For redirect, how many good looks in a row turn the redirect on.
        type: int
        default: 2
      external_lb_watch_fall:
        description: >-
          For redirect, how many bad looks in a row turn it off.
        type: int
        default: 3
      external_lb_health_check_ranges:
        description: >-
          Where the provider's health checks come from. A firewall on a master must let them reach the API server.
        type: list
        elements: str
        default: [100.64.0.0/10]
      external_lb_health_check_port:
        description: The port that they ask on the masters.
        type: int
        default: 6443
      external_lb_firewall_managed:
        description: >-
          Whether a firewall found on a master (firewalld, or a chain of nftables that drops) is made to let them in; else it is only reported.
        type: bool
        default: true
      external_lb_nftables_package:
        description: >-
          The distribution's package of nftables.
        type: str
        default: nftables
      external_lb_nft:
        description: >-
          The program nft on the host.
        type: path
        default: /usr/sbin/nft
      external_lb_python:
        description: >-
          The Python that runs the watcher of redirect on the host.
        type: path
        default: /usr/bin/python3

  prepare:
    short_description: Count, and hold the balancer's address for haproxy
    description:
      - What must come before this host's haproxy is configured. The entry point main comes after it.
    author: [The quorum.kube authors]
    options: *options

  uninstall:
    short_description: Take every way around the balancer away
    description:
      - Removes the parts of all methods and the endpoint's name from the hosts file. haproxy is removed by its own role.
    author: [The quorum.kube authors]
    options:
      external_lb_nft:
        description: The program nft on the host.
        type: path
        default: /usr/sbin/nft
      external_lb_nftables_package:
        description: The distribution's package of nftables, which is removed when this role has installed it.
        type: str
        default: nftables
      external_lb_health_check_ranges:
        description: Where the provider's health checks come from; what let them in is taken away.
        type: list
        elements: str
        default: [100.64.0.0/10]
      external_lb_health_check_port:
        description: The port that they ask on the masters.
        type: int
        default: 6443
