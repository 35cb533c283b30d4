---
- name: Uninstall node_labels
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    kubeconfig: "{{ hostvars['master-1'].kube_admin_kubeconfig }}"
  tasks:
    - name: Run the uninstall tasks
      ansible.builtin.include_role:
        name: quorum.kube.node_labels
        tasks_from: uninstall
      vars:
        node_labels_kubeconfig: "{{ kubeconfig }}"
      when: kubeconfig is exists

    - name: Get the nodes
      kubernetes.core.k8s_info:
        kubeconfig: "{{ kubeconfig }}"
        kind: Node
      register: nodes
      when: kubeconfig is exists

    - name: Verify that only unmanaged keys remain
      ansible.builtin.assert:
        that:
          - nodes.resources | map(attribute='metadata.labels') | map('dict2items') | flatten | map(attribute='key') | unique | sort == keys
          - nodes.resources | map(attribute='metadata.annotations', default={}) | select | list == []
          - nodes.resources | map(attribute='spec.taints') | map('length') | list == [3, 2, 2, 2]
      vars:
        keys: [example.com/disks, example.com/zone, kubernetes.io/hostname]
      when: kubeconfig is exists
