---
- name: Renew the lock
  ansible.builtin.import_tasks: lock.yml

- name: Prepare the drain
  ansible.builtin.import_tasks: before_drain.yml
  vars: {__runs_hook: "{{ inventory_hostname == __turn.host }}"}

# The kubelet of a control plane node uses its own API server, so every step can make the node NotReady for a moment.
- name: Run one step on a drained node
  when: inventory_hostname == __turn.host
  block:
    - name: Drain the node
      ansible.builtin.import_tasks: drain.yml
      when: __turn.drains

    - name: Upgrade {{ __turn.step | replace('_', ' ') ~ ' for ' ~ __hop.version }}
      quorum.kube.internal.kubeadm_upgrade:
        step: "{{ __turn.step }}"

  always:
    - name: Uncordon the node
      ansible.builtin.import_tasks: uncordon.yml
      vars: {__was_drained: "{{ __turn.drains }}"}

- name: Run the hook after the uncordon
  ansible.builtin.include_tasks: hook.yml
  vars: {__hook: after_uncordon}
  when: __topology.hooks | length > 0 and inventory_hostname == __turn.host

- name: Check the node
  ansible.builtin.import_tasks: effects.yml
  when: inventory_hostname == __turn.host
