---
- name: Update the etcd endpoints of one API server at a time
  quorum.kube.internal.api_server_update:
    api_servers: "{{ kubeadm_control_plane | rejectattr('name', 'in', __kubeadm_new_hosts) }}"
    etcd_endpoints: "{{ __kubeadm_etcd_servers }}"
  vars:
    __kubeadm_new_hosts: >-
      {{ kubeadm_rollout_hosts | map('extract', hostvars) | rejectattr('kubeadm_state.state', 'eq', 'joined')
         | map(attribute='inventory_hostname') }}
  loop: "{{ kubeadm_rollout_hosts | select('in', __kubeadm_ready_servers) }}"
  loop_control:
    break_when: __kubeadm_update is failed or __kubeadm_update is unreachable
  when: hostvars[item].kubeadm_state.used_etcd_servers | symmetric_difference(__kubeadm_etcd_servers) | length > 0
  delegate_to: "{{ item }}"
  run_once: true
  register: __kubeadm_update
