---
- name: Create a cluster on one host
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Delete the files of an earlier cluster
      ansible.builtin.file:
        path: "{{ one_vm_project }}"
        state: absent

    - name: Copy the example
      ansible.builtin.copy:
        src: "{{ one_vm_root }}/examples/one-vm/"
        dest: "{{ one_vm_project }}"
        mode: preserve

    - name: Set up the connections
      ansible.builtin.import_tasks: steps/connections.yml

    - name: Create the cluster
      ansible.builtin.import_tasks: steps/site.yml
