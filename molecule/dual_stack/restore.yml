---
# If the restore fails, repeat this step: once the file `destroyed` exists, it continues with the restore.
- name: Back up the cluster, and restore it on blank hosts
  hosts: localhost
  gather_facts: false
  vars:
    destroyed: "{{ operate_dir }}/destroyed"
    password: --vault-password-file={{ operate_dir }}/vault-password
    subnets: >-
      {{ operate_lab }} exec master-1 -- kubectl --kubeconfig=/etc/kubernetes/admin.conf get nodes,services --all-namespaces
      --no-headers --output=custom-columns=:.metadata.name,:.spec.podCIDRs,:.spec.clusterIPs
  tasks:
    - name: Back up and destroy the cluster
      when: destroyed is not exists
      block:
        - name: Get the pod subnets and the ClusterIPs
          ansible.builtin.command: "{{ subnets }}"
          register: before
          changed_when: false

        - name: Run backup
          ansible.builtin.include_tasks: ../operate/steps/run.yml
          vars:
            arguments: [quorum.kube.backup, "{{ password }}"]

        - name: Replace the hosts with blank ones
          ansible.builtin.command: "{{ dual_steps }}/blank_hosts.sh {{ dual_inventory.kube_node.hosts | join(' ') }}"
          changed_when: true

        - name: Save what the restore must bring back
          ansible.builtin.copy:
            content: "{{ before.stdout }}"
            dest: "{{ destroyed }}"
            mode: "0600"

    - name: Run restore
      ansible.builtin.include_tasks: ../operate/steps/run.yml
      vars:
        arguments:
          - quorum.kube.restore
          - "{{ password }}"
          - --extra-vars=kube_restore_from={{ query('fileglob', kube_backup_dir ~ '/*.vault') | max }}
          - --extra-vars=kube_restore_confirm=kubernetes

    - name: Verify that the pod subnets and the ClusterIPs are the same
      ansible.builtin.command: "{{ subnets }}"
      register: after
      changed_when: false
      failed_when: after.stdout.split() != lookup('ansible.builtin.file', destroyed).split()

    - name: Test both families
      ansible.builtin.command: "{{ dual_network }} reach"
      changed_when: false

    - name: Verify that site has nothing more to do
      ansible.builtin.include_tasks: steps/unchanged.yml
