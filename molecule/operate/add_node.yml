---
- name: Add a worker node, and deploy the workload
  hosts: localhost
  gather_facts: false
  vars:
    on_first: "{{ lab_command }} exec master-1 --"
  tasks:
    - name: Verify that the cluster does not know the host yet
      ansible.builtin.command: "{{ on_first }} sh -c '! grep node-2 /etc/hosts /etc/ssh/ssh_known_hosts'"
      changed_when: false

    - name: Add the node
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments: [quorum.kube.add_node, --extra-vars=kube_add_node=node-2]

    - name: Verify the status
      ansible.builtin.include_tasks: ../default/steps/healthy.yml

    - name: "H4: the other hosts resolve the new node, and can log in"
      ansible.builtin.command: "{{ on_first }} ssh -n -o BatchMode=yes node-2 true"
      changed_when: false

    - name: Apply the Deployment, its Service and its budget
      kubernetes.core.k8s:
        kubeconfig: "{{ kube_admin_kubeconfig }}"
        src: "{{ lab_root }}/molecule/default/steps/web.yml"
        wait: true
        wait_sleep: 1
        wait_timeout: 300
