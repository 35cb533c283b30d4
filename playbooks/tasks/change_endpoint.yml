---
# Moves a running cluster to another API endpoint, following the plan of preflight in __change. See docs/endpoint.md.
# The old endpoint keeps working here; the later plays of site remove it.
- name: Load the topology
  ansible.builtin.import_tasks: topology.yml

# Such a host would be moved without its test of the new endpoint, or would not serve it.
- name: Fail if a host of the change has left the run
  ansible.builtin.fail:
    msg: "The API endpoint stays, because a task has failed on {{ __dropped_hosts | join(', ') }}. Fix the error above and repeat the run."
  vars:
    __dropped_hosts: "{{ __change.nodes | list | union(__change.binds | list) | reject('in', ansible_play_hosts) | sort }}"
  run_once: true
  when: __dropped_hosts | length > 0

- name: Fail if the cluster has nodes that the inventory lacks
  quorum.kube.internal.kubeadm_endpoint:
    step: check
    endpoint: "{{ __change.nodes[__change.control_plane[0]] }}"
    nodes: "{{ (__topology.control_plane + __topology.nodes) | map('extract', __topology.by_name, 'node_name') }}"
  delegate_to: "{{ __change.control_plane[0] }}"
  run_once: true

- name: Change the API endpoint
  when: not ansible_check_mode
  block:
    - name: Open the port of the new endpoint
      ansible.builtin.import_tasks: firewall.yml
      vars:
        __closes_ports: false

    # Unlike throttle, a loop stops at the first node that fails.
    - name: Add the new endpoint to the API server certificates
      quorum.kube.internal.kubeadm_endpoint:
        step: certificate
        endpoint: "{{ __change.nodes[item] }}"
        node_name: "{{ __topology.by_name[item].node_name }}"
      loop: "{{ __change.control_plane }}"
      loop_control:
        break_when: __change_step is failed or __change_step is unreachable
      delegate_to: "{{ item }}"
      run_once: true
      register: __change_step

    - name: Set up the new endpoint beside the old one
      ansible.builtin.import_tasks: add_endpoint.yml

    - name: Verify that the node reaches the new endpoint
      quorum.kube.internal.kubeadm_endpoint:
        step: probe
        endpoint: "{{ __change.nodes[inventory_hostname] }}"
      when: inventory_hostname in __change.nodes

    - name: Move the nodes to the new endpoint
      quorum.kube.internal.kubeadm_endpoint:
        step: node
        endpoint: "{{ __change.nodes[item] }}"
        node_name: "{{ __topology.by_name[item].node_name }}"
      loop: "{{ __change.nodes | list }}"
      loop_control:
        break_when: __change_step is failed or __change_step is unreachable
      delegate_to: "{{ item }}"
      run_once: true
      register: __change_step

    - name: Move the controller's kubeconfig to the new endpoint
      ansible.builtin.include_role:
        name: quorum.kube.kubeadm
        tasks_from: kubeconfig
      vars:
        kubeadm_control_plane_host: "{{ __change.control_plane[0] }}"
      run_once: true

    - name: Move kubeadm-config, cluster-info and kube-proxy to the new endpoint
      quorum.kube.internal.kubeadm_endpoint:
        step: cluster
        endpoint: "{{ __change.nodes[__change.control_plane[0]] }}"
        nodes: "{{ __change.nodes | map('extract', __topology.by_name, 'node_name') }}"
      delegate_to: "{{ __change.control_plane[0] }}"
      run_once: true

    # They must release the VIP while the others still accept their advertisements.
    - name: Remove keepalived from former load balancers
      ansible.builtin.include_role:
        name: quorum.kube.keepalived
        tasks_from: uninstall
      when: inventory_hostname in __change.leaving

    - name: Update the hosts files of running pods and complete the change
      quorum.kube.internal.kubeadm_endpoint:
        step: finish
        endpoint: "{{ __change.nodes[inventory_hostname] }}"
      when: inventory_hostname in __change.nodes
