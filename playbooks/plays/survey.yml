---
# Sets __converged to the roles that have no work on the host. The plays of site skip them. See docs/settings.md.
- name: Find the roles that have work
  hosts: "{{ groups | quorum.kube.cluster_hosts }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  vars_files:
    - ../vars/backup_repository.yml
    - ../vars/container_runtime.yml
    - ../vars/etcd.yml
    - ../vars/external_lb.yml
    - ../vars/haproxy.yml
    - ../vars/host_metrics.yml
    - ../vars/hosts.yml
    - ../vars/keepalived.yml
    - ../vars/kubeadm.yml
    - ../vars/ssh_trust.yml
  vars:
    ansible_ssh_transfer_method: piped
    __groups: "{{ __topology.by_name[inventory_hostname].groups }}"
    __unmanaged: "{{ __topology.by_name[inventory_hostname].unmanaged }}"
    __is_control_plane: "{{ 'kube_control_plane' in __groups }}"
    __has_kubelet: "{{ __topology.bootstrap == 'kubeadm' and (__is_control_plane or 'kube_node' in __groups) }}"
    __has_vip: "{{ __topology.mode == 'keepalived' and inventory_hostname in __topology.load_balancers }}"
    __is_etcd_member: "{{ inventory_hostname in __topology.etcd_members | map(attribute='name') }}"
    __has_external_etcd: "{{ __topology.etcd_mode == 'external' }}"
    # The parts that site can skip: their tasks, the hosts to which they apply, and the results that later plays read.
    # The module survey describes the keys. The few hosts of a part with `together` depend on each other.
    # A run that changes only `harmless` parts starts no test pod.
    __parts:
      - name: firewall
        tasks_from: firewall
      - name: hosts
        role: hosts
        applies: "{{ 'hosts' not in __unmanaged }}"
      - name: needrestart
        tasks_from: needrestart
        applies: "{{ __preflight_probe.needrestart | default(false) }}"
      - name: ssh_trust
        role: ssh_trust
        harmless: true
        applies: "{{ 'ssh_trust' not in __unmanaged }}"
        given: [ssh_trust_identities]
        hands_on: [ssh_trust_key_state, ssh_trust_logins]
      - name: data_dir
        tasks_from: data_dir
        applies: "{{ __topology.by_name[inventory_hostname].data_dir | length > 0 }}"
      - name: etcd
        role: etcd
        without: backup/timer
        applies: "{{ __has_external_etcd and __is_etcd_member }}"
        together: true
        hands_on: [etcd_cluster]
      - name: etcd_client
        role: etcd
        tasks_from: client
        applies: "{{ __has_external_etcd and __is_control_plane }}"
        together: true
      - name: certificates
        tasks_from: certificates
        applies: "{{ __has_kubelet }}"
        hands_on: [__certificates]
      - name: haproxy
        role: haproxy
        applies: "{{ __has_vip }}"
        together: true
        hands_on: [haproxy_state]
      - name: keepalived
        role: keepalived
        applies: "{{ __has_vip }}"
        together: true
      - name: external_lb
        tasks_from: external_lb
        applies: "{{ __external or __obsolete | length > 0 }}"
      - name: container_runtime
        role: container_runtime
        applies: "{{ __has_kubelet and 'container_runtime' not in __unmanaged }}"
      - name: kubeadm
        role: kubeadm
        without: certificate_timer
        applies: "{{ __has_kubelet }}"
        hands_on: [kubeadm_state]
      - name: certificate_timer
        role: kubeadm
        tasks_from: certificate_timer
        harmless: true
        applies: "{{ __has_kubelet and __is_control_plane }}"
      - name: control_plane  # After a change that is not harmless, the role kubeadm compares it again.
        role: kubeadm
        tasks_from: settings/compare
        applies: "{{ __has_kubelet and __is_control_plane }}"
        hands_on: [__kubeadm_server]
      - name: etcd_backup
        role: etcd
        tasks_from: backup/save
        harmless: true
        applies: "{{ __topology.etcd_mode != 'none' and __is_etcd_member }}"
        together: true
        follows: etcd  # That part can repair the backups, so their state must be read again.
        hands_on: [etcd_backup_state]
      - name: backup_repository
        role: backup_repository
        harmless: true
        applies: "{{ __is_control_plane or __has_kubelet }}"
      - name: host_metrics
        role: host_metrics
        harmless: true
  tasks:
    - name: Load the topology
      ansible.builtin.import_tasks: ../tasks/topology.yml

    - name: Get the SSH keys that preflight has read
      ansible.builtin.set_fact:
        ssh_trust_identities: >-
          {{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars)
             | map(attribute='__preflight_probe.roles.ssh_trust', default={}))) | quorum.kube.internal.ssh_identities }}
      run_once: true

    - name: Run the roles in check mode
      quorum.kube.internal.survey:
        parts: "{{ __parts }}"
      # A new cluster needs every role. So do a restore and a new API endpoint, which have already changed the hosts.
      when:
        - (__run.expected.ca_cert_hash or __preflight_probe.identity.name | default('')) | length > 0
        - __restore is not defined and __preflight.endpoint_change | default(none) is none
      register: __survey
      failed_when: false
      ignore_unreachable: true

    - name: Show the plan
      quorum.kube.internal.plan:
        operation: site
        results: __survey
      run_once: true
      register: __site

    - name: Stop if the plan refuses the run
      ansible.builtin.include_tasks: ../tasks/stop.yml
      vars:
        __reason: "{{ __site.refusal }}"
      run_once: true
      when: __site.refusal | length > 0

    - name: Predict what a new taint and the drains do to the pods
      ansible.builtin.include_tasks: ../tasks/nodes_plan.yml
      vars:
        __playbook: "{{ __prediction }}"
      loop: "{{ (['taint'] if __site.tainted else []) + (['drains'] if __site.drained else []) }}"
      loop_control:
        loop_var: __prediction
      run_once: true

    # set_fact needs each name as a key, so this repeats the `hands_on` of __parts. A test compares the two.
    - name: Save what the skipped roles have read
      ansible.builtin.set_fact:
        __converged: "{{ __site.converged[inventory_hostname] | default([]) + (__unused if __is_blank else []) }}"
        __certificates: "{{ __survey.registered.__certificates | default(omit) }}"
        # If other parts change first, the role compares again. A node that is lost by then must not keep this result.
        __kubeadm_server: "{{ __survey.registered.__kubeadm_server | default(omit) if __site.is_harmless else omit }}"
        etcd_backup_state: "{{ __survey.registered.etcd_backup_state | default(omit) }}"
        etcd_cluster: "{{ __survey.registered.etcd_cluster | default(omit) }}"
        haproxy_state: "{{ __survey.registered.haproxy_state | default(omit) }}"
        kubeadm_state: "{{ __survey.registered.kubeadm_state | default(omit) }}"
        ssh_trust_key_state: >-
          {{ __survey.registered.ssh_trust_key_state | default({}) if 'ssh_trust' in __site.converged[inventory_hostname] | default([])
             else {} }}
        ssh_trust_logins: "{{ __survey.registered.ssh_trust_logins | default(omit) }}"
      vars:
        # Without their variables, these roles only remove their files, and a blank host has none.
        __is_blank: "{{ __preflight_probe is defined and not __preflight_probe.identity.name | default('') }}"
        __unused: >-
          {{ ([] if backup_repository_url or backup_repository_volumes else ['backup_repository'])
             + ([] if host_metrics_enabled else ['host_metrics']) }}
