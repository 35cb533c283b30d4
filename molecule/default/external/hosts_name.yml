---
- name: Choose hosts_name
  hosts: all
  gather_facts: false
  tasks:
    - name: Choose hosts_name
      ansible.builtin.set_fact:
        kube_ha_mode: external
        kube_ha_port: 6443
        kube_external_lb_method: hosts_name

- name: Converge with hosts_name
  ansible.builtin.import_playbook: quorum.kube.load_balancer

- name: Verify hosts_name
  hosts: all
  gather_facts: false
  vars_files: expected.yml
  vars:
    blind: ["{{ groups.kube_control_plane[0] }}"]
  tasks:
    - name: Verify the host and its connections
      ansible.builtin.include_tasks: verify_host.yml

    - name: Verify that only the node with the dead API server has no endpoint
      ansible.builtin.include_tasks: dead_api_server.yml
