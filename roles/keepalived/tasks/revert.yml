---
- name: Stop keepalived, which gives the address away
  ansible.builtin.systemd_service:
    name: keepalived
    state: stopped
  when: keepalived_program in __keepalived_found.stdout_lines

- name: Read which packages this role has brought
  quorum.kube.package_record:
    path: "{{ __keepalived_package_record }}"
    state: absent
  register: __keepalived_brought

- name: Remove these packages
  ansible.builtin.package:
    name: "{{ __keepalived_brought.packages }}"
    state: absent
    purge: "{{ true if __keepalived_brought.apt else omit }}"
  when: __keepalived_brought.packages | length > 0

- name: Put the configuration of before back
  ansible.builtin.copy:
    src: "{{ __keepalived_before }}"
    dest: "{{ keepalived_config_path }}"
    remote_src: true
    mode: preserve
  when: __keepalived_before in __keepalived_found.stdout_lines

- name: Look who has made the user of the check script
  ansible.builtin.import_tasks: script_user.yml

- name: Remove the user that this role has made
  ansible.builtin.user:
    name: "{{ keepalived_script_user }}"
    state: absent
  when: __keepalived_user_comment in __keepalived_user.stdout.split(':')

- name: Run keepalived with the configuration of before
  quorum.kube.service_config:
    name: keepalived
    files:
      - "{{ keepalived_config_path }}"
    apply: restart
  when: __keepalived_before in __keepalived_found.stdout_lines and __keepalived_package_record not in __keepalived_found.stdout_lines

# After the last start of keepalived, whose settings let VRRP in again each time.
- name: Take VRRP out of the chain of nftables
  ansible.builtin.command:
    argv: "{{ ['bash', '-eu', '-s', '--', '--delete'] + keepalived_nft_chain.split() }}"
    stdin: "{{ lookup('ansible.builtin.file', 'allow_vrrp') }}"
  register: __keepalived_forbidden
  changed_when: "'deleted' in __keepalived_forbidden.stdout"
  when: keepalived_firewall == 'nft'

# A keepalived of before needs the rule, and may have had it.
- name: Take VRRP out of firewalld
  ansible.posix.firewalld:
    rich_rule: "{{ __keepalived_firewalld_rule }}"
    state: disabled
    permanent: true
    immediate: true
    offline: true
  when: keepalived_firewall == 'firewalld' and __keepalived_before not in __keepalived_found.stdout_lines

# What tells that the role was here goes last: a run that is killed is taken up again.
- name: Remove what this role has written, and folders in which nobody else has files
  quorum.kube.remove_files:
    files: >-
      {{ ([] if __keepalived_before in __keepalived_found.stdout_lines else [keepalived_config_path])
         + [keepalived_script_dir ~ '/allow_vrrp', __keepalived_record, __keepalived_drop_in]
         + [__keepalived_script, __keepalived_package_record, __keepalived_before] }}
    directories: >-
      {{ [__keepalived_drop_in | dirname, __keepalived_record | dirname, keepalived_script_dir]
         + ([keepalived_config_path | dirname] if __keepalived_brought.packages | length > 0 else []) }}

- name: Let systemd read its settings
  ansible.builtin.systemd_service:
    daemon_reload: true
