---
- name: Verify that nothing of the login has reached the cluster
  hosts: master-1,node-2
  gather_facts: false
  become: true
  tasks:
    - name: Only containerd has the proxy, no log has its password, and there is one sandbox image
      ansible.builtin.script:
        cmd: steps/no_leaks.sh
      changed_when: false

- name: Test the pod network across the subnets
  hosts: localhost
  gather_facts: false
  vars:
    lab: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab"
  tasks:
    - name: Large responses arrive, forged tunnel packets do not, and the tunnel repairs itself
      ansible.builtin.command:
        argv: ["{{ playbook_dir }}/steps/tunnel.sh", "{{ lab }}"]
      changed_when: false
