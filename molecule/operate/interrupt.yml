---
# Leaves the lock of the interrupted run, and its annotation on node-1. The next run removes both.
- name: Press Ctrl-C while a drain waits for a Job
  hosts: localhost
  gather_facts: false
  environment:
    KUBECONFIG: "{{ kube_admin_kubeconfig }}"
    PATH: "{{ lookup('pipe', lab_root ~ '/tests/assets/fetch kubectl') }}:{{ lookup('env', 'PATH') }}"
  vars:
    get_state: >-
      kubectl get node/node-1 pod/database-0 --namespace=interrupt
      --output=custom-columns=UID:.metadata.uid,CORDONED:.spec.unschedulable,DELETED:.metadata.deletionTimestamp
  tasks:
    - name: Start the Job and the database
      ansible.builtin.command:
        cmd: kubectl {{ item }}
      loop:
        - apply --filename={{ playbook_dir }}/steps/interrupt.yml
        - rollout status statefulset/database --namespace=interrupt --timeout=180s
        - wait job/report --for=jsonpath={.status.ready}=1 --namespace=interrupt --timeout=180s
      changed_when: true

    - name: Get the node and the database
      ansible.builtin.command:
        cmd: "{{ get_state }}"
      register: before
      changed_when: false

    - name: Interrupt the maintenance when it waits for the Job
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments:
          - quorum.kube.maintenance
          - --limit=node-1
          - --extra-vars=kube_maintenance_packages=false kube_maintenance_reboot=always
        interrupt_at: "Job interrupt/report: its pod"

    - name: Verify what the operator has seen
      ansible.builtin.assert:
        that:
          - "'StatefulSet interrupt/database: database-0 is down during the drain of node-1' in ran.stdout"
          - "'Drain the node (on node-1)' in ran.stdout"
          - ran.stdout is search('waiting up to [0-9]+ s for the Jobs on node-1 to finish')
        fail_msg: "{{ ran.stdout }}"
        quiet: true

    - name: Uncordon the node, and end the Job
      ansible.builtin.command:
        cmd: kubectl {{ item }}
      loop:
        - uncordon node-1
        - delete job/report --namespace=interrupt --cascade=foreground
      changed_when: true

    - name: Wait for longer than a module would need to notice that
      ansible.builtin.wait_for:
        timeout: 30

    - name: Verify that the node and the database are as before
      ansible.builtin.command:
        cmd: "{{ get_state }}"
      register: after
      changed_when: false
      failed_when: after.stdout != before.stdout

    - name: Delete the workloads
      ansible.builtin.command:
        cmd: kubectl delete namespace interrupt
      changed_when: true
