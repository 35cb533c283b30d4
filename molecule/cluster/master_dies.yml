---
- name: A master dies under load
  hosts: localhost
  gather_facts: false
  module_defaults:
    group/kubernetes.core.k8s:
      kubeconfig: "{{ kube_admin_kubeconfig }}"
  vars:
    lab: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab"
    dead: "{{ balancers.results | selectattr('holds_vip') | map(attribute='item') | first }}"
    site: "{{ hostvars | quorum.kube.topology(groups) }}"
    kubectl: "{{ lookup('pipe', lookup('env', 'MOLECULE_PROJECT_DIRECTORY') ~ '/tests/assets/fetch kubectl') }}/kubectl"
    watched: 25
  tasks:
    - name: Find who holds the address
      quorum.kube.load_balancer_info:
        address: "{{ site.address }}"
      delegate_to: "{{ item }}"
      become: true
      register: balancers
      loop: "{{ groups['kube_control_plane'] }}"

    - name: Connect to the API again and again, as three clients
      quorum.kube.endpoint_downtime:
        host: "{{ site.address }}"
        port: "{{ site.port }}"
        path: /version
        timeout: 0.4
        interval: 0.05
        seconds: "{{ watched }}"
      async: 90
      poll: 0
      register: watches
      loop: [1, 2, 3]

    - name: Ask for the nodes by kubectl, call after call
      ansible.builtin.command:
        argv: [python3, "{{ playbook_dir }}/steps/client.py", "{{ watched }}", "{{ kubectl }}", "--kubeconfig={{ kube_admin_kubeconfig }}", get, nodes]
      changed_when: false
      async: 90
      poll: 0
      register: calls

    - name: Kill its holder with everything that runs there
      ansible.builtin.command:
        argv: ["{{ lab }}", kill, "{{ dead }}"]
      changed_when: true
      register: killed

    - name: The cluster answers and takes changes
      kubernetes.core.k8s:
        definition:
          apiVersion: v1
          kind: ConfigMap
          metadata: {name: written-meanwhile, namespace: default}

    - name: Read what the clients saw
      ansible.builtin.async_status:
        jid: "{{ item.ansible_job_id }}"
      register: seen
      until: seen.finished
      retries: 90
      delay: 1
      loop: "{{ watches.results }}"
      loop_control:
        label: "{{ item.item }}"

    # Within 1 s on a quiet machine (QUORUM_GAP_LIMIT=1.0, or make bench NAME=failover); here other tests run beside it. /version is answered without etcd.
    - name: New connections were answered again soon
      ansible.builtin.assert:
        that: gap <= limit | float
        fail_msg: "{{ gap }} s without an answer, {{ seen.results | map(attribute='errors') | string }}"
        success_msg: >-
          {{ dead }} died; {{ gap }} s without an answer, {{ seen.results | sum(attribute='failed_count') }} of
          {{ seen.results | sum(attribute='connections') }} connections failed
      vars:
        gap: "{{ seen.results | map(attribute='downtime') | max }}"
        limit: "{{ lookup('env', 'QUORUM_GAP_LIMIT') or 5.0 }}"

    - name: Read how kubectl fared
      ansible.builtin.async_status:
        jid: "{{ calls.ansible_job_id }}"
      register: answered
      until: answered.finished
      retries: 90
      delay: 1

    # Whom the dead host had answered in part waits for it as long as the client itself wants to, kubectl 10 s for the end of a handshake.
    - name: Every call of kubectl succeeded, but for one that was under way
      ansible.builtin.assert:
        that:
          - fared.failed | length <= 1
          - fared.failed | selectattr('began', 'gt', killed.end) == []
        fail_msg: "{{ dead }} was dead at {{ killed.end }}; {{ fared | string }}"
        success_msg: "{{ dead }} was dead at {{ killed.end }}; {{ fared | string }}"
      vars:
        fared: "{{ answered.stdout | from_json }}"

    - name: Read the pods
      kubernetes.core.k8s_info:
        kind: Pod
        namespace: default
        label_selectors: [app=web]
      register: pods

    - name: The pods on the workers have not noticed
      ansible.builtin.assert:
        that:
          - states | map(attribute='ready') | unique == [true]
          - states | map(attribute='restartCount') | unique == [0]
        quiet: true
      vars:
        states: "{{ pods.resources | map(attribute='status.containerStatuses') | flatten }}"

    - name: Start it again
      ansible.builtin.command:
        argv: ["{{ lab }}", start, "{{ dead }}"]
      changed_when: true

    - name: Wait until its API server is ready
      ansible.builtin.uri:
        url: https://{{ hostvars[dead].ansible_host }}:6443/readyz
        validate_certs: false
      register: ready
      until: ready.status == 200
      retries: 120
      delay: 1
