---
- name: Bring the release to the host
  ansible.builtin.include_tasks: fetch.yml
  when: etcd_source != 'packages' and not __etcd_on_host

- name: Install the programs
  quorum.kube.release_binaries:
    releases:
      - source: "{{ __etcd_release }}"
        binaries: "{{ __etcd_programs | map('regex_replace', '^', __etcd_folder ~ '/' if etcd_source == 'urls' else '') }}"
        dest: "{{ __etcd_program_dir }}"
  when: etcd_source != 'packages' and (__etcd_on_host or not ansible_check_mode)

- name: Remove what was brought to install from
  ansible.builtin.file:
    path: "{{ __etcd_brought }}"
    state: absent
  changed_when: false
  when: etcd_source != 'packages' and not __etcd_on_host

- name: Remember what the packages bring
  quorum.kube.package_record:
    path: "{{ __etcd_package_record }}"
    packages: "{{ __etcd_package_releases }}"
  when: etcd_source == 'packages' and __etcd_host.programs.values() | select | length == 0

- name: Install the packages of exactly this release, and start nothing
  ansible.builtin.package:
    name: "{{ __etcd_package_releases }}"
    state: present
    policy_rc_d: "{{ 101 if __etcd_host.apt else omit }}"
  when: etcd_source == 'packages'

- name: Look for what the host has now
  quorum.kube.etcd_host_info:
    version: "{{ etcd_version }}"
    program_dir: "{{ __etcd_program_dir }}"
  register: __etcd_host_now

- name: Refuse programs of another version
  ansible.builtin.assert:
    that: ansible_check_mode or __etcd_host_now.programs == dict(__etcd_programs | product([etcd_version]))
    fail_msg: >-
      {{ __etcd_program_dir }}: {{ __etcd_host_now.programs.items() | map('join', ' ') | join(', ') or 'none of them' }}
      (expected {{ __etcd_programs | join(', ') }} of {{ etcd_version }})
    quiet: true
