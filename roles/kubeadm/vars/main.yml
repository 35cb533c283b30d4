---
__kubeadm_bin_dir: "{{ '/usr/bin' if kubeadm_source == 'packages' else '/usr/local/bin' }}"
__kubeadm_programs: [kubeadm, kubelet, kubectl]
__kubeadm_architectures: {x86_64: amd64, aarch64: arm64, ppc64le: ppc64le, s390x: s390x}
# The folder from which a release is installed: on the host already, or brought there for the time of the installation.
__kubeadm_on_host: "{{ kubeadm_source == 'local' and kubeadm_source_remote | bool }}"
__kubeadm_brought: /var/lib/quorum.kube/kubeadm-release
__kubeadm_release: "{{ kubeadm_source_dir if __kubeadm_on_host else __kubeadm_brought }}/kubernetes-v{{ kubeadm_version }}"

# The packages that were not there before are this role's to remove.
__kubeadm_packages_folder: /var/lib/quorum.kube/kubeadm-packages
__kubeadm_package_version: "{{ '=' ~ kubeadm_version ~ '-*' if kubeadm_state.kernel.debian else '-' ~ kubeadm_version }}"
__kubeadm_absent_programs: "{{ kubeadm_state.programs | dict2items | rejectattr('value') | map(attribute='key') }}"

__kubeadm_unit: /etc/systemd/system/kubelet.service
__kubeadm_drop_in: /etc/systemd/system/kubelet.service.d/10-kubeadm.conf
__kubeadm_unit_files:
  - path: "{{ __kubeadm_unit }}"
    content: "{{ lookup('ansible.builtin.template', 'kubelet.service.j2') }}"
  - path: "{{ __kubeadm_drop_in }}"
    content: "{{ lookup('ansible.builtin.template', '10-kubeadm.conf.j2') }}"
__kubeadm_record: /var/lib/quorum.kube/kubeadm.json
__kubeadm_service_record: /var/lib/quorum.kube/kubelet.taken

# The network "routed".
__kubeadm_routes_service: quorum-kube-routes
__kubeadm_routes_unit: "/etc/systemd/system/{{ __kubeadm_routes_service }}.service"
__kubeadm_routes_file: /etc/quorum.kube/pods.routes
__kubeadm_rules_file: /etc/quorum.kube/pods.nft
__kubeadm_bridge_file: /etc/quorum.kube/pods.conflist
__kubeadm_conflist: /etc/cni/net.d/10-quorum-kube.conflist
__kubeadm_route_protocol: 117
__kubeadm_table: quorum_kube_pods
__kubeadm_pod_network:
  service: "{{ __kubeadm_routes_service }}"
  bridge: cni0
  files: ["{{ __kubeadm_conflist }}", /var/lib/cni/networks/quorum-kube]

# What kubectl keeps of the API, which would otherwise lie in the user's home.
__kubeadm_cache: /run/quorum-kube-kubectl

# The cluster as a whole: how it is asked, whether its nodes are ready, which of the hosts left out are members, and what the administrator is given.
__kubeadm_kubectl: ["{{ __kubeadm_bin_dir }}/kubectl", --kubeconfig=/etc/kubernetes/admin.conf, "--cache-dir={{ __kubeadm_cache }}"]
__kubeadm_items: "{{ kubeadm_nodes.get('items', []) }}"
__kubeadm_readiness: >-
  {{ __kubeadm_items | map(attribute='status.conditions') | flatten | selectattr('type', 'equalto', 'Ready') | map(attribute='status') | unique }}
__kubeadm_left_out: "{{ kubeadm_excluded_hosts | selectattr('node_name', 'in', __kubeadm_items | map(attribute='metadata.name')) }}"
__kubeadm_admin_kubeconfig: "{{ __kubeadm_admin.content | b64decode | regex_replace('server: .*', 'server: ' ~ kubeadm_api_url) }}"

__kubeadm_serves: "{{ kubeadm_hostname in kubeadm_control_plane | map(attribute='name') }}"
__kubeadm_missing_programs: >-
  {{ kubeadm_state.programs | dict2items | rejectattr('value', 'equalto', kubeadm_version) | map(attribute='key') }}

# Names that clients use and the certificate of this host's API server does not hold.
__kubeadm_missing_names: >-
  {{ [] if not kubeadm_state.certificate_names else
     [kubeadm_endpoint] | difference(kubeadm_state.certificate_names) }}

__kubeadm_settings:
  name: "{{ kubeadm_node_name }}"
  address: "{{ kubeadm_address }}"
  api_port: "{{ kubeadm_api_port }}"
  worker: "{{ kubeadm_schedulable | bool }}"
  cri_socket: "{{ kubeadm_cri_socket }}"
  endpoint: "{{ kubeadm_endpoint }}"
  endpoint_port: "{{ kubeadm_endpoint_port }}"
  timeout: "{{ kubeadm_phase_timeout_seconds }}"
  cluster_name: "{{ kubeadm_cluster_name }}"
  version: "{{ kubeadm_version }}"
  names: "{{ [kubeadm_endpoint] + kubeadm_cert_sans }}"
  pod_subnet: "{{ kubeadm_pod_subnet }}"
  service_subnet: "{{ kubeadm_service_subnet }}"
  etcd_endpoints: "{{ kubeadm_etcd_endpoints }}"
  proxy_mode: "{{ kubeadm_proxy_mode }}"
  kernel: "{{ kubeadm_state.kernel.release }}"
  cluster_configuration: "{{ kubeadm_cluster_configuration }}"
  kubelet_configuration: "{{ kubeadm_kubelet_configuration }}"
  kube_proxy_configuration: "{{ kubeadm_kube_proxy_configuration }}"

# By what uninstall knows a host of this role's. Members of kubeadm's own etcd leave one after the other: together they would leave no quorum to leave from.
__kubeadm_own_traces: ["{{ __kubeadm_record }}", "{{ __kubeadm_drop_in }}", "{{ __kubeadm_routes_unit }}", "{{ __kubeadm_packages_folder }}"]
__kubeadm_own_etcd: /etc/kubernetes/manifests/etcd.yaml
__kubeadm_debian: /etc/debian_version

# What uninstall removes, and the folders that go when they are empty then.
__kubeadm_own_files:
  - "{{ __kubeadm_routes_unit }}"
  - "{{ __kubeadm_routes_file }}"
  - "{{ __kubeadm_rules_file }}"
  - "{{ __kubeadm_bridge_file }}"
  - "{{ __kubeadm_service_record }}"
  - "{{ __kubeadm_packages_folder }}"
  - "{{ __kubeadm_brought }}"
  - "{{ __kubeadm_cache }}"
  - "/var/lib/quorum.kube/{{ __kubeadm_routes_service }}.taken"
  - /var/lib/cni/results
  - /var/log/pods
  - /var/log/containers
__kubeadm_own_programs: "{{ [__kubeadm_unit, __kubeadm_drop_in] + __kubeadm_programs | map('regex_replace', '^', __kubeadm_bin_dir ~ '/') }}"
__kubeadm_folders:
  - "{{ __kubeadm_drop_in | dirname }}"
  - "{{ __kubeadm_rules_file | dirname }}"
  - /etc/kubernetes/manifests
  - /etc/kubernetes/pki
  - /etc/kubernetes
  - /etc/cni/net.d
  - /etc/cni
  - /var/lib/cni/networks
  - /var/lib/cni
  - /var/lib/kubelet
