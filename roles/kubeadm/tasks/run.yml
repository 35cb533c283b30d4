---
- name: Get the API servers that are ready now
  ansible.builtin.include_tasks:
    file: inspect.yml
    apply:
      tags: [kubeadm, kubeadm_run]
  when: kubeadm_result is defined and kubeadm_result is changed

# Pods keep running while the kubelet restarts.
- name: Start the kubelet with its current configuration
  quorum.kube.service_config:
    name: kubelet
    config: >-
      {{ ([] if kubeadm_source == 'packages' else __kubeadm_unit_files) + __kubeadm_kubelet_files
         + kubeadm_state.manifests }}
    files: ["{{ __kubeadm_kubelet_config }}", "{{ __kubeadm_config_drop_in }}"]
    drop_ins: ["{{ __kubeadm_drop_in }}", "{{ __kubeadm_config_drop_in }}"]
    apply: restart
  when: not (ansible_check_mode and kubeadm_state.state != 'joined')

- name: Start the service that restores routes and rules
  quorum.kube.service_config:
    name: "{{ __kubeadm_watch_service }}"
    config:
      - path: "{{ __kubeadm_watch_script }}"
        content: "{{ lookup('ansible.builtin.file', 'network_watch.py', rstrip=false) }}"
      - path: "{{ __kubeadm_watch_unit }}"
        content: "{{ lookup('ansible.builtin.template', 'quorum-kube-network-watch.service.j2') }}"
    files: ["{{ __kubeadm_watch_script }}", "{{ __kubeadm_watch_unit }}"]
    apply: restart
  when: not (ansible_check_mode and kubeadm_state.state != 'joined')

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
    file: super_admin.yml
    apply:
      tags: [kubeadm, kubeadm_run]
  when: kubeadm_super_admin_kubeconfig | length > 0 and __kubeadm_is_control_plane
