---
- name: Test the application and its volume
  hosts: localhost
  gather_facts: false
  module_defaults:
    group/kubernetes.core.k8s:
      kubeconfig: "{{ kube_admin_kubeconfig }}"
  vars:
    note: written before the pod was deleted
  tasks:
    - name: Write a note
      ansible.builtin.import_tasks: steps/note.yml
      vars: {request: POST}

    - name: Get the pod
      kubernetes.core.k8s_info:
        kind: Pod
        namespace: notes
      register: pods

    - name: Delete the pod
      kubernetes.core.k8s:
        state: absent
        kind: Pod
        namespace: notes
        name: "{{ pods.resources[0].metadata.name }}"
        wait: true
        wait_sleep: 1

    - name: Get the note from the new pod
      ansible.builtin.import_tasks: steps/note.yml
      vars: {request: GET}
