---
- name: Check the running pods against the Pod Security level
  quorum.kube.internal.pod_security_info:
    current: "{{ __kubeadm_settings_plan.stricter_level.current }}"
    level: "{{ __kubeadm_settings_plan.stricter_level.level }}"
    version: "{{ kubeadm_version }}"
    force: "{{ __kubeadm_forces_all }}"
  delegate_to: "{{ kubeadm_control_plane_host }}"
  run_once: true
  when: __kubeadm_settings_plan.stricter_level | length > 0

# Only the step `server` needs them. Unlike `claim`, it never runs while --limit excludes a control plane node.
- name: Get the encryption keys
  quorum.kube.internal.control_plane_settings:
    step: keys
    new_version: "{{ __kubeadm_settings_plan.new_key if item == __kubeadm_control_plane_hosts[0] else 0 }}"
  loop: "{{ __kubeadm_control_plane_hosts }}"
  delegate_to: "{{ item }}"
  run_once: true
  register: __kubeadm_keys
  no_log: true
  when: "'server' in __kubeadm_settings_plan.steps | map(attribute='step')"

# Unlike throttle, a loop stops at the first node that fails.
- name: Update one control plane node at a time
  quorum.kube.internal.control_plane_settings:
    step: "{{ item.step }}"
    settings: "{{ item.settings or omit }}"
    node_name: "{{ hostvars[item.host].__kubeadm_server.state.node_name }}"
    requested: "{{ __kubeadm_requested }}"
    encryption_keys: "{{ __kubeadm_keys.results | map(attribute='encryption_keys', default=[]) | flatten }}"
    verify_ignore: "{{ kubeadm_verify_ignore }}"
    api_servers: "{{ kubeadm_control_plane }}"
  loop: "{{ __kubeadm_settings_plan.steps }}"
  loop_control:
    label: "{{ item.description }}"
    break_when: __kubeadm_update is failed or __kubeadm_update is unreachable
  delegate_to: "{{ item.host }}"
  run_once: true
  register: __kubeadm_update
