# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The inventory with which `site` changes nothing in a discovered cluster."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

import yaml
from ansible.parsing.dataloader import DataLoader

from ....module_utils._adoption.discovery.facts import ClusterFacts, HostFacts
from ....module_utils._base.unmanaged import PARTS
from ....module_utils._certificates.renewal import DEFAULT_ALGORITHM
from ....module_utils._kubeadm.paths import binary_directory
from ....module_utils._net.families import comma_list
from ..._values.plain import plain
from ..inventory.addresses import parse_address
from ..inventory.hostnames import suggest_hostname
from ..inventory.hostvars import Inventory, read_inventory
from ..preflight.role_options import role_options
from .discovery import Discovery, Member

HOSTS_FILE, VARIABLES_FILE = "hosts.yml", "group_vars/all.yml"
SOCKET = re.compile(r"unix://(/[\w.-]+)+", re.ASCII)
ANSIBLE_CFG = """\
[defaults]
inventory = {directory}
interpreter_python = auto_silent
forks = 20
# Otherwise the facts that a host returns to any play override the inventory.
inject_facts_as_vars = false
# The default of 1 ms keeps the controller busy while it waits.
internal_poll_interval = 0.01
stdout_callback = quorum.kube.concise
display_ok_hosts = false
display_skipped_hosts = false

[ssh_connection]
pipelining = true

[inventory]
# Fail on a syntax error instead of skipping the hosts after it.
any_unparsed_is_failed = true
"""
# Like the default of kube_pod_subnet, these only give the families to a cluster that has no pod subnet.
_UNUSED_POD_SUBNETS = {4: "10.244.0.0/16", 6: "fd00:10:244::/56"}
_COMMENTS = {
    "kube_ha_mode": "The collection manages no load balancer, pod network or metrics-server in this cluster.",
    "kube_certificate_timer": "Another tool renews the certificates. Disable its job before you remove this line.",
    "etcd_backup_schedule": "Another tool has the unit etcd-backup. Rename it before you remove this line.",
    "kube_unmanaged": (
        "No run writes to these parts. After adopt, remove one to manage it; see docs/guides/existing-cluster.md."
    ),
}


def source_of(facts: HostFacts) -> str:
    """Return the `kube_source` with which an upgrade replaces the running kubelet, or "" if there is none."""
    if facts.kubelet_path == f"{binary_directory('packages')}/kubelet":
        return "packages" if facts.kubelet_package == "kubelet" else ""
    return "urls" if facts.kubelet_path == f"{binary_directory('urls')}/kubelet" else ""


def cluster_variables(found: Discovery, cluster: ClusterFacts) -> dict[str, Any]:
    """Return the cluster-wide variables. They come only from control plane nodes."""
    servers = [member.facts for member in found.members() if member.node.is_control_plane]
    variables: dict[str, Any] = {
        "kube_cluster_name": servers[0].recorded_cluster or suggest_hostname(cluster.name) or "kubernetes",
        "kube_version": cluster.version.removeprefix("v"),
        "kube_source": source_of(servers[0]),
        "kube_etcd": "stacked",
    }
    if len(servers) % 2 == 0:
        variables["kube_preflight_ignore"] = ["even-members"]
    # Calico and Cilium have their own pools, so such a cluster may have no pod subnet.
    if cluster.pod_subnet:
        variables["kube_pod_subnet"] = cluster.pod_subnet
    elif found.versions != [4]:
        variables["kube_pod_subnet"] = comma_list(_UNUSED_POD_SUBNETS[version] for version in found.versions)
    variables["kube_service_subnet"] = cluster.service_subnet
    if configuration := _cluster_configuration(cluster):
        variables["kubeadm_cluster_configuration"] = configuration
    name, port = found.endpoint
    variables.update(
        {"kube_ha_mode": "none", "kube_ha_name" if parse_address(name) is None else "kube_ha_address": name}
    )
    variables.update(kube_ha_port=port, kube_network="none", kube_metrics_server=False)
    if any(facts.renewal_job for facts in servers):
        variables["kube_certificate_timer"] = False
    if any(facts.backup_units for facts in servers):
        variables["etcd_backup_schedule"] = ""
    return {**variables, "kube_unmanaged": list(PARTS)}


