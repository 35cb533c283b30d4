---
# Renews the certificates of the worker nodes that tasks/certificate_renewal.yml has left.
- name: Renew the certificates of the worker nodes
  hosts: "{{ __pending or '!all' }}"
  gather_facts: false
  become: true
  max_fail_percentage: 0
  serial: "{{ __pending | quorum.kube.internal.batch_sizes(hostvars | default({})) }}"
  tags: certificates
  vars:
    ansible_ssh_transfer_method: piped
    __pending: "{{ groups | quorum.kube.cluster_hosts | select('in', groups.get('__renewal_pending', [])) }}"
    __node: "{{ __topology.by_name[inventory_hostname] }}"
  tasks:
    - name: Check the earlier batches
      ansible.builtin.import_tasks: ../tasks/next_batch.yml

    - name: Renew the lock
      ansible.builtin.import_tasks: ../tasks/lock.yml

    - name: Renew the certificates of the node
      quorum.kube.internal.node_certificates:
        step: renew
        node_name: "{{ __node.node_name }}"
        address: "{{ __node.address }}"
        before_days: "{{ __topology.certificate_renew_before_days }}"
        renew_all: "{{ __topology.certificate_renew_all }}"
        cluster_configuration: "{{ kubeadm_cluster_configuration | default({}) }}"
        kubelet_pem: "{{ __signed.results[-1].kubelet_pem | default(omit) }}"
      # The run fails at its end unless that worker has become Ready.
      ignore_errors: "{{ inventory_hostname in __before.unready_workers | default([]) }}"  # noqa: ignore-errors

    - name: Check the node
      ansible.builtin.import_tasks: ../tasks/effects.yml
