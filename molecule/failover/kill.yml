---
# Only a hang exceeds this limit.
- name: Kill keepalived and haproxy on the active host
  ansible.builtin.import_playbook: quorum.kube.failover_test
  vars:
    kube_failover_test_hard: true
    kube_failover_test_limit_seconds: 15
    kube_failover_test_seconds: 25

- name: Show the downtime
  hosts: master-1
  gather_facts: false
  tasks:
    - name: Show what the client saw
      ansible.builtin.debug:
        msg: "[keepalived and haproxy killed: {{ __failover_result.downtime }} s]"
