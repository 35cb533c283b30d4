# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warnings: what works today, but needs attention."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime, timezone

from .....module_utils._base.minors import MINORS
from .....module_utils._certificates.expiry import HORIZON_DAYS
from .....module_utils._kubeadm.versions import parse_version
from .....module_utils._status.api_health import format_taint
from ..causes import Fault
from ..context import StatusContext, hosts_by_error


def version_support(context: StatusContext) -> Iterator[Fault]:
    """Report the minor versions of the nodes that get no security fixes, now or soon."""
    today = datetime.fromtimestamp(context.now, timezone.utc).date()
    running = {version[:2] for node in context.cluster.nodes if (version := parse_version(node.version))}
    for (major, minor), facts in MINORS.items():
        end = facts.end_of_life
        if (major, minor) in running and (end - today).days < HORIZON_DAYS:
            verb = "reached" if end < today else "reaches"
            fix = "raise kube_version and run quorum.kube.upgrade" if context.kubeadm_nodes else "upgrade the cluster"
            yield Fault(f"Kubernetes {major}.{minor} {verb} its end of life on {end}", fix)


def version_drift(context: StatusContext) -> Iterator[Fault]:
    """Report the nodes whose kubelet differs from kube_version."""
    if not context.kubeadm_nodes:
        return
    desired = parse_version(context.topology["version"])
    for text, names in hosts_by_error((node.version, node.name) for node in context.cluster.nodes).items():
        if desired and (version := parse_version(text)) and version != desired:
            if version < desired:
                fix = "run quorum.kube.upgrade"
            elif version.minor == desired.minor:  # An adopted node can be ahead of its control plane.
                fix = f"to align all nodes, set it to {version} or newer, and run quorum.kube.upgrade"
            else:
                fix = "correct the inventory"
            found = f"kube_version is {desired}, but {version} runs on {', '.join(names)}"
            yield Fault(found, fix, hosts=context.host_names(names))


def node_drift(context: StatusContext) -> Iterator[Fault]:
    """Report the nodes that the inventory lacks, or whose address, labels or taints differ from it."""
    declarations = {declared["name"]: declared for declared in context.declared_nodes}
    for node in context.cluster.nodes:
        name = context.host_name(node.name)
        if (declared := declarations.get(node.name)) is None:
            found = f"the node {node.name} is not in the inventory"
            yield Fault(found, "add it there, or remove it from the cluster", hosts=[name])
            continue
        # Without `--node-ip`, a kubelet reports only IPv4, even if that is the second family.
        own = [
            declared["address"],
            *context.topology["by_name"].get(name, {}).get("addresses", ()),
        ]
        if node.addresses and declared["address"] and set(own).isdisjoint(node.addresses):
            found = f"the node {node.name} has the address {node.addresses[0]}, not {declared['address']}"
            yield Fault(found, hosts=[name])
        labels = (label for label in map("=".join, declared["labels"].items()) if label not in node.labels)
        taints = (taint for taint in map(format_taint, declared["taints"]) if taint not in node.taints)
        if missing := ", ".join([*labels, *taints]):
            yield Fault(f"the node {node.name} lacks {missing}", "run quorum.kube.node_labels", hosts=[name])
