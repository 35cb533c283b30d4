---
# The release of the cluster and of this host's programs, from 1.34 to 1.37. A host that runs another one is not changed.
kubeadm_version: 1.37.2

# Where kubeadm, kubelet and kubectl come from: urls, a local folder, or packages of a repository that the host has.
kubeadm_source: urls

# local: the folder with kubernetes-vVERSION in it, on the controller, or on the host itself.
kubeadm_source_dir: ""
kubeadm_source_remote: false

# urls: where the releases are. Checksums are those published beside the programs, unless they are given here.
#   {kubeadm: "sha256:…", kubelet: "sha256:…", kubectl: "sha256:…"}
kubeadm_url: https://dl.k8s.io/release
kubeadm_checksums: {}

# Which of kubeadm_control_plane is this host; any other name on a worker.
kubeadm_hostname: "{{ inventory_hostname }}"

# The name and the address of this host as a node.
kubeadm_node_name: "{{ inventory_hostname }}"
kubeadm_address: ""

# The hosts with an API server. The first one makes the cluster, the others join it; every other host is a worker.
#   - {name: master-1, address: 172.19.170.183}
kubeadm_control_plane: []

# Whether this host runs ordinary pods. On a host of kubeadm_control_plane it then gets no taint.
kubeadm_schedulable: true

# The name or address under which every host reaches the API servers, and its port.
kubeadm_endpoint: ""
kubeadm_endpoint_port: 6443

# The port of each API server.
kubeadm_api_port: 6443

# Whether the endpoint takes connections before the first API server is up, as a balancer of our own does.
kubeadm_endpoint_required: true

# Names and addresses that the API servers' certificates hold beside those of the hosts themselves.
kubeadm_cert_sans: []

# The cluster's name, and the subnets of its pods and services.
kubeadm_cluster_name: kubernetes
kubeadm_pod_subnet: 10.244.0.0/16
kubeadm_service_subnet: 10.96.0.0/16

# The members of an etcd that exists, whose client files are in /etc/kubernetes/etcd; without any, kubeadm makes a member on each control plane.
kubeadm_etcd_endpoints: []

# kube-proxy's mode; empty for nftables where the kernel can, and iptables elsewhere.
kubeadm_proxy_mode: ""

# What is put into kubeadm's ClusterConfiguration, KubeletConfiguration and KubeProxyConfiguration when the cluster is made.
kubeadm_cluster_configuration: {}
kubeadm_kubelet_configuration: {}
kubeadm_kube_proxy_configuration: {}

# Checks of kubeadm's that do not stop it, such as Mem.
kubeadm_ignore_preflight_errors: []

# The container runtime's socket.
kubeadm_cri_socket: unix:///run/containerd/containerd.sock

# Seconds for one step of kubeadm, for all of it, and for another host to make the cluster that this one joins.
kubeadm_phase_timeout_seconds: 120
kubeadm_timeout_seconds: 300
kubeadm_join_wait_seconds: 60

# What the entry points nodes, kubeconfig and network work with, when the hosts are members.
# The host of the control plane on which the cluster is asked; one of kubeadm_state.serving.
kubeadm_control_plane_host: ""

# The nodes of this run, by name. They are waited for.
kubeadm_expected_nodes: []

# The cluster's nodes as kubectl tells them: what the entry point nodes has read into kubeadm_listed.
kubeadm_nodes: {}

# Where the administrator's kubeconfig is kept on the controller, and under which URL it finds the API.
kubeadm_kubeconfig: ""
kubeadm_api_url: ""

# How pods reach each other: routed, or none. Manifests on the controller may bring a network of their own.
kubeadm_network: none
kubeadm_network_manifests: []

# Hosts that the run leaves out because of --limit, and whether those of them that are members are given routes to the pods of new nodes.
#   - {name: node-1, node_name: node-1}
kubeadm_excluded_hosts: []
kubeadm_update_excluded_hosts: true
