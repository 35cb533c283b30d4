---
- name: Upgrade the cluster
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Write the new version
      ansible.builtin.copy:
        content: "{{ operate_new_version }}"
        dest: "{{ operate_dir }}/kube_version"
        mode: "0600"

    - name: Run upgrade
      ansible.builtin.include_tasks: ../operate/steps/run.yml
      vars:
        arguments: [quorum.kube.upgrade]

    - name: Verify the version of each kubelet
      ansible.builtin.command: >-
        {{ operate_lab }} exec master-1 -- kubectl --kubeconfig=/etc/kubernetes/admin.conf
        get nodes --output=jsonpath={.items[*].status.nodeInfo.kubeletVersion}
      register: versions
      changed_when: false
      failed_when: versions.stdout.split() | unique != ['v' ~ operate_new_version]

    - name: Test both families
      ansible.builtin.command: "{{ dual_network }} reach"
      changed_when: false
