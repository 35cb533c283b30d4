---
# Ansible drops failed and unreachable hosts alike. A run may continue only without the unreachable ones.
- name: Test the connections to these hosts
  ansible.builtin.ping:
  delegate_to: "{{ item }}"
  become: false
  loop: "{{ __lost }}"
  register: __pings
  failed_when: false
  ignore_unreachable: true

- name: Fail if a role has failed on a control plane node
  ansible.builtin.fail:
    msg: >-
      The run stops before "{{ ansible_play_name }}", because a task has failed on the control plane:
      {{ __failed | join(', ') }}. Fix the error above and repeat the run, or exclude the host with --limit.
      quorum.kube.status shows the state of the cluster.
  vars:
    __failed: "{{ __pings.results | rejectattr('unreachable', 'defined') | map(attribute='item') }}"
  when: __failed | length > 0
  any_errors_fatal: true

- name: Save the unreachable hosts
  ansible.builtin.set_fact:
    __unreachable: "{{ __unreachable | default([]) + __lost }}"
