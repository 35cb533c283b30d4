---
# The group also has the hosts that remove_node has just reset.
- name: Unlock the cluster on each control plane node
  quorum.kube.internal.cluster_lock:
    holder: "{{ __run.holder }}"
    state: absent
  loop: "{{ [] if ansible_check_mode else groups.get('kube_control_plane', []) | sort(reverse=true) }}"
  delegate_to: "{{ item }}"
  become: true
  when: inventory_hostname == ansible_play_batch[0]
  any_errors_fatal: false
  failed_when: false
  ignore_unreachable: true
  tags: always
