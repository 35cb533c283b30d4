# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of what leaves a working cluster open to strangers, or differs from what was written."""

from __future__ import annotations

from collections.abc import Iterator

from .....module_utils._base.unmanaged import KUBELET
from .....module_utils._kubeadm.drift import KEPT, OVERRIDE, RESTORED, UNKNOWN, Drift
from .....module_utils._kubeadm.host.node_files import part_of
from .....module_utils._kubeadm.paths import STACKED_ETCD_MANIFEST
from .....module_utils._status.health import ETCD_POD, ETCD_SERVICE
from ...inventory.findings import abbreviate
from ..causes import Fault
from ..context import StatusContext, group_by_error, hosts_by_error

_ETCD_FIXES = {
    ETCD_POD: "its manifest is correct, so remove any second manifest of etcd, and restart the kubelet",
    ETCD_SERVICE: "remove that from etcd_extra_flags or from the unit, and run quorum.kube.etcd",
    STACKED_ETCD_MANIFEST: "on one node at a time, undo the edit, or delete the file and run quorum.kube.site",
}


def exposures(context: StatusContext) -> Iterator[Fault]:
    """Report an etcd member or a kubelet that needs no login, and files of a node that are not left to root."""
    for host in context.inspected_hosts():
        if host.health.etcd_exposure:
            place, found = host.health.etcd_exposure
            yield Fault(
                f"etcd on {host.name} is not protected: {place} {found}",
                _ETCD_FIXES[place],
                hosts=[host.name],
                subjects=["etcd"],
            )
    for host in context.inspected_hosts(context.kubeadm_nodes):
        if host.health.kubelet_open:
            fix = context.fix(KUBELET, host.name, "run quorum.kube.site")
            found = f"the kubelet on {host.name} lets everybody run commands in its pods"
            yield Fault(found, fix, hosts=[host.name], subjects=["kubelet"])
        restore = "quorum.kube.site restores modes and owners"
        fixes = ((context.fix(part_of(path), host.name, restore), path) for path in host.health.exposed_files)
        for fix, paths in hosts_by_error(fixes).items():
            found = f"other users of {host.name} can read or replace {', '.join(paths)}"
            yield Fault(found, fix, hosts=[host.name], subjects=paths)


def permissions(context: StatusContext) -> Iterator[Fault]:
    """Report a binding that hands the cluster to everybody, or to every pod."""
    for granted in context.cluster.granted:
        found = f"{granted} in all namespaces"
        fix = "see kubectl get clusterrolebindings -o wide, and the API server's authorization-mode"
        yield Fault(found, fix, subjects=[granted])


def drift(context: StatusContext) -> Iterator[Fault]:
    """Report what differs from that which kubeadm or a role has written, or overrides it."""
    yield from _drift(context, RESTORED, "quorum.kube.site restores it")
    yield from _drift(context, OVERRIDE, "undo that by hand")


def uncompared(context: StatusContext) -> Iterator[Fault]:
    """Warn about the parts whose drift is unknown."""
    return _drift(context, UNKNOWN)


def kept_edits(context: StatusContext) -> Iterator[str]:
    """List the edits by hand that no run undoes."""
    return map(str, _drift(context, KEPT))


def _drift(context: StatusContext, kind: str, fix: str = "") -> Iterator[Fault]:
    hosts: dict[Drift, list[str]] = {}
    for host in context.inspected_hosts():
        for entry in host.health.drift:
            # The check of etcd reports this one, as the cause of its outage.
            if entry.kind == kind and (kind, entry.place) != (RESTORED, STACKED_ETCD_MANIFEST):
                hosts.setdefault(entry, []).append(host.name)
    for entry, names in hosts.items():
        if entry.place[:1].isupper():  # An object of the cluster starts with its kind.
            yield Fault(f"the {entry.place} {entry.found}", fix, subjects=[entry.place])
        else:
            yield Fault(f"{entry.place} on {abbreviate(names)} {entry.found}", fix, hosts=names, subjects=[entry.place])


def api_servers(context: StatusContext) -> Iterator[Fault]:
    """Report a flag that the running API servers do not share. A client reaches any of them."""
    values: dict[str, list[tuple[str, str]]] = {}
    for host in context.inspected_hosts(context.topology["control_plane"]):
        for flag, value in host.health.api_server_flags:
            values.setdefault(flag, []).append((value or "the default", host.name))
    for flag, by_host in values.items():
        if len(groups := list(group_by_error(by_host))) > 1:
            shown = "; ".join(f"{value} on {names}" for value, names in groups)
            found = f"the API servers differ in --{flag}: {shown}"
            yield Fault(found, "compare the files in /etc/kubernetes/manifests", subjects=[flag])
