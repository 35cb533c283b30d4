---
# The expected state of a host with each method. The scenario cloud has the fourth, local_proxy.
method: "{{ kube_external_lb_method }}"
master: "{{ inventory_hostname in groups.kube_control_plane }}"
parts: "{{ {'local_address': ['address', 'forward'], 'redirect': ['redirect'], 'hosts_name': []}[method] if master else [] }}"
name_address: "{{ ansible_host if method == 'hosts_name' and master else kube_ha_address }}"
haproxy: "{{ 'active' if method == 'local_address' and master else 'inactive' }}"
keepalived: inactive
