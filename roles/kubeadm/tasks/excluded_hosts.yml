---
# A new node joins all others, and its pods answer only those that have a route to them.
- name: Route to the pods on the hosts that this run leaves out
  ansible.builtin.include_tasks:
    file: routes.yml
    apply:
      delegate_to: "{{ __kubeadm_other.name }}"
      ignore_unreachable: true
      tags: [kubeadm, kubeadm_network]
  loop: "{{ __kubeadm_left_out if kubeadm_update_excluded_hosts | bool else [] }}"
  loop_control:
    loop_var: __kubeadm_other
    label: "{{ __kubeadm_other.name }}"
  vars:
    kubeadm_node_name: "{{ __kubeadm_other.node_name }}"

- name: Name the hosts that this run leaves out
  ansible.builtin.debug:
    msg:
      - "The routes of {{ __kubeadm_left_out | map(attribute='name') | join(', ') }} were not looked at, because the run is limited to other hosts."
      - "They do not reach the pods of new nodes yet. Have them updated with: ansible-playbook quorum.kube.kubeadm --tags kubeadm_network"
  when: not kubeadm_update_excluded_hosts | bool
