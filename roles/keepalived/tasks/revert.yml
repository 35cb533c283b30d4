---
- name: Stop keepalived to release the VIP
  ansible.builtin.systemd_service:
    name: keepalived
    state: stopped
  when: __keepalived_host.installed

- name: Remove the packages that the role installed
  ansible.builtin.package:
    name: "{{ __keepalived_host.packages }}"
    state: absent
    purge: "{{ __keepalived_host.apt or omit }}"
  when: __keepalived_host.packages | length > 0

- name: Restore the previous configuration
  ansible.builtin.copy:
    src: "{{ __keepalived_host.restore_from }}"
    dest: "{{ keepalived_config_path }}"
    remote_src: true
    mode: preserve
  when: __keepalived_host.restore_from is not none

- name: Remove the user that the role created
  ansible.builtin.user:
    name: "{{ keepalived_script_user }}"
    state: absent
  when: __keepalived_host.remove_user

- name: Restart keepalived with the previous configuration
  quorum.kube.service_config:
    name: keepalived
    files: ["{{ keepalived_config_path }}"]
    apply: restart
  when: __keepalived_host.service == 'restarted'

# This follows the restart, because the drop-in adds the rule at every start.
- name: Remove the VRRP rule from nftables
  ansible.builtin.command:
    argv: "{{ ['bash', '-eu', '-s', '--', '--delete'] + keepalived_nft_chain.split() }}"
    stdin: "{{ lookup('ansible.builtin.file', 'allow_vrrp') }}"
  register: __keepalived_nft_rule
  changed_when: "'deleted' in __keepalived_nft_rule.stdout"
  when: keepalived_firewall == 'nft'

# A restored keepalived needs the rule, and may have had it before.
- name: Remove the VRRP rule from firewalld
  ansible.posix.firewalld:
    rich_rule: "{{ __keepalived_firewalld_rule }}"
    state: disabled
    permanent: true
    immediate: true
    offline: true
  when: keepalived_firewall == 'firewalld' and __keepalived_host.restore_from is none

- name: Remove the managed files
  quorum.kube.remove_files:
    files: "{{ __keepalived_host.files }}"
    directories: "{{ [keepalived_script_dir] + __keepalived_host.directories }}"

- name: Reload systemd
  ansible.builtin.systemd_service:
    daemon_reload: true
