---
# Installs containerd, the CNI plugins, crictl and images. See docs/settings.md.
# New hosts and NotReady workers are set up in parallel, and one that fails does not stop the others.
# Nodes of a running cluster change in the second play, which stops at the first failure.
- name: Set up the data directory
  ansible.builtin.import_playbook: data_dir.yml

- name: Set up the container runtime
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_control_plane', 'kube_node'], only=__scope | default(none)) }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  vars_files: [../vars/container_runtime.yml, ../vars/offline_bundle.yml]
  vars:
    ansible_ssh_transfer_method: piped
  pre_tasks:
    - name: Load the topology
      ansible.builtin.import_tasks: ../tasks/topology.yml
      vars:
        __roles: [container_runtime]

  tasks:
    - name: Skip the hosts without work
      ansible.builtin.meta: end_host
      when: "'container_runtime' in __skipped | default([]) + __topology.by_name[inventory_hostname].unmanaged"
      tags: always

    - name: Copy and verify the images and packages
      ansible.builtin.import_tasks: ../tasks/offline_bundle.yml

    - name: Set up containerd
      ansible.builtin.include_role:
        name: quorum.kube.container_runtime
        apply:
          tags: container_runtime
      vars:
        container_runtime_defer_changes: true
        __container_runtime_unready_node: >-
          {{ __topology.by_name[inventory_hostname].node_name if inventory_hostname in __before.unready_workers | default([]) else '' }}
      when: __topology.bootstrap == 'kubeadm'
      tags: always

    - name: Get the nodes on which containerd changes
      ansible.builtin.group_by:
        key: __runtime_pending
      changed_when: false
      when: container_runtime_pending | default(false)
      tags: always

- name: Run the hooks that an earlier run has left
  ansible.builtin.import_playbook: due_hooks.yml
  vars: {__skips_hooks: "{{ '__runtime_pending' not in groups }}"}
  tags: container_runtime

- name: Update the container runtime of running nodes
  hosts: "{{ __pending or '!all' }}"
  gather_facts: false
  become: true
  max_fail_percentage: 0
  serial: "{{ __pending | quorum.kube.internal.batch_sizes(hostvars | default({})) }}"
  vars:
    ansible_ssh_transfer_method: piped
    __pending: "{{ groups | quorum.kube.cluster_hosts | select('in', groups.get('__runtime_pending', [])) }}"
    __node_name: "{{ __topology.by_name[inventory_hostname].node_name }}"
    __control_plane: "{{ __topology.control_plane | reject('in', query('quorum.kube.internal.limit', 'negated')) }}"
    __reached: "{{ __control_plane | map('extract', hostvars) | selectattr('__preflight_probe.interfaces', 'defined') }}"
    __api_host: "{{ (__reached | map(attribute='inventory_hostname') + __control_plane) | first }}"
  vars_files: [../vars/container_runtime.yml]
  tasks:
    - name: Check the earlier batches
      ansible.builtin.import_tasks: ../tasks/next_batch.yml

    - name: Renew the lock
      ansible.builtin.import_tasks: ../tasks/lock.yml

    - name: Prepare the drain
      ansible.builtin.import_tasks: ../tasks/before_drain.yml
      tags: container_runtime

    - name: Update the node
      tags: container_runtime
      block:
        - name: Begin the drain
          ansible.builtin.include_tasks: ../tasks/drain.yml
          when: container_runtime_drain
          register: __drain

        - name: Update containerd
          ansible.builtin.include_role:
            name: quorum.kube.container_runtime
            apply:
              tags: container_runtime
          tags: always

      # Also after a rollback, and after the drain of an interrupted run.
      always:
        - name: Uncordon the node
          ansible.builtin.import_tasks: ../tasks/uncordon.yml
          vars: {__was_drained: "{{ __drain is not skipped or container_runtime_resumed }}"}

    - name: Run the hook after the uncordon
      ansible.builtin.include_tasks: ../tasks/hook.yml
      vars: {__hook: after_uncordon}
      when: __topology.hooks | length > 0
      tags: container_runtime
