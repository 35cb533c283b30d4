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
    watch_seconds: 25
  tasks:
    - name: Get the host that holds the VIP
      quorum.kube.load_balancer_info:
        address: "{{ site.address }}"
      delegate_to: "{{ item }}"
      become: true
      register: load_balancers
      loop: "{{ groups['kube_control_plane'] }}"

    - name: Start three clients that measure the downtime
      quorum.kube.endpoint_downtime:
        host: "{{ site.address }}"
        port: "{{ site.port }}"
        path: /version
        timeout: 0.4
        interval: 0.05
        seconds: "{{ watch_seconds }}"
      async: 90
      poll: 0
      register: watches
      loop: [1, 2, 3]

    - name: Start a loop of kubectl calls
      ansible.builtin.command:
        argv: [python3, "{{ playbook_dir }}/steps/client.py", "{{ watch_seconds }}", "{{ kubectl }}", "--kubeconfig={{ kube_admin_kubeconfig }}", get, nodes]
      changed_when: false
      async: 90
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

    - name: Wait for the clients
      ansible.builtin.async_status:
        jid: "{{ item.ansible_job_id }}"
      register: seen
      until: seen.finished
      retries: 90
      delay: 1
      loop: "{{ watches.results }}"
      loop_control:
        label: "{{ item.item }}"

    # Within 1 s on a quiet machine (QUORUM_GAP_LIMIT=1.0, or make bench NAME=failover); here other tests run beside it. /version does not need etcd.
    - name: Verify that the downtime was short
      ansible.builtin.assert:
        that: downtime <= limit | float
        fail_msg: "{{ downtime }} s of downtime, {{ seen.results | map(attribute='errors') | string }}"
        success_msg: >-
          {{ dead }} died; {{ downtime }} s of downtime, {{ seen.results | sum(attribute='failed_count') }} of
          {{ seen.results | sum(attribute='connections') }} connections failed
      vars:
        downtime: "{{ seen.results | map(attribute='downtime') | max }}"
        limit: "{{ lookup('env', 'QUORUM_GAP_LIMIT') or 5.0 }}"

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

    - name: Verify that the pods kept running
      ansible.builtin.assert:
        that:
          - states | map(attribute='ready') | unique == [true]
          - states | map(attribute='restartCount') | unique == [0]
        quiet: true
      vars:
        states: "{{ pods.resources | map(attribute='status.containerStatuses') | flatten }}"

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
      retries: 120
      delay: 1
