# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Variables and groups that nothing reads, most likely misspelt."""

from __future__ import annotations

import difflib
import re
from collections.abc import Sequence

from ..inventory.findings import ACCEPTABLE, ERROR, INVENTORY, WARNING, PreflightFinding, merge_duplicates, some_of
from ..inventory.hostvars import GROUPS
from ..inventory.variables import VARIABLES
from .context import Findings, PreflightContext

NEAR = 0.85
"""How alike two names are, by difflib's measure, when one of them is most likely the other misspelt."""

NEAR_GROUP = 0.88
"""The same for groups: `kube_ndoe` is nearer to ours, and `kubernetes_control_plane` is a name that somebody chose."""


def unknown_variables(view: PreflightContext) -> Findings:
    """A `kube_*` variable near one of ours is a mistake; another one is told, since it may be the site's own."""
    hosts = view.site.inventory.hosts
    unknown = sorted({name for host in hosts for name in host.variables if name.startswith("kube_")} - set(VARIABLES))
    near = {name: difflib.get_close_matches(name, VARIABLES, n=2, cutoff=NEAR) for name in unknown}
    findings = [unread(host.name, name, near[name]) for name in unknown for host in hosts if name in host.variables]
    yield from merge_duplicates(findings, len(hosts))


def unread(host: str, name: str, near: Sequence[str]) -> PreflightFinding:
    """A variable that nothing reads, and those that may be meant."""
    return PreflightFinding(
        "spelling",
        host,
        name,
        "a variable that nothing reads",
        " or ".join(near) or "a variable of quorum.kube, or a name without kube_",
        "correct the spelling, or rename the variable",
        ERROR if near else WARNING,
    )


def unknown_groups(view: PreflightContext) -> Findings:
    """A group near one of ours is a mistake: its hosts are passed over.

    The site's own add a word or a number to our name (`kube_node_gpu`), or share hosts with our group, as its parents
    and children do. What the control plane is called instead is told where it is missing.
    """
    groups = view.site.inventory.groups
    ours = [group for group in GROUPS if group != "kube_control_plane" or view.site.control_plane]
    for name in sorted(name for name in groups if groups[name] and name.startswith(("kube", "etcd"))):
        for meant in difflib.get_close_matches(name, ours, n=1, cutoff=NEAR_GROUP):
            is_longer = re.match(rf"{meant}(?![a-z])", name)
            if not is_longer and set(groups[name]).isdisjoint(groups.get(meant, ())):
                yield PreflightFinding(
                    "spelling",
                    INVENTORY,
                    name,
                    f"a group that nothing reads, with {some_of(groups[name])}",
                    meant,
                    "correct the spelling, or rename the group",
                )


def unknown_checks(view: PreflightContext) -> Findings:
    """What `kube_preflight_ignore` names must be a check that can be accepted."""
    for name in view.site.settings["kube_preflight_ignore"] or ():
        if name not in ACCEPTABLE:
            near = difflib.get_close_matches(name, ACCEPTABLE, n=2)
            yield PreflightFinding(
                "spelling",
                INVENTORY,
                "kube_preflight_ignore",
                f"{name!r}, which is no check that can be accepted",
                " or ".join(near or ACCEPTABLE),
                "name one of these checks",
            )
