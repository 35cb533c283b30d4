---
# Stops a rolling change at a node that has passed a check before the run, and fails it now. See docs/verification.md.
- name: Verify that the node still does its job
  quorum.kube.internal.node_effects:
    node_name: "{{ __topology.by_name[inventory_hostname].node_name }}"
    required: "{{ __effects_before.passing | default(['all']) }}"
    ignore: "{{ __topology.verify_ignore }}"
    playbook: "{{ __run.holder.playbook }}"
  when: __effects_before.passing | default([]) | length > 0 or (__effects_before.passing is not defined and __before.is_working | default(false))
