---
- name: Stage the binaries on the host
  when: __etcd_host.install.staging_dir is defined
  block:
    - name: Create the staging directory
      ansible.builtin.file:
        path: "{{ __etcd_host.install.staging_dir }}"
        state: directory
        mode: "0755"

    - name: Download the etcd archive
      ansible.builtin.get_url:
        url: "{{ __etcd_host.install.url }}"
        checksum: "{{ etcd_archive_checksum or __etcd_host.install.checksum }}"
        dest: "{{ __etcd_host.install.path }}"
        mode: "0644"
      when: etcd_source == 'urls' and not ansible_check_mode

    - name: Copy the binaries from the controller
      ansible.builtin.copy:
        src: "{{ etcd_source_dir }}/etcd-v{{ etcd_version }}"
        dest: "{{ __etcd_host.install.staging_dir }}/"
        mode: preserve
      when: etcd_source == 'local'

- name: Install the binaries
  quorum.kube.release_binaries:
    releases:
      - source: "{{ __etcd_host.install.path }}"
        binaries: "{{ __etcd_host.install.binaries }}"
        dest: "{{ __etcd_bin_dir }}"
  when: etcd_source != 'packages' and not (ansible_check_mode and __etcd_host.install.staging_dir is defined)

- name: Remove the staging directory
  ansible.builtin.file:
    path: "{{ __etcd_host.install.staging_dir }}"
    state: absent
  changed_when: false
  when: __etcd_host.install.staging_dir is defined

- name: Save the list of new packages
  quorum.kube.package_record:
    path: /var/lib/quorum.kube/etcd.installed
    packages: "{{ __etcd_host.install.packages }}"
  when: etcd_source == 'packages' and __etcd_host.binaries.values() | select | length == 0

- name: Install the packages without starting etcd
  ansible.builtin.package:
    name: "{{ __etcd_host.install.packages }}"
    state: present
    allow_change_held_packages: "{{ true if __etcd_host.install.apt else omit }}"
    disable_excludes: "{{ omit if __etcd_host.install.apt else 'all' }}"
    policy_rc_d: "{{ 101 if __etcd_host.install.apt else omit }}"
  when: etcd_source == 'packages'

- name: Get the installed versions
  ansible.builtin.import_tasks: inspect.yml

- name: Verify the version of the binaries
  ansible.builtin.assert:
    that: ansible_check_mode or __etcd_host.installed
    fail_msg: "{{ __etcd_bin_dir }}: {{ __etcd_host.binaries }} (expected etcd, etcdctl and etcdutl {{ etcd_version }})"
    quiet: true
