# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Replicas that share a node or zone, although the workload asks to be spread or has to survive a loss."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Optional

from ...api.edits import Edit, edit, either, value_at
from ...api.findings import FRAGILE
from ...api.objects import field_at, items, mapping, text
from ...api.operators import ROLLOUT
from ...scheduling.cluster.cache import Cluster
from ...scheduling.results.replicas import REVISION_LABELS
from ...scheduling.results.spreading import distribution, missing_soft_keys, spread_wishes
from ...scheduling.simulation.survival import Survival
from ..framework.context import CheckContext
from ..framework.objects import Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule

MOVE = "evict one of these pods at a time, because the scheduler never moves a running pod"
REQUIRE = "add a topologySpreadConstraint with whenUnsatisfiable: DoNotSchedule"
TIGHTEN = "spread the pods over the kind of domain that is lost, with maxSkew: 1 and whenUnsatisfiable: DoNotSchedule"


def check(context: CheckContext) -> Diagnostics:
    if context.cluster is None:
        return
    for workload in context.workloads:
        if (
            workload.is_job
            or context.by_key[workload.key].ref.path != workload.ref.path
            or (workload.replicas or 0) < 2
        ):
            continue
        running = [text(field_at(pod, "spec.nodeName")) for pod in context.updates.old_pods(workload.ref)]
        running = [node for node in running if node]
        nodes = context.forecasts[workload.key].nodes if workload.key in context.forecasts else ()
        if not nodes and context.updates.looks_unchanged(workload.ref):
            nodes = running
        if len(nodes) < 2:
            continue
        stays = sorted(nodes) == sorted(running) and not context.updates.changes_pods(workload.ref)
        wish = _unmet_wish(context.cluster, workload, nodes, stays)
        loss = _total_loss(context.survival, workload, nodes, stays)
        if wish and loss and not wish.note:
            yield wish._replace(message=loss.message)
        elif found := loss or wish:
            yield found


def _unmet_wish(cluster: Cluster, workload: Workload, nodes: Sequence[str], stays: bool) -> Optional[Diagnostic]:
    """Return a warning if all pods are together, and a note if they are only uneven."""
    uneven = None
    for field, key, max_skew in spread_wishes(workload.pod_info):
        pods = distribution(cluster, workload.pod_info, nodes, key)
        if pods.skew <= max_skew:
            continue
        count = f"all {len(nodes)}" if pods.is_together else f"{pods.pods[pods.fullest]} of {len(nodes)}"
        message = f"{count} pods {'run' if stays else 'will run'} {pods.place}, although they ask to be spread"
        fix = MOVE if stays else f"{REQUIRE}: the scheduler weighs a preference against the free room of each node"
        constraint = mapping(value_at(workload.spec, field))
        if constraint.get("whenUnsatisfiable") == "DoNotSchedule":
            fix = MOVE if stays else _count_only_new_pods(workload, field, items(constraint.get("matchLabelKeys")))
        elif field.startswith("topologySpread") and (missing := missing_soft_keys(cluster, workload.pod_info)):
            message += f": no node has the label {missing[0]}, which turns off all ScheduleAnyway constraints"
            fix = f"remove the constraint for {missing[0]}, or label the nodes"
        diagnostic = Diagnostic(workload, FRAGILE, workload.field(field), message, fix, note=not pods.is_together)
        if pods.is_together:
            return diagnostic
        uneven = uneven or diagnostic
    return uneven


def _count_only_new_pods(workload: Workload, field: str, keys: Sequence[object]) -> str:
    """A hard constraint also counts the old pods of a rollout, so the new pods alone can be uneven."""
    later = f"after the rollout, {MOVE}"
    if workload.kind not in ("Deployment", ROLLOUT) or (label := REVISION_LABELS[workload.kind][0]) in keys:
        return later
    advice = f"add {label} to the constraint's matchLabelKeys, so that the old pods of a rollout do not count"
    return either(Edit(advice, {workload.field(f"{field}.matchLabelKeys"): [*keys, label]}), later)


def _total_loss(
    survival: Sequence[Survival], workload: Workload, nodes: Sequence[str], stays: bool
) -> Optional[Diagnostic]:
    """Pods that fit nowhere else are left to loss-not-survived."""
    used = set(nodes)
    for loss in survival:
        if used.issubset(loss.lost_nodes):
            if any((pod.kind, pod.namespace, pod.name) == workload.key for pod in loss.unplaced):
                continue
            message = (
                f"losing {' and '.join(loss.lost)} stops all {len(nodes)} pods, which "
                f"{'run' if stays else 'will run'} on {', '.join(sorted(used))}; by default, their replacements start "
                "more than five minutes later"
            )
            fix = TIGHTEN if any(rule.hard for rule in workload.pod_info.spread) else REQUIRE
            if len(nodes) <= len(loss.lost):
                fix = edit(f"run at least {len(loss.lost) + 1} replicas", "spec.replicas", len(loss.lost) + 1)
            return Diagnostic(workload, FRAGILE, "", message, fix)
    return None


RULE = Rule("replicas-not-spread", scope=RELEASE, check=check)
