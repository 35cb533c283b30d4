---
- name: Set up real API servers on the control plane
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Run etcd and the API servers
      ansible.builtin.command:
        argv: ["{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab", apiservers]
      changed_when: true

- name: Save the initial state of the hosts
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: Save the files, users and units that site changes
      ansible.builtin.shell:
        cmd: |
          set -o pipefail
          (cat /etc/hosts; getent passwd | grep -v '^haproxy:'; ls /etc/systemd/system
          find /etc/ssh /root/.ssh /etc/systemd/system -type f -exec sha256sum {} +) | sort >/var/tmp/before
        executable: /bin/bash
      changed_when: true
