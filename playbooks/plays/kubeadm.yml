---
# With kube_bootstrap: kubeadm, the first control plane node initializes the cluster. The others join one at a time,
# the worker nodes in parallel. An unreachable host does not stop the rest, and you can repeat an interrupted run.
- name: Set up the Kubernetes cluster
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_control_plane', 'kube_node'], only=__scope | default(none)) }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  vars_files: [../vars/kubeadm.yml]
  vars:
    ansible_ssh_transfer_method: piped
  pre_tasks:
    - name: Load the topology
      ansible.builtin.import_tasks: ../tasks/topology.yml
      vars:
        __roles: [kubeadm]

    - name: Skip the hosts without work
      ansible.builtin.meta: end_host
      when: "['certificate_timer', 'kubeadm'] is subset(__skipped | default([]))"
      tags: always

    - name: Set up only the certificate timer
      ansible.builtin.include_role:
        name: quorum.kube.kubeadm
        tasks_from: certificate_timer
        rolespec_validate: false  # The topology has validated the variables.
      when: "'kubeadm' in __skipped | default([])"
      tags: [kubeadm, kubeadm_configure, kubeadm_run]

    - name: Skip the hosts without other work
      ansible.builtin.meta: end_host
      when: "'kubeadm' in __skipped | default([])"
      tags: always

    - name: Renew the lock
      ansible.builtin.include_tasks: ../tasks/lock.yml
      run_once: true
      tags: always

    - name: Check the API endpoint
      ansible.builtin.import_tasks: ../tasks/same_endpoint.yml

  tasks:
    - name: Set up the node
      ansible.builtin.include_role:
        name: quorum.kube.kubeadm
        apply:
          tags: kubeadm
      when: __topology.bootstrap == 'kubeadm'
      tags: always

    - name: Warn about hosts with an incomplete init or join
      ansible.builtin.debug:
        msg: "{{ __incomplete | join(', ') }} failed during kubeadm init or join; repeat the run to repair this"
      vars:
        __failed: "{{ ansible_play_hosts_all | difference(ansible_play_hosts) | map('extract', hostvars) }}"
        __incomplete: >-
          {{ __failed | selectattr('kubeadm_state.next_step', 'defined')
             | selectattr('kubeadm_state.next_step', 'in', ['init', 'join']) | map(attribute='inventory_hostname') }}
      run_once: true
      when: __incomplete | length > 0
      tags: [kubeadm, kubeadm_join]

    - name: Warn about excluded nodes
      ansible.builtin.debug:
        msg: >-
          {{ __excluded | join(', ') }} got no routes to the pods of the new nodes, because of --limit.
          Run: ansible-playbook quorum.kube.site. Next time, quorum.kube.add_node updates all hosts.
      vars:
        __excluded: "{{ __topology.kubelets | map(attribute='name') | intersect(query('quorum.kube.internal.limit', 'excluded')) | sort }}"
        __results: "{{ ansible_play_hosts | map('extract', hostvars) | map(attribute='kubeadm_result', default={}) }}"
      run_once: true
      when: __topology.network != 'none' and __excluded | length > 0 and __results | select('changed') | length > 0
      tags: kubeadm

    - name: Get the nodes on which the kubelet changes
      ansible.builtin.group_by:
        key: __kubelet_pending
      changed_when: false
      when: kubeadm_kubelet.pending | default('') == 'rolling' and not ansible_check_mode
      tags: always

# An invalid setting of the control plane must stop the run before a kubelet restarts.
- name: Check the settings of the control plane first
  hosts: >-
    {{ groups | quorum.kube.cluster_hosts(['kube_control_plane'], only=__scope | default(none)) or '!all'
       if groups.get('__kubelet_pending') else '!all' }}
  gather_facts: false
  become: true
  any_errors_fatal: false
  vars_files: [../vars/kubeadm.yml]
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Stop if the role has failed on the control plane
      ansible.builtin.import_tasks: ../tasks/topology.yml

    - name: Validate the settings
      ansible.builtin.import_role:
        name: quorum.kube.kubeadm
        tasks_from: settings/inspect
        rolespec_validate: false
      tags: [kubeadm, kubeadm_configure]

- name: Run the hooks that an earlier run has left
  ansible.builtin.import_playbook: due_hooks.yml
  vars: {__skips_hooks: "{{ __scope is defined }}"}
  tags: [kubeadm, kubeadm_configure, kubeadm_run]

- name: Update the kubelets of running nodes
  hosts: "{{ __pending or '!all' }}"
  gather_facts: false
  become: true
  max_fail_percentage: 0
  serial: "{{ __pending | quorum.kube.internal.batch_sizes(hostvars | default({})) }}"
  vars:
    ansible_ssh_transfer_method: piped
    __pending: "{{ groups | quorum.kube.cluster_hosts | select('in', groups.get('__kubelet_pending', [])) }}"
    __node_name: "{{ kubeadm_node_name }}"
    __api_host: "{{ kubeadm_control_plane_host or __topology.control_plane[0] }}"
  vars_files: [../vars/kubeadm.yml]
  tasks:
    # Ansible goes on after a play in which some hosts had failed earlier.
    - name: Stop if the control plane has stopped
      ansible.builtin.fail:
        msg: "{{ __stops[0].msg }}"
      vars:
        __stops: "{{ __topology.control_plane | map('extract', hostvars) | map(attribute='__stopped', default={}) | select('failed') }}"
      run_once: true
      when: __stops | length > 0
      tags: always

    - name: Check the earlier batches
      ansible.builtin.import_tasks: ../tasks/next_batch.yml

    - name: Renew the lock
      ansible.builtin.import_tasks: ../tasks/lock.yml

    - name: Prepare the drain
      ansible.builtin.import_tasks: ../tasks/before_drain.yml
      tags: [kubeadm, kubeadm_configure, kubeadm_run]

    - name: Update the kubelet
      ansible.builtin.include_role:
        name: quorum.kube.kubeadm
        tasks_from: kubelet
        rolespec_validate: false
        apply:
          tags: [kubeadm, kubeadm_configure, kubeadm_run]
      vars:
        __hook: before_uncordon
        kubeadm_before_uncordon: "{{ playbook_dir ~ '/../tasks/hook.yml' if __topology.hooks else '' }}"
      tags: always

    - name: Run the hook after the uncordon
      ansible.builtin.include_tasks: ../tasks/hook.yml
      vars: {__hook: after_uncordon}
      when: __topology.hooks | length > 0
      tags: [kubeadm, kubeadm_configure, kubeadm_run]

- name: Configure the running cluster
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_control_plane', 'kube_node'], only=__scope | default(none)) }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  vars_files: [../vars/kubeadm.yml]
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Stop if the role has failed on the control plane
      ansible.builtin.import_tasks: ../tasks/topology.yml

    - name: Renew the lock
      ansible.builtin.include_tasks: ../tasks/lock.yml
      run_once: true
      tags: always

    # In check mode, clean hosts have no API server.
    - name: Skip the hosts without a running cluster
      ansible.builtin.meta: end_host
      when: __topology.bootstrap != 'kubeadm' or kubeadm_state is not defined or kubeadm_control_plane_host | length == 0
      tags: always

    # An include would keep a copy of the variables of each host.
    - name: Configure the running cluster
      ansible.builtin.import_role:
        name: quorum.kube.kubeadm
        tasks_from: cluster
        rolespec_validate: false  # The topology and the entry point main have validated the variables.
      notify: the cluster has changed
      tags: kubeadm

  handlers:
    - name: Save that the run has changed the cluster
      ansible.builtin.import_tasks: ../tasks/changed.yml
