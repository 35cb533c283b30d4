---
__kubeadm_bin_dir: "{{ '/usr/bin' if kubeadm_source == 'packages' else '/usr/local/bin' }}"
__kubeadm_binaries: [kubeadm, kubelet, kubectl]
__kubeadm_architectures: {x86_64: amd64, aarch64: arm64, ppc64le: ppc64le, s390x: s390x}
# From CHANGELOG/CHANGELOG-1.37.md in the Kubernetes repository.
__kubeadm_pinned_checksums:
  v1.37.2/kubernetes-node-linux-amd64.tar.gz:
    sha512:6e9f34d35a40f5b4e0026b98cfaa30b52530d2b3e0dc78a8600ce66ae0552e8966e5db78a360d62908d0fe35ef0f816d6da0e21d0f6bc7f26beba3a3a0b3ecdb
  v1.37.2/kubernetes-node-linux-arm64.tar.gz:
    sha512:841361fa8a16fa523d7cb4f936f09a9abe1eb240bcc25e07bc31b42964e7ba11c4c762b4f6f53c0efcaf1af466cabbc7b847e7b0e036582ab5ab25706559eb95
  v1.37.2/kubernetes-node-linux-ppc64le.tar.gz:
    sha512:ef6b00e8268c922a39173a494ac46ad51ba68285ff7796dc0344d620a791d0d8e0223b623d1515cd1c7e3b2defbaee48e344925d2ddef34df607879f70c08ffe
  v1.37.2/kubernetes-node-linux-s390x.tar.gz:
    sha512:0d4072a65161c04fab94ff40ac24a4e01e987c184e887f18d4efaf268a2aa713fdc4eac96a5432b3b97d4339d587f916ac84b19d62047cd0aaee03954501a729
# Binaries that are not on the host yet are staged there during the installation.
__kubeadm_source_on_host: "{{ kubeadm_source == 'local' and kubeadm_source_remote | bool }}"
__kubeadm_staging_dir: /var/lib/quorum.kube/kubeadm-release
__kubeadm_release: "{{ kubeadm_version }}"
__kubeadm_release_dir: >-
  {{ kubeadm_source_dir if __kubeadm_source_on_host else __kubeadm_staging_dir }}/kubernetes-v{{ __kubeadm_release }}

# Uninstall removes only the packages that the role has added.
__kubeadm_package_record: /var/lib/quorum.kube/kubeadm-packages
__kubeadm_package_version: "{{ '=' ~ kubeadm_version ~ '-*' if kubeadm_state.debian else '-' ~ kubeadm_version }}"
__kubeadm_new_packages: "{{ kubeadm_state.binaries | dict2items | rejectattr('value') | map(attribute='key') }}"

__kubeadm_unit: /etc/systemd/system/kubelet.service
__kubeadm_drop_in: /etc/systemd/system/kubelet.service.d/10-kubeadm.conf
__kubeadm_unit_files:
  - path: "{{ __kubeadm_unit }}"
    content: "{{ lookup('ansible.builtin.template', 'kubelet.service.j2') }}"
    mode: "0600"
  - path: "{{ __kubeadm_drop_in }}"
    content: "{{ lookup('ansible.builtin.template', '10-kubeadm.conf.j2') }}"
    mode: "0600"

__kubeadm_kubelet_config: /etc/quorum.kube/kubelet.conf.d/10-quorum-kube.conf
__kubeadm_config_drop_in: /etc/systemd/system/kubelet.service.d/20-quorum-kube.conf
__kubeadm_kubelet_files:
  - path: "{{ __kubeadm_kubelet_config }}"
    content: "{{ kubeadm_state.kubelet_drop_in | to_nice_yaml(indent=2) }}"
  - path: "{{ __kubeadm_config_drop_in }}"
    content: "{{ lookup('ansible.builtin.template', '20-quorum-kube.conf.j2') }}"

__kubeadm_watch_service: quorum-kube-network-watch
__kubeadm_watch_unit: "/etc/systemd/system/{{ __kubeadm_watch_service }}.service"
__kubeadm_watch_script: /usr/local/lib/quorum.kube/network_watch.py

# The routed pod network.
__kubeadm_routes_service: quorum-kube-routes
__kubeadm_routes_unit: "/etc/systemd/system/{{ __kubeadm_routes_service }}.service"
__kubeadm_routes_file: /etc/quorum.kube/pods.routes
__kubeadm_rules_file: /etc/quorum.kube/pods.nft
__kubeadm_bridge_file: /etc/quorum.kube/pods.conflist
__kubeadm_unmanaged_file: /etc/NetworkManager/conf.d/quorum-kube.conf
__kubeadm_conflist: /etc/cni/net.d/10-quorum-kube.conflist
__kubeadm_route_protocol: 117
__kubeadm_table: quorum_kube_pods
__kubeadm_pod_network:
  service: "{{ __kubeadm_routes_service }}"
  bridge: cni0
  files: ["{{ __kubeadm_conflist }}", /var/lib/cni/networks/quorum-kube]

# Without this, kubectl writes its cache to the user's home directory.
__kubeadm_cache: /run/quorum-kube-kubectl

# For the entry points nodes, kubeconfig and network.
__kubeadm_kubectl:
  - "{{ __kubeadm_bin_dir }}/kubectl"
  - --kubeconfig=/etc/kubernetes/admin.conf
  - "--cache-dir={{ __kubeadm_cache }}"
