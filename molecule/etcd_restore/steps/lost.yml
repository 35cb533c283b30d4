---
# The procedures of docs/etcd.md and docs/etcd_repair.md for a lost CA and for lost hosts.
- name: Delete the CA directory
  ansible.builtin.file:
    path: "{{ scratch }}/etcd-ca"
    state: absent
  delegate_to: localhost
  become: false

- name: A run with a new CA fails while the members run
  ansible.builtin.command:
    argv: "{{ run + ['quorum.kube.etcd'] }}"
  delegate_to: localhost
  become: false
  register: rejected
  changed_when: false
  failed_when: >-
    rejected.rc == 0 or rejected.stdout is search('changed=[1-9]')
    or (rejected.stdout ~ rejected.stderr) is not search('the member runs with another CA')

- name: Stop the members
  ansible.builtin.systemd_service:
    name: etcd
    state: stopped
  delegate_to: "{{ item }}"
  loop: "{{ groups.kube_control_plane }}"

- name: Create a new CA and start the members
  ansible.builtin.command:
    argv: "{{ run + ['quorum.kube.etcd'] }}"
  delegate_to: localhost
  become: false
  changed_when: true

- name: The members have their keys
  ansible.builtin.command:
    cmd: "{{ etcdctl }} get /registry/ --prefix --count-only -w fields"
  register: kept
  changed_when: false
  failed_when: kept.stdout is not search('.Count. *. 100$')

- name: Delete the CA directory and all hosts
  ansible.builtin.command:
    argv: "{{ item }}"
  delegate_to: localhost
  become: false
  changed_when: true
  loop:
    - [rm, -r, "{{ scratch }}/etcd-ca"]
    - ["{{ lab }}", down]
    - ["{{ lab }}", up]
  vars:
    lab: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab"

- name: Create the package repository again
  ansible.builtin.script:
    cmd: ../default/repository.sh etcd 3.6.14
  delegate_to: "{{ item }}"
  loop: "{{ groups.kube_control_plane }}"
  changed_when: true

- name: Create an empty cluster and restore the snapshot
  ansible.builtin.command:
    argv: "{{ item }}"
  delegate_to: localhost
  become: false
  changed_when: true
  loop:
    - "{{ run + ['quorum.kube.etcd'] }}"
    - "{{ restore + ['--extra-vars=etcd_restore_snapshot=' ~ found.files[0].path] }}"

- name: The snapshot's keys are back
  ansible.builtin.command:
    cmd: "{{ etcdctl }} get /registry/ --prefix --count-only -w fields"
  register: back
  changed_when: false
  failed_when: back.stdout is not search('.Count. *. 100$')
