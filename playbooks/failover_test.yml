---
# Moves the endpoint's address away from its holder on purpose, measures how long a client is without an answer, and starts again what it stopped.
#   kube_failover_test_hard           kill keepalived and haproxy instead of stopping keepalived (false)
#   kube_failover_test_limit_seconds  the longest gap that is no failure (1.0)
#   kube_failover_test_seconds        how long the client watches (12; 8 or more, since it begins before anything is stopped)
#   kube_failover_test_client         the host that the client runs on (a worker; without one, a load balancer that is not the holder)
- name: Move the endpoint's address and measure the gap
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_load_balancer']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  tags: [always, failover_test]
  vars:
    __hard: "{{ kube_failover_test_hard | default(false) | bool }}"
    __limit: "{{ kube_failover_test_limit_seconds | default(1.0) | float }}"
    __seconds: "{{ kube_failover_test_seconds | default(12) | int }}"
    __workers: "{{ __topology.nodes | difference(__topology.load_balancers) }}"
    __client: "{{ kube_failover_test_client | default((__workers + __others) | first) }}"
    __hosts: "{{ ansible_play_hosts | map('extract', hostvars) }}"
    __ready: "{{ __failover_before.units.keepalived.active | default('') == 'active' and __failover_before.units.haproxy.active | default('') == 'active' }}"
  pre_tasks:
    - name: Read the site
      ansible.builtin.import_tasks: steps/topology.yml

  tasks:
    - name: Refuse a site that has no address of its own to move
      ansible.builtin.assert:
        that: __topology.mode == 'keepalived'
        fail_msg: "kube_ha_mode: {{ __topology.mode }} (expected keepalived): the provider's balancer holds {{ __topology.address }}, and there is nothing to move"
        quiet: true
      run_once: true

    - name: Find the holder
      quorum.kube.load_balancer_info:
        address: "{{ __topology.address }}"
      register: __failover_before

    - name: See what each host is to the address
      ansible.builtin.set_fact:
        __failover_part: "{{ 'holder' if __failover_before.holds_vip else 'other' if __ready else 'none' }}"

    # Once and for all: a host that fails later leaves ansible_play_hosts.
    - name: Tell the holder from the others that could take over
      ansible.builtin.set_fact:
        __holders: "{{ __hosts | selectattr('__failover_part', 'equalto', 'holder') | map(attribute='inventory_hostname') }}"
        __others: "{{ __hosts | selectattr('__failover_part', 'equalto', 'other') | map(attribute='inventory_hostname') }}"
      run_once: true

    - name: Refuse to take the address from the only one that can hold it
      ansible.builtin.assert:
        that: __holders | length == 1 and __others | length > 0
        fail_msg: >-
          {{ __topology.address }} is held by {{ __holders | join(' and ') or 'nobody' }}; ready to take over: {{ __others | join(', ') or 'nobody' }}
          (expected one holder, and another host of this run on which haproxy and keepalived are active)
        quiet: true
      run_once: true

    - name: Say what would be done
      ansible.builtin.debug:
        msg: >-
          {{ 'keepalived and haproxy would be killed' if __hard else 'keepalived would be stopped' }} on {{ __holders | first }},
          with a client on {{ __client }} that allows {{ __limit }} s without an answer
      run_once: true
      when: ansible_check_mode

    - name: Move the address while a client asks
      when: not ansible_check_mode
      block:
        - name: Start the client
          quorum.kube.endpoint_downtime:
            host: "{{ __topology.address }}"
            port: "{{ __topology.port }}"
            seconds: "{{ __seconds }}"
          delegate_to: "{{ __client }}"
          run_once: true
          async: "{{ __seconds + 60 }}"
          poll: 0
          register: __failover_client

        - name: Let the client see the endpoint as it is
          ansible.builtin.wait_for:
            timeout: 3
          run_once: true

        - name: Stop keepalived on the holder
          ansible.builtin.systemd_service:
            name: keepalived
            state: stopped
          when: inventory_hostname in __holders and not __hard

        - name: Kill keepalived and haproxy on the holder
          ansible.builtin.command:
            argv: [systemctl, kill, --signal=KILL, keepalived.service, haproxy.service]
          changed_when: true
          when: inventory_hostname in __holders and __hard

        # Nothing between stopping and starting again may fail: a failed task of one host ends the play for all.
        - name: Hear what the client saw
          ansible.builtin.async_status:
            jid: "{{ __failover_client.ansible_job_id }}"
          delegate_to: "{{ __client }}"
          run_once: true
          register: __failover_seen
          until: __failover_seen.finished | default(true)
          retries: "{{ __seconds + 30 }}"
          delay: 1
          failed_when: false
          ignore_unreachable: true
      always:
        - name: Start again what was stopped
          ansible.builtin.systemd_service:
            name: "{{ item }}"
            state: started
          loop: [haproxy, keepalived]
          when: inventory_hostname in __holders

    - name: Find the new holder
      quorum.kube.load_balancer_info:
        address: "{{ __topology.address }}"
      register: __failover_after
      when: not ansible_check_mode

    - name: Say what the client saw
      ansible.builtin.assert:
        that:
          - __failover_seen.downtime is defined
          - __failover_seen.downtime <= __limit
          - __new | length == 1
          - __hard or __new != __holders
        fail_msg: "not good enough (expected at most {{ __limit }} s, and one new holder): {{ __told }}"
        success_msg: "{{ __told }}"
      vars:
        __new: "{{ __hosts | selectattr('__failover_after.holds_vip') | map(attribute='inventory_hostname') }}"
        # Both messages are computed, whichever is shown: also where the client was lost.
        __told: >-
          {{ __topology.address }} went from {{ __holders | first }} to {{ __new | join(' and ') or 'nobody' }}, the client on {{ __client }} {{ __heard }}
        __heard: >-
          {{ 'was without an answer for ' ~ __failover_seen.downtime ~ ' s at most, and ' ~ __failover_seen.failed_count ~ ' of its '
             ~ __failover_seen.connections ~ ' connections got none' if __failover_seen.downtime is defined else 'has not said what it saw' }}
      run_once: true
      when: not ansible_check_mode
