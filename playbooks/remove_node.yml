---
# Removes running or dead hosts from the cluster: -e kube_remove_node=node-1. See docs/nodes.md.
# To resume an interrupted run, repeat it.
- name: Begin the run
  ansible.builtin.import_playbook: plays/begin.yml
  vars: {__playbook: remove_node}

- name: Plan the removal
  hosts: "{{ groups | quorum.kube.cluster_hosts }}"
  gather_facts: false
  become: true
  tags: always
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Load the topology
      ansible.builtin.import_tasks: tasks/topology.yml

    - name: Check the cluster
      ansible.builtin.import_tasks: tasks/nodes_plan.yml
      vars:
        __playbook: remove_node

    - name: Check the API endpoint
      ansible.builtin.import_tasks: tasks/same_endpoint.yml

    - name: Create the groups of the plan
      ansible.builtin.add_host:
        name: "{{ item.0 }}"
        groups: "{{ item.1 }}"
      loop: >-
        {{ [[__plan.coordinator, '__coordinator']] + __plan.hosts | product(['__removed'])
           + __plan.reset_hosts | product(['__reset']) }}
      changed_when: false

    # From here on, the filters cluster_hosts and topology leave out the group __removed.
    - name: Load the topology without the removed hosts
      ansible.builtin.set_fact:
        __topology: >-
          {{ hostvars | quorum.kube.topology(groups, ['external_lb', 'haproxy', 'hosts', 'keepalived', 'ssh_trust']) }}
      run_once: true

- name: Check the cluster before the first change
  ansible.builtin.import_playbook: plays/baseline.yml

# Dead nodes go first, because their pods use up the disruption budgets.
- name: Move the pods of dead nodes
  hosts: "{{ '!all' if ansible_check_mode else groups.get('__coordinator', []) + groups.get('__reset', []) or '!all' }}"
  gather_facts: false
  become: true
  tags: always
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Move the pods and volumes of dead nodes
      quorum.kube.internal.node_drain:
        name: "{{ item }}"
        state: out_of_service
      loop: "{{ __plan.dead_nodes }}"
      when: inventory_hostname == __plan.coordinator

    # Ansible would go on without a host that has failed.
    - name: Check the hosts
      ansible.builtin.import_tasks: tasks/next_batch.yml

- name: Run the hooks that an earlier run has left
  ansible.builtin.import_playbook: plays/due_hooks.yml
  tags: always

- name: Drain the running nodes
  hosts: "{{ '!all' if ansible_check_mode else groups.get('__reset', '!all') }}"
  gather_facts: false
  become: true
  serial: 1
  tags: always
  vars:
    ansible_ssh_transfer_method: piped
    __node_name: "{{ kube_node_name | default(inventory_hostname, true) }}"  # The topology no longer has the host.
    __api_host: "{{ __plan.coordinator }}"
  tasks:
    - name: Prepare the drain
      ansible.builtin.import_tasks: tasks/before_drain.yml
      vars: {__runs_hook: "{{ __node_name in __plan.drained_nodes }}"}

    - name: Begin the drain
      ansible.builtin.include_tasks: tasks/drain.yml
      when: __node_name in __plan.drained_nodes

    - name: Wait for the evicted workloads
      quorum.kube.internal.node_drain:
        name: "{{ __node_name }}"
        state: recovered
        timeout_seconds: "{{ __topology.drain_timeout_seconds }}"
        force: "{{ __topology.drain_force }}"
      delegate_to: "{{ __api_host }}"
      when: __node_name in __plan.drained_nodes

