---
- name: Adopt a dual-stack cluster of plain kubeadm
  hosts: localhost
  gather_facts: false
  vars:
    adopt_steps: "{{ operate_root }}/molecule/adopt/steps"
    discovered: "{{ operate_dir }}/discovered"
    sources: >-
      {{ ['--vault-password-file=' ~ operate_dir ~ '/vault-password']
         + [discovered, operate_root ~ '/molecule/adopt/inventory'] | select('exists') | map('regex_replace', '^', '--inventory=') | list }}
    fingerprinted: master-1 node-1
    facts: .
  tasks:
    - name: Delete what an earlier attempt has left
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop: ["{{ discovered }}", "{{ operate_dir }}/selected-addon"]

    # No playbook gets this inventory. It has the nodes and subnets that the tests expect.
    - name: Start blank hosts
      ansible.builtin.include_tasks: steps/select.yml
      vars: {cluster: addon, version: "{{ operate_old_version }}"}

    - name: Create the cluster by hand, and test both families
      ansible.builtin.command: "{{ item }}"
      changed_when: true
      loop:
        - "{{ adopt_steps }}/by_hand.sh --version {{ operate_old_version }} --control-plane master-1 --no-endpoint --dual-stack"
        - >-
          {{ operate_lab }} exec master-1 -- kubectl --kubeconfig=/etc/kubernetes/admin.conf
          taint nodes master-1 node-role.kubernetes.io/control-plane-
        - "{{ dual_network }} deploy reach"

    - name: Save the containers, processes and files
      ansible.builtin.include_tasks: ../adopt/steps/fingerprint.yml

    - name: Run discover
      ansible.builtin.include_tasks: ../operate/steps/run.yml
      vars:
        arguments: [quorum.kube.discover, "--extra-vars=kube_discover_dir={{ discovered }}"]

    - name: Verify that the inventory has both families
      ansible.builtin.assert:
        that: written[item] == dual_inventory.all.vars[item]
        fail_msg: "{{ written | string }}"
        quiet: true
      loop: [kube_pod_subnet, kube_service_subnet]
      vars:
        written: "{{ lookup('ansible.builtin.file', discovered ~ '/group_vars/all.yml') | from_yaml }}"

    - name: Run adopt, site and status with the unedited inventory
      ansible.builtin.include_tasks: ../operate/steps/run.yml
      vars:
        arguments: ["quorum.kube.{{ item }}"]
      loop: [adopt, site, status]

    - name: Verify the status
      ansible.builtin.include_tasks: ../adopt/steps/healthy.yml

    - name: Verify that nothing has restarted
      ansible.builtin.include_tasks: ../adopt/steps/same_fingerprint.yml

    - name: Test both families
      ansible.builtin.command: "{{ dual_network }} reach"
      changed_when: false
