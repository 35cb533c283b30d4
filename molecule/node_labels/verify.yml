---
- name: Verify
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    project: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}"
    kubectl: "{{ lookup('pipe', project ~ '/tests/assets/fetch kubectl') }}/kubectl"
    kubeconfig: "{{ hostvars['master-1'].kube_admin_kubeconfig }}"
    run: "{{ ['ansible-playbook', '--diff'] + ansible_inventory_sources | map('regex_replace', '^', '--inventory=') + ['quorum.kube.node_labels'] }}"
    control_plane: {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
    record: node-labels.quorum.kube/inventory
    # The API server adds this taint, because no kubelet reports the nodes as ready.
    not_ready: {key: node.kubernetes.io/not-ready, effect: NoSchedule}
    unmanaged: ["{{ broken_disk }}", "{{ not_ready }}"]
    broken_disk: {key: example.com/broken-disk, effect: NoSchedule}
    managed: [{key: dedicated, value: storage, effect: NoSchedule}, {key: dedicated, value: storage, effect: NoExecute}]
  environment:
    ANSIBLE_FORCE_COLOR: "0"
    ANSIBLE_NOCOLOR: "1"
  tasks:
    - name: Get the nodes
      ansible.builtin.include_tasks: steps/nodes.yml

    - name: "B3 B5: Verify declared, restricted and unmanaged keys"
      ansible.builtin.assert:
        that:
          - actual | dict2items | map(attribute='value.metadata.labels') | list == labels
          - actual['worker-1'].metadata.annotations['example.com/owner'] == 'the storage team'
          - actual['worker-1'].spec.taints == unmanaged + managed
          - actual['master-2'].spec.taints == [control_plane, not_ready]
          - record not in actual['master-3'].metadata.annotations | default({})
      vars:
        labels:
          - {kubernetes.io/hostname: master-1, example.com/rack: r1}
          - {kubernetes.io/hostname: master-2, example.com/rack: r2, example.com/zone: a}
          - {kubernetes.io/hostname: master-3}
          - kubernetes.io/hostname: worker-1
            example.com/disks: "4"
            example.com/rack: r7
            node-role.kubernetes.io/infra: ""
            node-restriction.kubernetes.io/team: storage

    - name: Run the role again
      ansible.builtin.include_role:
        name: quorum.kube.node_labels
      vars:
        node_labels_nodes: "{{ hostvars | quorum.kube.declared_nodes(groups) }}"
        node_labels_kubeconfig: "{{ kubeconfig }}"

    - name: "B7: Verify no change, one conflict and one unjoined node"
      ansible.builtin.assert:
        that:
          - node_labels_state is not changed
          - node_labels_state.unjoined == ['node-2']
          - node_labels_state.conflicts == [conflict]
      vars:
        conflict: {node: master-2, kind: label, key: example.com/zone, wanted: a, found: a, owner: ""}

    - name: "B7: Verify the diff for fewer labels in check mode"
      ansible.builtin.command:
        argv: "{{ run + ['--check', '--limit', 'node-1', '--extra-vars', fewer | to_json] }}"
      vars:
        fewer: {kube_node_labels: {example.com/rack: r9}}
      changed_when: false
      register: dry_run
      failed_when: >-
        dry_run.rc != 0
        or dry_run.stdout is not search('(?m)^-label example.com/rack=r7$') or dry_run.stdout is not search('(?m)^.label example.com/rack=r9$')
        or dry_run.stdout is not search('(?m)^-label node-role.kubernetes.io/infra=$') or dry_run.stdout is search('(?m)^.label example.com/disks')

    - name: "B1: Run with fewer labels on one node"
      ansible.builtin.command:
        argv: "{{ run + ['--limit', 'node-1', '--extra-vars', fewer | to_json] }}"
      vars:
        fewer: {kube_node_labels: {example.com/rack: r9}}
      changed_when: true

    - name: Get the nodes
      ansible.builtin.include_tasks: steps/nodes.yml

    - name: "B1: Verify that only the undeclared labels are removed"
      ansible.builtin.assert:
        that:
          - actual['worker-1'].metadata.labels == {'kubernetes.io/hostname':'worker-1', 'example.com/disks':'4', 'example.com/rack':'r9'}
          - actual['worker-1'].spec.taints == unmanaged + managed
          - actual['master-1'].metadata.labels['example.com/rack'] == 'r1'

    - name: "B6: Enable workloads on the control plane"
      ansible.builtin.command:
        argv: "{{ run + ['--extra-vars', '{\"kube_control_plane_schedulable\": true}'] }}"
      changed_when: true

    - name: Get the nodes
      ansible.builtin.include_tasks: steps/nodes.yml

    - name: "B6: Verify that only the control plane taints are removed"
      ansible.builtin.assert:
        that:
          - actual['master-1'].spec.taints == [not_ready]
          - actual['master-2'].spec.taints == [not_ready]
          - actual['worker-1'].spec.taints == unmanaged + managed

    - name: "B6: Run with the default setting again"
      ansible.builtin.command:
        argv: "{{ run }}"
      changed_when: true

    - name: Get the nodes
      ansible.builtin.include_tasks: steps/nodes.yml

    - name: "B6: Verify that the taints are restored"
      ansible.builtin.assert:
        that:
          - actual['master-1'].spec.taints == [not_ready, control_plane, legacy_taint]
          - actual['master-3'].spec.taints == [not_ready, control_plane]
      vars:
        legacy_taint: {key: node-role.kubernetes.io/master, effect: NoSchedule}

    - name: Test a wrong name next to an unjoined node
      block:
        - name: Run the role with a wrong name
          ansible.builtin.include_role:
            name: quorum.kube.node_labels
          vars:
            node_labels_kubeconfig: "{{ kubeconfig }}"
            node_labels_unjoined: fail
            node_labels_nodes:
              - {name: worker_1, labels: {example.com/rack: r1}}
              - {name: node-2}

        - name: Fail if the role accepted it
          ansible.builtin.fail:
            msg: the role has accepted a wrong name
      rescue:
        - name: Verify that the failure shows the right name
          ansible.builtin.assert:
            that: ansible_failed_result.problems | map(attribute='found') | list == ['no such node, but worker-1', 'it has not joined the cluster']
