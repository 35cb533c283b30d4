---
- name: Operate the adopted cluster under load
  hosts: localhost
  gather_facts: false
  vars:
    fingerprinted: "{{ adopt_hosts }}"
    facts: /etc/(containerd|haproxy|keepalived|hosts)| service (containerd|haproxy|keepalived)
    frontend: "{{ adopt_frontend }}"
  tasks:
    - name: Save the state of the unmanaged parts
      ansible.builtin.include_tasks: steps/fingerprint.yml

    - name: Start the load
      ansible.builtin.include_tasks: ../operate/steps/load.yml

    - name: Renew all certificates
      ansible.builtin.include_tasks: ../operate/steps/run.yml
      vars:
        arguments: [quorum.kube.certificates, --extra-vars=kube_certificate_renew_all=true]

    # Before the upgrade, whose drain of node-1 needs a place for the pods.
    - name: List a blank worker node
      ansible.builtin.include_tasks: steps/new_hosts.yml
      vars: {names: [node-2], group: kube_node, version: "{{ adopt_old_version }}"}

    - name: Add it
      ansible.builtin.include_tasks: ../operate/steps/run.yml
      vars:
        arguments: [quorum.kube.add_node, --extra-vars=kube_add_node=node-2]

    - name: Verify the figures
      ansible.builtin.include_tasks: ../operate/steps/figures.yml
      vars:
        step: the renewal and the new node
        restarts: [0, 0, 0]

    - name: Switch the repositories to the next minor version
      ansible.builtin.command:
        argv: "{{ adopt_shell + ['repository ' ~ item ~ ' ' ~ adopt_new_version] }}"
      changed_when: true
      loop: "{{ groups.all }}"

    - name: Select that version
      ansible.builtin.lineinfile:
        path: "{{ adopt_inventory }}/group_vars/all.yml"
        regexp: "^kube_version:"
        line: "kube_version: {{ adopt_new_version }}"

    - name: Start the load
      ansible.builtin.include_tasks: ../operate/steps/load.yml

    - name: Upgrade the cluster, and back it up
      ansible.builtin.include_tasks: ../operate/steps/run.yml
      vars:
        arguments: ["quorum.kube.{{ item }}"]
      loop: [upgrade, backup]

    - name: Verify the figures
      ansible.builtin.include_tasks: ../operate/steps/figures.yml
      vars:
        step: the upgrade and the backup
        # Once for the new static pod, and once for the new kubelet.
        restarts: [2, 2, 2]

    - name: Stop the load
      ansible.builtin.command:
        cmd: "{{ operate_load }} stop"
      changed_when: true

    - name: Verify the versions, and that CoreDNS is still a Deployment
      ansible.builtin.command:
        argv: "{{ adopt_shell + [script] }}"
      vars:
        script: |
          test "$(kubectl_on master-1 get nodes | grep -c ' Ready .* v{{ adopt_new_version }}$')" = 5
          test -z "$(kubectl_on master-1 get --namespace=kube-system --ignore-not-found daemonset/coredns)"
      changed_when: false

    - name: Verify that the unmanaged parts are the same
      ansible.builtin.include_tasks: steps/same_fingerprint.yml
