---
# Fails a run that has done all its other work, if its plan __volumes has left a volume behind.
- name: Check the result
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_control_plane', 'kube_node']) }}"
  gather_facts: false
  any_errors_fatal: true
  tags: always
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Fail if a volume is left behind
      quorum.kube.internal.result:
        failure: "{{ __volumes.failure }}"
      run_once: true
      when: __volumes.failure | length > 0
