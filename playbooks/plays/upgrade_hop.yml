---
# Upgrades the cluster to the version at __index of the path, if the path is that long.
- name: Upgrade the control plane
  hosts: "{{ __hop.control_plane | default([]) or '!all' }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  max_fail_percentage: 0
  vars: &hop
    ansible_ssh_transfer_method: piped
    __hop: "{{ hostvars[groups.kube_control_plane[0]].__upgrade_hops[__index] | default({}) }}"
  vars_files: [../vars/upgrade.yml]
  module_defaults:
    quorum.kube.internal.kubeadm_upgrade: "{{ __upgrade_options }}"
  tasks:
    - name: Run the preflight checks of kubeadm
      quorum.kube.internal.kubeadm_upgrade:
        step: preflight
      run_once: true
      when: __hop.preflight

    - name: Upgrade one node at a time
      ansible.builtin.include_tasks: ../tasks/upgrade_node.yml
      loop: "{{ __hop.turns }}"
      loop_control:
        loop_var: __turn

    - name: Upgrade kube-proxy and CoreDNS
      quorum.kube.internal.kubeadm_upgrade:
        step: addons
      run_once: true

    - name: Configure kube-proxy and start the rollout of CoreDNS
      quorum.kube.internal.kubeadm_objects:
        unmanaged: "{{ __topology.unmanaged }}"
      run_once: true

- name: Upgrade the worker nodes
  hosts: "{{ __hop.workers | default([]) or '!all' }}"
  serial: "{{ __hop.workers | default([]) | quorum.kube.internal.batch_sizes(hostvars | default({})) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  max_fail_percentage: 0
  vars: *hop
  vars_files: [../vars/upgrade.yml]
  module_defaults:
    quorum.kube.internal.kubeadm_upgrade: "{{ __upgrade_options }}"
  tasks:
    - name: Check the earlier batches
      ansible.builtin.import_tasks: ../tasks/next_batch.yml

    - name: Upgrade the nodes of this batch
      ansible.builtin.include_tasks: ../tasks/upgrade_node.yml
      vars:
        __turn: {step: kubelet, host: "{{ inventory_hostname }}", drains: true}
