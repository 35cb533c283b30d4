---
argument_specs:
  main:
    short_description: Make a host a member of a cluster by kubeadm
    description:
      - Installs the programs, then makes the cluster on the first control plane, or joins it. What a killed run has left half done is repaired.
      - A member is not changed again; its release is changed by an upgrade, never by this role.
    author: [The quorum.kube authors]
    options:
      kubeadm_version:
        description: >-
          The release of the cluster and of this host's programs, from 1.34 to 1.37.
        type: str
        default: 1.37.2
      kubeadm_source:
        description: >-
          Where kubeadm, kubelet and kubectl come from.
        type: str
        default: urls
        choices: [local, packages, urls]
      kubeadm_source_dir:
        description: >-
          For local, the folder with kubernetes-vVERSION in it.
        type: str
        default: ""
      kubeadm_source_remote:
        description: >-
          Whether that folder is on the host itself.
        type: bool
        default: false
      kubeadm_url:
        description: >-
          For urls, where the releases are.
        type: str
        default: https://dl.k8s.io/release
      kubeadm_checksums:
        description: >-
          For urls, a checksum for each program; those published beside the programs are used without it.
        type: dict
        default: {}
      kubeadm_hostname:
        description: >-
          Which of kubeadm_control_plane is this host; any other name on a worker.
        type: str
        default: "{{ inventory_hostname }}"
      kubeadm_node_name: &node_name
        description: >-
          The name of this host as a node.
        type: str
        default: "{{ inventory_hostname }}"
      kubeadm_address:
        description: >-
          The address of this host as a node. Must be given.
        type: str
        default: ""
      kubeadm_control_plane:
        description: >-
          The hosts with an API server. The first one makes the cluster. At least one must be given.
        type: list
        elements: dict
        default: []
        options:
          name: {type: str, required: true, description: The host's name; on the host itself the value of kubeadm_hostname.}
          address: {type: str, required: true, description: Its address.}
      kubeadm_schedulable:
        description: >-
          Whether this host runs ordinary pods; a control plane that does gets no taint.
        type: bool
        default: true
      kubeadm_endpoint:
        description: >-
          The name or address under which every host reaches the API servers. Must be given.
        type: str
        default: ""
      kubeadm_endpoint_port:
        description: >-
          The port of the endpoint.
        type: int
        default: 6443
      kubeadm_api_port:
        description: >-
          The port of each API server.
        type: int
        default: 6443
      kubeadm_endpoint_required:
        description: >-
          Whether the endpoint takes connections before the first API server is up.
        type: bool
        default: true
      kubeadm_cert_sans:
        description: >-
          Names and addresses that the API servers' certificates hold beside their own.
        type: list
        elements: str
        default: []
      kubeadm_cluster_name:
        description: >-
          The name of the cluster.
        type: str
        default: kubernetes
      kubeadm_pod_subnet: &pod_subnet
        description: >-
          The subnet of all pods.
        type: str
        default: 10.244.0.0/16
      kubeadm_service_subnet:
        description: >-
          The subnet of all services.
        type: str
        default: 10.96.0.0/16
      kubeadm_etcd_endpoints:
        description: >-
          The members of an etcd that exists, as URLs; kubeadm makes its own without any.
        type: list
        elements: str
        default: []
      kubeadm_proxy_mode:
        description: >-
          kube-proxy's mode; empty for nftables where the kernel can, and iptables elsewhere.
        type: str
        default: ""
        choices: ["", iptables, ipvs, nftables]
      kubeadm_cluster_configuration:
        description: >-
          What is put into kubeadm's ClusterConfiguration.
        type: dict
        default: {}
      kubeadm_kubelet_configuration:
        description: >-
          What is put into the KubeletConfiguration.
        type: dict
        default: {}
      kubeadm_kube_proxy_configuration:
        description: >-
          What is put into the KubeProxyConfiguration.
        type: dict
        default: {}
      kubeadm_ignore_preflight_errors:
        description: >-
          Checks of kubeadm's that do not stop it.
        type: list
        elements: str
        default: []
      kubeadm_cri_socket:
        description: >-
          The container runtime's socket.
        type: str
        default: unix:///run/containerd/containerd.sock
      kubeadm_phase_timeout_seconds:
        description: >-
          Seconds for one step of kubeadm.
        type: int
        default: 120
      kubeadm_timeout_seconds:
        description: >-
          Seconds for all of it.
        type: int
        default: 300
      kubeadm_join_wait_seconds:
        description: >-
          Seconds to wait for another host to make the cluster.
        type: int
        default: 60
  nodes:
    short_description: Read the nodes of the cluster
    description:
      - Reads the cluster's nodes into C(kubeadm_listed), once for all hosts, as soon as the awaited ones are there and have a subnet for their pods.
    author: [The quorum.kube authors]
    options:
      kubeadm_control_plane_host: &through
        description: >-
          The host of the control plane on which the cluster is asked, and whose kubeconfig is kept. Must be given.
        type: str
        default: ""
      kubeadm_expected_nodes: &awaited
        description: >-
          The names of the nodes that are waited for.
        type: list
        elements: str
        default: []
  kubeconfig:
    short_description: Keep the administrator's kubeconfig on the controller
    description:
      - Writes it with mode 0600. A file that is of the same cluster and the same endpoint stays as it is.
    author: [The quorum.kube authors]
    options:
      kubeadm_control_plane_host: *through
      kubeadm_kubeconfig: &kubeconfig
        description: >-
          The administrator's kubeconfig on the controller, which the entry point kubeconfig writes and network applies manifests by.
        type: path
        default: ""
      kubeadm_api_url:
        description: >-
          The URL under which it finds the API. Must be given.
        type: str
        default: ""
  network:
    short_description: Let pods reach each other
    description:
      - With V(routed), gives a member a bridge for its pods, a route to the pods of each other node, and the masquerading of what leaves the cluster.
      - Applies manifests that bring a network of their own, then waits until the nodes are ready.
    author: [The quorum.kube authors]
    options:
      kubeadm_network:
        description: >-
          Whether pods reach each other by routes, or by what manifests bring.
        type: str
        default: none
        choices: [none, routed]
      kubeadm_network_manifests:
        description: >-
          Files on the controller with a network.
        type: list
        elements: str
        default: []
      kubeadm_kubeconfig: *kubeconfig
      kubeadm_control_plane_host: *through
      kubeadm_expected_nodes: *awaited
      kubeadm_nodes:
        description: >-
          The cluster's nodes, a NodeList as kubectl tells it.
        type: dict
        default: {}
      kubeadm_node_name: *node_name
      kubeadm_pod_subnet: *pod_subnet
      kubeadm_excluded_hosts:
        description: >-
          Hosts that the run leaves out because of --limit, each with its name in the inventory (name) and as a node (node_name).
          For those that are members, routes to the pods of new nodes are made by delegation.
        type: list
        elements: dict
        default: []
      kubeadm_update_excluded_hosts:
        description: >-
          Whether they are given the routes; else they are named, with the command that does it.
        type: bool
        default: true
  uninstall:
    short_description: Put the host back to what it was before it became a member
    description:
      - Runs kubeadm reset on a host that this role has made a member, and removes programs, units, routes and rules that are this role's.
    author: [The quorum.kube authors]
