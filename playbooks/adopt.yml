---
# Takes over an existing kubeadm cluster: saves a backup, installs the timers, and writes the records.
# See docs/guides/existing-cluster.md.
- name: Begin the run
  ansible.builtin.import_playbook: plays/begin.yml
  vars: {__playbook: adopt}

# Without cluster groups, the play runs on any host so that it can report them as missing.
- name: Compare the inventory with the cluster, and back it up
  hosts: "{{ groups | quorum.kube.cluster_hosts or groups.all or 'localhost' }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  tags: always
  vars_files: [vars/etcd.yml]
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Get the state of the host and of its cluster
      quorum.kube.internal.discovery_info:
        cluster: "{{ inventory_hostname in groups.kube_control_plane }}"
      when: groups.kube_control_plane is defined
      register: __discovery
      failed_when: false
      ignore_unreachable: true

    - name: Check and show the plan
      quorum.kube.internal.discovery:
        step: plan
      run_once: true
      register: __adoption
      failed_when: false

    - name: Stop if the plan has errors
      ansible.builtin.include_tasks: tasks/stop.yml
      vars:
        __reason: "{{ __adoption.msg }}"
      when: __adoption.records is not defined

    - name: Stop if all nodes have their records
      ansible.builtin.meta: end_play
      when: __adoption.records | length == 0

    - name: Load the topology
      ansible.builtin.import_tasks: tasks/topology.yml

    - name: Back up the cluster
      when: inventory_hostname in __topology.control_plane
      block:
        - name: Save the backup
          ansible.builtin.import_tasks: tasks/backup.yml

        - name: Show the result
          quorum.kube.internal.result:
            text: "{{ __backup_file.msg if __backup_file.complete | default(false) else '' }}"
            failure: "{{ '' if __backup_file.complete | default(false) else __backup_file.msg }}"
          when: __backup_file is not skipped
          failed_when: not __backup_file.complete | default(false)
      rescue:
        - name: Save why the backup has failed
          ansible.builtin.set_fact:
            __backup_error: "{{ ansible_failed_result.msg | default('see the error above') }}"

    # A host that is lost during the backup reaches no rescue, so only the file counts.
    - name: Stop without a backup
      ansible.builtin.include_tasks: tasks/stop.yml
      vars:
        __servers: "{{ __topology.control_plane | map('extract', hostvars) }}"
        __errors: "{{ __servers | selectattr('__backup_error', 'defined') | map(attribute='__backup_error') }}"
        __reason: "No node is adopted, because there is no backup: {{ __errors | first | default('a control plane node is unreachable') }}"
      when: __errors | length > 0 or not (ansible_check_mode or __servers | map(attribute='__backup_file.complete', default=false) is any)

# This starts test pods, so it follows the backup.
- name: Check the cluster before the first change
  ansible.builtin.import_playbook: plays/baseline.yml
  vars: {__skips_baseline: "{{ __adoption.records | length == 0 }}"}

- name: Adopt the cluster
  hosts: "{{ groups | quorum.kube.cluster_hosts or '!all' }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  tags: always
  vars_files: [vars/etcd.yml, vars/kubeadm.yml]
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Stop in check mode, or if all nodes have their records
      ansible.builtin.meta: end_play
      when: ansible_check_mode or __adoption.records | length == 0

    - name: Renew the lock
      ansible.builtin.include_tasks: tasks/lock.yml
      run_once: true

    - name: Record the cluster
      ansible.builtin.import_tasks: tasks/record.yml

    # Before the record of the adoption, so that a repeated run completes this.
    - name: Set up the control plane nodes
      when: inventory_hostname in __topology.control_plane
      block:
        - name: Install the certificate timer, and save the admin kubeconfig
          ansible.builtin.include_role:
            name: quorum.kube.kubeadm
            tasks_from: "{{ item }}"
          loop: [certificate_timer, kubeconfig]
          vars:
            kubeadm_control_plane_host: "{{ inventory_hostname }}"

        - name: Install the timer for etcd snapshots
          ansible.builtin.include_role:
            name: quorum.kube.etcd
            tasks_from: backup/save
          vars:
            etcd_backup_now: false

    - name: Write the record of the adoption
      quorum.kube.internal.config_files:
        files:
          - path: /var/lib/quorum.kube/kubeadm.json
            content: "{{ __adoption.records[inventory_hostname] | to_json }}"
      when: inventory_hostname in __adoption.records

    - name: Stop if a node has no record
      ansible.builtin.include_tasks: tasks/stop.yml
      vars:
        __reason: >-
          The adoption is incomplete on {{ ansible_play_hosts_all | reject('in', ansible_play_hosts) | join(', ') }}.
          Fix the error above, and repeat quorum.kube.adopt.
      when: ansible_play_hosts | length < ansible_play_hosts_all | length

    - name: Show what to run next
      quorum.kube.internal.result:
        next_step: "The cluster {{ __topology.cluster_name }} is adopted. {{ __adoption.next_step }}"
      run_once: true

- name: Verify the result, and end the run
  ansible.builtin.import_playbook: plays/verify.yml
