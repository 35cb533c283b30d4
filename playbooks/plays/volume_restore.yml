---
# Carries out the plan __volumes. A failed download ends the run, but a volume that the plan has named as lost does not.
- name: Restore the volumes
  hosts: "{{ '!all' if ansible_check_mode else groups | quorum.kube.cluster_hosts(['kube_control_plane', 'kube_node']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tags: always
  vars_files: [../vars/backup_repository.yml]
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Fail if a host with volumes to restore has left the run
      ansible.builtin.assert:
        that: __volumes.downloads | reject('in', ansible_play_hosts) | length == 0
        fail_msg: >-
          {{ __volumes.downloads | reject('in', ansible_play_hosts) | join(', ') }} failed, so its volumes cannot be
          restored; fix the error above and repeat the run
        quiet: true
      run_once: true

    - name: Restore the volumes of the node
      when: inventory_hostname in __volumes.downloads
      block:
        - name: Install restic
          ansible.builtin.include_role:
            name: quorum.kube.backup_repository
            tasks_from: restic
            rolespec_validate: false
          when: not __node_volumes.has_restic

        - name: Download the volumes
          quorum.kube.internal.volume_restore:
            repository: "{{ backup_repository_volume_repository }}"
            downloads: "{{ __volumes.downloads[inventory_hostname] }}"
            data_dir: "{{ backup_repository_volumes.data_dir }}"
            exclude: "{{ backup_repository_volumes.exclude }}"
          register: __restored_volumes

    - name: Show the result
      quorum.kube.internal.result:
        text: "{{ ([__volumes.result] + __old_directories | map('regex_replace', '^', '  ')) | join('\n') }}"
        needs_attention: "{{ __volumes.needs_attention }}"
      vars:
        __old_directories: >-
          {{ ansible_play_hosts | map('extract', hostvars) | map(attribute='__restored_volumes.old_directories', default=[]) | flatten }}
      run_once: true
      when: __volumes.result | length > 0
