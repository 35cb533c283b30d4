---
# After a run with --limit, the other hosts learn about new nodes: their names, their SSH keys and the routes to their
# pods. The playbook kubeadm alone updates only the routes. See docs/nodes.md.
# A loop of delegates would take one host at a time, so this play lifts the limit, and the next one restores it.
- name: Update the hosts that --limit excludes
  hosts: >-
    {{ groups | quorum.kube.cluster_hosts | quorum.kube.internal.with_limit(hostvars | default({}), 'all') or '!all'
       if ansible_limit is defined else '!all' }}
  gather_facts: false
  become: true
  any_errors_fatal: false
  vars_files: [../vars/hosts.yml, ../vars/kubeadm.yml, ../vars/ssh_trust.yml]
  vars:
    __is_excluded: "{{ __run is not defined }}"
    __excludes_hosts: "{{ __included_names | length < ansible_play_hosts | length }}"
  tasks:
    - name: Find the hosts to update
      tags: always
      block:
        - name: Stop if the tags select nothing of this play
          ansible.builtin.meta: end_play
          when: ansible_run_tags | intersect(['all', 'hosts', 'hosts_file', 'kubeadm', 'kubeadm_network', 'ssh_trust']) == []

        - name: Get the hosts of the run
          ansible.builtin.set_fact:
            __included_names: >-
              {{ ansible_play_hosts | map('extract', hostvars) | selectattr('__run', 'defined')
                 | map(attribute='inventory_hostname') }}
          run_once: true

        - name: Get what the run has found
          ansible.builtin.set_fact:
            __topology: "{{ __included | map(attribute='__topology', default={}) | select | first | default(omit) }}"
            __nodes: "{{ __list }}"
            __pod_subnets: "{{ __list | items2dict('name', 'pod_cidr') }}"
          vars:
            __included: "{{ __included_names | map('extract', hostvars) }}"
            __list: "{{ __included | map(attribute='kubeadm_node_list.nodes', default=[]) | select | first | default([]) }}"
          run_once: true

        - name: Warn that the other hosts stay unchanged
          ansible.builtin.debug:
            msg: >-
              The hosts outside --limit cannot reach the pods of new nodes until you run:
              ansible-playbook quorum.kube.site
          run_once: true
          when: __excludes_hosts and not __topology.update_excluded_hosts | default(true)

        - name: Stop if the other hosts must stay unchanged
          ansible.builtin.meta: end_play
          when: not (__excludes_hosts and __topology.update_excluded_hosts | default(false))

        - name: Get the cluster of the host
          quorum.kube.internal.cluster_identity:
          register: __identity
          failed_when: false
          ignore_unreachable: true

        - name: Check that the hosts belong to this cluster
          quorum.kube.internal.run_plan:
            playbook: hosts
            on_error: warn
          run_once: true
          any_errors_fatal: true
          register: __others

        - name: Warn about hosts that do not respond
          ansible.builtin.debug:
            msg: >-
              {{ __others.unchecked | join(', ') }} did not respond, and cannot reach the pods of new nodes until you run
              ansible-playbook quorum.kube.site
          run_once: true
          when: __others.unchecked | length > 0

        # They have not authorized the control plane, which would count that as its own failure.
        - name: Delete the SSH identities of the hosts that have failed
          ansible.builtin.set_fact:
            ssh_trust_key_state: {}
          loop: "{{ ansible_play_hosts_all | difference(ansible_play_hosts) }}"
          delegate_to: "{{ item }}"
          delegate_facts: true
          run_once: true

        - name: Skip the hosts that are down, blank or of another cluster
          ansible.builtin.meta: end_host
          when: __is_excluded and (not __identity.identity.name | default('') or inventory_hostname in __others.rejected)

    - name: Write the hosts file
      ansible.builtin.import_role:
        name: quorum.kube.hosts
        rolespec_validate: false  # The topology has validated the variables.
      when: __is_excluded and __nested is defined

    - name: Configure the routes
      ansible.builtin.import_role:
        name: quorum.kube.kubeadm
        tasks_from: network/routes
      vars:
        kubeadm_nodes: "{{ __nodes }}"
      when: __is_excluded and kubeadm_network != 'none' and kubeadm_node_name in __pod_subnets

    # With the default mesh, only the control plane logs in. A rotation of the keys stays within the limit.
    - name: Skip the hosts that need no new SSH keys
      ansible.builtin.meta: end_host
      when: >-
        __nested is not defined or ssh_trust_rotate | default(false) | bool
        or __is_excluded and ssh_trust_mesh | default('from_control_plane') == 'from_control_plane'
        and (__included_names + [inventory_hostname]) | intersect(__topology.control_plane) | length == 0
      tags: always

    - name: Exchange the SSH keys
      ansible.builtin.import_role:
        name: quorum.kube.ssh_trust
        rolespec_validate: false

- name: Restore --limit
  hosts: "{{ ['!all'] | quorum.kube.internal.with_limit(hostvars | default({}), ansible_limit | default('all')) }}"
  gather_facts: false
