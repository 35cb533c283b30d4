---
# Resets all hosts and checks for leftovers.
- name: Run reset
  ansible.builtin.include_tasks: ../../site/steps/run.yml
  vars:
    arguments: [quorum.kube.reset, -e, kube_reset_confirm=example]

- name: Verify that reset succeeded
  ansible.builtin.assert:
    that: ran.rc == 0
    fail_msg: "{{ ran.stdout }}"

- name: Verify that nothing remains
  ansible.builtin.command:
    argv: ["{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab", exec, "{{ item }}", --, bash, -c, "{{ script }}"]
  vars:
    script: >-
      ls -d /usr/sbin/{haproxy,keepalived} /etc/haproxy/haproxy.cfg{,.before-*} /etc/keepalived/keepalived.conf{,.before-*} /var/lib/quorum.kube
      /etc/systemd/system/{haproxy,keepalived}.service.d /usr/libexec/keepalived/* 2>/dev/null;
      getent passwd keepalived_script; grep -l quorum.kube /etc/hosts /etc/ssh/ssh_known_hosts /root/.ssh/authorized_keys
  loop: "{{ groups.kube_control_plane + groups.kube_node }}"
  register: leftovers
  changed_when: false
  failed_when: leftovers.stdout | length > 0
