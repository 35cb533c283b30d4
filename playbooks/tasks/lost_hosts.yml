---
# Ansible drops failed and unreachable hosts alike. A run may continue only without the unreachable ones.
- name: Test the connections to these hosts
  ansible.builtin.ping:
  delegate_to: "{{ item }}"
  become: false
  loop: "{{ __lost }}"
  # With run_once, an unreachable delegate removes all hosts from the run, despite ignore_unreachable.
  run_once: false
  any_errors_fatal: false
  register: __pings
  failed_when: false
  ignore_unreachable: true

- name: Fail if a role has failed on a control plane node
  ansible.builtin.fail:
    # A host stops in the first play that it shares with the failed one. Later plays repeat the first message.
    msg: "{{ hostvars[__failed[0]].__stopped.msg | default(__message) }}"
  vars:
    __failed: "{{ __pings.results | rejectattr('unreachable', 'defined') | map(attribute='item') }}"
    __message: >-
      The run stops before "{{ ansible_play_name }}", because a task has failed on the control plane:
      {{ __failed | join(', ') }}. Fix the error above and repeat the run, or exclude the host with --limit.
      quorum.kube.status shows the state of the cluster.
  when: __failed | length > 0
  any_errors_fatal: true
  register: __stopped

- name: Save the unreachable hosts
  ansible.builtin.set_fact:
    __unreachable: "{{ __unreachable | default([]) + __lost }}"
