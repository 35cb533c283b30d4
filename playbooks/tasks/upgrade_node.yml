---
# Include this file, because the names of its tasks differ in each turn.
- name: Renew the lock
  ansible.builtin.import_tasks: lock.yml

- name: Prepare the drain
  ansible.builtin.import_tasks: before_drain.yml
  vars: {__runs_hook: "{{ inventory_hostname == __turn.host and __turn.drains }}"}

# A step without a drain has no hooks.
- name: Run one step on a node
  when: inventory_hostname == __turn.host
  vars:
    # All control plane nodes are in the play of each turn. Worker nodes have a play for each batch.
    __turn_hosts: "{{ [__turn.host] if __turn.host in __topology.control_plane else ansible_play_batch }}"
  block:
    - name: Drain the node
      ansible.builtin.import_tasks: drain.yml
      when: __turn.drains

    - name: Upgrade {{ __turn.step | replace('_', ' ') ~ ' for ' ~ __hop.version ~ ' (on ' ~ __turn_hosts | join(', ') ~ ')' }}
      quorum.kube.internal.kubeadm_upgrade:
        step: "{{ __turn.step }}"

  always:
    - name: Uncordon the node
      ansible.builtin.import_tasks: uncordon.yml
      when: __turn.drains

- name: Run the hook after the uncordon
  ansible.builtin.include_tasks: hook.yml
  vars: {__hook: after_uncordon}
  when: __topology.hooks | length > 0 and inventory_hostname == __turn.host and __turn.drains

- name: Check the node
  ansible.builtin.import_tasks: effects.yml
  when: inventory_hostname == __turn.host
