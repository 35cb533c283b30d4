---
# Gives etcd another authority: everybody trusts both, then certificates come from the new one, then everybody trusts that one alone.
# Members restart twice, one at a time, and API servers once. A run that was killed is run again and goes on where it was.
- name: Make the next authority
  hosts: "{{ groups | quorum.kube.cluster_hosts(['etcd']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars_files: [steps/etcd_values.yml]
  tags: [always, etcd_rotate_ca]
  pre_tasks:
    - name: Read the site
      ansible.builtin.import_tasks: steps/topology.yml
      vars:
        __roles: [etcd]

    - name: Refuse to leave a host with the old authority
      ansible.builtin.assert:
        that: left_out | length == 0
        fail_msg: "{{ left_out | join(', ') }} left out (expected every member and every API server in the run: they would not trust the others)"
        quiet: true
      vars:
        left_out: "{{ (__topology.etcd + __topology.control_plane) | unique | difference(groups | quorum.kube.cluster_hosts(['etcd', 'kube_control_plane'])
                      | intersect(query('ansible.builtin.inventory_hostnames', ansible_limit | default('all')))) }}"

  tasks:
    - name: Trust both authorities from now on
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: rotate_begin

- name: Bring both to every member
  ansible.builtin.import_playbook: etcd.yml

- name: Let the API servers read both
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_control_plane']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  serial: 1
  tags: [always, etcd_rotate_ca]
  tasks:
    - name: Stop the API server
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: stop_api_servers

    - name: Start it
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: start_api_servers

- name: Change who signs
  hosts: "{{ groups | quorum.kube.cluster_hosts(['etcd']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars_files: [steps/etcd_values.yml]
  tags: [always, etcd_rotate_ca]
  tasks:
    - name: Let the next authority sign
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: rotate_switch

- name: Make every certificate anew
  ansible.builtin.import_playbook: etcd.yml

- name: Drop the old authority
  hosts: "{{ groups | quorum.kube.cluster_hosts(['etcd']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars_files: [steps/etcd_values.yml]
  tags: [always, etcd_rotate_ca]
  tasks:
    - name: Trust the new authority alone
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: rotate_end

- name: Take the old one from every member
  ansible.builtin.import_playbook: etcd.yml
