---
# Each fault ends in one clear message with the last lines of the log that shows it, and not in a time-out of kubeadm's.
# node-2 is taken out of the cluster for it, and left with a half done join, which the next run repairs (scale.yml).
- name: What keeps a host from becoming a member is told
  hosts: node-2
  gather_facts: false
  become: true
  vars:
    site: "{{ hostvars | quorum.kube.topology(groups) }}"
    api: kubeadm.k8s.io/v1beta4
    node: {name: node-2, criSocket: "unix:///run/containerd/containerd.sock"}
    joining: {apiVersion: "{{ api }}", kind: JoinConfiguration, nodeRegistration: "{{ node }}", timeouts: {discovery: 4s}}
    elsewhere: elsewhere.{{ site.name }}
    broken: /etc/systemd/system/kubelet.service.d/99-broken.conf
  module_defaults:
    quorum.kube.kubeadm:
      endpoint: "{{ site.address }}"
      endpoint_port: "{{ site.port }}"
      ignored_errors: "{{ kubeadm_ignore_preflight_errors | default([]) }}"
      documents: ["{{ joining | combine({'discovery': {'bootstrapToken': {'apiServerEndpoint': site.address ~ ':' ~ site.port}}}) }}"]
      token: "{{ admission.token | default(omit) }}"
      authority: "{{ admission.authority | default(omit) }}"
  tasks:
    - name: Take the host out of the cluster
      quorum.kube.kubeadm:
        action: take_back

    - name: Let the host join, as far as the cluster is concerned
      quorum.kube.kubeadm_join_credentials:
        name: node-2
        forget_node: true
      delegate_to: master-1
      no_log: true
      register: admission

    - name: A wrong address of the endpoint
      quorum.kube.kubeadm:
        action: init
        documents: [{apiVersion: "{{ api }}", kind: InitConfiguration, nodeRegistration: "{{ node }}"}]
        endpoint: "{{ site.address | regex_replace('[0-9]+$', '250') }}"
        endpoint_required: true
      register: told
      failed_when: told.msg is not search('^the endpoint. .*[.]250:.*expected a balancer that takes connections there')

    - name: An image that is missing
      quorum.kube.kubeadm:
        action: init
        documents:
          - {apiVersion: "{{ api }}", kind: InitConfiguration, nodeRegistration: "{{ node }}"}
          - {apiVersion: "{{ api }}", kind: ClusterConfiguration, kubernetesVersion: "v{{ site.version }}", imageRepository: quorum.invalid}
      register: told
      failed_when: told.cause is not search('^the image quorum.invalid/\S+ is not on the host and cannot be pulled') or told.log | length == 0

    - name: Take back what was begun
      quorum.kube.kubeadm:
        action: take_back

    - name: Give the endpoint a name that the certificates do not hold
      ansible.builtin.lineinfile:
        path: /etc/hosts
        line: "{{ site.address }} {{ elsewhere }}"

    - name: An endpoint without its name in the certificate
      quorum.kube.kubeadm:
        action: join
        documents: ["{{ joining | combine({'discovery': {'bootstrapToken': {'apiServerEndpoint': elsewhere ~ ':' ~ site.port}}}) }}"]
        endpoint: "{{ elsewhere }}"
      register: told
      failed_when: told.cause is not search("^the API servers' certificate does not hold " ~ elsewhere)

    - name: Take the name away
      ansible.builtin.lineinfile:
        path: /etc/hosts
        line: "{{ site.address }} {{ elsewhere }}"
        state: absent

    - name: Break kubelet
      ansible.builtin.copy:
        dest: "{{ broken }}"
        content: "[Service]\nEnvironment=KUBELET_EXTRA_ARGS=--no-such-flag\nRestartSec=1\n"
        mode: "0644"

    - name: Let systemd read it
      ansible.builtin.systemd_service:
        daemon_reload: true

    - name: A kubelet that ends as soon as it starts
      quorum.kube.kubeadm:
        action: join
      register: told
      failed_when: told.cause is not search('^kubelet ends as soon as it is started .*unknown flag. --no-such-flag') or told.log_name != 'kubelet'

    - name: Mend kubelet
      ansible.builtin.file:
        path: "{{ broken }}"
        state: absent

    - name: Let systemd forget it
      ansible.builtin.systemd_service:
        daemon_reload: true

    - name: Take the admission back
      quorum.kube.kubeadm_join_credentials:
        name: node-2
        state: absent
      delegate_to: master-1

    - name: A token that is no longer good
      quorum.kube.kubeadm:
        action: join
      register: told
      failed_when: told.cause is not search('^the cluster does not take the token of this join') or told.log | length == 0

