# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filter `topology`."""

from __future__ import annotations

DOCUMENTATION = r"""
name: topology
short_description: Get the hosts and the API endpoint of the cluster from the inventory
author:
  - The quorum.kube authors (@quorum-kube)
description:
  - Reads the groups C(kube_control_plane), C(kube_node), C(etcd) and C(kube_load_balancer), and the C(kube_*)
    variables. The last two groups default to the control plane.
  - The result does not depend on C(--limit), on facts or on whether hosts are reachable.
  - Fails with all errors of the inventory at once.
positional: groups, roles
options:
  _input:
    description: The variable C(hostvars).
    type: dict
    required: true
  groups:
    description: The variable C(groups).
    type: dict
    required: true
  roles:
    description: Short names of the roles whose variables are checked too.
    type: list
    elements: str
    default: []
seealso:
  - module: quorum.kube.internal.preflight
"""

EXAMPLES = r"""
- name: Show the API endpoint
  ansible.builtin.debug:
    msg: "{{ topology.name }} at {{ topology.address }} port {{ topology.port }}"
  vars:
    topology: "{{ hostvars | quorum.kube.topology(groups) }}"
"""

RETURN = r"""
_value:
  description:
    - Unless it is described below, a key has the value or default of the cluster-wide variable C(kube_<key>).
      Only C(kube_gate_*) and C(kube_snapshot_*) have no key.
    - C(backup_dir) has an absolute path. C(backup_senders) lists the hosts that send backups to a repository,
      and C(volume_senders) those that send their volumes.
    - C(hooks) has absolute paths.
    - C(addons) has only the C(name) and C(state) of each add-on. C(network_addons) names those of the pod network.
    - C(only_pod_node) is the name of the Node if exactly one runs pods, and otherwise empty.
    - C(address), C(address_only), C(mode), C(name), C(port) and C(vrid) have that of C(kube_ha_<key>), and
      C(kubeconfig) has that of C(kube_admin_kubeconfig).
    - C(firewall_openings) is a JSON text with the ports and protocols that the firewalls of the hosts must accept.
    - C(batch) is the number of worker nodes that change at once.
    - C(no_proxy) lists what the hosts reach without the proxy. C(pause_version) is the tag of kubeadm's sandbox image.
    - C(url) is the URL of the API endpoint with its IP address. C(api_port) is the port of kube-apiserver.
    - In the mode V(none), C(name) is the address unless C(kube_ha_name) is set, and C(url) has C(name).
    - C(etcd_mode) is V(external) if the role etcd manages etcd, V(stacked) if kubeadm does, and otherwise V(none).
      C(etcd_endpoints) lists the URLs of an external etcd for the API servers.
    - C(control_plane), C(nodes), C(etcd) and C(load_balancers) list the host names of each group.
    - C(hosts) lists all hosts with C(name), C(short_name), C(node_name), C(fqdn), C(address), C(addresses),
      C(ssh_address), C(ssh_port), C(groups), C(data_dir), C(data_mounts) and C(unmanaged), the parts of
      C(kube_unmanaged) that apply to the host. C(by_name) has the same entries by their names.
    - C(kubelets) lists those entries of C(hosts) that are control plane nodes or worker nodes.
      One with C(kube_kubelet_sans) also has C(sans).
    - C(api_servers) and C(load_balancer_hosts) list hosts with C(name) and C(address).
    - C(etcd_members), C(hosts_entries) and C(ssh_trust_hosts) are the values of the role variables with these names.
    - The lists of all hosts begin with the control plane nodes.
  type: dict
"""

from ..plugin_utils._cluster.topology_fact import topology


class FilterModule:
    def filters(self) -> dict[str, object]:
        return {"topology": topology}
