---
__keepalived_drop_in: /etc/systemd/system/keepalived.service.d/quorum-kube.conf
__keepalived_script: "{{ keepalived_script_dir }}/check_balancer"
__keepalived_before: "{{ keepalived_config_path }}.before-quorum.kube"
__keepalived_record: /var/lib/quorum.kube/keepalived.taken
__keepalived_package_record: /var/lib/quorum.kube/keepalived.installed
# By what uninstall knows a user that this role has made.
__keepalived_user_comment: Runs keepalived's checks for quorum.kube

__keepalived_firewalld_rule: rule protocol value="vrrp" accept

# What "ls" is asked for: which of these are there decides what is to be done.
__keepalived_asked:
  - "{{ keepalived_program }}"
  - "{{ keepalived_config_path }}"
  - "{{ __keepalived_script }}"
  - "{{ __keepalived_before }}"
  - "{{ __keepalived_package_record }}"

# Tells which of these are there, and what the files hold that this role writes.
__keepalived_look: >-
  ls -1d {{ __keepalived_asked | map('quote') | join(' ') }};
  sha256sum {{ [__keepalived_script, keepalived_config_path, __keepalived_drop_in] | map('quote') | join(' ') }}

# What this role leaves on a host from its first change to its last, in this order.
__keepalived_traces: "{{ [__keepalived_before, __keepalived_package_record, __keepalived_script] }}"
__keepalived_ours: "{{ __keepalived_traces | intersect(__keepalived_found.stdout_lines) | length > 0 }}"

__keepalived_installed: "{{ keepalived_program in __keepalived_found.stdout_lines }}"
__keepalived_configurable: "{{ __keepalived_installed or not ansible_check_mode }}"
__keepalived_used_interface: >-
  {{ keepalived_interface or (keepalived_virtual_address | quorum.kube.interface_for(keepalived_interfaces or __keepalived_host.interfaces)) }}
__keepalived_self: "{{ keepalived_hosts | selectattr('name', 'equalto', keepalived_hostname) }}"
__keepalived_peers: "{{ keepalived_hosts | rejectattr('name', 'equalto', keepalived_hostname) }}"
__keepalived_priority: "{{ (keepalived_hosts | map(attribute='name') | quorum.kube.vrrp_priorities)[keepalived_hostname] }}"

# One host's address, never a subnet's: it cannot become the interface's own address or the source of a connection.
__keepalived_addresses: "{{ [keepalived_virtual_address] + keepalived_additional_addresses }}"

# keepalived 2.2 checks whether its parent has died when it has looked at a script as the script's user. It does not know its parent
# in a mere test and ends itself; as the first process of a namespace it has none. Any exit code but 0 is a refusal (2, 4, 5 and 6 are known).
__keepalived_validator: "unshare --pid --fork {{ keepalived_program }} -t -f %s"

# The files in the order in which they are written: keepalived refuses a configuration that names a script which is not there.
__keepalived_files:
  - path: "{{ __keepalived_script }}"
    content: "{{ lookup('ansible.builtin.file', 'check_balancer', rstrip=false) }}"
    mode: "0755"
  - path: "{{ keepalived_config_path }}"
    content: "{{ lookup('ansible.builtin.template', 'keepalived.conf.j2') }}"
    validate: "{{ __keepalived_validator }}"
  - path: "{{ __keepalived_drop_in }}"
    content: "{{ lookup('ansible.builtin.template', 'quorum-kube.conf.j2') }}"

# Whether they hold already what they are to hold.
__keepalived_settled: "{{ __keepalived_files | map(attribute='content') | map('hash', 'sha256') | reject('in', __keepalived_found.stdout) | length == 0 }}"
