---
- name: Run real API servers on the control plane nodes
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Run etcd and the API servers
      ansible.builtin.command:
        argv: ["{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab", apiservers]
      changed_when: true

- name: Set up a control plane node without IPv6
  hosts: master-2
  gather_facts: false
  become: true
  tasks:
    - name: Disable IPv6
      ansible.builtin.command:
        cmd: sysctl -w net.ipv6.conf.all.disable_ipv6=1
      changed_when: true
