# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of the inventory groups."""

from __future__ import annotations

import re
from difflib import get_close_matches

from .....module_utils._etcd.declared import MAX_MEMBERS, size_problems
from ...inventory.findings import INVENTORY, WARNING, PreflightFinding, abbreviate
from ...inventory.hostvars import GROUPS, OPTIONAL_GROUPS
from ...inventory.topology import Topology
from ..context import Findings, PreflightContext

TYPO_SIMILARITY = 0.88
"""The difflib ratio that separates a typo (`kube_ndoe`) from a deliberate name (`kubernetes_control_plane`)."""


def control_plane_size(topology: Topology) -> Findings:
    """Report a missing control plane, and warn about a single host behind a load balancer."""
    group, groups = "kube_control_plane", topology.inventory.groups
    if not topology.control_plane:
        others = [name for name in groups if name not in (*GROUPS, "all", "ungrouped")]
        candidates = ", ".join(get_close_matches(group, others, n=1) or others[:5]) or "none"
        found = f"the group is {'empty' if group in groups else 'missing'}; other groups: {candidates}"
        fix = f"add the group {group}, preferably with three hosts"
        yield PreflightFinding("groups", INVENTORY, group, found, "the hosts that run kube-apiserver", fix)
    elif len(topology.control_plane) == 1 and topology.manages_endpoint:
        found = f"only {topology.control_plane[0]}"
        expected = "three hosts or more, to survive the loss of one"
        yield PreflightFinding("groups", INVENTORY, group, found, expected, f"add hosts to {group}", WARNING)


def empty_groups(topology: Topology) -> Findings:
    """Report an optional group that exists but is empty."""
    for group in OPTIONAL_GROUPS:
        if topology.inventory.groups.get(group) == ():
            fix = f"add hosts to {group}, or remove the group to use the control plane"
            yield PreflightFinding("groups", INVENTORY, group, "the group is empty", "at least one host", fix)


def etcd_size(topology: Topology) -> Findings:
    """Report an even or excessive number of etcd members."""
    count = len(topology.etcd)
    group = "etcd" if "etcd" in topology.inventory.groups else "kube_control_plane"
    for problem in size_problems(count, topology.allows_even_members):
        if count > MAX_MEMBERS:
            fix = f"list at most {MAX_MEMBERS} hosts in the group etcd"
            yield PreflightFinding("groups", INVENTORY, group, problem.found, problem.expected, fix)
        else:
            fix = f"use {count - 1} or {count + 1} members, or set kube_preflight_ignore: [even-members]"
            yield PreflightFinding("even-members", INVENTORY, group, problem.found, problem.expected, fix)


def single_load_balancer(topology: Topology) -> Findings:
    """Warn about a VIP that cannot fail over."""
    if topology.uses_keepalived and len(topology.load_balancers) == 1 and len(topology.control_plane) > 1:
        found = f"only {topology.load_balancers[0]}"
        expected = "two hosts or more, to survive the loss of one"
        fix = "add hosts to kube_load_balancer, or remove the group"
        yield PreflightFinding("groups", INVENTORY, "kube_load_balancer", found, expected, fix, WARNING)


def misspelled_groups(topology: Topology) -> Findings:
    """Report a group whose name is close to a cluster group, because its hosts would be skipped.

    A group is fine if it adds a suffix (`kube_node_gpu`) or shares hosts with that group, as a parent or child does.
    If the control plane is missing, `control_plane_size` suggests the similar name.
    """
    groups = topology.inventory.groups
    known = [group for group in GROUPS if group != "kube_control_plane" or topology.control_plane]
    for name in sorted(name for name in groups if groups[name] and name.startswith(("kube", "etcd"))):
        for intended in get_close_matches(name, known, n=1, cutoff=TYPO_SIMILARITY):
            has_suffix = re.match(rf"{intended}(?![a-z])", name)
            if not has_suffix and set(groups[name]).isdisjoint(groups.get(intended, ())):
                found = f"an unknown group with {abbreviate(groups[name])}"
                fix = "correct the spelling, or rename the group"
                yield PreflightFinding("spelling", INVENTORY, name, found, intended, fix)


def last_schedulable_node(context: PreflightContext) -> Findings:
    """Warn if more control plane nodes end the default by which the only node runs workloads."""
    topology = context.topology
    if topology.nodes or topology.is_set("kube_control_plane_schedulable"):
        return
    states = {
        host.name: info.get("roles", {}).get("kubeadm", {}).get("state") for host, info in context.inspected_hosts()
    }
    joined = [name for name, state in states.items() if state == "joined"]
    if len(joined) == 1 and "clean" in states.values():
        found = f"no host, so {joined[0]} gets the taint of the control plane when the others join"
        fix = "add the control plane nodes to kube_node, or set kube_control_plane_schedulable"
        yield PreflightFinding("groups", INVENTORY, "kube_node", found, "a node that runs new pods", fix, WARNING)
