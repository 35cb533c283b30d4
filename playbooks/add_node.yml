---
# Adds worker nodes to a running cluster: -e kube_add_node=node-3. See docs/nodes.md.
# It runs the parts of site that a worker needs, on the new hosts only. To resume an interrupted run, repeat it.
- name: Check the settings of Ansible
  ansible.builtin.import_playbook: plays/ansible_settings.yml

- name: Plan the addition
  hosts: "{{ groups | quorum.kube.cluster_hosts }}"
  gather_facts: false
  any_errors_fatal: true
  tags: always
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Check and show the plan
      quorum.kube.internal.plan:
        operation: add_node
      run_once: true
      register: __addition

    - name: Create the group of the new hosts
      ansible.builtin.add_host:
        name: "{{ item }}"
        groups: __added
      loop: "{{ __addition.hosts }}"
      changed_when: false

# The checks of clocks, ports and the pod network need a second host.
- name: Check the inventory, the new hosts and the control plane
  ansible.builtin.import_playbook: plays/preflight.yml
  vars:
    __scope: "{{ groups.get('__added', []) + groups.get('kube_control_plane', []) }}"

- name: Download the release archives
  ansible.builtin.import_playbook: plays/download.yml
  vars: &new_hosts
    __scope: "{{ groups.get('__added', []) }}"

- name: Begin the run
  ansible.builtin.import_playbook: plays/begin.yml
  vars: {__playbook: add_node, __probed: true, __scope: "{{ groups.get('__added', []) }}"}

- name: Include the control plane in the run
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_control_plane']) }}"
  gather_facts: false
  become: true
  tags: always
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Get the state of the run from a new host
      ansible.builtin.set_fact:
        __run: "{{ groups.__added | map('extract', hostvars) | selectattr('__run', 'defined') | map(attribute='__run') | first }}"
      run_once: true

    - name: Stop unless the only node gets its taint
      ansible.builtin.meta: end_play
      when: __addition.tainted | length == 0

    - name: Load the topology
      ansible.builtin.import_tasks: tasks/topology.yml

    - name: Check the pods of the only node before it gets its taint
      ansible.builtin.include_tasks: tasks/nodes_plan.yml
      vars:
        __playbook: taint

- name: Check the cluster before the first change
  ansible.builtin.import_playbook: plays/baseline.yml
  vars:
    __scope: &checked_hosts "{{ groups.get('__added', []) + groups.get('kube_control_plane', []) }}"

- name: Set up the offline bundle
  ansible.builtin.import_playbook: plays/offline_bundle.yml
  vars: *new_hosts

- name: Open the ports of the cluster
  ansible.builtin.import_playbook: plays/firewall.yml
  vars: *new_hosts

- name: Set up /etc/hosts
  ansible.builtin.import_playbook: plays/hosts.yml
  vars: *new_hosts

- name: Configure needrestart
  ansible.builtin.import_playbook: plays/needrestart.yml
  vars: *new_hosts

- name: Set up access to the external load balancer
  ansible.builtin.import_playbook: plays/external_lb.yml
  vars: *new_hosts

- name: Set up the container runtime
  ansible.builtin.import_playbook: plays/container_runtime.yml
  vars: *new_hosts

- name: Update the add-ons that must know a new node before it joins
  ansible.builtin.import_playbook: plays/addons.yml
  vars:
    <<: *new_hosts
    __only_addons: "{{ __addition.addons }}"

- name: Join the cluster
  ansible.builtin.import_playbook: plays/kubeadm.yml
  vars: *new_hosts

- name: Update the other hosts
  ansible.builtin.import_playbook: plays/other_hosts.yml

# A local haproxy needs the cluster CA to verify the API servers, and a node has it only after it has joined.
- name: Enable certificate verification on the local proxies of an external load balancer
  ansible.builtin.import_playbook: plays/external_lb.yml
  vars: *new_hosts

# If the cluster has had only one node, the play includes it: that node now gets the control plane taint by default.
- name: Set up node labels, annotations and taints
  ansible.builtin.import_playbook: plays/node_labels.yml
  vars:
    __scope: >-
      {{ none if (groups.get('kube_control_plane', []) + groups.get('kube_node', [])) | difference(groups.get('__added', [])) | length == 1
         else groups.get('__added', []) }}

- name: Set up the backups of the volumes
  ansible.builtin.import_playbook: plays/backup_repository.yml
  vars:
    <<: *new_hosts
    __skipped: "{{ [] if backup_repository_volumes else ['backup_repository'] }}"

- name: Set up the metrics of the hosts
  ansible.builtin.import_playbook: plays/host_metrics.yml
  vars: *new_hosts

# The control plane sees whether the new nodes are ready, and tests its logins to them.
- name: Verify the result, and end the run
  ansible.builtin.import_playbook: plays/verify.yml
  vars: {__scope: *checked_hosts, __shows_status: true}
