---
# Renews the certificates of a cluster that another tool has set up, and ends the run. See docs/certificates.md.
# Its inventory can lack all variables, so there is no topology. Each failure goes through tasks/stop.yml, which unlocks.
- name: Rescue a cluster that another tool has set up
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_control_plane', 'kube_node']) or '!all' }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  ignore_unreachable: true
  tags: always
  vars:
    ansible_ssh_transfer_method: piped
    __signer: "{{ groups | quorum.kube.cluster_hosts(['kube_control_plane'], only=ansible_play_hosts_all) | first }}"
  module_defaults:
    quorum.kube.internal.node_rescue:
      node_name: "{{ kube_node_name | default('') }}"
      before_days: "{{ kube_certificate_renew_before_days | default(omit) }}"
      renew_all: "{{ kube_certificate_renew_all | default(omit) }}"
      cluster_configuration: "{{ kubeadm_cluster_configuration | default({}) }}"
  tasks:
    - name: Stop if the cluster is managed
      ansible.builtin.meta: end_play
      when: not __run.rescues

    - name: Skip the plays for a managed cluster
      ansible.builtin.group_by:
        key: __rescued
      changed_when: false

    - name: Get the certificates of the node
      quorum.kube.internal.node_rescue:
        step: renew
      check_mode: true
      register: __rescue_info
      changed_when: false
      failed_when: false

    - name: Show the certificates and the plan
      quorum.kube.internal.plan:
        operation: rescue
        results: __rescue_info
      run_once: true
      register: __rescue
      failed_when: false

    - name: Stop if the plan has errors, or is not confirmed
      ansible.builtin.include_tasks: ../tasks/stop.yml
      vars:
        __reason: "{{ __rescue.msg }}"
      when: __rescue.steps is not defined

    - name: Stop after the plan in check mode
      ansible.builtin.meta: end_play
      when: ansible_check_mode

    - name: Issue a client certificate for a kubelet that has none left
      when: inventory_hostname in __rescue.kubelets
      block:
        - name: Get the previous certificate, which proves the Node's name
          quorum.kube.internal.node_rescue:
            step: prove
          register: __proof
          failed_when: false
          no_log: true

        - name: Sign the certificate on a control plane node
          quorum.kube.internal.node_rescue:
            step: sign
            kubelet_pem: "{{ __proof.kubelet_pem | default('') }}"
          delegate_to: "{{ __signer }}"
          register: __issued
          failed_when: false
          no_log: true

    - name: Stop if a certificate is not signed
      ansible.builtin.include_tasks: ../tasks/stop.yml
      vars:
        __unsigned: "{{ __rescue.kubelets | map('extract', hostvars) | selectattr('__issued.kubelet_pem', 'undefined') | first }}"
        __reason: "{{ __signer }} cannot sign for the kubelet of {{ __unsigned.inventory_hostname }}: {{ __unsigned.__issued.msg | default('no response') }}"
      when: __rescue.kubelets | map('extract', hostvars, '__issued') | selectattr('kubelet_pem', 'undefined') | length > 0

    # With run_once, an unreachable delegate removes all hosts from the run, despite ignore_unreachable.
    - name: Renew the certificates, one node at a time
      quorum.kube.internal.node_rescue:
        step: "{{ item.step }}"
        node_name: "{{ hostvars[item.host].kube_node_name | default('') }}"
        kubelet_pem: "{{ hostvars[item.host].__issued.kubelet_pem | default('') }}"
      loop: "{{ __rescue.steps }}"
      loop_control:
        label: "{{ item.step }} on {{ item.host }}"
        break_when: __step.renewal is not defined
      delegate_to: "{{ item.host }}"
      when: inventory_hostname == __signer
      register: __step
      failed_when: false

    - name: Stop if a node has failed
      ansible.builtin.include_tasks: ../tasks/stop.yml
      vars:
        __failed_steps: "{{ hostvars[__signer].__step.results | default([]) | rejectattr('renewal', 'defined') }}"
        __reason: "{{ __rescue.steps[hostvars[__signer].__step.results | length - 1].host }}: {{ __failed_steps[0].msg | default('no response') }}"
      when: __failed_steps | length > 0

    - name: Verify that the API and the nodes work
      quorum.kube.internal.node_rescue:
        step: verify
        nodes: "{{ __rescue.nodes }}"
      when: inventory_hostname in groups.kube_control_plane
      register: __verified
      failed_when: false

    - name: Stop if the cluster does not work
      ansible.builtin.include_tasks: ../tasks/stop.yml
      vars:
        __doubters: >-
          {{ groups.kube_control_plane | select('in', ansible_play_hosts_all) | map('extract', hostvars) | selectattr('__verified.other_nodes', 'undefined') }}
        __reason: "the certificates are valid, but on {{ __doubters[0].inventory_hostname }}, {{ __doubters[0].__verified.msg | default('no response') }}"
      when: __doubters | length > 0

    - name: Unlock the cluster
      ansible.builtin.include_tasks: ../tasks/unlock.yml
      run_once: true

    - name: Show the result
      quorum.kube.internal.result:
        text: |-
          The API works, and the {{ __rescue.nodes | length }} node(s) of this run are Ready.
          {% if __verified.other_nodes %}Not checked, because this run has no host for them: {{ __verified.other_nodes | join(', ') }}.
          {% endif %}
          {% if __rescue.steps %}Copies of admin.conf, such as /root/.kube/config, still have the old certificate: copy /etc/kubernetes/admin.conf again.
          {% endif %}
          Nothing renews the certificates next year. To let the collection do it, continue with quorum.kube.discover.
      when: inventory_hostname == __signer
