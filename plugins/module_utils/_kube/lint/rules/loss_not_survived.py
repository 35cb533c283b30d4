# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A workload whose pods cannot be rescheduled after a simulated loss of nodes."""

from __future__ import annotations

from collections.abc import Sequence

from ...._base.text import plural
from ...api.findings import FRAGILE
from ...api.workloads import WorkloadKey
from ...scheduling.plugins.volume_binding import REASON_AFFINITY, REASON_AFFINITY_1_32, REASON_BIND
from ...scheduling.simulation.successors import PodFate, Reason
from ...scheduling.simulation.survival import UNLUCKY, Survival
from ..framework.context import CheckContext
from ..framework.objects import Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.domains import selected_nodes

STORAGE_FIX = "use storage that the remaining nodes can reach, or let the application replicate its data"
SUCCESSOR_FIXES = {
    Reason.JOB_FAILS: "let the Job finish first; give the next one a podFailurePolicy that ignores DisruptionTarget",
    Reason.REJECTED: "change the workload, or what rejects its pods",
    Reason.PREDECESSOR: "let the earlier pod become ready first",
    Reason.WEBHOOK: "exclude the webhook's own pods with its namespaceSelector, and run them on several nodes",
}


def check(context: CheckContext) -> Diagnostics:
    failures: dict[WorkloadKey, dict[int, list[PodFate]]] = {}
    for index, loss in enumerate(context.survival):
        for pod in (each for each in loss.unplaced if not each.is_unknown):  # The note `unknown` covers the others.
            by_loss = failures.setdefault(pod.workload, {})
            by_loss.setdefault(index, []).append(pod)
    for key, by_loss in failures.items():
        if workload := context.by_key.get(key):
            worst, pods = max(by_loss.items(), key=lambda item: len(item[1]))
            lost = " and ".join(context.survival[worst].lost)
            total = f" ({len(by_loss)} of {len(context.survival)} scenarios fail)" if len(by_loss) > 1 else ""
            cause, original = wording(pods[0])
            message = f"losing {lost} leaves {plural(len(pods), 'pod')} {plight(pods)}{total}: {cause}"
            fix = SUCCESSOR_FIXES.get(pods[0].reason) or _fix(
                context, workload, context.survival[worst], pods[0].message
            )
            yield Diagnostic(workload, FRAGILE, "", message, fix, scheduler_message=original)


def plight(pods: Sequence[PodFate]) -> str:
    """Return what a loss leaves these pods."""
    return "unschedulable" if all(pod.reason is Reason.UNSCHEDULABLE for pod in pods) else "without a successor"


def wording(pod: PodFate) -> tuple[str, str]:
    """Return why a pod does not return, and the scheduler's own sentence if that is another one."""
    return (pod.cause, pod.message.removeprefix(UNLUCKY)) if pod.cause else (pod.message, "")


def lacks_volume(reason: str) -> bool:
    """Return whether the scheduler's message names a volume that the remaining nodes cannot reach."""
    return any(each in reason for each in (REASON_AFFINITY, REASON_AFFINITY_1_32, REASON_BIND))


def _fix(context: CheckContext, workload: Workload, loss: Survival, reason: str) -> str:
    if lacks_volume(reason):
        return STORAGE_FIX
    cluster = context.cluster
    selected = selected_nodes(cluster, workload) if cluster else 0
    if cluster and selected != cluster.all_nodes and not selected & ~cluster.with_names(loss.lost_nodes):
        return "widen the nodeSelector or node affinity, which allows only the lost nodes"
    return "add capacity on other nodes, relax the scheduling constraints, or run fewer replicas"


RULE = Rule("loss-not-survived", scope=RELEASE, check=check)
