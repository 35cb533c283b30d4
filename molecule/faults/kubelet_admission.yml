---
- name: Verify which pods the kubelets start
  hosts: localhost
  gather_facts: false
  module_defaults:
    group/kubernetes.core.k8s:
      kubeconfig: "{{ kube_admin_kubeconfig }}"
  vars:
    sandbox: kubelet-admission
    # Why each pod does not start, or Running. The list is shorter while the kubelets work on the pods.
    outcomes: >-
      {{ pods.resources | map(attribute='status') | map('to_json')
      | map('regex_search', '(?<="reason": ")(PodOS|Sysctl|CreateContainer|InvalidImage)[A-Za-z]+|Running') | select }}
  tasks:
    - name: Create the namespace
      kubernetes.core.k8s:
        definition:
          - apiVersion: v1
            kind: Namespace
            metadata: {name: "{{ sandbox }}", labels: {pod-security.kubernetes.io/enforce: privileged}}

    - name: Get the prediction
      quorum.kube.manifest:
        src: ["{{ playbook_dir }}/steps/rejected.yml"]
        namespace: "{{ sandbox }}"
        kubeconfig: "{{ kube_admin_kubeconfig }}"
        state: gated
        return_values: [findings, pods]
      register: predicted
      failed_when: predicted.pods is not defined

    - name: Create all pods
      kubernetes.core.k8s:
        src: steps/rejected.yml
        namespace: "{{ sandbox }}"

    - name: Wait for the kubelets
      kubernetes.core.k8s_info:
        kind: Pod
        namespace: "{{ sandbox }}"
      register: pods
      until: outcomes | length == predicted.pods | length
      retries: 20
      delay: 1

    - name: Delete the namespace
      kubernetes.core.k8s:
        kind: Namespace
        name: "{{ sandbox }}"
        state: absent

    - name: Verify the reason of each pod
      ansible.builtin.assert:
        that: item.1 in expected
        fail_msg: "the gate: {{ expected }}; the kubelet: {{ item.1 }}"
        quiet: true
      loop: "{{ pods.resources | map(attribute='metadata.name') | zip(outcomes) }}"
      loop_control:
        label: "{{ item | join(': ') }}"
      vars:
        expected: >-
          {{ predicted.findings | selectattr('severity', 'eq', 'error') | selectattr('object.name', 'eq', item.0)
          | map(attribute='message') | join('; ') or 'Running' }}
