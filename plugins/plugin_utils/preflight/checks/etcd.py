# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks of the role etcd on the inventory and the controller's files, and of its interrupted playbooks."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from jinja2 import Template

from ....module_utils._cluster.stopped import STOPPED_FIX, STOPPED_MANIFESTS
from ....module_utils._etcd.declared import ca_host_problems, version_problems
from ....module_utils._kube.api.errors import Problem
from ...ca import key_problems
from ...inventory.findings import INVENTORY, PreflightFinding, invalid_value, merge_duplicates
from ...inventory.topology import ClusterHost, Topology
from ..context import Findings, PreflightContext
from ..role_options import role_options

VERSION_VARIABLES = {"etcd_version": (str, int, float), "etcd_extra_flags": Mapping}
CA_VARIABLES = {"etcd_ca_dir": str, "etcd_ca_host": str, "etcd_ca_key_dir": str, "etcd_ca_passphrase": str}


def versions_and_flags(topology: Topology) -> Findings:
    """Report an unsupported etcd version, and flags that are not allowed with it."""
    findings = [
        invalid_value(host.name, problem.place, problem.found, problem.expected)
        for host in _members(topology)
        if (values := _role_values(topology, host, VERSION_VARIABLES))
        for problem in version_problems(str(values["etcd_version"]), values["etcd_extra_flags"])
    ]
    yield from merge_duplicates(findings, len(topology.etcd))


def ca_key(topology: Topology) -> Findings:
    """Report an invalid CA host, or an unusable CA key on the controller. The role checks a key on another host."""
    members = _members(topology)
    if not members or not CA_VARIABLES.keys() <= topology.inventory.requested:
        return
    if values := _role_values(topology, members[0], CA_VARIABLES):
        for problem in _ca_host_problems(topology, values["etcd_ca_host"]) or _local_key_problems(values):
            yield invalid_value(INVENTORY, problem.place, problem.found, problem.expected)


def stopped_control_plane(context: PreflightContext) -> Findings:
    """Report manifests that are still aside. `site` must not start API servers on an incompletely restored etcd."""
    for host, info in context.inspected_hosts():
        if info.get("control_plane_stopped"):
            found, expected = f"manifests in {STOPPED_MANIFESTS}", "a running control plane"
            yield PreflightFinding("stopped", host.name, "/etc/kubernetes", found, expected, STOPPED_FIX)


def _ca_host_problems(topology: Topology, ca_host: str) -> list[Problem]:
    members = [{"name": host.name, "address": str(ip)} for host in _members(topology) for ip in host.addresses]
    address = next((host.ssh_address for host in topology.hosts if host.name == ca_host), "")
    return ca_host_problems(members, ca_host, address, topology.inventory.groups.get("all", ()))


def _local_key_problems(values: Mapping[str, Any]) -> list[Problem]:
    if values["etcd_ca_host"] != "localhost":
        return []
    path = Path(values["etcd_ca_key_dir"], "ca.key").expanduser()
    key = read_error = ""
    try:
        key = path.read_text(encoding="utf-8")
    except (OSError, UnicodeDecodeError) as error:
        read_error = str(error)
    certificate = Path(values["etcd_ca_dir"], "ca.crt").expanduser()
    return key_problems(str(path), key, read_error, certificate, values["etcd_ca_passphrase"])


def _members(topology: Topology) -> list[ClusterHost]:
    return [host for host in topology.hosts if host.name in topology.etcd and topology.etcd_mode == "external"]


def _role_values(topology: Topology, host: ClusterHost, types: Mapping[str, Any]) -> dict[str, Any] | None:
    """Return the host's values or the role's defaults; None if one is unresolved or has the wrong type."""
    values = {
        "inventory_dir": host.variable("inventory_dir"),
        "etcd_cluster_name": topology.settings["kube_cluster_name"],
    }
    for name, expected_type in types.items():
        default = role_options()[name].spec["default"]
        if isinstance(default, str):
            default = Template(default).render(values)
        values[name] = host.variables.get(name, default)
        if not isinstance(values[name], expected_type):
            return None
    return values
