---
- name: Uninstall the role
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: Remove SSH trust
      ansible.builtin.include_role:
        name: quorum.kube.ssh_trust
        tasks_from: uninstall

    - name: "S3: verify that the shared files are restored exactly"
      ansible.builtin.shell:
        cmd: |
          cmp /root/.ssh/authorized_keys /root/authorized_keys.before
          cmp /etc/ssh/ssh_known_hosts /root/ssh_known_hosts.before
          find /root/.ssh /home/deploy/.ssh /etc/ssh -name '*quorum*'
      register: left
      changed_when: false
      failed_when: left.stdout + left.stderr != ''
