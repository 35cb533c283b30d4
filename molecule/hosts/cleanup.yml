---
- name: Uninstall the role
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: "H5: remove the block"
      ansible.builtin.include_role:
        name: quorum.kube.hosts
        tasks_from: uninstall

    - name: "H5, H9: verify that the file is restored exactly"
      ansible.builtin.command: cmp /etc/hosts /root/hosts.before
      changed_when: false

    - name: "H7: verify that the cloud-init files are restored"
      ansible.builtin.shell:
        cmd: "! test -e /etc/cloud/cloud.cfg.d/99-zz-quorum-kube-hosts.cfg && ! grep -rl quorum /etc/cloud"
      changed_when: false
