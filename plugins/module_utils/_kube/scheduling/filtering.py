# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filters in kube-scheduler's order, and what they say of a pod together."""

from __future__ import annotations

from typing import NamedTuple, Optional

from .ask import CycleState
from .cluster.node_set import NodeSet
from .framework import FilterPlugin, Status
from .plugins.dynamic_resources import CHECK as DYNAMIC_RESOURCES
from .plugins.inter_pod_affinity import CHECK as INTER_POD_AFFINITY
from .plugins.node_affinity import CHECK as NODE_AFFINITY
from .plugins.node_declared_features import CHECK as NODE_DECLARED_FEATURES
from .plugins.node_name import CHECK as NODE_NAME
from .plugins.node_ports import CHECK as NODE_PORTS
from .plugins.node_resources_fit import CHECK as NODE_RESOURCES_FIT
from .plugins.node_unschedulable import CHECK as NODE_UNSCHEDULABLE
from .plugins.node_volume_limits import CHECK as NODE_VOLUME_LIMITS
from .plugins.pod_topology_spread import CHECK as POD_TOPOLOGY_SPREAD
from .plugins.taint_toleration import CHECK as TAINT_TOLERATION
from .plugins.volume_binding import CHECK as VOLUME_BINDING
from .plugins.volume_restrictions import CHECK as VOLUME_RESTRICTIONS
from .plugins.volume_zone import CHECK as VOLUME_ZONE

CHECKS: tuple[FilterPlugin, ...] = (
    NODE_NAME,
    NODE_UNSCHEDULABLE,
    TAINT_TOLERATION,
    NODE_AFFINITY,
    NODE_PORTS,
    NODE_RESOURCES_FIT,
    VOLUME_RESTRICTIONS,
    NODE_VOLUME_LIMITS,
    VOLUME_BINDING,
    VOLUME_ZONE,
    POD_TOPOLOGY_SPREAD,
    INTER_POD_AFFINITY,
    DYNAMIC_RESOURCES,
    NODE_DECLARED_FEATURES,
)
"""KK scheduler/apis/config/v1/default_plugins.go at 1.37; 1.36 and older ask NodeUnschedulable before NodeName."""

LEFT_OUT = "node(s) didn't satisfy plugin(s) [{plugins}]"
LEFT_OUT_1_30 = "node is filtered out by the prefilter result"
NO_COMMON_NODE = "node(s) didn't satisfy plugin(s) [{plugins}] simultaneously"


class Found(NamedTuple):
    """One reason for which a check refuses nodes that no earlier check has refused."""

    plugin: str
    refusal: Status


class FitResult(NamedTuple):
    """Where a pod may go: `feasible` nodes, why not elsewhere, or that it is `rejected` before any node is looked at.

    `left_out` are the nodes outside a PreFilter's list, `left_out_reason` what the release says of them, if anything.
    """

    feasible: NodeSet
    found: tuple[Found, ...] = ()
    rejected: str = ""
    left_out: NodeSet = 0
    left_out_reason: str = ""
    unknown: NodeSet = 0
    missing: tuple[str, ...] = ()

    @property
    def curable(self) -> NodeSet:
        """The nodes on which removing pods could help: every reason of theirs is curable."""
        nodes = final = 0
        for _plugin, refusal in self.found:
            nodes |= refusal.curable
            final |= refusal.nodes & ~refusal.curable
        return nodes & ~final


def find_feasible_nodes(ask: CycleState, nodes: Optional[NodeSet] = None) -> FitResult:
    """What all checks say of the pod; each node has the reasons of the first check that refuses it."""
    remaining = ask.cluster.everyone if nodes is None else nodes
    opened = _open(ask, remaining)
    if opened.rejected:
        return opened
    found: list[Found] = []
    unknown = 0
    missing: list[str] = []
    remaining &= ~opened.left_out
    for check in ask.profile.checks(CHECKS):
        if not remaining:
            break
        verdict = check.judge(ask, remaining)
        found += (Found(check.name, refusal) for refusal in verdict.refusals)
        remaining &= ~verdict.refused
        unknown |= verdict.unknown
        missing += verdict.missing
    unknown &= remaining
    return opened._replace(
        feasible=remaining & ~unknown,
        found=tuple(found),
        unknown=unknown,
        missing=tuple(dict.fromkeys(missing)) if unknown else (),
    )


def refusals_on(ask: CycleState, number: int) -> list[str]:
    """The reasons of the first check that refuses the node; the pod as a whole isn't asked about again."""
    for check in ask.profile.checks(CHECKS):
        verdict = check.judge(ask, 1 << number)
        if verdict.refusals:
            return [refusal.reason for refusal in verdict.refusals]
    return []


def _open(ask: CycleState, nodes: NodeSet) -> FitResult:
    """Asks each check once about the pod as a whole (KK framework RunPreFilterPlugins)."""
    listed = nodes
    plugins = []
    for check in ask.profile.checks(CHECKS):
        opening = check.before(ask) if check.before else None
        if opening is None:
            continue
        if opening.rejected:
            return FitResult(0, rejected=opening.rejected)
        if opening.only is not None:
            plugins.append(check.name)
            listed &= opening.only
            if len(plugins) > 1 and not listed:
                return FitResult(0, rejected=NO_COMMON_NODE.format(plugins=" ".join(sorted(plugins))))
    return FitResult(0, left_out=nodes & ~listed, left_out_reason=_left_out_reason(ask, plugins) if plugins else "")


def _left_out_reason(ask: CycleState, plugins: list[str]) -> str:
    gates = ask.gates
    if gates.has("excluded nodes name the prefilter plugins"):
        return LEFT_OUT.format(plugins=" ".join(sorted(plugins)))
    mentioned = gates.has("excluded nodes have a reason") and not gates.has("excluded nodes have no reason")
    return LEFT_OUT_1_30 if mentioned else ""
