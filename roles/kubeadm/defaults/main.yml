---
# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.

# Kubernetes version of the cluster and of the host's binaries.
kubeadm_version: 1.37.4

# Source of kubeadm, kubelet and kubectl. Choices: local, packages, urls.
kubeadm_source: urls

# Directory that contains kubernetes-vVERSION. Required with the source local. A change affects only what a playbook
# does.
kubeadm_source_dir: ""

# Whether kubeadm_source_dir is on the host instead of the Ansible controller.
kubeadm_source_remote: false

# Checksum of the release archive, by Kubernetes version. The default is the pinned or published checksum. A change
# affects only what a playbook does.
kubeadm_checksums: {}

# Name of this host. It is a control plane node if kubeadm_control_plane lists this name. A change is refused, because
# it must name this host; leave it to the playbooks.
kubeadm_hostname: "{{ inventory_hostname }}"

# Name of this host's Node object. A change is refused, because the node and its certificates have this name; run
# remove_node with the old value, and add the node again.
kubeadm_node_name: "{{ inventory_hostname }}"

# Required. IP address of the node. A change is refused, because the node, its certificates and its etcd member have
# this address; run remove_node with the old value, and add the node again.
kubeadm_address: ""

# Address of the node in the second family of a dual-stack cluster. If empty, the host finds its own. A change is
# refused, because the node, its certificates and its etcd member have this address; run remove_node with the old value,
# and add the node again.
kubeadm_second_address: ""

# Required. Control plane nodes. The first one initializes the cluster. A change applies in place. Keys: name, address.
kubeadm_control_plane: []

# Whether the node runs ordinary pods. If true, a control plane node gets no taint. A change applies only to new nodes.
kubeadm_schedulable: true

# Required. Name or address of the API endpoint. A change restarts the kubelets and kube-proxy; only the playbook site
# can make it.
kubeadm_endpoint: ""

# Port of the API endpoint. A change restarts the kubelets and kube-proxy; only the playbook site can make it.
kubeadm_endpoint_port: 6443

# Port of each API server. A change is refused, because the load balancers and the health checks depend on it; create a
# new cluster for another value.
kubeadm_api_port: 6443

# Whether the API endpoint must accept connections before kubeadm init runs. A change affects only what a playbook does.
kubeadm_endpoint_required: true

# Additional subject alternative names (SANs) of the API server certificates.
kubeadm_cert_sans: []

# SANs that only the certificate of a new node gets. The playbook lists the control plane nodes. A change applies only
# to new nodes.
kubeadm_node_sans: []

# Whether a control plane node renews its certificates by itself.
kubeadm_certificate_timer: true

# The timer renews a certificate at least this long before it expires.
kubeadm_certificate_renew_before_days: 90

# Name of the cluster.
kubeadm_cluster_name: kubernetes

# Subnet of all pods. For dual stack, one of each family with a comma.
kubeadm_pod_subnet: 10.244.0.0/16

# Subnet of all Services. For dual stack, one of each family with a comma.
kubeadm_service_subnet: 10.96.0.0/16

# Client URLs of an external etcd. If empty, kubeadm runs a stacked etcd. A change restarts kube-apiserver; one node at
# a time.
kubeadm_etcd_endpoints: []

# Mode of kube-proxy. If empty, nftables on Linux 5.13 or later, otherwise iptables. A change is refused, because the
# rules of the previous mode can stay on the nodes; create a new cluster for another value. Choices: , iptables, ipvs,
# nftables.
kubeadm_proxy_mode: ""

# Fields to merge into the ClusterConfiguration. Renewals use it too. A change depends on the field.
kubeadm_cluster_configuration: {}

# Fields of the KubeletConfiguration of this node. A change depends on the field.
kubeadm_kubelet_configuration: {}

# Flags of the kubelet of this node, as in kube_kubelet_extra_flags. A change restarts the kubelet.
kubeadm_kubelet_extra_flags: {}

# Fields of the KubeProxyConfiguration. A change depends on the field.
kubeadm_kube_proxy_configuration: {}

# KubeSchedulerConfiguration, which the entry point cluster installs.
kubeadm_scheduler_config: {}

# AuthenticationConfiguration, which the entry point cluster installs.
kubeadm_authentication_config: {}

