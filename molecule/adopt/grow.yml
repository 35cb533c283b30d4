---
- name: Make a cluster without a controlPlaneEndpoint highly available
  hosts: localhost
  gather_facts: false
  vars:
    fingerprinted: master-1 node-1 node-2
    facts: " (container (web|writer|coredns|etcd|kube-apiserver)|writer|file /etc/containerd)"
  tasks:
    - name: Destroy the previous cluster
      ansible.builtin.include_tasks: steps/blank_hosts.yml

    # The move restarts one kubelet at a time. Before 1.35, its pods are then unready, so web needs two nodes.
    - name: Follow the guide for one control plane node
      ansible.builtin.include_tasks: steps/by_hand.yml
      vars:
        options: --version {{ adopt_old_version }} --control-plane master-1 --workers node-1,node-2 --no-endpoint

    - name: Save the containers
      ansible.builtin.include_tasks: steps/fingerprint.yml

    - name: Discover and adopt the cluster
      ansible.builtin.include_tasks: ../operate/steps/run.yml
      vars:
        arguments: "{{ item }}"
      loop:
        - [quorum.kube.discover, "--extra-vars=kube_discover_dir={{ adopt_inventory }}"]
        - [quorum.kube.adopt]

    - name: List two blank control plane nodes
      ansible.builtin.include_tasks: steps/new_hosts.yml
      vars: {names: [master-2, master-3], group: kube_control_plane, version: "{{ adopt_old_version }}"}

    - name: Select a VIP, whose name needs /etc/hosts
      ansible.builtin.replace:
        path: "{{ adopt_inventory }}/group_vars/all.yml"
        regexp: "{{ item.key }}"
        replace: "{{ item.value }}"
      loop: "{{ edits | dict2items }}"
      vars:
        edits:
          "^kube_ha_mode: .*": "kube_ha_mode: keepalived"
          "^kube_ha_address: .*": "kube_ha_address: {{ adopt_subnet }}.100"
          "^kube_ha_port: .*": "kube_ha_name: api.k8s.example.com"
          "^ *- hosts$": ""

    - name: Start the load
      ansible.builtin.include_tasks: ../operate/steps/load.yml

    - name: Run site once
      ansible.builtin.include_tasks: ../operate/steps/run.yml
      vars:
        arguments: [quorum.kube.site]

    - name: Verify the status
      ansible.builtin.include_tasks: steps/healthy.yml

    - name: Verify that etcd is complete, and that the worker node uses the VIP
      ansible.builtin.command:
        cmd: "{{ operate_lab }} exec node-1 -- grep -F https://api.k8s.example.com:8443 /etc/kubernetes/kubelet.conf"
      changed_when: false
      register: server
      failed_when: server.rc != 0 or '3 of 3 members healthy' not in ran.stdout

    - name: Verify the figures
      ansible.builtin.include_tasks: ../operate/steps/figures.yml
      vars:
        step: the move to a VIP
        restarts: [0, 0, 0]

    - name: Stop the load
      ansible.builtin.command:
        cmd: "{{ operate_load }} stop"
      changed_when: true

    - name: Verify that no workload has restarted
      ansible.builtin.include_tasks: steps/same_fingerprint.yml
