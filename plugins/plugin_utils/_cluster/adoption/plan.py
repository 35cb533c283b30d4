# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare an inventory with the discovered cluster, and plan the adoption."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ....module_utils._adoption.discovery.facts import ClusterFacts
from ....module_utils._base.errors import Problem
from ....module_utils._base.minors import MINORS, OLDEST_SUPPORTED
from ....module_utils._certificates.renewal import duration_seconds
from ....module_utils._kubeadm.versions import is_before
from ....module_utils._net.families import comma_list
from ..inventory.findings import abbreviate
from ..inventory.topology import ClusterHost, Topology
from ..preflight.role_options import role_options
from .discovery import Discovery, Member
from .inventory import cluster_variables, host_variables

# The user may choose these. Preflight checks the others that are not compared.
_FREE = ("kube_cluster_name", "kube_preflight_ignore")
_CONFIGURATION = "kubeadm_cluster_configuration"
_REASONS = {
    "kube_certificate_timer": "because another tool renews the certificates",
    **dict.fromkeys(
        ("kube_adopted", "kube_ha_mode", "kube_metrics_server", "kube_network", "kube_unmanaged"),
        "until the adoption is complete",
    ),
}


def differences(topology: Topology, found: Discovery, cluster: ClusterFacts) -> Iterator[Problem]:
    """Yield where the inventory differs from the one that discover writes. Each Node must have one host."""
    wanted = {"kube_bootstrap": "kubeadm", **cluster_variables(found, cluster)}
    settings = {**topology.settings, "kube_ha_port": topology.port}
    settings["kube_pod_subnet"] = comma_list(topology.pod_subnets)
    settings["kube_service_subnet"] = comma_list(topology.service_subnets)
    if not cluster.pod_subnet:
        wanted.pop("kube_pod_subnet", None)
    wanted.setdefault("kube_ha_name", "")
    if settings["kube_source"] == "local":  # It installs to the same directory.
        wanted["kube_source"] = wanted["kube_source"].replace("urls", "local")
    wanted.pop("etcd_backup_schedule", None)  # Only a host with such units needs it.
    fields = wanted.pop(_CONFIGURATION, {})
    for name, value in wanted.items():
        if name not in _FREE:
            yield from _difference(name, name, settings[name], value)
    yield from dict.fromkeys(
        problem
        for host in topology.hosts
        for problem in _field_differences(_CONFIGURATION, host.variable(_CONFIGURATION), fields)
    )

    members = {member.target.name: member for member in found.members()}
    for host in topology.hosts:
        if host.name in members:
            yield from _host_differences(topology, found, host, members[host.name])
        else:
            expected = "only the nodes of the cluster; add other hosts after the adoption"
            yield Problem(host.name, "not a node of this cluster", expected)


def _field_differences(place: str, given: Any, wanted: Any) -> Iterator[Problem]:
    """Compare only the fields in `wanted`. Without them, the roles would use their defaults. Others are settings."""
    if isinstance(wanted, Mapping):
        for name, value in wanted.items():
            yield from _field_differences(
                f"{place}.{name}", given.get(name) if isinstance(given, Mapping) else None, value
            )
    elif not duration_seconds(wanted) or duration_seconds(wanted) != duration_seconds(str(given)):
        yield from _difference(place, "", given, wanted)


def _host_differences(topology: Topology, found: Discovery, host: ClusterHost, member: Member) -> Iterator[Problem]:
    node, default_socket = member.node, role_options()["kubeadm_cri_socket"].spec["default"]
    if node.is_control_plane != (host.name in topology.control_plane) or host.name not in (
        *topology.control_plane,
        *topology.nodes,
    ):
        group = "kube_control_plane" if node.is_control_plane else "only kube_node"
        yield Problem(f"{host.name}: groups", ", ".join(host.groups), f"{group}, as in the cluster")
    elif node.is_control_plane:
        is_schedulable = host.settings["kube_control_plane_schedulable"]
        if is_schedulable is None:
            is_schedulable = host.name in topology.nodes or len(topology.hosts) == 1
        place = f"{host.name}: kube_control_plane_schedulable, or the group kube_node"
        yield from _difference(place, "", is_schedulable, not node.is_tainted)
        if member.facts.backup_units and (schedule := host.variable("etcd_backup_schedule")) != "":
            expected = f"an empty text, because another tool has {member.facts.backup_units[0]}"
            yield Problem(f"{host.name}: etcd_backup_schedule", _text(schedule), expected)
    given = {
        **host.settings,
        "kube_node_ip": comma_list(host.addresses[: len(found.versions)]),
        "kube_node_name": host.settings["kube_node_name"] or host.name,
        "kubeadm_cri_socket": str(host.variable("kubeadm_cri_socket") or default_socket).replace("/var/run/", "/run/"),
    }
    wanted = {"kubeadm_cri_socket": default_socket, **host_variables(found, member), "kube_node_name": node.name}
    for name, value in wanted.items():
        yield from _difference(f"{host.name}: {name}", name, given[name], value)


def _difference(place: str, name: str, given: Any, wanted: Any) -> Iterator[Problem]:
    if _text(given) != _text(wanted):
        yield Problem(place, _text(given), f"{_text(wanted)}, {_REASONS.get(name, 'as in the cluster')}")


def _text(value: Any) -> str:
    if isinstance(value, (list, tuple)):
        return f"[{', '.join(sorted(set(value)))}]"
    return "not set" if value is None or value == "" else str(value).lower() if isinstance(value, bool) else str(value)


def records(topology: Topology, found: Discovery) -> dict[str, dict[str, Any]]:
    """Return kubeadm.json for each node that has none. An existing one stays, because `site` may have updated it."""
    pending = {member.target.name for member in found.members() if not member.facts.record_action}
    return {
        host.name: {
            "cluster": topology.settings["kube_cluster_name"],
            "action": "adopt",
            "done": True,
            "authority": found.ca_cert_hash,
            "networks": [],
            "unmanaged": topology.unmanaged(host),
        }
        for host in topology.hosts
        if host.name in pending
    }


def describe(topology: Topology, hosts: list[str]) -> str:
    """Return the steps of an adoption."""
    lines = [
        f"adopt will take over the cluster {topology.settings['kube_cluster_name']}, and restart nothing:",
        "  1. save an encrypted backup on the controller; one control plane node gets the script for etcd snapshots",
        "  2. install the timers that the table names, and save the admin kubeconfig on the controller",
        f"  3. write the records in /var/lib/quorum.kube on {abbreviate(hosts)}",
        "After steps 1 and 3, it checks the cluster with test pods in kube-system, which it deletes again.",
    ]
    return "\n".join(lines)


def next_step(version: str) -> str:
    """Return what to do after the adoption."""
    if is_before(version, OLDEST_SUPPORTED):
        first = MINORS[OLDEST_SUPPORTED].kubernetes
        return f"Next, set kube_version to '{first}' or newer, and run quorum.kube.upgrade; site needs that version."
    return "Next, put the inventory under version control, because each later run needs it."
