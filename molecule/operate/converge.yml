---
- name: Create the cluster without node-2, and interrupt that once
  hosts: localhost
  gather_facts: false
  vars:
    inventory: "{{ lab_dir }}/first-inventory"
    sources: ["{{ inventory }}", "{{ lab_root }}/molecule/lab/inventory"]
  tasks:
    - name: Copy the inventory of the example
      ansible.builtin.copy:
        src: "{{ lab_root }}/examples/private-cloud/inventory/"
        dest: "{{ inventory }}"
        mode: preserve

    - name: Remove node-2 from it
      ansible.builtin.replace:
        path: "{{ inventory }}/hosts.yml"
        regexp: " +node-2:\\n.*\\n"

    - name: Kill site after the first join
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments: [quorum.kube.site]
        kill_at: "quorum.kube.kubeadm : Run kubeadm join"

    - name: Repeat site
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments: [quorum.kube.site]

    - name: Verify the status
      ansible.builtin.include_tasks: ../default/steps/healthy.yml
