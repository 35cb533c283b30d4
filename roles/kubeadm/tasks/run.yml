---
- name: Get the API servers that are ready now
  ansible.builtin.include_tasks:
    file: inspect.yml
    apply:
      tags: [kubeadm, kubeadm_run]
  when: kubeadm_result is defined and kubeadm_result is changed

- name: Check whether the kubelet of a running node changes
  quorum.kube.internal.kubelet_update:
    node_name: "{{ kubeadm_node_name }}"
    configuration: "{{ kubeadm_state.kubelet_drop_in }}"
    schedulable: "{{ kubeadm_schedulable }}"
    config: &config >-
      {{ ([] if kubeadm_source == 'packages' else __kubeadm_unit_files) + __kubeadm_kubelet_files
         + kubeadm_state.manifests }}
    files: &files ["{{ __kubeadm_kubelet_config }}", "{{ __kubeadm_config_drop_in }}"]
  check_mode: true
  changed_when: false
  register: __kubeadm_kubelet
  when: kubeadm_state.state == 'joined' and kubeadm_result | default({}) is not changed

- name: Start the kubelet with its current configuration
  quorum.kube.internal.service_config:
    name: kubelet
    config: *config
    files: *files
    drop_ins: ["{{ __kubeadm_drop_in }}", "{{ __kubeadm_config_drop_in }}"]
    apply: restart
  when:
    - not __kubeadm_kubelet.current | default(false)
    - >-
      (kubeadm_state.state == 'joined') if ansible_check_mode
      else (__kubeadm_kubelet.pending is not defined or inventory_hostname not in kubeadm_rollout_hosts)

# Pods keep running while the kubelet restarts. Unlike throttle, a loop stops at the first node that fails.
- name: Update the kubelets of running nodes one at a time
  quorum.kube.internal.kubelet_update:
    node_name: "{{ hostvars[item].__kubeadm_kubelet.pending.node_name }}"
    configuration: "{{ hostvars[item].__kubeadm_kubelet.pending.configuration }}"
    schedulable: "{{ hostvars[item].__kubeadm_kubelet.pending.schedulable }}"
    pod_network: "{{ __kubeadm_pod_network }}"
    config: "{{ hostvars[item].__kubeadm_kubelet.pending.config }}"
    files: *files
  loop: >-
    {{ [] if ansible_check_mode else kubeadm_rollout_hosts | map('extract', hostvars)
       | selectattr('__kubeadm_kubelet.pending', 'defined') | map(attribute='inventory_hostname') }}
  loop_control:
    break_when: __kubeadm_update is failed or __kubeadm_update is unreachable
  delegate_to: "{{ item }}"
  run_once: true
  register: __kubeadm_update

# After the kubelet has been configured to accept it.
- name: Restore the swap that an earlier run has stopped
  quorum.kube.internal.swap:
    state: restored
  when: __kubeadm_allows_swap and 'restored' in kubeadm_state.swap_changes

- name: Start the service that restores routes and rules
  quorum.kube.internal.service_config:
    name: "{{ __kubeadm_watch_service }}"
    config:
      - path: "{{ __kubeadm_watch_script }}"
        content: "{{ lookup('ansible.builtin.file', 'network_watch.py', rstrip=false) }}"
      - path: "{{ __kubeadm_watch_unit }}"
        content: "{{ lookup('ansible.builtin.template', 'quorum-kube-network-watch.service.j2') }}"
    files: ["{{ __kubeadm_watch_script }}", "{{ __kubeadm_watch_unit }}"]
    apply: restart
  when: not (ansible_check_mode and kubeadm_state.state != 'joined')

- name: Set up the renewal of certificates
  ansible.builtin.import_tasks: certificate_timer.yml
  when: __kubeadm_is_control_plane

- name: Update the modes of the kubelet's files
  ansible.builtin.file:
    path: "{{ item }}"
    mode: "0600"
  loop: "{{ kubeadm_state.readable_files }}"

- name: Wait for an API server
  ansible.builtin.include_tasks:
    file: inspect.yml
    apply:
      tags: [kubeadm, kubeadm_run]
  vars:
    __kubeadm_wait_seconds: "{{ 0 if ansible_check_mode else kubeadm_join_wait_seconds }}"
  when: __kubeadm_api_is_down

- name: Fail if no API server is ready
  ansible.builtin.fail:
    msg: >-
      {{ kubeadm_hostname }} has joined the cluster, but no API server is ready on
      {{ kubeadm_control_plane | map(attribute='name') | join(', ') }} (quorum.kube.status shows the cause)
  when: __kubeadm_api_is_down

- name: Move super-admin.conf to the controller
  ansible.builtin.include_tasks:
    file: security/super_admin.yml
    apply:
      tags: [kubeadm, kubeadm_run]
  when: kubeadm_super_admin_kubeconfig | length > 0 and __kubeadm_is_control_plane
