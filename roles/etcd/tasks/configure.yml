---
- name: Create the data directories
  ansible.builtin.file:
    path: "{{ item }}"
    state: directory
    owner: etcd
    group: etcd
    mode: "0700"
  loop: "{{ __etcd_data_dirs }}"
  when:
    - not ansible_check_mode or __etcd_host.managed
    - not (__etcd_host.has_directories and __etcd_cluster.member_state == 'member')

- name: Write the initial cluster settings
  quorum.kube.internal.config_files:
    files:
      - path: /etc/etcd/initial.env
        content: "{{ lookup('quorum.kube.internal.template', 'initial.env.j2') }}"
  when: __etcd_cluster.member_state == 'new' or (__etcd_first_start and not __etcd_host.managed)

# A member with data gets the unit only just before its restart. `etcd --version` rejects unknown flags.
- name: Stage the etcd systemd unit
  quorum.kube.internal.config_files:
    files:
      - path: "{{ item }}/etcd.service"
        content: "{{ lookup('quorum.kube.internal.template', 'etcd.service.j2') }}"
        mode: "{{ '0644' if item == '/etc/etcd' else '0600' }}"  # CIS 1.1.7; the readable copy shows the diff
        validate: >-
          {{ omit if ansible_check_mode and not __etcd_host.installed
          else __etcd_bin_dir ~ '/etcd ' ~ __etcd_host.flags | map('quote') | join(' ') ~ ' --version' }}
  loop: "{{ ['/etc/etcd'] if __etcd_keeps_data else ['/etc/etcd', '/etc/systemd/system'] }}"
  vars:
    __etcd_keeps_data: "{{ __etcd_host.has_data and not __etcd_drops_data }}"
