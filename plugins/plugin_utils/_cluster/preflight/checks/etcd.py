# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks of the role etcd on the inventory and the controller's files, and of its interrupted playbooks."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from .....module_utils._base.errors import Problem
from .....module_utils._etcd.declared import ca_host_problems, version_problems
from .....module_utils._etcd.paths import RESTORE_DIR
from .....module_utils._kubeadm.paths import KUBERNETES_DIR
from .....module_utils._kubeadm.stopped import STOPPED_FIX, STOPPED_MANIFESTS
from ...etcd.ca import key_problems
from ...inventory.findings import INVENTORY, PreflightFinding, invalid_value, merge_duplicates
from ...inventory.topology import ClusterHost, Topology
from ..context import Findings, PreflightContext
from ..role_settings import role_values

CA_VARIABLES = ("ca_dir", "ca_host", "ca_key_dir", "ca_passphrase")


def versions_and_flags(topology: Topology) -> Findings:
    """Report an unsupported etcd version, and flags that are not allowed with it."""
    findings = [
        invalid_value(host.name, problem.place, problem.found, problem.expected)
        for host in _members(topology)
        if (values := role_values(topology, host, "etcd", "version", "extra_flags"))
        for problem in version_problems(str(values["version"]), values["extra_flags"])
    ]
    yield from merge_duplicates(findings, len(topology.etcd))


def ca_key(topology: Topology) -> Findings:
    """Report an invalid CA host, or an unusable CA key on the controller. The role checks a key on another host."""
    members = _members(topology)
    if not members or "etcd_ca_dir" not in topology.inventory.requested:
        return
    if values := role_values(topology, members[0], "etcd", *CA_VARIABLES):
        for problem in _ca_host_problems(topology, values["ca_host"]) or _local_key_problems(values):
            yield invalid_value(INVENTORY, problem.place, problem.found, problem.expected)


def rebuilt_member(topology: Topology) -> Findings:
    """Report a `kube_etcd_rebuild` that names no member of the role etcd."""
    name, members = topology.settings["kube_etcd_rebuild"], [host.name for host in _members(topology)]
    if not name or name in members:
        return
    if topology.etcd_mode == "stacked":
        fix = f"run quorum.kube.remove_node -e kube_remove_node={name}, and then quorum.kube.site"
        yield PreflightFinding("value", INVENTORY, "kube_etcd_rebuild", "a stacked etcd", "an external one", fix)
    else:
        yield invalid_value(INVENTORY, "kube_etcd_rebuild", name, f"one etcd member: {', '.join(members) or 'none'}")


def stopped_control_plane(context: PreflightContext) -> Findings:
    """Report a stopped control plane. `site` must not start API servers on an incompletely restored etcd."""
    for host, info in context.inspected_hosts():
        if info.get("control_plane_stopped"):
            found, expected = f"manifests in {STOPPED_MANIFESTS}", "a running control plane"
            yield PreflightFinding("stopped", host.name, KUBERNETES_DIR, found, expected, STOPPED_FIX)


def incomplete_restore(context: PreflightContext) -> Findings:
    """Report an interrupted restore. Without it, a host that lacks its part of the backup would start empty."""
    for host, info in context.inspected_hosts():
        if info.get("restoring") and not context.topology.settings["kube_restore_from"]:
            fix = "repeat quorum.kube.restore, or give it up with quorum.kube.reset"
            yield PreflightFinding("restore", host.name, RESTORE_DIR, "a staged backup", "a complete restore", fix)


def _ca_host_problems(topology: Topology, ca_host: str) -> list[Problem]:
    members = [{"name": host.name, "address": str(ip)} for host in _members(topology) for ip in host.addresses]
    address = next((host.ssh_address for host in topology.hosts if host.name == ca_host), "")
    return ca_host_problems(members, ca_host, address, topology.inventory.groups.get("all", ()))


def _local_key_problems(values: Mapping[str, Any]) -> list[Problem]:
    if values["ca_host"] != "localhost":
        return []
    path = Path(values["ca_key_dir"], "ca.key").expanduser()
    key = read_error = ""
    try:
        key = path.read_text(encoding="utf-8")
    except (OSError, UnicodeDecodeError) as error:
        read_error = str(error)
    certificate = Path(values["ca_dir"], "ca.crt").expanduser()
    return key_problems(str(path), key, read_error, certificate, values["ca_passphrase"])


def _members(topology: Topology) -> list[ClusterHost]:
    return [host for host in topology.hosts if host.name in topology.etcd and topology.etcd_mode == "external"]
