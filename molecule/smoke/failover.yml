---
- name: Test the crash of a control plane node under load
  hosts: localhost
  gather_facts: false
  module_defaults:
    group/kubernetes.core.k8s:
      kubeconfig: "{{ kube_admin_kubeconfig }}"
  vars:
    lab: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab"
    dead: "{{ load_balancers.results | selectattr('holds_vip') | map(attribute='item') | first }}"
    site: "{{ hostvars | quorum.kube.topology(groups) }}"
    kubectl: "{{ lookup('pipe', lookup('env', 'MOLECULE_PROJECT_DIRECTORY') ~ '/tests/assets/fetch kubectl') }}/kubectl"
    stop_file: "{{ lookup('env', 'MOLECULE_EPHEMERAL_DIRECTORY') }}/stop"
  tasks:
    - name: Get the host that holds the VIP
      quorum.kube.internal.load_balancer_info:
        address: "{{ site.address }}"
      delegate_to: "{{ item }}"
      become: true
      register: load_balancers
      loop: "{{ groups['kube_control_plane'] }}"

    - name: Start a client that measures the downtime
      quorum.kube.internal.endpoint_downtime:
        host: "{{ site.address }}"
        port: "{{ site.port }}"
        path: /version
        timeout: 0.4
        interval: 0.05
        seconds: 600
        stop_file: "{{ stop_file }}"
      async: 660
      poll: 0
      register: watch

    - name: Start a loop of kubectl calls
      ansible.builtin.command:
        argv: [python3, "{{ playbook_dir }}/steps/client.py", "{{ stop_file }}", "{{ kubectl }}", "--kubeconfig={{ kube_admin_kubeconfig }}", get, nodes]
      changed_when: false
      async: 660
      poll: 0
      register: calls

    - name: Stop the active host abruptly
      ansible.builtin.command:
        argv: ["{{ lab }}", kill, "{{ dead }}"]
      changed_when: true
      register: killed

    - name: Verify that the cluster accepts writes
      kubernetes.core.k8s:
        definition:
          apiVersion: v1
          kind: ConfigMap
          metadata: {name: written-meanwhile, namespace: default}
      # A write fails if the dead host was the etcd leader.
      register: written
      until: written is succeeded
      retries: 10
      delay: 3

    - name: Get the new active host
      quorum.kube.internal.load_balancer_info:
        address: "{{ site.address }}"
      delegate_to: "{{ item }}"
      become: true
      register: survivors
      loop: "{{ groups['kube_control_plane'] | difference([dead]) }}"

    - name: Stop the clients
      ansible.builtin.file:
        path: "{{ stop_file }}"
        state: touch
        mode: "0600"

    - name: Wait for the client
      ansible.builtin.async_status:
        jid: "{{ watch.ansible_job_id }}"
      register: seen
      until: seen.finished
      retries: 90
      delay: 1

    - name: Verify that exactly one other host holds the VIP
      ansible.builtin.assert:
        that: active | length == 1
        fail_msg: "{{ dead }} died; active hosts: {{ active | join(', ') or 'none' }}"
        success_msg: "the VIP moved from {{ dead }} to {{ active | join }} [API downtime: {{ seen.downtime }} s]"
      vars:
        active: "{{ survivors.results | selectattr('holds_vip') | map(attribute='item') }}"

    - name: Wait for the kubectl loop
      ansible.builtin.async_status:
        jid: "{{ calls.ansible_job_id }}"
      register: kubectl_job
      until: kubectl_job.finished
      retries: 90
      delay: 1

    # A call in flight waits for the client's timeout: 10 s for kubectl's TLS handshake.
    - name: Verify that at most the call in flight failed
      ansible.builtin.assert:
        that:
          - summary.failed | length <= 1
          - summary.failed | selectattr('began', 'gt', killed.end) == []
        fail_msg: "{{ dead }} was dead at {{ killed.end }}; {{ summary | string }}"
        success_msg: "{{ dead }} was dead at {{ killed.end }}; {{ summary | string }}"
      vars:
        summary: "{{ kubectl_job.stdout | from_json }}"

    - name: Get the pods
      kubernetes.core.k8s_info:
        kind: Pod
        namespace: default
        label_selectors: [app=web]
      register: pods

    - name: Verify that the pods of the other nodes kept running
      ansible.builtin.assert:
        that:
          - states | map(attribute='ready') | unique == [true]
          - states | map(attribute='restartCount') | unique == [0]
        quiet: true
      vars:
        states: "{{ pods.resources | rejectattr('spec.nodeName', 'eq', dead) | map(attribute='status.containerStatuses') | flatten }}"

    - name: Start the host again
      ansible.builtin.command:
        argv: ["{{ lab }}", start, "{{ dead }}"]
      changed_when: true

    - name: Wait for its API server
      ansible.builtin.uri:
        url: https://{{ hostvars[dead].ansible_host }}:6443/readyz
        validate_certs: false
      register: ready
      until: ready.status == 200
      retries: 300
      delay: 1