__kubeadm_node_items: "{{ kubeadm_nodes.get('items', []) }}"
__kubeadm_readiness: >-
  {{ __kubeadm_node_items | map(attribute='status.conditions') | flatten | selectattr('type', 'equalto', 'Ready')
     | map(attribute='status') | unique }}
__kubeadm_excluded_nodes: >-
  {{ kubeadm_excluded_hosts | selectattr('node_name', 'in', __kubeadm_node_items | map(attribute='metadata.name')) }}
__kubeadm_admin_kubeconfig: >-
  {{ __kubeadm_admin.content | b64decode | regex_replace('server: .*', 'server: ' ~ kubeadm_api_url) }}

__kubeadm_is_control_plane: "{{ kubeadm_hostname in kubeadm_control_plane | map(attribute='name') }}"
__kubeadm_api_is_down: "{{ kubeadm_state.state == 'joined' and kubeadm_state.api_servers | length == 0 }}"
__kubeadm_node_role: "{{ 'control_plane' if __kubeadm_is_control_plane else 'worker' }}"
__kubeadm_missing_binaries: >-
  {{ kubeadm_state.binaries | dict2items | rejectattr('value', 'equalto', kubeadm_version) | map(attribute='key') }}

# For security.yml.
__kubeadm_control_plane_hosts: "{{ kubeadm_control_plane | map(attribute='name') }}"
__kubeadm_server_states: >-
  {{ __kubeadm_control_plane_hosts | map('extract', hostvars) | map(attribute='__kubeadm_server.state', default={}) }}
__kubeadm_security_plan: >-
  {{ dict(__kubeadm_control_plane_hosts | zip(__kubeadm_server_states)) | quorum.kube.security_plan(kubeadm_security) }}

__kubeadm_settings:
  name: "{{ kubeadm_node_name }}"
  address: "{{ kubeadm_address }}"
  api_port: "{{ kubeadm_api_port }}"
  schedulable: "{{ kubeadm_schedulable | bool }}"
  cri_socket: "{{ kubeadm_cri_socket }}"
  endpoint: "{{ kubeadm_endpoint }}"
  endpoint_port: "{{ kubeadm_endpoint_port }}"
  timeout: "{{ kubeadm_phase_timeout_seconds }}"
  cluster_name: "{{ kubeadm_cluster_name }}"
  version: "{{ kubeadm_version }}"
  cert_sans: "{{ [kubeadm_endpoint] + kubeadm_cert_sans }}"
  pod_subnet: "{{ kubeadm_pod_subnet }}"
  service_subnet: "{{ kubeadm_service_subnet }}"
  etcd_endpoints: "{{ kubeadm_etcd_endpoints }}"
  proxy_mode: "{{ kubeadm_proxy_mode }}"
  kernel: "{{ kubeadm_state.kernel }}"
  cluster_configuration: "{{ kubeadm_cluster_configuration }}"
  kubelet_configuration: "{{ kubeadm_kubelet_configuration }}"
  kube_proxy_configuration: "{{ kubeadm_kube_proxy_configuration }}"

# If one of these paths exists, the role has set up the host.
__kubeadm_markers:
  - /var/lib/quorum.kube/kubeadm.json
  - "{{ __kubeadm_drop_in }}"
  - "{{ __kubeadm_routes_unit }}"
  - "{{ __kubeadm_watch_unit }}"
  - "{{ __kubeadm_package_record }}"
__kubeadm_etcd_manifest: /etc/kubernetes/manifests/etcd.yaml

# Uninstall removes these files, then the directories that are empty.
__kubeadm_managed_files:
  - "{{ __kubeadm_config_drop_in }}"
  - "{{ __kubeadm_kubelet_config }}"
  - /etc/systemd/logind.conf.d/99-kubelet.conf  # written by the kubelet for a graceful shutdown
  - "{{ __kubeadm_watch_script }}"
  - "/var/lib/quorum.kube/{{ __kubeadm_watch_service }}.taken"
  - "{{ __kubeadm_watch_unit }}"
  - "{{ __kubeadm_routes_unit }}"
  - "{{ __kubeadm_routes_file }}"
  - "{{ __kubeadm_rules_file }}"
  - "{{ __kubeadm_bridge_file }}"
  - "{{ __kubeadm_unmanaged_file }}"
  - /var/lib/quorum.kube/endpoint.json
  - /var/lib/quorum.kube/kubelet.taken
  - "{{ __kubeadm_package_record }}"
  - "{{ __kubeadm_staging_dir }}"
  - "{{ __kubeadm_cache }}"
  - "/var/lib/quorum.kube/{{ __kubeadm_routes_service }}.taken"
  - /var/lib/cni/results
  - /var/log/kube-audit
  - /var/log/pods
  - /var/log/containers
__kubeadm_unpackaged_files: >-
  {{ [__kubeadm_unit, __kubeadm_drop_in] + __kubeadm_binaries | map('regex_replace', '^', __kubeadm_bin_dir ~ '/') }}
__kubeadm_directories:
  - "{{ __kubeadm_kubelet_config | dirname }}"
  - "{{ __kubeadm_watch_script | dirname }}"
  - /etc/systemd/logind.conf.d
  - "{{ __kubeadm_unmanaged_file | dirname }}"
  - /etc/NetworkManager
  - "{{ __kubeadm_drop_in | dirname }}"
  - "{{ __kubeadm_rules_file | dirname }}"
  - /etc/kubernetes/manifests
  - /etc/kubernetes/pki
  - /etc/kubernetes/tmp
  - /etc/kubernetes
  - /etc/cni/net.d
  - /etc/cni
  - /var/lib/cni/networks
  - /var/lib/cni
  - /var/lib/kubelet
