---
- name: Stop the member
  ansible.builtin.systemd_service:
    name: etcd
    state: stopped
    enabled: false
  when: __etcd_unit in __etcd_found.stdout_lines

- name: Stop the timer of the snapshots, which stay
  ansible.builtin.systemd_service:
    name: etcd-backup.timer
    state: stopped
    enabled: false
  when: __etcd_backup_timer in __etcd_found.stdout_lines

- name: Keep its data
  ansible.builtin.import_tasks: move_data.yml
  vars:
    __etcd_aside: removed

- name: Read which packages this role has brought
  quorum.kube.package_record:
    path: "{{ __etcd_package_record }}"
    state: absent
  register: __etcd_brought_packages

- name: Remove these packages
  ansible.builtin.package:
    name: "{{ __etcd_brought_packages.packages }}"
    state: absent
    purge: "{{ true if __etcd_brought_packages.apt else omit }}"
  when: __etcd_brought_packages.packages | length > 0

- name: Take the cluster off the record; a member that is left puts it there again
  ansible.builtin.file:
    path: "{{ __etcd_record }}"
    state: absent
  delegate_to: localhost
  become: false
  throttle: 1

# What tells that the role was here goes last: a run that is killed is taken up again.
- name: Remove what this role has written, and folders in which nobody else has files
  quorum.kube.remove_files:
    files: >-
      {{ [__etcd_unit, __etcd_unit_staged, __etcd_pki_dir, '/var/lib/quorum.kube/etcd.taken', __etcd_backup_timer, __etcd_backup_unit]
         + [__etcd_backup_settings, __etcd_backup_program, __etcd_package_record] + __etcd_own_programs + [__etcd_initial] }}
    directories: ["{{ __etcd_config_dir }}", "{{ etcd_data_dir }}", /var/lib/quorum.kube, "{{ __etcd_backup_program | dirname }}"]
  vars:
    __etcd_own_programs: >-
      {{ [] if etcd_source == 'packages' else __etcd_programs | map('regex_replace', '^', etcd_bin_dir ~ '/') }}

- name: Let systemd read its settings
  ansible.builtin.systemd_service:
    daemon_reload: true