# The variables kube_encryption_at_rest, kube_encryption_key_version, kube_audit_log, kube_pod_security and
# kube_tenant_policies, without the prefix. Without a key, a new cluster gets the secure default, and a running one
# keeps its setting. A change restarts kube-apiserver; one node at a time.
kubeadm_security: {}

# kubeadm preflight checks whose errors become warnings. A change affects only what a playbook does.
kubeadm_ignore_preflight_errors: []

# What to do about swap. If empty, disable, unless the kubelet has failSwapOn set to false. A change restarts the
# kubelet. Choices: , allow, disable.
kubeadm_swap: ""

# Socket of the container runtime. A change is refused, because its runtime has the running pods; run remove_node with
# the old value, and add the node again.
kubeadm_cri_socket: "unix:///run/containerd/containerd.sock"

# Timeout of each phase in which kubeadm waits, such as discovery or a health check. A change affects only what a
# playbook does.
kubeadm_phase_timeout_seconds: 120

# Maximum run time of kubeadm init or kubeadm join. A change affects only what a playbook does.
kubeadm_timeout_seconds: 300

# kubeadm_state.state of each host by name, or an empty string if the host is excluded or unreachable. The playbook sets
# this to detect an existing cluster. A change affects only what a playbook does.
kubeadm_host_states: {}

# Hosts whose running kubelets change only in the entry point kubelet, and whose API servers change one at a time, in
# this order. The playbook lists all hosts. A change affects only what a playbook does.
kubeadm_rollout_hosts: []

# Task file to run after the kubelet of a running node has changed. If it fails, a drained node stays cordoned. The
# playbook runs kube_hooks with it. A change affects only what a playbook does.
kubeadm_before_uncordon: ""

# Time limit of the drain that some settings of the kubelet need.
kubeadm_drain_timeout_seconds: 600

# Whether that drain then deletes the pods, and settings that harm running pods only cause a warning. A list of
# NAMESPACE and NAMESPACE/KIND/NAME forces only the drain, and only for these workloads.
kubeadm_drain_force: false

# The checks after a change of settings that are expected to fail in this run.
kubeadm_verify_ignore: []

# Whether to create a new cluster despite signs of an existing one. Set it only for one run. A change affects only what
# a playbook does.
kubeadm_init_confirm: false

# The parts of kube_unmanaged that apply to this host. The role leaves them alone. A change applies in place.
kubeadm_unmanaged: []

# File on the controller to which super-admin.conf is moved. If empty, it stays on its node. A change applies only to a
# file that is still there.
kubeadm_super_admin_kubeconfig: ""

# How long a host waits for a ready API server before it fails. A change affects only what a playbook does.
kubeadm_join_wait_seconds: 60

# Required. Control plane node that runs kubectl and provides the admin kubeconfig. A change affects only what a
# playbook does.
kubeadm_control_plane_host: ""

# Names of the nodes to wait for. A change affects only what a playbook does.
kubeadm_expected_nodes: []

# All nodes of the inventory, each with its node_name, its address and other addresses. A change applies in place.
kubeadm_inventory_nodes: []

# Whether the built-in pod network enforces NetworkPolicy. The playbook enables it with that network.
kubeadm_network_policy: false

# Path of the admin kubeconfig on the controller. A change applies in place.
kubeadm_kubeconfig: ""

# Required. Server URL to write into the admin kubeconfig. A change applies in place.
kubeadm_api_url: ""

# Whether kube-controller-manager and kube-scheduler listen on all addresses, for their metrics.
kubeadm_expose_metrics: false

# Whether metrics-server runs.
kubeadm_metrics_server: true

# Built-in pod network. Use none if manifests provide the network. Choices: none, routed, vxlan.
kubeadm_network: none

# Whether the inventory names no pod network. The role then fails rather than replace another one. A change affects only
# what a playbook does.
kubeadm_network_is_default: false

# UDP port of the pod network vxlan.
kubeadm_vxlan_port: 4789

# Entries of kube_addons that install a pod network. A change applies in place.
kubeadm_network_addons: []

# Nodes of the cluster, as in kubeadm_node_list.nodes. A change applies in place.
kubeadm_nodes: []

# Kubernetes versions to stage. The playbook upgrade lists those of its path. A change affects only what a playbook
# does.
kubeadm_staged_versions: []
