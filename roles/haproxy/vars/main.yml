---
# How the checks that balancers send through each other are known: a protocol in their TLS hello that no API server speaks or chooses.
__haproxy_check_mark: balancer-check

# Where the packages of all distributions let haproxy lock itself in.
__haproxy_chroot: /var/lib/haproxy

__haproxy_drop_in: /etc/systemd/system/haproxy.service.d/quorum-kube.conf
__haproxy_before: "{{ haproxy_config_path }}.before-quorum.kube"
__haproxy_record: /var/lib/quorum.kube/haproxy.taken
__haproxy_package_record: /var/lib/quorum.kube/haproxy.installed
__haproxy_sysctl_file: /etc/sysctl.d/90-quorum-kube-haproxy.conf

# What "ls" is asked for: which of these are there decides what is to be done.
__haproxy_selinux_switch: /sys/fs/selinux/enforce
__haproxy_ipv6_switch: /proc/sys/net/ipv6/ip_nonlocal_bind
__haproxy_asked:
  - "{{ haproxy_program }}"
  - "{{ haproxy_config_path }}"
  - "{{ __haproxy_drop_in }}"
  - "{{ __haproxy_before }}"
  - "{{ __haproxy_package_record }}"
  - "{{ haproxy_backend_ca_file }}"
  - "{{ __haproxy_selinux_switch }}"
  - "{{ __haproxy_ipv6_switch }}"

# Tells which of these are there, which ports haproxy is configured for, and what its files hold.
__haproxy_look: >-
  ls -1d {{ __haproxy_asked | map('quote') | join(' ') }};
  grep -hE '^ +bind ' {{ haproxy_config_path | quote }};
  sha256sum {{ [haproxy_config_path, __haproxy_drop_in] | map('quote') | join(' ') }}

__haproxy_files:
  - path: "{{ haproxy_config_path }}"
    content: "{{ lookup('ansible.builtin.template', 'haproxy.cfg.j2') }}"
    validate: "{{ haproxy_program }} -c -dW -f %s"
  - path: "{{ __haproxy_drop_in }}"
    content: "{{ lookup('ansible.builtin.template', 'quorum-kube.conf.j2') }}"

# Whether its files hold already what they are to hold.
__haproxy_settled: "{{ __haproxy_files | map(attribute='content') | map('hash', 'sha256') | reject('in', __haproxy_found.stdout) | length == 0 }}"

# What this role leaves on a host from its first change to its last, in this order.
__haproxy_traces: "{{ [__haproxy_before, __haproxy_package_record, __haproxy_drop_in] }}"
__haproxy_ours: "{{ __haproxy_traces | intersect(__haproxy_found.stdout_lines) | length > 0 }}"

__haproxy_ca_found: "{{ haproxy_backend_ca_file in __haproxy_found.stdout_lines }}"
__haproxy_installed: "{{ haproxy_program in __haproxy_found.stdout_lines }}"
__haproxy_configurable: "{{ __haproxy_installed or not ansible_check_mode }}"
__haproxy_verified: "{{ haproxy_backend_verify == 'required' or (haproxy_backend_verify == 'when_present' and __haproxy_ca_found) }}"
__haproxy_tls: "{{ __haproxy_verified or haproxy_backend_verify == 'none' }}"

# Ports that SELinux lets haproxy use without being asked (http_port_t of the reference policy).
__haproxy_selinux_ports: [80, 81, 443, 488, 8008, 8009, 8443, 9000]
__haproxy_ports: "{{ [haproxy_bind_port, haproxy_status_port] + haproxy_backends | map(attribute='port', default=6443) }}"
__haproxy_selinux_needed: >-
  {{ haproxy_selinux_managed | bool and __haproxy_selinux_switch in __haproxy_found.stdout_lines
     and __haproxy_ports | difference(__haproxy_selinux_ports) | length > 0 }}

# Addresses on which this host's own API server takes the endpoint's port.
__haproxy_clashes: >-
  {{ haproxy_backends | selectattr('name', 'equalto', haproxy_hostname) | map(attribute='address')
     if haproxy_bind_port in haproxy_backends | selectattr('name', 'equalto', haproxy_hostname) | map(attribute='port', default=6443) else [] }}

# Whether haproxy wants a port that its configuration on disk does not name yet.
__haproxy_new_ports: >-
  {{ __haproxy_drop_in not in __haproxy_found.stdout_lines
     or [haproxy_bind_port, haproxy_status_port] | map('string') | difference(__haproxy_configured_ports) | length > 0 }}
__haproxy_configured_ports: "{{ __haproxy_found.stdout | regex_findall(':([0-9]+)(?= |$)', multiline=true) }}"

# The servers that checks tell of. Those of kube_api_unready have none and count as up, whether they answer or not.
__haproxy_api_servers: "{{ haproxy_state.servers | selectattr('backend', 'equalto', 'kube_api') }}"
__haproxy_others: "{{ haproxy_state.servers | selectattr('backend', 'equalto', 'other_balancers') }}"
__haproxy_cut_off: "{{ __haproxy_api_servers | selectattr('up') | length == 0 and __haproxy_others | selectattr('up') | length > 0 }}"

# Sockets of other programs on the ports that haproxy wants.
__haproxy_wanted_ports: "{{ [haproxy_bind_port, haproxy_status_port] }}"
__haproxy_wanted_addresses: "{{ haproxy_bind_addresses + ['127.0.0.1', '0.0.0.0', '::'] }}"
__haproxy_listening: >-
  {{ __haproxy_host.listening | selectattr('protocol', 'equalto', 'tcp') | selectattr('port', 'in', __haproxy_wanted_ports)
     | rejectattr('process', 'equalto', 'haproxy') }}
__haproxy_taken: >-
  {{ __haproxy_listening if haproxy_bind_addresses | intersect(['*', '::']) | length > 0
     else __haproxy_listening | selectattr('address', 'in', __haproxy_wanted_addresses) }}
