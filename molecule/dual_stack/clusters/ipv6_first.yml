---
# master-1 finds its IPv4 address itself, and node-1 has it in the inventory.
kube_control_plane:
  hosts:
    master-1:
      kube_node_ip: "{{ lab_prefix }}183"
kube_node:
  hosts:
    master-1:
    node-1:
      kube_node_ip: "{{ lab_prefix }}186,{{ ansible_host }}"
all:
  vars:
    lab_prefix: "fd00:{{ lookup('env', 'QUORUM_LAB_SUBNET', default='172.19.170.0/24').split('.')[:3] | join(':') }}::"
    kube_ha_address: "{{ lab_prefix }}100"
    kube_ha_name: api.k8s.example.com
    kube_network: routed
    kube_pod_subnet: fd00:10:244::/56,10.244.0.0/16
    kube_service_subnet: fd00:10:96::/112,10.96.0.0/16
