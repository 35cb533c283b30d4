---
- name: Test the application and the life cycle of an add-on
  hosts: localhost
  gather_facts: false
  module_defaults:
    group/kubernetes.core.k8s:
      kubeconfig: "{{ kube_admin_kubeconfig }}"
  vars:
    node: "{{ hostvars[groups['kube_node'][0]] }}"
    notes: "{{ node.kube_addons | selectattr('name', 'eq', 'notes') | first }}"
    arguments: "{{ ['quorum.kube.addons', '--extra-vars', {'kube_addons': addons} | to_json] + flags | default([]) }}"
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

    - name: Run an add-on whose pod fits on no node
      ansible.builtin.include_tasks: steps/run.yml
      vars:
        rejected: Insufficient cpu
        addons:
          - name: greedy
            namespace: greedy
            definition:
              apiVersion: v1
              kind: Pod
              metadata: {name: greedy}
              spec:
                containers: [{name: web, image: "quorum.invalid/web:1", resources: {requests: {cpu: "1000"}}}]

    - name: Get the namespace of the rejected add-on
      kubernetes.core.k8s_info:
        kind: Namespace
        name: greedy
      register: greedy

    - name: Verify that it does not exist
      ansible.builtin.assert:
        that: greedy.resources == []
        fail_msg: "{{ ran.stdout }}"

    - name: Show a change in check mode
      ansible.builtin.include_tasks: steps/run.yml
      vars:
        flags: [--check, --diff, -v]
        addons:
          - "{{ notes | combine({'pod_security': 'baseline', 'definition': secret}) }}"
        secret: {apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: hunter2}}

    - name: Get the Secrets of the application
      kubernetes.core.k8s_info:
        kind: Secret
        namespace: notes
      register: secrets

    - name: Verify that the diff has the changes but no password, and that nothing was created
      ansible.builtin.assert:
        that:
          - ran.stdout is search('\+.*enforce.*baseline') and 'Secret notes/login' in ran.stdout
          - "'hunter2' not in ran.stdout and 'hunter2' | b64encode not in ran.stdout"
          - secrets.resources == []
        fail_msg: "{{ ran.stdout }}"

    - name: Remove the application
      ansible.builtin.include_tasks: steps/run.yml
      vars:
        addons: [{name: notes, state: absent}]

    - name: Get what is left of it
      kubernetes.core.k8s_info:
        api_version: "{{ 'apps/v1' if item == 'Deployment' else 'v1' }}"
        kind: "{{ item }}"
        namespace: notes
      loop: [Deployment, Service, PersistentVolumeClaim]
      register: left

    - name: Verify that only the claim is left
      ansible.builtin.assert:
        that: left.results | map(attribute='resources') | map('length') == [0, 0, 1]

    - name: Install the application again
      ansible.builtin.include_tasks: steps/run.yml
      vars:
        addons: ["{{ notes }}"]

    - name: Get the note from the kept volume
      ansible.builtin.import_tasks: steps/note.yml
      vars: {request: GET}
