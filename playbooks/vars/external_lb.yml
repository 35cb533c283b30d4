---
# The variables that the playbooks set for the role external_lb.
external_lb_hostname: "{{ inventory_hostname }}"
external_lb_method: "{{ __topology.external_lb_method }}"
external_lb_name: "{{ __topology.name or '' }}"
external_lb_address: "{{ __topology.address }}"
external_lb_port: "{{ __topology.port }}"
external_lb_backends: "{{ __topology.api_servers }}"
external_lb_proxy_address: "{{ __topology.external_lb_proxy_address }}"
external_lb_proxy_port: "{{ __topology.external_lb_proxy_port }}"

# For tasks/external_lb.yml.
__external: "{{ __topology.mode == 'external' }}"
__proxy: "{{ __topology.external_lb_proxies.get(inventory_hostname) }}"
__external_roles: "{{ ['external_lb', 'haproxy'] if __proxy else ['external_lb'] }}"
__vip_roles: "{{ ['haproxy', 'keepalived'] if __topology.mode == 'keepalived' and inventory_hostname in __topology.load_balancers else [] }}"
# If preflight ran, its result saves inspecting hosts that have nothing to uninstall.
__installed: "{{ __preflight_probe.installed_roles | default(['external_lb', 'haproxy', 'keepalived']) }}"
__obsolete: "{{ __installed | difference(__external_roles if __external else __vip_roles) }}"
