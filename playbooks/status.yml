---
# Says what stands now and changes nothing: who holds the address, each backend's state, whether the endpoint answers from each host, who can log in where,
# and the nodes of the cluster.
# At the end of site it shows what the roles have registered, and asks only for the rest.
- name: Say what stands now
  hosts: "{{ groups | quorum.kube.cluster_hosts }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  tags: [always, status]
  vars:
    __asked: "{{ not (__status_host.unreachable | default(false)) }}"
    __masters: >-
      {{ ansible_play_hosts | intersect(__topology.control_plane) | map('extract', hostvars) | rejectattr('__status_host.unreachable', 'defined')
      | map(attribute='inventory_hostname') }}
  pre_tasks:
    - name: Read the site
      ansible.builtin.import_tasks: steps/topology.yml

  tasks:
    - name: Ask who holds the address and which services run
      quorum.kube.load_balancer_info:
        address: "{{ __topology.address }}"
      register: __status_host
      ignore_unreachable: true
      failed_when: false

    - name: Ask haproxy for its API servers
      quorum.kube.haproxy_info:
        backends: [kube_api]
      register: __status_haproxy
      when: __asked and haproxy_state is not defined and (inventory_hostname in __topology.load_balancers or __topology.mode == 'external')
      failed_when: false

    - name: Count the connections to the endpoint that answer
      quorum.kube.endpoint_probe:
        host: "{{ __topology.name or __topology.address }}"
        port: "{{ __topology.port }}"
        attempts: 6
        timeout: 2
        ca_cert: /etc/kubernetes/pki/ca.crt
        backends: "{{ __topology.api_servers }}"
      register: __status_endpoint
      when: __asked
      failed_when: false

    - name: Try the logins
      quorum.kube.ssh_trust_logins_info:
        cluster: "{{ __topology.cluster_name }}"
        hostname: "{{ inventory_hostname }}"
        hosts: "{{ __topology.ssh_trust_hosts }}"
      register: __status_logins
      when: __asked and ssh_trust_logins is not defined
      failed_when: false

    - name: Ask the cluster for its nodes
      ansible.builtin.command:
        argv:
          - kubectl
          - --kubeconfig=/etc/kubernetes/admin.conf
          - --cache-dir=/run/quorum-kube-kubectl
          - get
          - nodes
          - --output=json
          - --request-timeout=5s
        removes: /etc/kubernetes/admin.conf
      register: __status_nodes
      when: inventory_hostname == __masters | first | default('')
      check_mode: false
      changed_when: false
      failed_when: false

    - name: Show it
      quorum.kube.status:
        host: [__status_host]
        haproxy: [haproxy_state, __status_haproxy]
        endpoint: [__status_endpoint]
        logins: [ssh_trust_logins, __status_logins]
        nodes: [__status_nodes]
      run_once: true
