---
# Follows the plan in __renewal. The caller imports plays/renew_workers.yml next.
- name: Issue a client certificate for a kubelet that has none left
  when: inventory_hostname in __renewal.kubelets
  vars:
    __node: "{{ __topology.by_name[inventory_hostname] }}"
  block:
    - name: Sign on the first control plane node that responds
      quorum.kube.internal.node_certificates:
        step: sign
        node_name: "{{ __node.node_name }}"
        address: "{{ __node.address }}"
        ca_cert_hash: "{{ __certificates.ca_cert_hash }}"
      loop: "{{ __topology.control_plane }}"
      loop_control:
        break_when: __signed.kubelet_pem is defined
      delegate_to: "{{ item }}"
      ignore_unreachable: true
      failed_when: false
      no_log: true
      register: __signed

    - name: Fail if no control plane node has signed
      ansible.builtin.fail:
        msg: >-
          no control plane node can sign a certificate for the kubelet of {{ inventory_hostname }}:
          {{ __signed.results | map(attribute='msg', default='unknown error') | unique | join('; ') }}
      when: __signed.results[-1].kubelet_pem is not defined

# Unlike throttle, a loop stops at the first node that fails.
- name: Renew the certificates, one node at a time
  quorum.kube.internal.node_certificates:
    step: "{{ item.step }}"
    node_name: "{{ __node.node_name }}"
    address: "{{ __node.address }}"
    before_days: "{{ __topology.certificate_renew_before_days }}"
    renew_all: "{{ __topology.certificate_renew_all }}"
    cluster_configuration: "{{ hostvars[item.host].kubeadm_cluster_configuration | default({}) }}"
    kubelet_pem: "{{ hostvars[item.host].__signed.results[-1].kubelet_pem | default(omit) }}"
  vars:
    __node: "{{ __topology.by_name[item.host] }}"
  loop: >-
    {{ __renewal.steps | selectattr('host', 'in', ansible_play_hosts) | rejectattr('host', 'in', __renewal.workers) }}
  loop_control:
    label: "{{ item.step }} on {{ item.host }}"
    break_when: __renewed is failed or __renewed is unreachable
  delegate_to: "{{ item.host }}"
  run_once: true
  register: __renewed

- name: Get the worker nodes that renew in batches
  ansible.builtin.group_by:
    key: __renewal_pending
  changed_when: false
  when: inventory_hostname in __renewal.workers
