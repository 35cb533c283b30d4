---
# Returns a node to service. That can follow a failed change, so the caller runs the hook after_uncordon.
- name: Run the hook before the uncordon
  ansible.builtin.include_tasks: hook.yml
  vars: {__hook: before_uncordon}
  when: __topology.hooks | length > 0 and __runs_hook | default(true)

- name: Uncordon the node when it is Ready
  quorum.kube.internal.node_drain:
    name: "{{ __node_name }}"
    state: schedulable
    timeout_seconds: "{{ __topology.drain_timeout_seconds }}"
  delegate_to: "{{ __api_host }}"
  when: __was_drained | default(true)

- name: Wait for the evicted workloads
  quorum.kube.internal.node_drain:
    name: "{{ __node_name }}"
    state: recovered
    timeout_seconds: "{{ __topology.drain_timeout_seconds }}"
    force: "{{ __topology.drain_force }}"
  delegate_to: "{{ __api_host }}"
  when: __was_drained | default(true)
