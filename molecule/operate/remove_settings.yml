---
- name: Remove the settings under load
  hosts: localhost
  gather_facts: false
  vars_files: [settings/values.yml]
  vars:
    settings: {all: {}, kube_node: {}}
  tasks:
    - name: Start the load
      ansible.builtin.include_tasks: steps/load.yml

    - name: Run the role without the settings
      ansible.builtin.include_tasks: settings/run.yml
      vars:
        arguments: [quorum.kube.kubeadm]

    - name: Verify that the clients were served
      ansible.builtin.include_tasks: steps/figures.yml
      vars:
        step: the removal of settings
        restarts: "{{ [1] * api_servers }}"

    - name: Verify the settings
      ansible.builtin.include_tasks: settings/verify.yml
      vars:
        is_added: false

    - name: Verify that a second run changes nothing
      ansible.builtin.include_tasks: settings/unchanged.yml
