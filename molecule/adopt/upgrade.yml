---
- name: Upgrade the adopted cluster under load
  hosts: localhost
  gather_facts: false
  vars:
    fingerprinted: "{{ adopt_hosts }}"
    facts: /etc/(containerd|haproxy|keepalived|hosts)| service (containerd|haproxy|keepalived)
    frontend: "{{ adopt_frontend }}"
  tasks:
    - name: Save the state of the unmanaged parts
      ansible.builtin.include_tasks: steps/fingerprint.yml

    - name: Switch the repositories to the next minor version
      ansible.builtin.command:
        argv: "{{ adopt_shell + ['repository ' ~ item ~ ' ' ~ adopt_new_version] }}"
      changed_when: true
      loop: "{{ adopt_hosts | split }}"

    - name: Select that version
      ansible.builtin.lineinfile:
        path: "{{ adopt_inventory }}/group_vars/all.yml"
        regexp: "^kube_version:"
        line: "kube_version: {{ adopt_new_version }}"

    # An API server restarts once for each. That is twice, unless this step resumes an interrupted upgrade.
    - name: Get the versions of each API server and its kubelet
      ansible.builtin.command:
        cmd: >-
          {{ lab_command }} exec {{ item }} --
          sh -ec 'grep image: /etc/kubernetes/manifests/kube-apiserver.yaml; kubelet --version'
      loop: "{{ groups.kube_control_plane }}"
      changed_when: false
      register: installed

    - name: Start the load
      ansible.builtin.include_tasks: ../default/steps/load.yml

    - name: Upgrade the cluster, and complete its setup
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments: ["quorum.kube.{{ item }}"]
      loop: [upgrade, site]

    - name: Verify the status
      ansible.builtin.include_tasks: ../default/steps/healthy.yml

    - name: Verify the figures
      ansible.builtin.include_tasks: ../default/steps/figures.yml
      vars:
        step: the upgrade
        restarts: "{{ installed.results | map(attribute='stdout') | map('regex_findall', adopt_old_version) | map('length') }}"

    - name: Stop the load
      ansible.builtin.command:
        cmd: "{{ load_command }} stop"
      changed_when: true

    - name: Verify the versions, and that CoreDNS is still a Deployment
      ansible.builtin.command:
        argv: "{{ adopt_shell + [script] }}"
      vars:
        script: |
          test "$(kubectl_on master-1 get nodes | grep -c ' Ready .* v{{ adopt_new_version }}$')" = 4
          test -z "$(kubectl_on master-1 get --namespace=kube-system --ignore-not-found daemonset/coredns)"
      changed_when: false

    - name: Verify that the unmanaged parts are the same
      ansible.builtin.include_tasks: steps/same_fingerprint.yml
