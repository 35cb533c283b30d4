# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the nodes whose pods are certain to get other ones, in any order, so that their loss needs no simulation.

Most rules concern one node, and there a displaced pod can spoil only the node that it gets. So it is enough that a pod
fits on more nodes than the other displaced pods can spoil.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from typing import NamedTuple

from ...api.objects import HOSTNAME
from ..cluster.node_set import NodeSet, node_count, union
from ..cluster.pod import PodInfo
from ..cluster.volume_binder import reachable_nodes
from ..filtering import find_feasible_nodes
from ..framework import CycleState
from ..plugins import pod_topology_spread
from ..results.scheduler import UNKNOWN_PROFILE, Scheduler
from ..results.startup import check_startup
from ..simulation.successors import WITH_SUCCESSOR, Owners, Reason
from .obstacles import related_pods

_SHARES = (2, 8)  # A node is roomy if it can also take such a fraction of all displaced pods.


class _Options(NamedTuple):
    """A pod gets a node if one node of each group stays usable. `rivals` may exclude it by other means than room."""

    groups: Sequence[NodeSet] = (0,)
    rivals: float = float("inf")
    reach: NodeSet = -1  # all nodes that it could ever get


class Headroom:
    """The choices of all pods of a cluster, which must be unchanged at each call."""

    def __init__(self, scheduler: Scheduler, owners: Owners) -> None:
        self._cluster = scheduler.cluster
        self._homes: dict[PodInfo, NodeSet] = {}
        self._doubtful: NodeSet = 0  # A successor may not be created.
        self._webhooks = owners.webhooks.nodes()
        sizes = Counter(owners.workload(pod) for pod, _number in self._cluster.pods)
        for pod, number in self._cluster.pods:
            reason = owners.fate(pod, is_lost=True, failures=sizes[owners.workload(pod)]).reason
            if reason in (*WITH_SUCCESSOR, Reason.JOB_FAILS):
                successor = owners.successor(pod).pod
                self._homes[successor.pod_info] = self._homes.get(successor.pod_info, 0) | 1 << number
            if reason in (Reason.JOB_FAILS, Reason.REJECTED) or (reason in WITH_SUCCESSOR and owners.hold(successor)):
                self._doubtful |= 1 << number
        self._options = {pod_info: _options(scheduler, pod_info) for pod_info in self._homes}
        self._most_pods = max(map(len, self._cluster.pods.by_node))
        self._most_requested: dict[str, int] = {}
        for resource in {resource for pod_info in self._homes for resource in pod_info.requests}:
            amounts = zip(self._cluster.allocatable(resource).amounts, self._cluster.free(resource).amounts)
            self._most_requested[resource] = max(allocatable - free for allocatable, free in amounts)
        self._tight: dict[int, NodeSet] = {}
        self._pinned = {
            pod_info: homes
            for pod_info, homes in self._homes.items()
            if node_count(homes) == 1 and not self._options[pod_info].reach & ~homes
        }

    def safe_nodes(self, absent: int) -> NodeSet:
        """Return the nodes whose pods all get other ones while any `absent` nodes are away."""
        return ~(self.tight_nodes(absent) | self._doubtful | union(self._pinned.values()))

    def tight_nodes(self, absent: int) -> NodeSet:
        """Return the nodes with a webhook, or with a pod that may find no other one while any `absent` nodes are away.

        A pod that can never leave its node does not count: the other nodes make no difference to it.
        """
        if absent not in self._tight:
            self._tight[absent] = self._webhooks
            for pod_info, homes in self._homes.items():
                groups = self._options[pod_info].groups
                if not (pod_info in self._pinned or all(self._lasts(pod_info, group, absent) for group in groups)):
                    self._tight[absent] |= homes
        return self._tight[absent]

    def _lasts(self, pod_info: PodInfo, group: NodeSet, absent: int) -> bool:
        """To spoil a roomy node, pods need more than its share of a resource, so fewer than `shares` lack each one."""
        cluster, displaced = self._cluster, absent * self._most_pods
        if node_count(group) > absent + displaced:
            return True
        for shares in (each * absent for each in _SHARES):
            roomy = group & ~cluster.free_slots.below(1 + -(-displaced // shares))
            for resource, amount in pod_info.requests.items():
                roomy &= ~cluster.free(resource).below(amount + -(-absent * self._most_requested[resource] // shares))
            if node_count(roomy) > absent + shares * (len(pod_info.requests) + 1) + self._options[pod_info].rivals:
                return True
        return False


def _options(scheduler: Scheduler, pod_info: PodInfo) -> _Options:
    """A hard spread always allows a node without such pods, and the emptiest zone, whichever that is by then."""
    cluster, cycle = scheduler.cluster, scheduler.new_cycle(pod_info)
    terms = [
        *pod_info.anti_affinity,
        *(entry.term for entry, _counts in cluster.anti_affinity_terms.selecting(pod_info)),
    ]
    if pod_info.affinity or pod_info.resource_claims or any(term.topology_key != HOSTNAME for term in terms):
        return _Options()
    if cycle.profile is UNKNOWN_PROFILE or scheduler.waiting_reason(cycle):
        return _Options()
    profile = cycle.profile._replace(
        disabled_filters=cycle.profile.disabled_filters | {pod_topology_spread.FILTER.name}
    )
    unspread = CycleState(pod_info, cluster, profile)
    fit = check_startup(unspread, find_feasible_nodes(unspread))
    nodes = fit.feasible & ~cluster.lost
    domains: list[NodeSet] = []
    for rule, counts, _skewed in pod_topology_spread.skews(cycle):
        nodes &= counts.eligible
        if rule.topology_key == HOSTNAME:
            nodes &= ~counts.above(0)
        elif domains or rule.min_domains > counts.domain_count:
            return _Options()
        else:
            domains = [members for members in cluster.domains(rule.topology_key).values() if members & counts.eligible]
    options = _Options([nodes & members for members in domains] or [nodes])
    if pod_info.claim_names:  # Their number on a node may be limited.
        return options._replace(reach=_reach(cycle))
    return options if pod_info.ports else options._replace(rivals=len(related_pods(cycle)))


def _reach(cycle: CycleState) -> NodeSet:
    cluster, nodes = cycle.cluster, cycle.selected_nodes
    for claim in cluster.storage.claims_of(cycle.pod_info):
        if volume := cluster.storage.volumes.get(claim.volume):
            nodes &= reachable_nodes(cluster, volume)
    return nodes