- name: Move clients and etcd away from the hosts
  hosts: &coordinator "{{ '!all' if ansible_check_mode else groups.get('__coordinator', '!all') }}"
  gather_facts: false
  become: true
  tags: always
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Renew the lock
      ansible.builtin.import_tasks: tasks/lock.yml

    - name: Remove the hosts from the other API servers
      quorum.kube.internal.api_server_update:
        node_name: "{{ __topology.by_name[item].node_name }}"
        api_servers: "{{ __topology.api_servers }}"
        etcd_endpoints: >-
          {{ kubeadm_cluster_configuration.etcd.external.endpoints | default(__topology.etcd_endpoints) }}
        removed_sans: "{{ __plan.removed_sans }}"
      loop: "{{ __plan.staying_api_servers }}"
      loop_control: &stop_at_failure
        break_when: __step is failed or __step is unreachable
      delegate_to: "{{ item }}"
      register: __step

    - name: Move the VIP and the API clients to other hosts
      quorum.kube.internal.node_services:
        state: stopped
      loop: "{{ __plan.reset_hosts }}"
      loop_control: *stop_at_failure
      delegate_to: "{{ item }}"
      register: __step

    - name: Remove the etcd members
      quorum.kube.internal.etcd_member:
        members: "{{ __topology.etcd_members }}"
        member: "{{ item.id }}"
        state: absent
        ca_cert: "{{ __plan.etcd_tls.0 }}"
        client_cert: "{{ __plan.etcd_tls.1 }}"
        client_key: "{{ __plan.etcd_tls.2 }}"
      loop: "{{ __plan.members }}"
      loop_control: *stop_at_failure
      register: __step

- name: Reset the removed hosts
  ansible.builtin.import_playbook: plays/reset.yml
  tags: always
  vars:
    __reset_hosts: "{{ '!all' if ansible_check_mode else groups.get('__reset', '!all') }}"

- name: Delete the nodes
  hosts: *coordinator
  gather_facts: false
  become: true
  tags: always
  vars_files: [vars/kubeadm.yml]
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Delete the Node objects and their pods
      quorum.kube.internal.node_drain:
        name: "{{ item }}"
        state: absent
      loop: "{{ __plan.deleted_nodes }}"

    # The client certificate of a removed host stays valid.
    - name: Remove the hosts from those that get serving certificates
      quorum.kube.internal.kubelet_certificates:
        nodes: "{{ __topology.kubelets }}"

    - name: Get the remaining nodes, and let only them read the pods
      ansible.builtin.include_role:
        name: quorum.kube.kubeadm
        tasks_from: nodes
      vars:
        kubeadm_control_plane_host: "{{ inventory_hostname }}"
        kubeadm_expected_nodes: []
      when: __topology.network != 'none'

- name: Remove the hosts from routes and etcd settings
  hosts: "{{ '!all' if ansible_check_mode else groups | quorum.kube.cluster_hosts }}"
  gather_facts: false
  become: true
  tags: always
  vars_files: [vars/etcd.yml, vars/kubeadm.yml]
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Update the routes to the pods
      ansible.builtin.include_role:
        name: quorum.kube.kubeadm
        tasks_from: network/routes
      vars:
        kubeadm_nodes: "{{ hostvars[__plan.coordinator].kubeadm_node_list.nodes }}"
      when: __topology.network != 'none' and inventory_hostname in __plan.staying_nodes

    - name: Update the member lists of etcd
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: remove/member_lists
      when: inventory_hostname in __plan.staying_members | intersect(etcd_members | map(attribute='name'))

- name: Remove the hosts from the load balancers
  ansible.builtin.import_playbook: plays/load_balancer.yml
  when: not ansible_check_mode

- name: Remove the hosts from /etc/hosts
  ansible.builtin.import_playbook: plays/hosts.yml
  when: not ansible_check_mode

- name: Remove the hosts from the SSH trust
  ansible.builtin.import_playbook: plays/ssh_trust.yml
  when: not ansible_check_mode

- name: Remove the hosts from the firewalls
  ansible.builtin.import_playbook: plays/firewall.yml
  when: not ansible_check_mode

- name: Complete the removal
  hosts: *coordinator
  gather_facts: false
  tags: always
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Show the next step
      quorum.kube.internal.result:
        next_step: >-
          Delete {{ __plan.hosts | join(', ') }} from the inventory. quorum.kube.site joins every host that it lists.
      when: __plan.hosts | length > 0

- name: Verify the result, and end the run
  ansible.builtin.import_playbook: plays/verify.yml
