---
# Updates OS packages and containerd, and reboots the drained hosts. See docs/maintenance.md.
- name: Begin the run
  ansible.builtin.import_playbook: plays/begin.yml
  vars: {__playbook: maintenance}

- name: Plan the maintenance
  hosts: "{{ groups | quorum.kube.cluster_hosts }}"
  gather_facts: false
  become: true
  tags: always
  vars_files: [vars/container_runtime.yml]
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Load the topology
      ansible.builtin.import_tasks: tasks/topology.yml
      vars:
        __roles: [container_runtime]

    - name: Check whether containerd changes
      ansible.builtin.include_role:
        name: quorum.kube.container_runtime
        tasks_from: check
      when:
        - __topology.bootstrap == 'kubeadm' and inventory_hostname in __topology.control_plane + __topology.nodes
        - &manages_containerd "'container_runtime' not in __topology.by_name[inventory_hostname].unmanaged"

    - name: Get the pending updates
      quorum.kube.internal.os_updates:
        state: "{{ 'listed' if __topology.maintenance_packages else 'ignored' }}"
        held: &containerd_package "{{ [container_runtime_state.package | default('')] | select }}"
        unmanaged: &unmanaged "{{ __topology.by_name[inventory_hostname].unmanaged }}"
      register: __updates

    - name: Check the cluster
      ansible.builtin.import_tasks: tasks/nodes_plan.yml
      vars:
        __playbook: maintenance

    - name: Save the order of the hosts
      ansible.builtin.add_host:
        name: "{{ item }}"
        groups: __maintenance
      loop: "{{ [] if ansible_check_mode else __plan.hosts }}"
      changed_when: false

- name: Check the cluster before the first change
  ansible.builtin.import_playbook: plays/baseline.yml
  vars: {__skips_baseline: "{{ '__maintenance' not in groups }}"}

# The nodes that are still cordoned get their whole turn again, below.
- name: Run the hooks that an earlier run has left
  ansible.builtin.import_playbook: plays/due_hooks.yml
  vars: {__resumed: "{{ __plan.resumed }}"}
  tags: always

# If a host fails or becomes unreachable, the others of its batch finish, and the run ends.
- name: Maintain the hosts
  hosts: "{{ groups.get('__maintenance', '!all') }}"
  gather_facts: false
  become: true
  serial: "{{ groups.get('__maintenance', []) | quorum.kube.internal.batch_sizes(hostvars | default({})) }}"
  tags: always
  vars_files: [vars/container_runtime.yml]
  vars:
    ansible_ssh_transfer_method: piped
    __node_name: "{{ __topology.by_name[inventory_hostname].node_name }}"
    __api_host: "{{ __plan.coordinator }}"
  tasks:
    - name: Renew the lock
      ansible.builtin.import_tasks: tasks/lock.yml

    - name: Start what an interrupted run has stopped
      quorum.kube.internal.node_services: &started
        state: started
        node_name: "{{ __node_name }}"
        service_subnet: "{{ __topology.service_subnet }}"
      # A change of containerd may be the repair that the node needs.
      when: inventory_hostname in __plan.resumed and not container_runtime_pending | default(false)

    # A cordoned node is past the hook before_drain, which may wait for the pods that it has lost.
    - name: Prepare the drain
      ansible.builtin.import_tasks: tasks/before_drain.yml
      vars: {__runs_hook: "{{ inventory_hostname in __plan.nodes and inventory_hostname not in __plan.resumed }}"}

    - name: Begin the drain
      ansible.builtin.include_tasks: tasks/drain.yml
      when: inventory_hostname in __plan.nodes

    - name: Install the package updates
      quorum.kube.internal.os_updates:
        state: "{{ 'installed' if __topology.maintenance_packages else 'ignored' }}"
        held: *containerd_package
        unmanaged: *unmanaged
      register: __updates

    - name: Update containerd
      ansible.builtin.include_role:
        name: quorum.kube.container_runtime
      when:
        - inventory_hostname in __plan.nodes
        - *manages_containerd
        - container_runtime_pending | default(false) or __topology.source == 'packages'

    # Outside the block, because the first host of the batch renews it for all.
    - name: Renew the lock
      ansible.builtin.import_tasks: tasks/lock.yml

    - name: Restart the host if required
      when: >-
        __topology.maintenance_reboot == 'always'
        or __topology.maintenance_reboot == 'if_required' and __updates.reboot_required
      block:
        - name: Verify that the control plane is still healthy
          quorum.kube.internal.membership_info: &healthy
            api_servers: "{{ __topology.api_servers }}"
            etcd_members: "{{ __topology.etcd_members }}"
            wait: true
          delegate_to: "{{ __plan.coordinator }}"
          when: inventory_hostname in __plan.critical

        - name: Move the VIP and the API clients to other hosts
          quorum.kube.internal.node_services:
            state: stopped
          when: inventory_hostname in __topology.control_plane and __topology.control_plane | length > 1

        - name: Restart the host
          ansible.builtin.reboot:
            # The default, `shutdown -r 0`, fails on hosts without systemd-logind.
            reboot_command: systemctl reboot --message=quorum.kube.maintenance
            reboot_timeout: "{{ (1800 * kube_timeout_factor | default(1) | float) | int }}"
            # A system container keeps the boot ID of its machine, but its first process gets a new start time.
            boot_time_command: cut -d " " -f 22 /proc/sys/kernel/random/boot_id /proc/1/stat

        # The boot has deleted this host's copy, which can be the only one.
        - name: Renew the lock
          ansible.builtin.import_tasks: tasks/lock.yml
          when: inventory_hostname in __topology.control_plane

    - name: Wait for the services of the host
      quorum.kube.internal.node_services: *started

    - name: Wait for a healthy control plane
      quorum.kube.internal.membership_info: *healthy
      delegate_to: "{{ __plan.coordinator }}"
      when: inventory_hostname in __plan.critical

    - name: Uncordon the node
      ansible.builtin.import_tasks: tasks/uncordon.yml
      when: inventory_hostname in __plan.nodes

    - name: Run the hook after the uncordon
      ansible.builtin.include_tasks: tasks/hook.yml
      vars: {__hook: after_uncordon}
      when: __topology.hooks | length > 0 and inventory_hostname in __plan.nodes

    - name: Check the node
      ansible.builtin.import_tasks: tasks/effects.yml

    - name: Check the batch
      ansible.builtin.import_tasks: tasks/next_batch.yml

- name: Verify the result, and end the run
  ansible.builtin.import_playbook: plays/verify.yml
