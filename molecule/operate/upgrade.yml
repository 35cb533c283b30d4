---
- name: Upgrade the cluster under load
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Select the new version
      ansible.builtin.copy:
        content: "{{ operate_new_version }}"
        dest: "{{ lab_dir }}/kube_version"
        mode: "0644"

    - name: Start the load
      ansible.builtin.include_tasks: ../default/steps/load.yml

    - name: Kill the upgrade after its first drain
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments: [quorum.kube.upgrade]
        kill_at: Drain the node
      when: is_interrupted | default(true)

    - name: Run the upgrade to its end
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments: [quorum.kube.upgrade]

    - name: "O13: verify that the clients were served"
      ansible.builtin.include_tasks: ../default/steps/figures.yml
      vars:
        step: the upgrade
        # Once for the new static pod, and once for the new kubelet.
        restarts: "{{ [2] * groups.kube_control_plane | length }}"

    - name: Get the nodes, the system pods and their configuration
      ansible.builtin.command:
        cmd: >-
          {{ lab_command }} exec master-1 -- kubectl --kubeconfig=/etc/kubernetes/admin.conf
          get nodes,pods,configmaps --namespace=kube-system --output=json
      changed_when: false
      register: listed

    - name: Get the configuration with which a kubelet runs
      ansible.builtin.command:
        cmd: >-
          {{ lab_command }} exec master-1 -- kubectl --kubeconfig=/etc/kubernetes/admin.conf
          get --raw=/api/v1/nodes/node-1/proxy/configz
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

    - name: Stop the load
      ansible.builtin.command: "{{ load_command }} stop"
      changed_when: true
