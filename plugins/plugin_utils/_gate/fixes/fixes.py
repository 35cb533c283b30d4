# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The changes of a manifest or of nodes that may resolve a finding about room, the least harmful first."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Any, NamedTuple

from ....module_utils._kube.api.objects import Object, mappings
from ....module_utils._kube.results.workload import WorkloadReport
from ....module_utils._kube.scheduling.plans.cheapest import CORRECTION, ROLLOUT, kind_of, plan_order
from ....module_utils._kube.scheduling.plans.labels import corrections, is_typo
from ....module_utils._kube.scheduling.plans.repairs import node_plans, rollout_plans
from ....module_utils._kube.scheduling.results.changes import SuggestedChange, honor_taints, patched
from ....module_utils._kube.scheduling.results.suggestions import Suggestion
from ....module_utils._kube.scheduling.scaling.new_nodes import NodeModels
from ..request.request import Request
from .autoscalers import requests_for_new_nodes
from .trials import demand_of, with_cluster_objects, with_edits, with_parts


class Fix(NamedTuple):
    """Advice, and the request that follows it. `kind` is that of a `Plan`."""

    kind: str
    text: str
    request: Request
    is_typo: bool = False  # It corrects a typing error, so no node should be made to match.
    is_for_loss: bool = False  # It is meant for the pods of lost nodes, and for no other finding.
    changes: frozenset[str] = frozenset()  # the texts of the parts of a suggestion

    def contains(self, other: Fix) -> bool:
        """Return whether it makes all changes of another fix for the same finding, and more."""
        return bool(other.changes) and other.changes < self.changes and other.is_for_loss == self.is_for_loss


def pod_fixes(
    request: Request, workloads: Sequence[WorkloadReport], models: NodeModels, is_refused: bool, plans: Iterable[Fix]
) -> list[Fix]:
    """Return the fixes for pods that fit nowhere, `plans` among them. With `is_refused`, an autoscaler adds no node.

    The `workloads` are the templates of one object.
    """
    workload = workloads[0]
    placement = next((each for each in workload.placements if each.message), None)
    if placement is None:
        return []
    cycle, is_daemon, fixes = models.cycle(placement.pod_info), workload.subject.kind == "DaemonSet", list(plans)
    if not is_daemon:
        for change in corrections(cycle):
            fix = _suggested(request, workloads, Suggestion([change], []), models)
            fixes.append(fix._replace(kind=CORRECTION, is_typo=is_typo(change)))
        repairs = node_plans(models, placement.pod_info)
        fixes += (Fix(plan.kind, plan.text, with_cluster_objects(request, plan.changed_nodes)) for plan in repairs)
    if is_refused and (demand := demand_of(workload)):
        changes = requests_for_new_nodes(request, demand, models)
        fixes += (_suggested(request, workloads, Suggestion([change], []), models) for change in changes)
    fixes += (_suggested(request, workloads, suggestion, models) for suggestion in placement.suggestions)
    order = plan_order(cycle, is_daemon)
    return sorted(fixes, key=lambda fix: order.index(fix.kind))


def rollout_fixes(request: Request, workload: WorkloadReport) -> Iterator[Fix]:
    """Yield the fix for a rollout that has no room for a surge pod."""
    for plan in rollout_plans(workload.template):
        yield Fix(ROLLOUT, plan.text, with_edits(request, [(workload.subject, plan.strategy)]))


def loss_fixes(request: Request, workload: WorkloadReport, models: NodeModels) -> Iterator[Fix]:
    """Yield the fix for a hard spread that counts the lost nodes as empty."""
    if changes := honor_taints(workload.placements[0].pod_info):
        yield _suggested(request, [workload], Suggestion(changes, []), models)._replace(is_for_loss=True)


def _suggested(
    request: Request, workloads: Sequence[WorkloadReport], suggestion: Suggestion, models: NodeModels
) -> Fix:
    """The suggestion is for the first template. Another one gets the changes with the same words."""
    parts, wanted = [], {change.text for change in suggestion.changes}
    for workload in workloads:
        changes = suggestion.changes if workload is workloads[0] else _changes_named(wanted, workload, models)
        if (spec := _changed(workload.template.spec, changes)) is not workload.template.spec:
            parts.append((workload.template.written.get("spec"), _without_nulls(spec)))
    if parts:
        request = with_parts(request, workloads[0].template.owner, parts)
    uncordoned = [models.documents[each.uncordon] for each in suggestion.changes if each.uncordon]
    request = with_cluster_objects(request, uncordoned) if uncordoned else request
    texts = frozenset(change.text for change in suggestion.changes)
    return Fix(kind_of(suggestion), suggestion.text, request, changes=texts)


def _changes_named(texts: set[str], workload: WorkloadReport, models: NodeModels) -> list[SuggestedChange]:
    own = [*corrections(models.cycle(workload.placements[0].pod_info))]
    own += (change for pod in workload.placements for each in pod.suggestions for change in each.changes)
    return list({change.text: change for change in own if change.text in texts}.values())


def _changed(spec: Object, changes: Iterable[SuggestedChange]) -> Object:
    for change in changes:
        if change.field == "tolerations":  # Its patch also has those that admission adds.
            spec = {**spec, "tolerations": [*mappings(spec.get("tolerations")), change.after]}
        else:
            for path, value in change.patch.items():
                spec = patched(spec, path, value)
    return spec


def _without_nulls(value: Any) -> Any:
    if isinstance(value, dict):
        return {name: _without_nulls(each) for name, each in value.items() if each is not None}
    return list(map(_without_nulls, value)) if isinstance(value, list) else value
