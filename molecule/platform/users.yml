---
- name: Issue a kubeconfig for one person
  hosts: localhost
  gather_facts: false
  vars:
    alice: "{{ lab_dir }}/alice.conf"
    config_map: {apiVersion: v1, kind: ConfigMap, metadata: {name: of-alice, namespace: default}}
  tasks:
    - name: Issue the kubeconfig
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments: [quorum.kube.kubeconfig, -ekube_user=alice, -ekube_user_groups=developers, "-ekube_user_kubeconfig={{ alice }}"]

    - name: Verify that it has no permission by itself
      kubernetes.core.k8s:
        kubeconfig: "{{ alice }}"
        definition: "{{ config_map | combine({'metadata': {'namespace': 'kube-system'}}, recursive=true) }}"
      register: denied
      failed_when: denied.msg | default('') is not search('alice.* cannot ')

    - name: Bind a role to her group
      kubernetes.core.k8s:
        kubeconfig: "{{ kube_admin_kubeconfig }}"
        definition:
          apiVersion: rbac.authorization.k8s.io/v1
          kind: RoleBinding
          metadata: {name: developers, namespace: default}
          roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
          subjects: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: developers}]

    - name: Create an object as alice
      kubernetes.core.k8s:
        kubeconfig: "{{ alice }}"
        definition: "{{ config_map }}"
      register: created
      until: created is succeeded
      retries: 10
      delay: 2

    - name: Verify that an audit log shows her name
      ansible.builtin.shell:
        cmd: >-
          set -o pipefail; for host in {{ groups.kube_control_plane | join(' ') }};
          do {{ lab_command }} exec $host -- grep -rh of-alice /var/log/kube-audit </dev/null || true;
          done | grep '"verb":"create"' | grep '"code":201' | grep '"username":"alice"'
        executable: /bin/bash
      register: audit
      changed_when: false
      until: audit.rc == 0
      retries: 20
      delay: 3
