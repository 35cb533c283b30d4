---
- name: Upgrade the cluster with its settings
  hosts: localhost
  gather_facts: false
  vars_files: [steps/values.yml]
  vars:
    settings: "{{ added }}"
  tasks:
    - name: Select the new version
      ansible.builtin.copy:
        content: "{{ operate_new_version }}"
        dest: "{{ operate_dir }}/kube_version"
        mode: "0644"

    - name: Start the load
      ansible.builtin.include_tasks: ../operate/steps/load.yml
      tags: load

    - name: Run the upgrade
      ansible.builtin.include_tasks: steps/run.yml
      vars:
        arguments: [quorum.kube.upgrade]

    - name: Verify that the clients were served
      ansible.builtin.include_tasks: ../operate/steps/figures.yml
      vars:
        step: the upgrade with settings
        restarts: "{{ [2] * api_servers }}"
      tags: load

    - name: Verify the settings
      ansible.builtin.include_tasks: steps/verify.yml
      vars:
        is_added: true

    - name: Verify that a second run changes nothing
      ansible.builtin.include_tasks: steps/unchanged.yml
