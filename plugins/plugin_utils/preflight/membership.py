# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Groups that are missing, empty, or of a size that makes no quorum."""

from __future__ import annotations

import difflib

from ...module_utils._etcd.declared import MAX_MEMBERS, size_problems
from ..inventory.findings import INVENTORY, WARNING, PreflightFinding
from ..inventory.hostvars import GROUPS
from .context import Findings, PreflightContext

_ANSIBLES_OWN = ("all", "ungrouped")


def control_plane(view: PreflightContext) -> Findings:
    """There must be a control plane; one host alone is told."""
    members = view.site.control_plane
    if not members:
        others = [group for group in view.site.inventory.groups if group not in (*GROUPS, *_ANSIBLES_OWN)]
        near = difflib.get_close_matches("kube_control_plane", others, n=1)
        seen = ", ".join(near or others[:5]) or "none"
        state = "is empty" if "kube_control_plane" in view.site.inventory.groups else "is missing"
        yield PreflightFinding(
            "groups",
            INVENTORY,
            "kube_control_plane",
            f"the group {state}; other groups: {seen}",
            "the hosts that run kube-apiserver",
            "add the group kube_control_plane with one or, better, three hosts",
        )
    elif len(members) == 1:
        yield PreflightFinding(
            "groups",
            INVENTORY,
            "kube_control_plane",
            f"{members[0]} alone",
            "three hosts or more, to survive the loss of one",
            "add hosts to kube_control_plane",
            WARNING,
        )


def empty_groups(view: PreflightContext) -> Findings:
    """A group that is there but empty is a mistake; an absent one stands for the control plane."""
    for group in ("etcd", "kube_load_balancer"):
        if group in view.site.inventory.groups and not view.site.inventory.groups[group]:
            yield PreflightFinding(
                "groups",
                INVENTORY,
                group,
                "the group is empty",
                "hosts, or no such group (then the control plane)",
                f"add hosts to {group}, or remove the group",
            )


def etcd_size(view: PreflightContext) -> Findings:
    """The number of members is one that the role etcd takes."""
    count = len(view.site.etcd)
    own_group = "etcd" in view.site.inventory.groups
    for problem in size_problems(count, bool(view.site.settings["kube_etcd_allow_even_members"])):
        even = count % 2 == 0 and count <= MAX_MEMBERS
        yield PreflightFinding(
            "even-members" if even else "groups",
            INVENTORY,
            "etcd" if own_group else "kube_control_plane",
            problem.found,
            problem.expected,
            f"make it {count - 1} or {count + 1} members, or set kube_etcd_allow_even_members: true"
            if even
            else "take hosts out of the group"
            if own_group
            else f"make a group etcd of {MAX_MEMBERS} hosts or fewer",
        )


def load_balancers(view: PreflightContext) -> Findings:
    """A single host that holds the virtual address has nobody to hand it to."""
    members = view.site.load_balancers
    if view.site.settings["kube_ha_mode"] == "keepalived" and len(members) == 1 and len(view.site.control_plane) > 1:
        yield PreflightFinding(
            "groups",
            INVENTORY,
            "kube_load_balancer",
            f"{members[0]} alone",
            "two hosts or more, to survive the loss of one",
            "add hosts to kube_load_balancer, or remove the group",
            WARNING,
        )
