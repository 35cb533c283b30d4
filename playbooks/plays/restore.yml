---
# The part of quorum.kube.restore that changes hosts. It stages the backup, and the roles of site start from that.
- name: Check the inventory and the hosts
  ansible.builtin.import_playbook: preflight.yml

- name: Begin the run
  ansible.builtin.import_playbook: begin.yml
  vars: {__playbook: restore}

- name: Stage the backup
  hosts: "{{ groups | quorum.kube.cluster_hosts(['etcd', 'kube_control_plane']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars_files: [../vars/etcd.yml]
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Restore the etcd CA unless the controller has one
      ansible.builtin.import_tasks: ../tasks/restore_etcd_ca.yml
      vars:
        __etcd_keep_other_ca: true
      when: __restore_file.has_etcd_ca

    - name: Copy the backup to the host
      quorum.kube.internal.backup_file:
        step: upload
        topology: "{{ __topology }}"
        plan: "{{ __restore.plan }}"
        source: "{{ __restore_file.source }}"
      when: inventory_hostname in __restore.plan.upload
      register: __restore_upload
      failed_when: false
      no_log: true

    # no_log hides the error of the previous task.
    - name: Fail if the copy is incomplete
      ansible.builtin.fail:
        msg: "{{ __restore_upload.msg }}"
      when: __restore_upload.msg is defined and __restore_upload is not skipped

- name: Check the hosts with the staged backup
  ansible.builtin.import_playbook: preflight.yml

- name: Download the release archives
  ansible.builtin.import_playbook: download.yml

# Before a kubelet runs, because that tries a missing volume again only after up to two minutes.
- name: Restore the volumes
  ansible.builtin.import_playbook: volume_restore.yml
  vars: {__volumes: "{{ __restore.volumes }}"}

# A restore must end with a working cluster, so the problems that an interrupted one has left are no baseline.
- name: Set up the cluster
  ansible.builtin.import_playbook: site.yml
  vars: {__skips_baseline: true}

- name: Complete the restore
  hosts: "{{ groups | quorum.kube.cluster_hosts(['etcd', 'kube_control_plane']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Fail if a control plane node or an etcd member has left the run
      ansible.builtin.assert:
        that: ansible_play_hosts == ansible_play_hosts_all
        fail_msg: >-
          {{ ansible_play_hosts_all | difference(ansible_play_hosts) | join(', ') }} failed, so the restore is
          incomplete; fix the error above and repeat the run
        quiet: true
      run_once: true

    - name: Wait for the pods
      quorum.kube.internal.cluster_restore:
        step: wait
        lost_claims: "{{ __restore.volumes.lost }}"
      when: inventory_hostname == __topology.control_plane[0]

    - name: Remove the staged backup
      quorum.kube.internal.remove_files:
        files: [/var/lib/quorum.kube/restore]

- name: Set up the backups in the repository
  ansible.builtin.import_playbook: backup_repository.yml

- name: Verify the result, and end the run
  ansible.builtin.import_playbook: verify.yml
  vars:
    __shows_status: true
    __required_effects: "{{ ['all'] if __topology.network != 'none' else ['endpoint', 'new-pod'] }}"
