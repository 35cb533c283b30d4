---
- name: Set up API servers and all nodes except node-2
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    joined: {master-1: master-1, master-2: master-2, master-3: master-3, node-1: worker-1}
    # Taints, an undeclared label, and a label that the inventory declares with the same value.
    control_plane: {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
    unmanaged:
      master-1: {labels: {}, taints: ["{{ control_plane }}", {key: node-role.kubernetes.io/master, effect: NoSchedule}]}
      master-2: {labels: {example.com/zone: a}, taints: ["{{ control_plane }}"]}
      master-3: {labels: {}, taints: ["{{ control_plane }}"]}
      worker-1: {labels: {example.com/disks: "4"}, taints: [{key: example.com/broken-disk, effect: NoSchedule}]}
  tasks:
    - name: Start etcd and the API servers
      ansible.builtin.command:
        argv: ["{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab", apiservers]
      changed_when: true

    - name: Create the Node objects
      kubernetes.core.k8s:
        kubeconfig: "{{ hostvars['master-1'].kube_admin_kubeconfig }}"
        definition:
          apiVersion: v1
          kind: Node
          metadata:
            name: "{{ item.value }}"
            labels: "{{ {'kubernetes.io/hostname': item.value} | combine(unmanaged[item.value].labels) }}"
          spec:
            taints: "{{ unmanaged[item.value].taints }}"
      loop: "{{ joined | dict2items }}"
      loop_control:
        label: "{{ item.value }}"
