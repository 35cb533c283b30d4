---
# Ends a run, and fails it if the cluster has problems that plays/baseline.yml has not seen. See docs/checks.md.
- name: Check the cluster after the run
  hosts: &hosts "{{ groups | quorum.kube.cluster_hosts(only=__scope | default(none)) or '!all' }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  tags: [always, status]
  vars_files: [../vars/ssh_trust.yml, ../vars/status.yml]
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Load the topology
      ansible.builtin.import_tasks: ../tasks/topology.yml

    - name: Stop unless there is something to check
      ansible.builtin.meta: end_play
      when: not __verification.checks_hosts_at_end

    - name: Check the hosts
      ansible.builtin.import_tasks: ../tasks/health.yml

    - name: Check what works on the node, and wait for the API, DNS and a test pod (90 s for each that fails)
      quorum.kube.internal.node_effects: &effects
        node_name: "{{ __topology.by_name[inventory_hostname].node_name }}"
        required: "{{ __verification.required_at_end }}"
        ignore: "{{ __topology.verify_ignore }}"
      when: &has_checks __reachable and __verification.required_at_end | length > 0
      register: __effects
      failed_when: false
      ignore_unreachable: true

- name: Show the state of the cluster
  hosts: *hosts
  gather_facts: false
  become: true
  any_errors_fatal: false
  tags: [always, status]
  vars_files: [../vars/ssh_trust.yml, ../vars/status.yml]
  vars:
    ansible_ssh_transfer_method: piped
  module_defaults:
    quorum.kube.internal.status: "{{ __status_results }}"
  tasks:
    - name: Stop unless there is something to show
      ansible.builtin.meta: end_play
      when: not __verification.shows_status

    - name: Get the status
      quorum.kube.internal.status: &comparison
        stage: after
        effects: [__effects]
        baseline: "{{ __verification.baseline }}"
      run_once: true
      register: __status

    - name: Stop unless the cluster has new problems
      ansible.builtin.meta: end_play
      when:
        - not __status.is_worse and not __status.may_recover | default(false)
        - not (__is_starting is defined and not ansible_check_mode and __status.problems | length > 0)

    - name: Show the problems
      ansible.builtin.debug:
        msg: "{{ __status.problems }}"
      run_once: true

    # A load balancer, for example, needs several health checks before it uses a backend again.
    - name: Wait a minute before checking the new problems again
      ansible.builtin.pause:
        seconds: 60

    - name: Check the hosts again
      ansible.builtin.import_tasks: ../tasks/health.yml

    - name: Check the node again
      quorum.kube.internal.node_effects: *effects
      when: [*has_checks, "__effects.errors | default([]) | selectattr('is_new') | length > 0"]
      register: __effects
      failed_when: false
      ignore_unreachable: true

    - name: Get the status again
      quorum.kube.internal.status: *comparison
      run_once: true
      register: __status

- name: End the run
  ansible.builtin.import_playbook: end.yml

# Not with the status, because a run that has only set up etcd shows none.
- name: Show the place of a new etcd CA
  hosts: *hosts
  gather_facts: false
  any_errors_fatal: false
  tags: always
  vars:
    ansible_ssh_transfer_method: piped
    __notices: "{{ __topology.etcd | default([]) | map('extract', hostvars, 'etcd_new_ca_notice') | select('defined') }}"
  tasks:
    - name: Stop unless the run has created one
      ansible.builtin.meta: end_play
      when: __notices | length == 0

    - name: Show the place of the CA
      quorum.kube.internal.result:
        text: "{{ __notices | first }}"
        needs_attention: true
      run_once: true

- name: Verify the result
  hosts: *hosts
  gather_facts: false
  any_errors_fatal: false
  tags: [always, status]
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Stop if the run has checked nothing
      ansible.builtin.meta: end_play
      when: __status.failure is not defined

    - name: Save the checks that fail the run, for the next one
      quorum.kube.internal.node_effects:
        node_name: "{{ __topology.by_name[inventory_hostname].node_name }}"
        status_regressions: "{{ __status.regressions }}"
      become: true
      when: __status.regressions | length > 0 or __status_host.health.regressions | default([]) | length > 0
      ignore_unreachable: true

    - name: Delete the results, because another playbook can follow
      ansible.builtin.set_fact:
        __result: "{{ __status }}"
        __before: {}
        __effects: {skipped: true}
        __effects_before: {}
        __site: {}
        __status: {}
      run_once: true

    - name: Show the result
      quorum.kube.internal.result:
        text: "{{ __result.text }}"
        needs_attention: "{{ __result.needs_attention }}"
        failure: "{{ __result.failure }}"
        next_step: "{{ __result.next_step }}"
      run_once: true
