---
argument_specs:
  main:
    short_description: Initialize a cluster or join a node with kubeadm
    description:
      - Installs Kubernetes, initializes the cluster on the first control plane node, and joins the other hosts.
      - Repairs an interrupted run. Never changes the version of a node that has joined.
      - Downloads use C(kube_mirrors), C(kube_mirror_ca), C(kube_http_proxy) and C(kube_no_proxy), if you set them.
      - The other entry points also read these options.
    author: [The quorum.kube authors]
    options:
      kubeadm_version:
        description: Kubernetes version of the cluster and of the host's binaries.
        type: str
        default: 1.37.4
      kubeadm_source:
        description: Source of kubeadm, kubelet and kubectl.
        type: str
        default: urls
        choices: [local, packages, urls]
      kubeadm_source_dir:
        description: Directory that contains C(kubernetes-vVERSION). Required with the source V(local).
          A change affects only what a playbook does.
        type: str
        default: ""
      kubeadm_source_remote:
        description: Whether O(kubeadm_source_dir) is on the host instead of the Ansible controller.
        type: bool
        default: false
      kubeadm_checksums:
        description: Checksum of the release archive, by Kubernetes version. The default is the pinned or published checksum.
          A change affects only what a playbook does.
        type: dict
        default: {}
      kubeadm_hostname:
        description: Name of this host. It is a control plane node if O(kubeadm_control_plane) lists this name.
          A change is refused, because it must name this host; leave it to the playbooks.
        type: str
        default: "{{ inventory_hostname }}"
      kubeadm_node_name:
        description: Name of this host's Node object.
          A change is refused, because the node and its certificates have this name; run remove_node with the old value,
          and add the node again.
        type: str
        default: "{{ inventory_hostname }}"
      kubeadm_address:
        description: Required. IP address of the node.
          A change is refused, because the node, its certificates and its etcd member have this address; run remove_node
          with the old value, and add the node again.
        type: str
        default: ""
      kubeadm_second_address:
        description: Address of the node in the second family of a dual-stack cluster. If empty, the host finds its own.
          A change is refused, because the node, its certificates and its etcd member have this address; run remove_node
          with the old value, and add the node again.
        type: str
        default: ""
      kubeadm_control_plane:
        description: Required. Control plane nodes. The first one initializes the cluster. A change applies in place.
        type: list
        elements: dict
        default: []
        options:
          name: {type: str, required: true, description: Value of C(kubeadm_hostname) on that host.}
          address: {type: str, required: true, description: Address of its API server.}
      kubeadm_schedulable:
        description: Whether the node runs ordinary pods. If true, a control plane node gets no taint.
          A change applies only to new nodes.
        type: bool
        default: true
      kubeadm_endpoint:
        description: Required. Name or address of the API endpoint.
          A change restarts the kubelets and kube-proxy; only the playbook site can make it.
        type: str
        default: ""
      kubeadm_endpoint_port:
        description: Port of the API endpoint.
          A change restarts the kubelets and kube-proxy; only the playbook site can make it.
        type: int
        default: 6443
      kubeadm_api_port:
        description: Port of each API server.
          A change is refused, because the load balancers and the health checks depend on it; create a new cluster for
          another value.
        type: int
        default: 6443
      kubeadm_endpoint_required:
        description: Whether the API endpoint must accept connections before C(kubeadm init) runs.
          A change affects only what a playbook does.
        type: bool
        default: true
      kubeadm_cert_sans:
        description: Additional subject alternative names (SANs) of the API server certificates.
        type: list
        elements: str
        default: []
      kubeadm_node_sans:
        description: SANs that only the certificate of a new node gets. The playbook lists the control plane nodes.
          A change applies only to new nodes.
        type: list
        elements: str
        default: []
      kubeadm_certificate_timer:
        description: Whether a control plane node renews its certificates by itself.
        type: bool
        default: true
      kubeadm_certificate_renew_before_days:
        description: The timer renews a certificate at least this long before it expires.
        type: int
        default: 90
      kubeadm_cluster_name:
        description: Name of the cluster.
        type: str
        default: kubernetes
      kubeadm_pod_subnet:
        description: Subnet of all pods. For dual stack, one of each family with a comma.
        type: str
        default: 10.244.0.0/16
      kubeadm_service_subnet:
        description: Subnet of all Services. For dual stack, one of each family with a comma.
        type: str
        default: 10.96.0.0/16
      kubeadm_etcd_endpoints:
        description: Client URLs of an external etcd. If empty, kubeadm runs a stacked etcd.
          A change restarts kube-apiserver; one node at a time.
        type: list
        elements: str
        default: []
      kubeadm_proxy_mode:
        description: Mode of kube-proxy. If empty, nftables on Linux 5.13 or later, otherwise iptables.
          A change is refused, because the rules of the previous mode can stay on the nodes; create a new cluster for
          another value.
        type: str
        default: ""
        choices: ["", iptables, ipvs, nftables]
      kubeadm_cluster_configuration:
        description: Fields to merge into the ClusterConfiguration. Renewals use it too. A change depends on the field.
        type: dict
        default: {}
      kubeadm_kubelet_configuration:
        description: Fields of the KubeletConfiguration of this node. A change depends on the field.
        type: dict
        default: {}
      kubeadm_kubelet_extra_flags:
        description: Flags of the kubelet of this node, as in C(kube_kubelet_extra_flags).
          A change restarts the kubelet.
        type: dict
        default: {}
      kubeadm_kube_proxy_configuration:
        description: Fields of the KubeProxyConfiguration. A change depends on the field.
        type: dict
        default: {}
      kubeadm_scheduler_config:
        description: KubeSchedulerConfiguration, which the entry point C(cluster) installs.
        type: dict
        default: {}
      kubeadm_authentication_config:
        description: AuthenticationConfiguration, which the entry point C(cluster) installs.
        type: dict
        default: {}
      kubeadm_security:
        description: >-
          The variables C(kube_encryption_at_rest), C(kube_encryption_key_version), C(kube_audit_log),
          C(kube_pod_security) and C(kube_tenant_policies), without the prefix.
          Without a key, a new cluster gets the secure default,
          and a running one keeps its setting. A change restarts kube-apiserver; one node at a time.
        type: dict
        default: {}
      kubeadm_ignore_preflight_errors:
        description: kubeadm preflight checks whose errors become warnings. A change affects only what a playbook does.
        type: list
        elements: str
        default: []
      kubeadm_swap:
        description: What to do about swap. If empty, V(disable), unless the kubelet has C(failSwapOn) set to false.
          A change restarts the kubelet.
        type: str
        default: ""
        choices: ["", allow, disable]
      kubeadm_cri_socket:
        description: Socket of the container runtime.
          A change is refused, because its runtime has the running pods; run remove_node with the old value, and add the
          node again.
        type: str
        default: unix:///run/containerd/containerd.sock
      kubeadm_phase_timeout_seconds:
        description: Timeout of each phase in which kubeadm waits, such as discovery or a health check.
          A change affects only what a playbook does.
        type: int
        default: 120
      kubeadm_timeout_seconds:
        description: Maximum run time of C(kubeadm init) or C(kubeadm join). A change affects only what a playbook does.
        type: int
        default: 300
      kubeadm_host_states:
        description: C(kubeadm_state.state) of each host by name, or an empty string if the host is excluded or
          unreachable. The playbook sets this to detect an existing cluster. A change affects only what a playbook does.
        type: dict
        default: {}
      kubeadm_rollout_hosts:
        description: Hosts whose running kubelets change only in the entry point C(kubelet), and whose API servers
          change one at a time, in this order. The playbook lists all hosts. A change affects only what a playbook does.
        type: list
        elements: str
        default: []
      kubeadm_before_uncordon:
        description: Task file to run after the kubelet of a running node has changed. If it fails, a drained node stays
          cordoned. The playbook runs C(kube_hooks) with it. A change affects only what a playbook does.
        type: str
        default: ""
      kubeadm_drain_timeout_seconds:
        description: Time limit of the drain that some settings of the kubelet need.
        type: int
        default: 600
      kubeadm_drain_force:
        description: Whether that drain then deletes the pods, and settings that harm running pods only cause a warning.
          A list of C(NAMESPACE) and C(NAMESPACE/KIND/NAME) forces only the drain, and only for these workloads.
        type: raw
        default: false
      kubeadm_verify_ignore:
        description: The checks after a change of settings that are expected to fail in this run.
        type: list
        elements: str
        default: []
      kubeadm_init_confirm:
        description: Whether to create a new cluster despite signs of an existing one. Set it only for one run.
          A change affects only what a playbook does.
        type: bool
        default: false
      kubeadm_unmanaged:
        description: The parts of C(kube_unmanaged) that apply to this host. The role leaves them alone.
          A change applies in place.
        type: list
        elements: str
        default: []
      kubeadm_super_admin_kubeconfig:
        description: File on the controller to which super-admin.conf is moved. If empty, it stays on its node.
          A change applies only to a file that is still there.
        type: str
        default: ""
      kubeadm_join_wait_seconds:
        description: How long a host waits for a ready API server before it fails.
          A change affects only what a playbook does.
        type: int
        default: 60
  kubelet:
    short_description: Update the kubelet of a running node
    description:
      - Restarts the kubelet with its new configuration, and waits until it is healthy.
      - Call it in a play with C(serial), on the hosts where C(main) has set C(kubeadm_kubelet.pending) to V(rolling).
    author: [The quorum.kube authors]
  nodes:
    short_description: Get the nodes of the cluster and run CoreDNS on each
    description: Waits until the expected nodes have a pod subnet, and registers the list as C(kubeadm_node_list).
    author: [The quorum.kube authors]
    options:
      kubeadm_control_plane_host:
        description: Required. Control plane node that runs kubectl and provides the admin kubeconfig.
          A change affects only what a playbook does.
        type: str
        default: ""
      kubeadm_expected_nodes:
        description: Names of the nodes to wait for. A change affects only what a playbook does.
        type: list
        elements: str
        default: []
      kubeadm_inventory_nodes:
        description: All nodes of the inventory, each with its C(node_name), its C(address) and other C(addresses).
          A change applies in place.
        type: list
        elements: dict
        default: []
      kubeadm_network_policy:
        description: Whether the built-in pod network enforces NetworkPolicy. The playbook enables it with that network.
        type: bool
        default: false
  certificate_timer:
    short_description: Install or remove the timer that renews certificates
    description: Runs on a control plane node. The entry point C(main) includes it.
    author: [The quorum.kube authors]
  kubeconfig:
    short_description: Save the admin kubeconfig on the controller
    description:
      - Writes the file with mode 0600, if the CA or the endpoint differs or the host's certificate is newer.
      - Also takes C(kubeadm_control_plane_host).
    author: [The quorum.kube authors]
    options:
      kubeadm_kubeconfig:
        description: Path of the admin kubeconfig on the controller. A change applies in place.
        type: path
        default: ""
      kubeadm_api_url:
        description: Required. Server URL to write into the admin kubeconfig. A change applies in place.
        type: str
        default: ""
  cluster:
    short_description: Configure the running cluster
    description:
      - Runs the entry points C(nodes), C(kubeconfig) and C(network/set_up).
      - Takes their options, except C(kubeadm_nodes).
      - Approves the serving certificates of the kubelets, for the names and addresses that the inventory lists.
      - Installs or removes metrics-server, unless the cluster has another one.
      - Changes the settings of the control plane and kube-proxy, if all control plane nodes are in the play.
    author: [The quorum.kube authors]
    options:
      kubeadm_expose_metrics:
        description: Whether kube-controller-manager and kube-scheduler listen on all addresses, for their metrics.
        type: bool
        default: false
      kubeadm_metrics_server:
        description: Whether metrics-server runs.
        type: bool
        default: true
  network/set_up:
    short_description: Set up the pod network
    description:
      - Configures the built-in pod network or applies manifests, then waits until the nodes are ready.
      - Also takes the options of C(nodes), and C(kubeadm_kubeconfig).
    author: [The quorum.kube authors]
    options:
      kubeadm_network:
        description: Built-in pod network. Use V(none) if manifests provide the network.
        type: str
        default: none
        choices: [none, routed, vxlan]
      kubeadm_network_is_default:
        description: Whether the inventory names no pod network. The role then fails rather than replace another one.
          A change affects only what a playbook does.
        type: bool
        default: false
      kubeadm_vxlan_port:
        description: UDP port of the pod network V(vxlan).
        type: int
        default: 4789
      kubeadm_network_addons:
        description: Entries of C(kube_addons) that install a pod network. A change applies in place.
        type: list
        elements: raw
        default: []
      kubeadm_nodes:
        description: Nodes of the cluster, as in C(kubeadm_node_list.nodes). A change applies in place.
        type: list
        elements: dict
        default: []
  stage:
    short_description: Stage the binaries of an upgrade
    description: Downloads or copies them to the host, and installs nothing.
    author: [The quorum.kube authors]
    options:
      kubeadm_staged_versions:
        description: Kubernetes versions to stage. The playbook upgrade lists those of its path.
          A change affects only what a playbook does.
        type: list
        elements: str
        default: []
  download:
    short_description: Download the binaries for the source local
    description: Runs on the controller, and saves those of C(kubeadm_staged_versions) in C(kubeadm_source_dir).
    author: [The quorum.kube authors]
  uninstall:
    short_description: Reset the node and uninstall Kubernetes
    description: Runs C(kubeadm reset) on a managed node, and removes the managed binaries, units, routes and rules.
    author: [The quorum.kube authors]
