---
# The expected state of a host with each mode and method.
way: "{{ 'keepalived' if kube_ha_mode == 'keepalived' else kube_external_lb_method }}"
master: "{{ inventory_hostname in groups.kube_control_plane }}"
parts: "{{ {'local_proxy': ['forward'], 'local_address': ['address', 'forward'], 'redirect': ['redirect']}[way] | default([]) if master else [] }}"
name_address: "{{ '127.0.64.43' if way == 'local_proxy' else ansible_host if way == 'hosts_name' and master else kube_ha_address }}"
haproxy: "{{ 'active' if way == 'local_proxy' or (way in ['local_address', 'keepalived'] and master) else 'inactive' }}"
keepalived: "{{ 'active' if way == 'keepalived' and master else 'inactive' }}"
