---
- name: Remove the settings under load
  hosts: localhost
  gather_facts: false
  vars_files: [steps/values.yml]
  vars:
    settings: {all: {}, kube_node: {}}
  tasks:
    - name: Start the load
      ansible.builtin.include_tasks: ../operate/steps/load.yml
      tags: load

    - name: Run the role without the settings
      ansible.builtin.include_tasks: steps/run.yml
      vars:
        arguments: [quorum.kube.kubeadm]

    - name: Verify that the clients were served
      ansible.builtin.include_tasks: ../operate/steps/figures.yml
      vars:
        step: the removal of settings
        restarts: "{{ [1] * api_servers }}"
      tags: load

    - name: Verify the settings
      ansible.builtin.include_tasks: steps/verify.yml
      vars:
        is_added: false

    - name: Verify that a second run changes nothing
      ansible.builtin.include_tasks: steps/unchanged.yml
