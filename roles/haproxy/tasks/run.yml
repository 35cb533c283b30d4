---
# Otherwise Ansible would render them for each use.
- name: Generate the files
  ansible.builtin.set_fact:
    __haproxy_files: "{{ __haproxy_templates }}"

# Each host gets an include of its own, and Ansible runs them in turn. `throttle` would go on after a failure.
- name: Update a running haproxy, one host at a time
  ansible.builtin.include_tasks:
    file: update.yml
    apply:
      tags: haproxy
  loop: ["{{ inventory_hostname }}"]
  loop_control:
    loop_var: __haproxy_turn
  when: __haproxy_verifies

# Changes roll out host by host, so an interrupted run leaves at most one host with files that it has not loaded.
- name: Configure and start or reload haproxy
  quorum.kube.internal.service_config:
    name: haproxy
    config: "{{ __haproxy_host.ca_copy + __haproxy_files if __haproxy_host.configurable else [] }}"
    files: ["{{ __haproxy_config_path }}", "{{ __haproxy_host.ca_file }}"]
    drop_ins: ["{{ __haproxy_host.drop_in }}"]
  throttle: "{{ 0 if __haproxy_host.is_new or __haproxy_checksums == __haproxy_host.checksums else 1 }}"
  when: not __haproxy_verifies

- name: Wait for the first health checks
  quorum.kube.internal.haproxy_info:
    backends: [kube_api, other_balancers]
    wait: 10
  register: haproxy_state
  when: __haproxy_host.configurable

- name: Fail if only other load balancers reach an API server
  ansible.builtin.fail:
    msg: "{{ haproxy_state.isolation }}"
  when: not ansible_check_mode and haproxy_state.isolation | length > 0
