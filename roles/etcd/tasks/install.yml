---
- name: Copy the binaries from the controller
  ansible.builtin.copy:
    src: "{{ etcd_source_dir }}/etcd-v{{ etcd_version }}"
    dest: "{{ __etcd_staging_dir }}/"
    mode: preserve
    directory_mode: "0755"
  when: __etcd_is_staged

- name: Install the binaries
  quorum.kube.internal.release_binaries:
    releases:
      - "{{ __etcd_release | combine({'source_dir': __etcd_source_dir, 'dest': __etcd_bin_dir}) }}"
  when: etcd_source != 'packages' and not (ansible_check_mode and __etcd_is_staged)

- name: Remove the staging directory
  ansible.builtin.file:
    path: "{{ __etcd_staging_dir }}"
    state: absent
  changed_when: false
  when: __etcd_is_staged

- name: Install the packages without starting etcd
  quorum.kube.internal.packages:
    names: "{{ __etcd_host.packages }}"
    record: /var/lib/quorum.kube/etcd.installed
    start: false
  when: etcd_source == 'packages'

- name: Get the installed versions
  ansible.builtin.import_tasks: inspect.yml

- name: Verify the version of the binaries
  ansible.builtin.assert:
    that: ansible_check_mode or __etcd_host.installed
    fail_msg: "{{ __etcd_bin_dir }}: {{ __etcd_host.binaries }} (expected etcd, etcdctl and etcdutl {{ etcd_version }})"
    quiet: true
