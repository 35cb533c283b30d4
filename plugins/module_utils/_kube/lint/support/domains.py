# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Constraints that allow one pod of a workload per topology domain, and the number of eligible domains."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple, Optional

from ...._base.text import plural
from ...api.objects import HOSTNAME
from ...api.selectors import selects
from ...scheduling.cluster.cache import Cluster
from ...scheduling.cluster.node_set import NodeSet
from ...scheduling.cluster.terms import REQUIRED
from ...scheduling.framework import CycleState, Profile
from ...scheduling.results.replicas import OLD_REVISION, REVISION_LABELS
from ..framework.context import CheckContext
from ..framework.objects import Workload


class OnePerDomain(NamedTuple):
    """A required anti-affinity of a workload to itself, or a host port."""

    field: str
    cause: str
    topology_key: str
    domains: Optional[int]  # None if the number of eligible domains is unknown.
    across_revisions: bool  # Whether it also separates old and new pods during a rollout.

    def __str__(self) -> str:
        unit = "node" if self.topology_key == HOSTNAME else f"{self.topology_key} domain"
        eligible = "" if self.domains is None else f", and the pods can use {plural(self.domains, unit)}"
        return f"{self.cause} allows one pod per {unit}{eligible}"


def one_per_domain(context: CheckContext, workload: Workload) -> Iterator[OnePerDomain]:
    """Yield the constraints that keep the pods of a workload apart."""
    labels = workload.labels
    for index, term in enumerate(workload.pod_info.anti_affinity):
        if selects(term.selector, labels) and workload.namespace in context.term_namespaces(term):
            field = workload.field(f"affinity.podAntiAffinity.{REQUIRED}[{index}]")
            domains = eligible_domains(context, workload, term.topology_key)
            old_revision = dict.fromkeys(REVISION_LABELS.get(workload.kind, ()), OLD_REVISION)
            matches_old = selects(term.selector, {**labels, **old_revision})
            yield OnePerDomain(field, "required anti-affinity", term.topology_key, domains, matches_old)
    if workload.has_ports and (ports := workload.pod_info.ports):
        domains = eligible_domains(context, workload, HOSTNAME)
        yield OnePerDomain(workload.field("containers"), f"host port {ports[0].number}", HOSTNAME, domains, True)


def selected_nodes(cluster: Cluster, workload: Workload) -> NodeSet:
    """Return the nodes that match the nodeSelector and the required node affinity."""
    return CycleState(workload.pod_info, cluster, Profile()).selected_nodes


def eligible_nodes(cluster: Cluster, workload: Workload) -> NodeSet:
    """Return the selected nodes whose taints the workload tolerates."""
    cycle = CycleState(workload.pod_info, cluster, Profile())
    return cycle.selected_nodes & ~cycle.untolerated_nodes


def eligible_domains(context: CheckContext, workload: Workload, key: str) -> Optional[int]:
    """Return the number of domains with an eligible node. Without a cluster, count those that the pod spec lists."""
    if context.cluster is not None:
        return context.domain_count(key, eligible_nodes(context.cluster, workload) & ~context.cluster.cordoned)
    if key in workload.pod_info.node_selector:
        return 1
    values: set[str] = set()
    for term in workload.pod_info.required_nodes or ():
        listed = [each.values for each in term.expressions if each.key == key and each.operator == "In"]
        if key == HOSTNAME:
            listed += [each.values for each in term.fields if each.operator == "In"]
        if not listed:
            return None
        values.update(listed[0])
    return len(values) or None
