---
# Registers __run. A host that does not respond stays in the run, and the playbook decides what that means.
# If it responds later, GuardedAction repeats the check before each module of the collection.
# With __probed, preflight has just read the identity.
- name: Get the cluster of the host
  quorum.kube.internal.cluster_identity:
    with_own_files: "{{ __playbook == 'reset' }}"
  when: not __probed | default(false) or __preflight_probe.identity is not defined
  register: __identity
  failed_when: false
  ignore_unreachable: true

- name: Get the cluster of excluded control plane and etcd hosts
  quorum.kube.internal.cluster_identity:
  loop: >-
    {{ groups | quorum.kube.cluster_hosts(['kube_control_plane'] + ['etcd'] * (__playbook == 'reset'))
       | reject('in', ansible_play_hosts_all) }}
  delegate_to: "{{ item }}"
  # With run_once, an unreachable delegate removes all hosts from the run, despite ignore_unreachable.
  when: inventory_hostname == ansible_play_batch[0]
  register: __excluded_identities
  failed_when: false
  ignore_unreachable: true

- name: Check that the hosts belong to this cluster
  quorum.kube.internal.identity_check:
    playbook: "{{ __playbook }}"
    excluded: "{{ __excluded_identities.results | default([]) }}"
    confirm: "{{ kube_confirm | default('') | string }}"
  run_once: true
  any_errors_fatal: true
  register: __run
