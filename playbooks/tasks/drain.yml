---
# Include this file. Ansible templates the name of an imported task only for the first batch of a play.
- name: Drain the node (on {{ __turn_hosts | default(ansible_play_batch) | join(', ') }})
  quorum.kube.internal.node_drain:
    name: "{{ __node_name }}"
    timeout_seconds: "{{ __topology.drain_timeout_seconds }}"
    force: "{{ __topology.drain_force }}"
  delegate_to: "{{ __api_host }}"
