---
- name: Uninstall everything
  ansible.builtin.import_playbook: quorum.kube.reset
  vars:
    kube_reset_confirm: true

- name: Reboot to remove the links and routes of the pod network
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Boot the host
      ansible.builtin.command:
        argv: ["{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab", "{{ item.1 }}", "{{ item.0 }}"]
      changed_when: true
      loop: "{{ (groups.kube_control_plane + groups.kube_node) | product(['kill', 'start']) }}"
      loop_control:
        label: "{{ item | reverse | join(' ') }}"

- name: Verify that the hosts are restored
  ansible.builtin.import_playbook: ../cluster/cleanup.yml
