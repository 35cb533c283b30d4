---
- name: Remove a control plane node
  hosts: master-1
  gather_facts: false
  become: true
  tasks:
    - name: Reset the node
      ansible.builtin.include_role:
        name: quorum.kube.kubeadm
        tasks_from: uninstall
      vars:
        kubeadm_source: "{{ kube_source }}"

    - name: Delete the Node object
      kubernetes.core.k8s:
        kind: Node
        name: "{{ inventory_hostname }}"
        state: absent
        kubeconfig: "{{ kube_admin_kubeconfig }}"
      delegate_to: localhost
      become: false

# faults.yml has left node-2 with an incomplete join.
- name: Join both nodes again with --limit
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    project: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}"
    lab: "{{ project }}/molecule/lab/lab"
    arguments: [quorum.kube.kubeadm, --limit, "master-1,node-2", "-e@{{ project }}/molecule/cluster/variables.json"]
  tasks:
    - name: Run the playbook and kill master-1 during its join
      ansible.builtin.include_tasks: ../site/steps/run.yml
      vars:
        prefix: ["{{ playbook_dir }}/steps/dies_meanwhile.sh", "{{ lab }}", master-1]

    - name: Verify the warning, and that the worker node has joined
      ansible.builtin.assert:
        that:
          - ran.stdout is search('master-1 failed during kubeadm init or join')
          - ran.stdout is search('master-1 .*unreachable=1')
          - ran.stdout is search('node-2 .*changed=[1-9].* unreachable=0 .*failed=0')
        fail_msg: "{{ ran.stdout }}"
        quiet: true

    - name: Start master-1
      ansible.builtin.command:
        argv: ["{{ lab }}", start, master-1]
      changed_when: true

    - name: Run the playbook again
      ansible.builtin.include_tasks: ../site/steps/run.yml

    - name: Verify that master-1 has joined
      ansible.builtin.assert:
        that:
          - ran.rc == 0
          - ran.stdout is search('master-1 .*changed=[1-9]')
        fail_msg: "{{ ran.stdout }}"
        quiet: true
