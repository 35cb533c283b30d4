---
# With kube_bootstrap: kubeadm, the first control plane node initializes the cluster. The others join one at a time,
# the worker nodes in parallel. An unreachable host does not stop the rest, and you can repeat an interrupted run.
- name: Begin the run
  ansible.builtin.import_playbook: plays/begin.yml
  vars: {__playbook: kubeadm}

- name: Set up the Kubernetes cluster
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_control_plane', 'kube_node']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  vars:
    __host: "{{ __topology.hosts | selectattr('name', 'equalto', inventory_hostname) | first }}"
    __control_plane: "{{ __topology.hosts | selectattr('name', 'in', __topology.control_plane) }}"
    __node_names: "{{ __topology.hosts | items2dict('name', 'node_name') }}"
    __excluded_hosts: >-
      {{ groups | quorum.kube.cluster_hosts(['kube_control_plane', 'kube_node']) | difference(ansible_play_hosts_all) }}

    kubeadm_version: "{{ __topology.version }}"
    kubeadm_source: "{{ __topology.source }}"
    kubeadm_source_dir: "{{ __topology.source_dir }}"
    kubeadm_source_remote: "{{ __topology.source_remote }}"
    kubeadm_node_name: "{{ __host.node_name }}"
    kubeadm_address: "{{ __host.address }}"
    kubeadm_control_plane: "{{ __topology.api_servers }}"
    kubeadm_schedulable: "{{ inventory_hostname in __topology.nodes }}"
    kubeadm_endpoint: "{{ __topology.name or __topology.address }}"
    kubeadm_endpoint_port: "{{ __topology.port }}"
    kubeadm_api_port: "{{ __topology.api_port }}"
    kubeadm_endpoint_required: >-
      {{ __topology.mode == 'keepalived' or __topology.external_lb_method in ['local_proxy', 'local_address'] }}
    kubeadm_cert_sans: >-
      {{ [__topology.address] + __control_plane | map(attribute='name') + __control_plane | map(attribute='fqdn')
         + __control_plane | map(attribute='addresses') | flatten }}
    kubeadm_certificate_timer: "{{ __topology.certificate_timer }}"
    kubeadm_certificate_renew_before_days: "{{ __topology.certificate_renew_before_days }}"
    kubeadm_cluster_name: "{{ __topology.cluster_name }}"
    kubeadm_pod_subnet: "{{ __topology.pod_subnet }}"
    kubeadm_service_subnet: "{{ __topology.service_subnet }}"
    kubeadm_swap: "{{ kube_swap | default('') }}"
    kubeadm_security: "{{ __topology.security }}"
    kubeadm_etcd_endpoints: "{{ __topology.etcd_endpoints }}"

    # Only the host that can run init needs the states, and reading those of all hosts is slow.
    __peers: "{{ __topology.control_plane + __topology.nodes if inventory_hostname == __control_plane.0.name else [] }}"
    kubeadm_host_states: >-
      {{ dict(__peers | zip(__peers | map('extract', hostvars) | map(attribute='kubeadm_state.state', default=''))) }}
    # A ready API server does not prove that SSH works, so hosts that are still in the run come first.
    __ready: "{{ kubeadm_state.api_servers | map(attribute='name') | select('in', __topology.control_plane) }}"
    kubeadm_control_plane_host: "{{ (__ready | select('in', ansible_play_hosts) + __ready) | first | default('') }}"
    kubeadm_rollout_hosts: "{{ ansible_play_batch }}"
    kubeadm_expected_nodes: "{{ ansible_play_hosts | map('extract', __node_names) }}"
    kubeadm_inventory_nodes: "{{ __topology.kubelets }}"
    kubeadm_metrics_server: "{{ __topology.metrics_server }}"
    kubeadm_kubeconfig: "{{ __topology.kubeconfig }}"
    kubeadm_api_url: "{{ __topology.url }}"
    kubeadm_network: "{{ __topology.network }}"
    kubeadm_network_is_default: "{{ __topology.network_is_default }}"
    kubeadm_vxlan_port: "{{ __topology.vxlan_port }}"
    kubeadm_network_policy: "{{ __topology.network_policy }}"
    kubeadm_network_manifests: "{{ __topology.network_manifests }}"
    kubeadm_excluded_hosts: "{{ __topology.hosts | selectattr('name', 'in', __excluded_hosts) }}"
  pre_tasks:
    - name: Load the topology
      ansible.builtin.import_tasks: tasks/topology.yml
      vars:
        __roles: [kubeadm]

    - name: Renew the lock
      ansible.builtin.import_tasks: tasks/lock.yml

    - name: Check the API endpoint
      ansible.builtin.import_tasks: tasks/same_endpoint.yml

  tasks:
    - name: Set up the node
      ansible.builtin.include_role:
        name: quorum.kube.kubeadm
        apply:
          tags: kubeadm
      when: __topology.bootstrap == 'kubeadm'
      tags: always

    - name: Warn about hosts with an incomplete init or join
      ansible.builtin.debug:
        msg: "{{ __incomplete | join(', ') }} failed during kubeadm init or join; repeat the run to repair this"
      vars:
        __failed: "{{ ansible_play_hosts_all | difference(ansible_play_hosts) | map('extract', hostvars) }}"
        __incomplete: >-
          {{ __failed | selectattr('kubeadm_state.next_step', 'defined')
             | selectattr('kubeadm_state.next_step', 'in', ['init', 'join']) | map(attribute='inventory_hostname') }}
      run_once: true
      when: __incomplete | length > 0
      tags: [kubeadm, kubeadm_join]

    # In check mode, clean hosts have no API server.
    - name: Configure the running cluster
      ansible.builtin.include_role:
        name: quorum.kube.kubeadm
        tasks_from: cluster
        rolespec_validate: false  # The topology and the entry point main have validated the variables.
        apply:
          tags: kubeadm
      when: __topology.bootstrap == 'kubeadm' and kubeadm_state is defined and kubeadm_control_plane_host | length > 0
      tags: always

- name: End the run
  ansible.builtin.import_playbook: plays/end.yml
