# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The risks of a workload that runs, which both the audit and the answer about one workload report."""

from __future__ import annotations

import shlex
from collections import Counter
from collections.abc import Iterator, Sequence

from ....module_utils._kube.api.objects import HOSTNAME
from ....module_utils._kube.api.workloads import WorkloadKey
from ....module_utils._kube.scheduling.cluster.owners import ends_by_itself
from ....module_utils._kube.scheduling.cluster.pod import Pod
from ....module_utils._kube.scheduling.plans.outcomes import SearchTooLong
from ....module_utils._kube.scheduling.plans.running import REPLACING_KINDS
from ....module_utils._kube.scheduling.plans.spreading import ZONE, spreading_moves
from ....module_utils._kube.scheduling.plugins.pod_topology_spread import skews
from ....module_utils._kube.scheduling.results.spreading import Distribution, distribution
from ....module_utils._kube.scheduling.simulation.drains import Drain, Outcome, in_batches, rehearse_drains
from ..checks.drains import drain_findings
from .answers import Advice, Entry
from .commands import move_commands
from .controllers import missing_pods, rejection
from .state import ClusterState

TOGETHER, SKEWED, IRREPLACEABLE, DRAIN = "together", "skewed", "irreplaceable", "drain-hangs"


def together(state: ClusterState, workload: WorkloadKey) -> Iterator[Entry]:
    """Yield an entry if all of several replicas share a node or a zone, although they could use another one.

    Otherwise, yield one if they are less even than a hard spread constraint allows. A job needs no spread.
    """
    pods = [pod for pod in state.running.workloads.get(workload, ()) if pod.node_name]
    own = state.running.evictable(pods[0]) if len(pods) > 1 else None
    if own is None or own.controller.kind == "DaemonSet" or ends_by_itself(own.document) or own.controller.node_name:
        return
    if state.running.is_rolling_out(workload):
        return
    rebalance = f"ansible-playbook quorum.kube.rebalance -e kube_rebalance={rebalance_name(workload)}"
    fix = rebalance if own.controller.kind in REPLACING_KINDS else ""
    for key, domain in ((HOSTNAME, "node"), (ZONE, "zone")):
        values = state.cluster.values(key)
        if len({values[state.cluster.number[pod.node_name]] for pod in pods}) > 1:
            continue
        spread = distribution(state.cluster, pods[0].pod_info, [pod.node_name for pod in pods], key)
        if spread.is_together:
            summary = f"all {len(pods)} replicas run {spread.place}, so the loss of that {domain} takes it down"
            yield Entry(TOGETHER, workload, summary, fix=fix)
            return
    if violation := _violated_spread(state, pods):
        key, summary = violation
        yield Entry(SKEWED, workload, summary, fix=fix if key in (HOSTNAME, ZONE) else "")


def _violated_spread(state: ClusterState, pods: Sequence[Pod]) -> tuple[str, str] | None:
    """Return the topology key and a summary. The scheduler checks a constraint only for a new pod.

    So a scale-down, a rollout or a lost node can violate it. Domains that take no pod now do not count.
    """
    pod_info, nodes = pods[0].pod_info, [pod.node_name for pod in pods]
    for index, rule in enumerate(rule for rule in pod_info.spread if rule.hard):
        own = distribution(state.cluster, pod_info, nodes, rule.topology_key)
        if own.skew <= rule.max_skew:
            continue
        _rule, counts, _nodes = skews(state.running.scheduler.new_cycle(pod_info))[index]
        selected = {domain: counts.by_domain.get(domain, 0) for domain in own.pods}  # also those of other workloads
        if Distribution(own.key, selected).skew > rule.max_skew:
            emptiest = min(sorted(own.pods), key=own.pods.__getitem__)
            sizes = f"{own.fullest} has {own.pods[own.fullest]}, and {emptiest} has {own.pods[emptiest]}"
            return own.key, f"its pods exceed their maxSkew of {rule.max_skew} over {own.key}: {sizes}"
    return None


def with_spreading_plan(state: ClusterState, entry: Entry) -> Entry:
    """Add the first move that spreads the replicas. Where the later ones land depends on it."""
    state.pin_irreplaceable()
    try:
        moves = spreading_moves(state.running, entry.subject, limit=1)
    except SearchTooLong:
        return entry._replace(details=["The search for a move has reached its limit."])
    if not moves:
        pod = next(pod for pod in state.running.workloads[entry.subject] if pod.node_name)
        reason = state.running.stays_because(pod)
        detail = f"No move is possible: {pod} {reason}." if reason else "No other node is certain to take a replica."
        return entry._replace(details=[detail], fix="")
    return entry._replace(plans=[Advice("moves", f"Move {moves[0].text}.", (), move_commands(state, moves), (), moves)])


def irreplaceable(state: ClusterState, workload: WorkloadKey) -> Iterator[Entry]:
    """Yield an entry if the API server would reject the next pod of a workload, and has not done so yet."""
    reason = state.irreplaceable.get(workload)
    if reason and (rejection(state, workload) is None or not any(missing_pods(state, workload))):
        yield Entry(IRREPLACEABLE, workload, f"its next pod could not be created: {reason}")


def hanging_drains(state: ClusterState) -> Iterator[Entry]:
    """Rehearse the drains as `upgrade` does. A node needs none if each budget lets all its pods there go at once."""
    running, cluster, nodes = state.running, state.cluster, []
    for name, pods in zip(cluster.names, cluster.pods.by_node, strict=True):
        evicted = [own for own in map(running.evictable, pods) if own and not own.controller.is_ignored]
        losses = Counter(budget for own in evicted for budget in own.budgets)
        exceeds = any(count > budget.disruptions_allowed(budget.healthy) for budget, count in losses.items())
        may_hang = exceeds or any(len(own.budgets) > 1 or not own.controller.kind for own in evicted)
        if may_hang and not running.down >> cluster.number[name] & 1:
            nodes.append(name)
    yield from _rehearsed(state, nodes, (Outcome.BLOCKED, Outcome.LOST))


def drain_obstacles(state: ClusterState, node: str) -> Iterator[Entry]:
    """Yield what the drain of one node waits for. A budget that an operator may still lift is no problem."""
    yield from _rehearsed(state, [node], (Outcome.BLOCKED, Outcome.LOST, Outcome.HELD))


def _rehearsed(state: ClusterState, nodes: Sequence[str], outcomes: Sequence[Outcome]) -> Iterator[Entry]:
    """Yield one entry for each workload of which a pod has one of the outcomes."""
    if not nodes:
        return
    reported: set[WorkloadKey] = set()
    for drain in rehearse_drains(state.running.scheduler, in_batches(nodes, 1), spares_jobs=True):
        stuck = [pod for pod in drain.affected if pod.outcome in outcomes]
        for finding in drain_findings(Drain(drain.nodes, 0, stuck), returns=True):
            workload = finding.object.kind, finding.object.namespace, finding.object.name
            if workload not in reported:
                reported.add(workload)
                yield Entry(DRAIN, workload, finding.message, fix=finding.fix, is_problem=finding.is_blocking)


def rebalance_name(workload: WorkloadKey) -> str:
    """Return the entry of `kube_rebalance` for a workload, as one word of a shell."""
    kind, namespace, name = workload
    return shlex.quote(f"{namespace}/{kind.lower()}/{name}")