def _cluster_configuration(cluster: ClusterFacts) -> dict[str, Any]:
    """Return the fields that the roles read from the inventory. All others stay as they are in kubeadm-config."""
    fields: dict[str, Any] = {}
    if cluster.image_repository not in ("", "registry.k8s.io"):
        fields["imageRepository"] = cluster.image_repository
    # A new node pulls the images of the inventory before it can read kubeadm-config.
    if image := _image_fields(cluster.dns_image_repository, cluster.dns_image_tag):
        fields["dns"] = image
    if image := _image_fields(cluster.etcd_image_repository, cluster.etcd_image_tag):
        fields["etcd"] = {"local": image}
    if cluster.dns_domain not in ("", "cluster.local"):
        fields["networking"] = {"dnsDomain": cluster.dns_domain}
    if cluster.certificate_validity not in ("", "8760h0m0s"):
        fields["certificateValidityPeriod"] = cluster.certificate_validity
    if cluster.encryption_algorithm not in ("", DEFAULT_ALGORITHM):
        fields["encryptionAlgorithm"] = cluster.encryption_algorithm
    return fields


def _image_fields(repository: str, tag: str) -> dict[str, str]:
    fields = {"imageRepository": repository, "imageTag": tag}
    return {name: value for name, value in fields.items() if value}


def host_variables(found: Discovery, member: Member) -> dict[str, Any]:
    """Return the variables of a node, without those of its connection."""
    variables: dict[str, Any] = {"kube_node_ip": comma_list(found.addresses(member)), "kube_adopted": True}
    if member.name != member.node.name:
        variables["kube_node_name"] = member.node.name
    socket = member.facts.cri_socket.replace("/var/run/", "/run/")
    if socket not in ("", role_options()["kubeadm_cri_socket"].spec["default"]):
        variables["kubeadm_cri_socket"] = socket
    return variables


def inventory_files(found: Discovery, variables: Mapping[str, Any]) -> dict[str, str]:
    """Return the text of each file by its path in the inventory's directory."""
    members = found.members()
    shared = {
        name: value
        for name, value in members[0].target.connection.items()
        if name != "ansible_host" and all(member.target.connection.get(name) == value for member in members)
    }
    groups: dict[str, Any] = {"kube_control_plane": {"hosts": {}}, "kube_node": {"hosts": {}}}
    for member in members:
        connection = {name: value for name, value in member.target.connection.items() if name not in shared}
        own = {"ansible_host": member.target.ssh_address, **connection, **host_variables(found, member)}
        groups["kube_control_plane" if member.node.is_control_plane else "kube_node"]["hosts"][member.name] = own
        if member.node.is_control_plane and not member.node.is_tainted:
            groups["kube_node"]["hosts"][member.name] = {}
        elif len(members) == 1:  # An only node would lose its taint.
            own["kube_control_plane_schedulable"] = False
    blocks = [_dump(shared) + "\n"] if shared else []
    for name, value in variables.items():
        blocks.append((f"\n# {_COMMENTS[name]}\n" if name in _COMMENTS else "") + _dump({name: value}))
    return {
        HOSTS_FILE: "---\n" + "\n".join(_dump({name: group}) for name, group in groups.items()),
        VARIABLES_FILE: "---\n# From quorum.kube.discover. docs/variables.md describes all variables.\n"
        + "".join(blocks),
    }


def parse_files(files: Mapping[str, str]) -> Inventory:
    """Return the inventory as Ansible and preflight will read it."""
    groups, shared = (plain(DataLoader().load(files[name])) for name in (HOSTS_FILE, VARIABLES_FILE))
    hostvars: dict[str, Any] = {}
    for group in groups.values():
        for name, variables in group["hosts"].items():
            hostvars.setdefault(name, dict(shared)).update(variables)
    return read_inventory(hostvars, {name: list(group["hosts"]) for name, group in groups.items()}, role_options())


class _Dumper(yaml.SafeDumper):
    """Marks each text that could be a template, and indents lists as ansible-lint expects."""

    def represent_text(self, text: str) -> yaml.ScalarNode:
        return self.represent_scalar("!unsafe", text) if re.search("[{#]", text) else self.represent_str(text)

    def increase_indent(self, flow: bool = False, indentless: bool = False) -> None:
        super().increase_indent(flow, False)


_Dumper.add_representer(str, _Dumper.represent_text)


def _dump(value: Mapping[str, Any]) -> str:
    return yaml.dump(dict(value), Dumper=_Dumper, sort_keys=False, width=1000)
