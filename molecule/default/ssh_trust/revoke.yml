---
- name: Remove node-2 from the mesh and revoke its key
  hosts: all:!node-2
  gather_facts: false
  become: true
  vars: &mesh
    ssh_trust_cluster_name: "{{ kube_cluster_name }}"
    ssh_trust_hosts: "{{ (hostvars | quorum.kube.topology(groups)).ssh_trust_hosts | rejectattr('name', 'eq', 'node-2') }}"
    ssh_trust_mesh: full
    ssh_trust_revocation: true
  tasks:
    - name: Get the key of node-2
      ansible.builtin.command: cat /root/.ssh/quorum_example.pub
      delegate_to: node-2
      register: key
      changed_when: false

    - name: "S6: copy its key to an unmanaged file"
      ansible.builtin.shell:
        cmd: echo '{{ key.stdout }}' > /root/.ssh/authorized_keys2
      when: inventory_hostname == 'master-1'
      changed_when: true

    - name: Run the role
      ansible.builtin.include_role:
        name: quorum.kube.ssh_trust

- name: Log in with the key of node-2
  hosts: node-2
  gather_facts: false
  become: true
  tasks:
    - name: "S6: verify that all other hosts reject the key"
      ansible.builtin.command:
        argv: [ssh, -n, -o, BatchMode=yes, "{{ item }}", "true"]
      loop: "{{ groups['all'] | difference(['node-2', 'localhost']) }}"
      register: login
      changed_when: false
      failed_when: login.rc != 255 or 'Permission denied' not in login.stderr

- name: Test an unreadable RevokedKeys file
  hosts: all:!node-2
  gather_facts: false
  become: true
  vars: *mesh
  tasks:
    - name: "S6: verify that node-2 is no longer a known host"
      ansible.builtin.command: grep -c node-2 /etc/ssh/ssh_known_hosts
      register: known
      changed_when: false
      failed_when: known.stdout != '0'

    - name: "S7: remove all permissions from the file"
      ansible.builtin.file:
        path: /etc/ssh/quorum_kube_revoked_keys
        mode: "0000"

    - name: "S7: run the role, which tries every login"
      ansible.builtin.include_role:
        name: quorum.kube.ssh_trust

    - name: "S7: verify the file mode and the sshd configuration"
      ansible.builtin.shell:
        cmd: set -o pipefail; sshd -t && stat -c '%a %U' /etc/ssh/quorum_kube_revoked_keys && sshd -T | grep -i '^revokedkeys'
        executable: /bin/bash
      register: revoked
      changed_when: false
      failed_when: revoked.stdout_lines != ['644 root', 'revokedkeys /etc/ssh/quorum_kube_revoked_keys']
