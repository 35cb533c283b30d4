---
- name: Use crictl
  hosts: master-1
  gather_facts: false
  become: true
  tasks:
    # With QUORUM_KUBE_PREBUILT, the lab has no crictl that it would have to build.
    - name: Verify that it lists the API server, without options and without warnings
      ansible.builtin.command:
        argv: [crictl, ps]
      register: listed
      changed_when: false
      failed_when: "'kube-apiserver' not in listed.stdout or listed.stderr | length > 0"
      when: container_runtime_crictl_version is defined
