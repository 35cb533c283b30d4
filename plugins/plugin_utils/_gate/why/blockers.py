# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The one cause that says the most about a pod that fits on no node."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from ....module_utils._kube.api.objects import field_at, mapping, mappings
from ....module_utils._kube.api.workloads import pod_templates
from ....module_utils._kube.resources.resource_lists import LIMITS, REQUESTS, containers, resources_of
from ....module_utils._kube.resources.resource_names import MEMORY
from ....module_utils._kube.scheduling.cluster.node import parse_amounts
from ....module_utils._kube.scheduling.cluster.node_set import node_names, node_numbers
from ....module_utils._kube.scheduling.cluster.pod import Pod
from ....module_utils._kube.scheduling.framework import CycleState
from ....module_utils._kube.scheduling.plans.cheapest import Plan
from ....module_utils._kube.scheduling.plans.obstacles import MAX_NAMED, Obstacle
from ....module_utils._kube.scheduling.plans.repairs import rollout_plans
from ....module_utils._kube.scheduling.results.details import readable_amount
from ....module_utils._kube.scheduling.results.replicas import POD_TEMPLATE_HASH
from ....module_utils._kube.scheduling.simulation.rollout_limits import deployment_limits
from .answers import title
from .conditions import FAULTS
from .state import ClusterState


def broken_nodes_for(state: ClusterState, pod: Pod) -> list[str]:
    """Return the nodes that would take a Pending pod if they were healthy. Their terminating pods do not count."""
    cluster, spec = state.cluster, pod.pod_info.spec
    broken = sum(nodes for taints, nodes in cluster.tainted.items() if any(taint.key in FAULTS for taint in taints))
    if not broken:
        return []
    tolerations = [*mappings(spec.get("tolerations")), *({"key": key, "operator": "Exists"} for key in FAULTS)]
    with cluster.dry_run():
        for number in node_numbers(broken):
            for other in [other for other in cluster.pods.by_node[number] if other.terminating]:
                cluster.discard(other)
        _cycle, fit = state.running.fit(replace(pod.pod_info, spec={**spec, "tolerations": tolerations}))
    return sorted(node_names(fit.feasible & broken, cluster.names))


def unblocking_rollout(state: ClusterState, pod: Pod) -> Plan | None:
    """Return the plan for a new pod that would fit in place of the old ones, which stop only after it is ready.

    The plan is not confirmed yet.
    """
    running = state.running
    workload = running.workload_of(pod)
    document = running.document(*workload)
    if workload[0] not in ("DaemonSet", "Deployment") or not field_at(document, "spec.template"):
        return None
    (template,) = pod_templates({**document, "apiVersion": ""})
    placed = [other for other in running.workloads[workload] if other.node_name]
    missing = 0
    if workload[0] == "DaemonSet":  # Only with maxSurge does it have two pods for one node.
        old = [other for other in placed if other.node_name == running.daemon_node(pod)]
    else:
        revision = pod.pod_info.labels.get(POD_TEMPLATE_HASH)
        old = [other for other in placed if other.pod_info.labels.get(POD_TEMPLATE_HASH) != revision]
        missing = max((template.replicas or 0) - sum(other in old or other.ready for other in placed), 0)
        if deployment_limits(template).unavailable > missing:
            return None
    if not old:
        return None
    with state.cluster.dry_run():
        for other in old:
            state.cluster.discard(other)
        _cycle, fit = running.fit(pod.pod_info)
    return next(rollout_plans(template, missing)) if fit.feasible else None


def oversized(state: ClusterState, pod: Pod, cycle: CycleState) -> Iterator[str]:
    """Yield what is easy to miss about a request that exceeds each node: that it is a limit, and what nodes reserve."""
    cluster, running = cycle.cluster, state.running
    template = mapping(field_at(running.document(*running.workload_of(pod)), "spec.template.spec"))
    for resource, amount in cycle.pod_info.requests.items():
        amounts = cluster.allocatable(resource).amounts
        number = max(node_numbers(cycle.selected_nodes), key=amounts.__getitem__, default=None)
        if number is None or not 0 < amounts[number] < amount:
            continue
        for container in containers(template):
            if resource in resources_of(container, LIMITS) and resource not in resources_of(container, REQUESTS):
                yield f"Container {container.get('name')} sets no request for {resource}, so its limit counts as one."
        name = cluster.names[number]
        capacity = parse_amounts(field_at(running.document("Node", "", name), "status.capacity")).get(resource, 0)
        if amount <= capacity:
            total = readable_amount(resource, capacity, round_down=True)
            reserved = readable_amount(resource, capacity - amounts[number])
            yield f"{name} has {total} {resource}, but its kubelet reserves {reserved} for the system."


def unused_requests(state: ClusterState, pod: Pod, found: Sequence[Obstacle]) -> Iterator[str]:
    """Yield the neighbors that use less than half of their memory request, on the first node where that is the lack."""
    cluster, running = state.cluster, state.running
    for obstacle in (each for each in found if each.pods):
        free = cluster.free(MEMORY).amounts[cluster.number[obstacle.nodes[0]]]
        unused = {}
        for other in obstacle.pods:
            request, usage = other.pod_info.requests.get(MEMORY, 0), state.memory_of_pod(other.namespace, other.name)
            if usage is not None and 2 * usage < request:
                unused[other] = request - usage
        if 0 < pod.pod_info.requests.get(MEMORY, 0) - free <= sum(unused.values()):
            for other in sorted(unused, key=unused.__getitem__, reverse=True)[:MAX_NAMED]:
                request = other.pod_info.requests[MEMORY]
                yield (
                    f"{other} requests {readable_amount(MEMORY, request)} memory, but uses only "
                    f"{readable_amount(MEMORY, request - unused[other])} now. "
                    f"If its peak is low, too, lower the request in {title(running.top_owner(other))}."
                )
            return
