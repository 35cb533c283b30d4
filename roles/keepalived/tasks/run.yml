---
- name: Look whether the host has the user already, which then stays as it is
  ansible.builtin.import_tasks: script_user.yml
  when: __keepalived_script not in __keepalived_found.stdout_lines and __keepalived_configurable

- name: Make the user of the check script
  ansible.builtin.user:
    name: "{{ keepalived_script_user }}"
    comment: "{{ __keepalived_user_comment }}"
    system: true
    create_home: false
    home: /nonexistent
    shell: /usr/sbin/nologin
  when: __keepalived_script not in __keepalived_found.stdout_lines and __keepalived_configurable and __keepalived_user.rc != 0

# Written and taken in by one call, and where something changes by one host after the other. A run that is killed leaves at most one host between.
- name: Run keepalived with the check script, a configuration that it accepts, and the service's settings
  quorum.kube.service_config:
    name: keepalived
    config: "{{ __keepalived_files if __keepalived_configurable else [] }}"
    files:
      - "{{ keepalived_config_path }}"
    drop_ins:
      - "{{ __keepalived_drop_in }}"
  throttle: "{{ 0 if __keepalived_settled else 1 }}"

- name: See that exactly one host holds the address
  quorum.kube.vrrp_info:
    address: "{{ keepalived_virtual_address }}"
    interface: "{{ __keepalived_used_interface }}"
    vrid: "{{ keepalived_vrid }}"
    listen: "{{ [0.3, 2.5 * keepalived_advert_interval_seconds] | max }}"
    wait: "{{ 0 if ansible_check_mode else 15 }}"
  register: keepalived_state
  failed_when: keepalived_state.problems | default([]) | length > 0 and not ansible_check_mode
