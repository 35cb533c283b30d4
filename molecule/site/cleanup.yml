---
- name: Reset the hosts
  ansible.builtin.import_playbook: quorum.kube.reset
  vars:
    kube_reset_confirm: example

- name: Verify that the hosts are restored
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: "H5: compare with the initial state"
      ansible.builtin.shell:
        cmd: |
          set -o pipefail
          (cat /etc/hosts; getent passwd | grep -v '^haproxy:'; ls /etc/systemd/system
          find /etc/ssh /root/.ssh /etc/systemd/system -type f -exec sha256sum {} +) | sort | diff /var/tmp/before -
        executable: /bin/bash
      changed_when: false
