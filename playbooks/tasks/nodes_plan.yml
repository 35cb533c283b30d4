---
# Registers the plan of __playbook, or of a run's `drains` or `taint`, as __plan. It delegates, because --limit can exclude the control plane.
- name: Get the nodes, API servers and etcd members
  quorum.kube.internal.membership_info:
    api_servers: "{{ __topology.api_servers }}"
    etcd_members: "{{ __topology.etcd_members }}"
    with_own_files: "{{ __playbook == 'remove_node' and item in __topology.leaving }}"
    # Within the loop, __membership is the previous result. So only the first working API server gets the dry runs.
    drained_nodes: >-
      {{ [] if __membership.cluster is defined
         else __drained_hosts | map('extract', __topology.by_name, 'node_name') }}
  vars:
    __drained_hosts: >-
      {{ __topology.leaving if __playbook == 'remove_node' else __site.drained if __playbook == 'drains'
         else [] if __playbook == 'taint' else ansible_play_hosts_all }}
  loop: "{{ (__topology.control_plane + __topology.load_balancers + __topology.leaving) | unique }}"
  delegate_to: "{{ item }}"
  # With run_once, an unreachable delegate removes all hosts from the run, despite ignore_unreachable.
  when: inventory_hostname == ansible_play_batch[0]
  ignore_unreachable: true
  ignore_errors: true
  register: __membership

- name: Check and show the plan
  quorum.kube.internal.plan:
    operation: "{{ __playbook }}"
    results: __membership
  run_once: true
  register: __plan
  failed_when: false

- name: Stop if the plan has errors
  ansible.builtin.include_tasks: stop.yml
  vars:
    __reason: "{{ __plan.msg }}"
  when: __plan.hosts is not defined
