---
- name: Upgrade the cluster under load
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Select the new version
      ansible.builtin.copy:
        content: "{{ operate_new_version }}"
        dest: "{{ operate_dir }}/kube_version"
        mode: "0644"

    - name: Start the load
      ansible.builtin.include_tasks: steps/load.yml

    - name: Kill the upgrade after its first drain
      ansible.builtin.command:
        argv: >-
          {{ [ansible_playbook_python, operate_root ~ '/molecule/chaos/kill_at.py', 'Drain the node']
             + operate_command + ['quorum.kube.upgrade'] }}
      environment:
        ANSIBLE_FORCE_COLOR: "0"
        ANSIBLE_NOCOLOR: "1"
      changed_when: true

    - name: Repeat the upgrade
      ansible.builtin.include_tasks: steps/run.yml
      vars:
        arguments: [quorum.kube.upgrade]

    - name: "O13: verify that the clients were served"
      ansible.builtin.include_tasks: steps/figures.yml
      vars:
        step: the upgrade
        # Once for the new static pod, and once for the new kubelet.
        restarts: "{{ [2] * groups.kube_control_plane | length }}"

    - name: Get the nodes, the system pods and their configuration
      ansible.builtin.command:
        cmd: >-
          {{ operate_lab }} exec master-1 -- kubectl --kubeconfig=/etc/kubernetes/admin.conf
          get nodes,pods,configmaps --namespace=kube-system --output=json
      changed_when: false
      register: listed

    - name: Get the configuration with which a kubelet runs
      ansible.builtin.command:
        cmd: >-
          {{ operate_lab }} exec master-1 -- kubectl --kubeconfig=/etc/kubernetes/admin.conf
          get --raw=/api/v1/nodes/{{ groups.kube_node | first }}/proxy/configz
      changed_when: false
      register: kubelet

    - name: "O9: verify the versions, and that custom settings have stayed"
      ansible.builtin.assert:
        that:
          - objects.Node | map(attribute='status.nodeInfo.kubeletVersion') | unique == ['v' ~ operate_new_version]
          - objects.Node | selectattr('spec.unschedulable', 'defined') | length == 0
          - objects.Pod | map(attribute='spec.containers.0.image') | select('search', operate_old_version) | length == 0
          - (kubelet.stdout | from_json).kubeletconfig.imageGCHighThresholdPercent == 100
          - "'maxPerCore: 0' in listed.stdout"
        quiet: true
      vars:
        objects: "{{ dict((listed.stdout | from_json)['items'] | groupby('kind')) }}"

    - name: Run the part of site that depends on the version
      ansible.builtin.include_tasks: steps/run.yml
      vars:
        arguments: [quorum.kube.kubeadm]

    - name: Verify that it has changed nothing
      ansible.builtin.assert:
        that: ran is not changed
        fail_msg: "{{ ran.stdout }}"
        quiet: true
