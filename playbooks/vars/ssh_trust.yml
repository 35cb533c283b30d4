---
# The variables that the playbooks set for the role ssh_trust.
ssh_trust_hostname: "{{ inventory_hostname }}"
# A host that logs in nowhere needs only itself and the control plane nodes, which come first.
# The first host runs the tasks with run_once, and a revocation must know which hosts have left.
ssh_trust_hosts: >-
  {{ __topology.ssh_trust_hosts
     if inventory_hostname in __topology.control_plane + ansible_play_batch[:1]
     or ssh_trust_mesh | default('') in ['full', 'pairs'] or ssh_trust_revocation | default(false) | bool
     else __topology.ssh_trust_hosts[:__topology.control_plane | length]
     + [{'name': inventory_hostname, 'addresses': __topology.by_name[inventory_hostname].addresses}] }}

# `make defaults` generates the rest from plugins/plugin_utils/_cluster/inventory/variables/definitions.py.
ssh_trust_cluster_name: "{{ __topology.cluster_name }}"
