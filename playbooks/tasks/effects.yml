---
# Stops a rolling change at a node that has passed a check before the run, and fails it now. See docs/checks.md.
- name: Verify that the node still does its job
  quorum.kube.internal.node_effects:
    node_name: "{{ __topology.by_name[inventory_hostname].node_name }}"
    required: "{{ __required }}"
    ignore: "{{ __topology.verify_ignore }}"
    playbook: "{{ __run.holder.playbook }}"
  vars:
    __required: "{{ lookup('quorum.kube.internal.verification').required_after_change }}"
  when: __required | length > 0
