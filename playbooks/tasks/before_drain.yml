---
# Begins the turn of a node. It is apart from drain.yml, because no uncordon may follow a failed hook or a lost lock.
# The first host of the batch renews the lock for all, so a host without a turn sets __runs_hook instead of `when`.
- name: Run the hook before the drain
  ansible.builtin.include_tasks: hook.yml
  vars: {__hook: before_drain}
  when: __topology.hooks | length > 0 and __runs_hook | default(true)

- name: Renew the lock, which a long hook can outlast
  ansible.builtin.import_tasks: lock.yml
  when: "'before_drain' in __topology.hooks"