- name: A control plane whose certificate does not hold the endpoint is told before anything changes
  hosts: master-1
  gather_facts: false
  become: true
  vars:
    site: "{{ hostvars | quorum.kube.topology(groups) }}"
  tasks:
    - name: Name the endpoint otherwise
      block:
        - name: Judge the host
          ansible.builtin.include_role:
            name: quorum.kube.kubeadm
            tasks_from: preflight
          vars:
            kubeadm_address: "{{ ansible_host }}"
            kubeadm_control_plane: [{name: master-1, address: "{{ ansible_host }}"}]
            kubeadm_endpoint: elsewhere.{{ site.name }}
            kubeadm_version: "{{ site.version }}"
            kubeadm_source: urls

        - name: Fail because it was accepted
          ansible.builtin.fail:
            msg: an endpoint that the certificate does not hold was accepted
      rescue:
        - name: It was refused with the name
          ansible.builtin.assert:
            that: ansible_failed_result.msg is search('does not hold elsewhere')

- name: A release with a wrong checksum changes nothing on the host
  hosts: node-2
  gather_facts: false
  become: true
  vars:
    releases: /var/tmp/releases
    own: [/usr/local/bin/kubeadm, /usr/local/bin/containerd, /opt/cni/bin/bridge]
    look: "sha256sum {{ own | join(' ') }} && ls -A /var/lib/quorum.kube"
  tasks:
    - name: Make releases of which the last one is not what its checksum says
      ansible.builtin.script:
        cmd: steps/releases.sh {{ releases }}
        creates: "{{ releases }}"

    - name: Remember what the host has
      ansible.builtin.command:
        argv: [sh, -c, "{{ look }}"]
      changed_when: false
      register: before

    - name: Install them
      block:
        - name: Install the programs of Kubernetes
          ansible.builtin.include_role:
            name: quorum.kube.kubeadm
            tasks_from: install
          vars:
            kubeadm_source: urls
            kubeadm_url: file://{{ releases }}
            kubeadm_version: 1.0.0
            kubeadm_state: {programs: {kubeadm: "", kubelet: ""}, kernel: {machine: x86_64, debian: true}}

        - name: Fail because they were accepted
          ansible.builtin.fail:
            msg: a wrong checksum was accepted
      rescue:
        - name: They were refused
          ansible.builtin.assert:
            that: ansible_failed_result | string is search('checksum')
            fail_msg: "{{ ansible_failed_result | string }}"

    - name: Install containers' programs
      block:
        - name: Install containerd, the CNI plugins and a package
          ansible.builtin.include_role:
            name: quorum.kube.container_runtime
            tasks_from: install
          vars:
            container_runtime_source: urls
            container_runtime_url: file://{{ releases }}
            container_runtime_cni_url: file://{{ releases }}
            container_runtime_version: 1.0.0
            container_runtime_cni_version: 1.0.0
            __container_runtime_host: {binaries: {containerd: ""}, plugins: {bridge: ""}, oci_runtime: "", architecture: x86_64}

        - name: Fail because they were accepted
          ansible.builtin.fail:
            msg: a wrong checksum was accepted
      rescue:
        - name: They were refused
          ansible.builtin.assert:
            that: ansible_failed_result | string is search('checksum')
            fail_msg: "{{ ansible_failed_result | string }}"

    - name: Look again
      ansible.builtin.command:
        argv: [sh, -c, "{{ look }}"]
      changed_when: false
      register: after

    - name: The host has what it had
      ansible.builtin.assert:
        that: before.stdout == after.stdout
        fail_msg: "before: {{ before.stdout }}; after: {{ after.stdout }}"
        quiet: true
