---
# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.

# The release of the cluster and of this host's programs, from 1.34 to 1.37.
kubeadm_version: 1.37.2

# Where kubeadm, kubelet and kubectl come from. Choices: local, packages, urls.
kubeadm_source: urls

# For local, the folder with kubernetes-vVERSION in it.
kubeadm_source_dir: ""

# Whether that folder is on the host itself.
kubeadm_source_remote: false

# For urls, where the releases are.
kubeadm_url: "https://dl.k8s.io/release"

# For urls, a checksum for each program; those published beside the programs are used without it.
kubeadm_checksums: {}

# Which of kubeadm_control_plane is this host; any other name on a worker.
kubeadm_hostname: "{{ inventory_hostname }}"

# The name of this host as a node.
kubeadm_node_name: "{{ inventory_hostname }}"

# The address of this host as a node. Must be given.
kubeadm_address: ""

# The hosts with an API server. The first one makes the cluster. At least one must be given. Keys: name, address.
kubeadm_control_plane: []

# Whether this host runs ordinary pods; a control plane that does gets no taint.
kubeadm_schedulable: true

# The name or address under which every host reaches the API servers. Must be given.
kubeadm_endpoint: ""

# The port of the endpoint.
kubeadm_endpoint_port: 6443

# The port of each API server.
kubeadm_api_port: 6443

# Whether the endpoint takes connections before the first API server is up.
kubeadm_endpoint_required: true

# Names and addresses that the API servers' certificates hold beside their own.
kubeadm_cert_sans: []

# The name of the cluster.
kubeadm_cluster_name: kubernetes

# The subnet of all pods.
kubeadm_pod_subnet: 10.244.0.0/16

# The subnet of all services.
kubeadm_service_subnet: 10.96.0.0/16

# The members of an etcd that exists, as URLs; kubeadm makes its own without any.
kubeadm_etcd_endpoints: []

# kube-proxy's mode; empty for nftables where the kernel can, and iptables elsewhere. Choices: , iptables, ipvs,
# nftables.
kubeadm_proxy_mode: ""

# What is put into kubeadm's ClusterConfiguration.
kubeadm_cluster_configuration: {}

# What is put into the KubeletConfiguration.
kubeadm_kubelet_configuration: {}

# What is put into the KubeProxyConfiguration.
kubeadm_kube_proxy_configuration: {}

# Checks of kubeadm's that do not stop it.
kubeadm_ignore_preflight_errors: []

# The container runtime's socket.
kubeadm_cri_socket: "unix:///run/containerd/containerd.sock"

# Seconds for one step of kubeadm.
kubeadm_phase_timeout_seconds: 120

# Seconds for all of it.
kubeadm_timeout_seconds: 300

# Seconds to wait for another host to make the cluster.
kubeadm_join_wait_seconds: 60

# The host of the control plane on which the cluster is asked, and whose kubeconfig is kept. Must be given.
kubeadm_control_plane_host: ""

# The names of the nodes that are waited for.
kubeadm_expected_nodes: []

# The administrator's kubeconfig on the controller, which the entry point kubeconfig writes and network applies
# manifests by.
kubeadm_kubeconfig: ""

# The URL under which it finds the API. Must be given.
kubeadm_api_url: ""

# Whether pods reach each other by routes, or by what manifests bring. Choices: none, routed.
kubeadm_network: none

# Files on the controller with a network.
kubeadm_network_manifests: []

# The cluster's nodes, a NodeList as kubectl tells it.
kubeadm_nodes: {}

# Hosts that the run leaves out because of --limit, each with its name in the inventory (name) and as a node
# (node_name). For those that are members, routes to the pods of new nodes are made by delegation.
kubeadm_excluded_hosts: []

# Whether they are given the routes; else they are named, with the command that does it.
kubeadm_update_excluded_hosts: true
