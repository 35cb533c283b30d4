---
- name: Check the settings and the host
  ansible.builtin.import_tasks: preflight.yml
  tags: [etcd, etcd_preflight, etcd_install, etcd_certificates, etcd_configure, etcd_run]

- name: Install etcd
  ansible.builtin.include_tasks:
    file: install.yml
    apply:
      tags: [etcd, etcd_install]
  when: not __etcd_host.installed
  tags: [etcd, etcd_install]

# A system update must not bypass the checks of an upgrade.
- name: Configure a hold on the packages
  quorum.kube.internal.package_hold:
    packages: "{{ __etcd_host.unheld }}"
  when: __etcd_host.unheld | length > 0
  tags: [etcd, etcd_install]

- name: Create the etcd CA
  ansible.builtin.include_tasks:
    file: ca/create.yml
    apply:
      tags: [etcd, etcd_certificates]
  vars:
    __etcd_ca_name: ca
  when: __etcd_ca_cert is not exists
  tags: [etcd, etcd_certificates]

- name: Configure Git on the controller
  ansible.builtin.import_tasks: git_ignore.yml
  tags: [etcd, etcd_certificates]

- name: Issue the certificates
  ansible.builtin.import_tasks: certificates.yml
  tags: [etcd, etcd_certificates]

- name: Get the member state
  ansible.builtin.import_tasks: member_state.yml
  tags: [etcd, etcd_configure, etcd_run]

- name: Join the running cluster
  ansible.builtin.include_tasks:
    file: join.yml
    apply:
      tags: [etcd, etcd_configure, etcd_run]
  when: __etcd_cluster.member_state in ['absent', 'lost', 'removed'] or __etcd_cluster.is_learner
  tags: [etcd, etcd_configure, etcd_run]

- name: Configure the member
  ansible.builtin.import_tasks: configure.yml
  tags: [etcd, etcd_configure]

- name: Create the member's data from the backup that a restore has staged
  quorum.kube.internal.cluster_restore:
    step: member
    members: "{{ etcd_members }}"
    member_name: "{{ etcd_member_name }}"
    bin_dir: "{{ __etcd_bin_dir }}"
    data_dir: "{{ etcd_data_dir }}"
    wal_dir: "{{ __etcd_wal_dir }}"
  when: __etcd_host.restoring and __etcd_first_start
  tags: [etcd, etcd_run]

- name: Run the member
  ansible.builtin.import_tasks: run.yml
  tags: [etcd, etcd_run]

- name: Set up the backup timer
  ansible.builtin.import_tasks: backup/timer.yml
  tags: [etcd, etcd_backup]
