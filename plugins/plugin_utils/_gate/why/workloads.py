# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The risks of a workload that runs, which both the audit and the answer about one workload report."""

from __future__ import annotations

import shlex
from collections import Counter
from collections.abc import Iterator

from ....module_utils._kube.api.objects import HOSTNAME
from ....module_utils._kube.api.workloads import WorkloadKey
from ....module_utils._kube.scheduling.plans.outcomes import SearchTooLong
from ....module_utils._kube.scheduling.plans.running import REPLACING_KINDS
from ....module_utils._kube.scheduling.plans.spreading import ZONE, spreading_moves
from ....module_utils._kube.scheduling.results.spreading import distribution
from ....module_utils._kube.scheduling.simulation.drains import Drain, Outcome, in_batches, rehearse_drains
from ..checks.drains import drain_findings
from .answers import Advice, Entry
from .commands import move_commands
from .state import ClusterState

TOGETHER, IRREPLACEABLE, DRAIN = "together", "irreplaceable", "drain-hangs"


def together(state: ClusterState, workload: WorkloadKey) -> Iterator[Entry]:
    """Yield an entry if all of several replicas share a node or a zone, although they could use another one."""
    pods = [pod for pod in state.running.workloads.get(workload, ()) if pod.node_name]
    own = state.running.evictable(pods[0]) if len(pods) > 1 else None
    if own is None or own.controller.kind in ("DaemonSet", "Job"):
        return
    for key, domain in ((HOSTNAME, "node"), (ZONE, "zone")):
        values = state.cluster.values(key)
        if len({values[state.cluster.number[pod.node_name]] for pod in pods}) > 1:
            continue
        spread = distribution(state.cluster, pods[0].pod_info, [pod.node_name for pod in pods], key)
        if spread.is_together:
            fix = f"ansible-playbook quorum.kube.rebalance -e kube_rebalance={rebalance_name(workload)}"
            summary = f"all {len(pods)} replicas run {spread.place}, so the loss of that {domain} takes it down"
            yield Entry(TOGETHER, workload, summary, fix=fix if own.controller.kind in REPLACING_KINDS else "")
            return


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
    """Yield an entry if the API server would reject the next pod of a workload."""
    if reason := state.irreplaceable.get(workload):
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
    if not nodes:
        return
    reported: set[WorkloadKey] = set()
    for drain in rehearse_drains(running.scheduler, in_batches(nodes, 1)):
        stuck = [pod for pod in drain.affected if pod.outcome in (Outcome.BLOCKED, Outcome.LOST)]
        for finding in drain_findings(Drain(drain.nodes, 0, stuck), returns=True):
            workload = finding.object.kind, finding.object.namespace, finding.object.name
            if workload not in reported:
                reported.add(workload)
                yield Entry(DRAIN, workload, finding.message, fix=finding.fix)


def rebalance_name(workload: WorkloadKey) -> str:
    """Return the entry of `kube_rebalance` for a workload, as one word of a shell."""
    kind, namespace, name = workload
    return shlex.quote(f"{namespace}/{kind.lower()}/{name}")
