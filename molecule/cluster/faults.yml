---
# Each fault must end in one clear cause with its log lines, not in a timeout of kubeadm.
# node-2 is left with an incomplete join, which scale.yml repairs.
- name: Test the diagnosis of kubeadm failures
  hosts: node-2
  gather_facts: false
  become: true
  vars:
    site: "{{ hostvars | quorum.kube.topology(groups) }}"
    api: kubeadm.k8s.io/v1beta4
    node: {name: node-2, criSocket: "unix:///run/containerd/containerd.sock"}
    join_config: {apiVersion: "{{ api }}", kind: JoinConfiguration, nodeRegistration: "{{ node }}", timeouts: {discovery: 4s}}
    elsewhere: elsewhere.{{ site.name }}
    broken: /etc/systemd/system/kubelet.service.d/99-broken.conf
  module_defaults:
    quorum.kube.internal.kubeadm:
      endpoint: "{{ site.address }}"
      endpoint_port: "{{ site.port }}"
      ignore_preflight_errors: "{{ kubeadm_ignore_preflight_errors | default([]) }}"
      config: ["{{ join_config | combine({'discovery': {'bootstrapToken': {'apiServerEndpoint': site.address ~ ':' ~ site.port}}}) }}"]
      token: "{{ credentials.token | default(omit) }}"
      ca_cert_hash: "{{ credentials.ca_cert_hash | default(omit) }}"
  tasks:
    - name: Reset the node
      quorum.kube.internal.kubeadm:
        command: reset

    - name: Create the join credentials
      quorum.kube.internal.kubeadm_join_credentials:
        name: node-2
        control_plane: true  # Only these get a token.
        address: "{{ hostvars['node-2'].ansible_host }}"
        api_servers: "{{ site.api_servers }}"
        delete_node: true
      delegate_to: master-1
      no_log: true
      register: credentials

    - name: Test a wrong endpoint address
      quorum.kube.internal.kubeadm:
        command: init
        config: [{apiVersion: "{{ api }}", kind: InitConfiguration, nodeRegistration: "{{ node }}"}]
        endpoint: "{{ site.address | regex_replace('[0-9]+$', '250') }}"
        endpoint_required: true
      register: result
      failed_when: result.msg is not search('^API endpoint. .*[.]250:.*expected a load balancer that accepts connections')

    - name: Test a missing image
      quorum.kube.internal.kubeadm:
        command: init
        config:
          - {apiVersion: "{{ api }}", kind: InitConfiguration, nodeRegistration: "{{ node }}"}
          - {apiVersion: "{{ api }}", kind: ClusterConfiguration, kubernetesVersion: "v{{ site.version }}", imageRepository: quorum.invalid}
      register: result
      failed_when: result.cause is not search('^the image quorum.invalid/\S+ is not on the host and cannot be pulled') or result.log | length == 0

    - name: Reset the incomplete init
      quorum.kube.internal.kubeadm:
        command: reset

    - name: Configure an endpoint name that is not a SAN
      ansible.builtin.lineinfile:
        path: /etc/hosts
        line: "{{ site.address }} {{ elsewhere }}"

    - name: Test an endpoint name that is not a SAN
      quorum.kube.internal.kubeadm:
        command: join
        config: ["{{ join_config | combine({'discovery': {'bootstrapToken': {'apiServerEndpoint': elsewhere ~ ':' ~ site.port}}}) }}"]
        endpoint: "{{ elsewhere }}"
      register: result
      failed_when: result.cause is not search("^the API server certificate is not valid for " ~ elsewhere)

    - name: Remove the endpoint name
      ansible.builtin.lineinfile:
        path: /etc/hosts
        line: "{{ site.address }} {{ elsewhere }}"
        state: absent

    - name: Configure an invalid kubelet flag
      ansible.builtin.copy:
        dest: "{{ broken }}"
        content: "[Service]\nEnvironment=KUBELET_EXTRA_ARGS=--no-such-flag\nRestartSec=1\n"
        mode: "0644"

    - name: Reload systemd
      ansible.builtin.systemd_service:
        daemon_reload: true

    - name: Test a kubelet that keeps crashing
      quorum.kube.internal.kubeadm:
        command: join
      register: result
      failed_when: result.cause is not search('^the kubelet keeps crashing .*unknown flag. --no-such-flag') or result.log_name != 'kubelet'

    - name: Remove the invalid kubelet flag
      ansible.builtin.file:
        path: "{{ broken }}"
        state: absent

    - name: Reload systemd again
      ansible.builtin.systemd_service:
        daemon_reload: true

    - name: Revoke the bootstrap token
      quorum.kube.internal.kubeadm_join_credentials:
        name: node-2
        state: absent
      delegate_to: master-1

    - name: Test a revoked token
      quorum.kube.internal.kubeadm:
        command: join
      register: result
      failed_when: result.cause is not search('^the bootstrap token has expired or was revoked') or result.log | length == 0

- name: Test that the role detects a missing SAN before any change
  hosts: master-1
  gather_facts: false
  become: true
  vars:
    site: "{{ hostvars | quorum.kube.topology(groups) }}"
  tasks:
    - name: Test another endpoint name
      block:
        - name: Check the host
          ansible.builtin.include_role:
            name: quorum.kube.kubeadm
            tasks_from: preflight
          vars:
            kubeadm_address: "{{ ansible_host }}"
            kubeadm_control_plane: [{name: master-1, address: "{{ ansible_host }}"}]
            kubeadm_endpoint: elsewhere.{{ site.name }}
            kubeadm_version: "{{ site.version }}"
            kubeadm_source: urls

        - name: Fail if the endpoint was accepted
          ansible.builtin.fail:
            msg: an endpoint that the certificate does not cover was accepted
      rescue:
        - name: Verify that the message names the endpoint
          ansible.builtin.assert:
            that: ansible_failed_result.msg is search('is not valid for elsewhere')
