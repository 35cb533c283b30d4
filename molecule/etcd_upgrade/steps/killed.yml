---
# Interrupts an upgrade to `release` as soon as one member runs it. The caller then repeats the run.
- name: Run the other release, and kill the run
  ansible.builtin.command:
    argv: >-
      {{ [ansible_playbook_python, directory ~ '/../chaos/kill_at.py', place] + run
      + ['quorum.kube.etcd_upgrade', '-e', 'etcd_version=' ~ release, '-e', 'etcd_downgrade_allowed=true'] }}
  environment:
    ANSIBLE_FORCE_COLOR: "0"
    ANSIBLE_NOCOLOR: "1"
  delegate_to: localhost
  become: false
  changed_when: true
  vars:
    place: "quorum.kube.etcd : Restart the member, and roll back a harmful change"

- name: Members run both releases
  quorum.kube.etcd_cluster_info:
    members: "{{ members }}"
  register: mixed
  failed_when: mixed.members | map(attribute='status.version', default='') | select | unique | sort != [release, others] | sort
