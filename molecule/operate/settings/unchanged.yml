---
- name: Run the role again
  ansible.builtin.include_tasks: run.yml
  vars:
    arguments: [quorum.kube.kubeadm]

- name: Verify that it has changed nothing
  ansible.builtin.assert:
    that: ran is not changed
    fail_msg: "{{ ran.stdout }}"
    quiet: true
