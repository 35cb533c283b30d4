# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Apply a plan to the pod template of a workload, and confirm the rollout that this starts."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, NamedTuple

from ....module_utils._base.text import plural
from ....module_utils._kube.api.edits import with_changes
from ....module_utils._kube.api.objects import Object, field_at, mapping, mappings
from ....module_utils._kube.api.workloads import PodTemplateRef, pod_templates
from ....module_utils._kube.lint.replacements import Admitted, admit, stand_in, template_of
from ....module_utils._kube.scheduling.cluster.pod import Pod
from ....module_utils._kube.scheduling.cluster.terms import PREFERRED, affinity_of
from ....module_utils._kube.scheduling.plans.cheapest import TOLERATION, UNCORDON, Plan, changed_pod
from ....module_utils._kube.scheduling.plans.edits import Verdict, confirm_pod, confirm_priority, confirm_template
from ....module_utils._kube.scheduling.plans.running import RunningCluster
from ....module_utils._kube.scheduling.results.changes import CORDON_TAINT, SuggestedChange, patched
from ....module_utils._kube.scheduling.simulation.rollouts import rolls_out
from ..cel.runtime import evaluate
from .answers import title
from .commands import delete_pending, json_patch, patch_command, without_nulls
from .state import ClusterState

PATCHED_KINDS = ("DaemonSet", "Deployment", "ReplicaSet", "ReplicationController", "StatefulSet")


class Edit(NamedTuple):
    """The commands that change a workload, what else the user has to know, and what the simulation has found."""

    commands: Sequence[str] = ()
    notes: Sequence[str] = ()
    verdict: Verdict = Verdict()
    is_rejected: bool = False  # by admission


def edit_workload(state: ClusterState, pod: Pod, plan: Plan) -> Edit:
    """Return how to change the workload of a Pending pod. If the verdict has a `risk`, the plan is not confirmed."""
    if plan.kind == UNCORDON or plan.changed_nodes:  # The pod stays as it is.
        return _edit(state, pod, plan)
    admitted = _admission(state, pod, plan)
    if admitted.rejection:
        return Edit(verdict=Verdict(admitted.rejection.removesuffix(".")), is_rejected=True)
    edit = _edit(state, pod, plan)
    return edit._replace(notes=[*(f"Warning: {doubt}." for doubt in admitted.doubts), *edit.notes])


def _admission(state: ClusterState, pod: Pod, plan: Plan) -> Admitted:
    """The pod has passed admission once. With the changes of the plan, it stands for the pods of the new template."""
    changed, snapshot = changed_pod(pod.pod_info, plan), state.snapshot
    if plan.priority_class and plan.priority_class.is_new:
        name, value, _is_new = plan.priority_class
        snapshot = snapshot.with_objects([{"kind": "PriorityClass", "metadata": {"name": name}, "value": value}])
    template = template_of({"metadata": {"labels": dict(changed.labels)}, "spec": without_nulls(changed.spec)})
    return admit(stand_in(pod.namespace, pod.name, template), snapshot, state.gates, evaluate)


def _edit(state: ClusterState, pod: Pod, plan: Plan) -> Edit:
    running = _with_changed_nodes(state, plan)
    workload = kind, namespace, name = running.workload_of(pod)
    document = running.document(*workload)
    template = mapping(field_at(document, "spec.template"))
    if plan.kind == UNCORDON or plan.changed_nodes or kind not in PATCHED_KINDS or not template:
        return _without_rollout(state, running, pod, plan)
    spec = mapping(template.get("spec"))
    changed = patched(template, ("spec",), _changed_spec(spec, pod.pod_info.spec, plan.changes))
    if plan.dropped_label:
        changed = patched(changed, ("metadata", "labels", plan.dropped_label), None)
    updated = patched(with_changes(document, plan.strategy), ("spec", "template"), changed)
    operations = list(json_patch(document["spec"], updated["spec"], "/spec"))
    if not operations or any(_is_of_admission(spec, pod.pod_info.spec, change) for change in plan.changes):
        return Edit(verdict=Verdict("its template does not have that setting, so admission may add it"))
    (reference,) = pod_templates(
        {**patched(updated, ("spec", "template"), _admitted(changed, spec, pod, plan)), "apiVersion": ""}
    )
    if kind == "Deployment" and not rolls_out(reference):
        return Edit(verdict=Verdict("the Deployment is paused or has no replicas"))
    if plan.priority_class:
        verdict = confirm_priority(running, reference, [move.pod for move in plan.moves])
    else:
        verdict = confirm_template(running, pod, reference)
    notes = [*_doubts(verdict), _effect(running, reference, verdict)]
    if field_at(document, "metadata.ownerReferences") and (owner := running.top_owner(pod)) != workload:
        notes[-1] += f"Change {owner[0]} {owner[2]}, which manages {title(workload)}."
        return Edit((), notes, verdict)
    notes[-1] += "Make the same change in its manifest."
    commands = [patch_command(state, kind, namespace, name, operations)]
    if kind == "StatefulSet" or not rolls_out(reference):  # Its controller does not replace a Pending pod.
        commands.append(delete_pending(state, pod))
    return Edit(commands, notes, verdict)


def _without_rollout(state: ClusterState, running: RunningCluster, pod: Pod, plan: Plan) -> Edit:
    workload = kind, namespace, name = running.workload_of(pod)
    verdict = Verdict() if plan.priority_class else confirm_pod(running, pod, changed_pod(pod.pod_info, plan))
    if plan.kind == UNCORDON:
        return Edit((), [*_doubts(verdict), "First find out why it was cordoned."], verdict)
    if plan.changed_nodes:
        return Edit((), _doubts(verdict), verdict)
    if kind == "Pod" and plan.kind == TOLERATION:  # the one change that the API server allows for any pod
        spec = mapping(running.document(*workload).get("spec"))
        operations = list(json_patch(spec, _changed_spec(spec, spec, plan.changes), "/spec"))
        return Edit([patch_command(state, kind, namespace, name, operations)], _doubts(verdict), verdict)
    owner = running.top_owner(pod)
    how = "and create it again" if owner[0] in ("Job", "Pod") else "and apply it"
    how += "; only its next Job has the change" if owner[0] == "CronJob" else ""
    return Edit((), [*_doubts(verdict), f"Change the manifest of {title(owner)}, {how}."], verdict)


def _is_of_admission(spec: Object, pod_spec: Object, change: SuggestedChange) -> bool:
    """Return whether a change of the pod has no effect on the pod spec of its template."""
    return bool(change.patch) and _changed_spec(spec, pod_spec, [change]) == spec


def with_sidecars(template: Object, pod: Pod) -> Object:
    """Return a template with the containers that admission has given the pod."""
    for field in ("initContainers", "containers"):
        own = list(mappings(template["spec"].get(field)))
        names = [container.get("name") for container in own]
        if injected := [entry for entry in mappings(pod.pod_info.spec.get(field)) if entry.get("name") not in names]:
            template = patched(template, ("spec", field), own + injected)
    return template


def _admitted(template: Object, before: Object, pod: Pod, plan: Plan) -> Any:
    """Return a template with what admission has added to the pod spec `before`, and the value of the plan's class."""
    template = with_sidecars(template, pod)
    for key in pod.pod_info.node_selector.keys() - mapping(before.get("nodeSelector")).keys():
        template = patched(template, ("spec", "nodeSelector", key), pod.pod_info.node_selector[key])
    if plan.priority_class:  # The snapshot may lack the class.
        template = patched(template, ("spec", "priority"), plan.priority_class.value)
    return without_nulls(template)


def _with_changed_nodes(state: ClusterState, plan: Plan) -> RunningCluster:
    nodes = list(plan.changed_nodes)
    for change in plan.changes:
        if change.uncordon:
            node = state.running.document("Node", "", change.uncordon)
            taints = [taint for taint in mappings(field_at(node, "spec.taints")) if taint.get("key") != CORDON_TAINT]
            nodes.append({**node, "spec": {"taints": taints}})
    return state.with_objects(nodes) if nodes else state.running


def _effect(running: RunningCluster, template: PodTemplateRef, verdict: Verdict) -> str:
    """Return what happens to the other pods of the workload."""
    old = [pod for pod in running.workloads[template.key] if pod.node_name]
    if old and rolls_out(template):
        return f"That replaces its {plural(len(old), 'running pod')}. "
    return f"Then {verdict.placed} of its {verdict.wanted} pods fit. " if verdict.placed < verdict.wanted else ""


def _doubts(verdict: Verdict) -> list[str]:
    doubt = "Only one of too many orders was simulated. In others, a pod may be preempted, or take the room first."
    return [] if verdict.is_certain else [doubt]


def _changed_spec(spec: Object, pod_spec: Object, changes: Sequence[SuggestedChange]) -> Any:
    """The changes refer to a pod, to which admission may have added tolerations and containers."""
    names = [container.get("name") for container in mappings(spec.get("containers"))]
    for change in changes:
        if change.field == "tolerations":
            spec = {**spec, "tolerations": [*mappings(spec.get("tolerations")), change.after]}
            continue
        if change.field.endswith(PREFERRED):
            kind = change.field.split(".")[1]
            preferred = [*mappings(affinity_of(spec, kind).get(PREFERRED)), *change.after]
            spec = patched(spec, ("affinity", kind, PREFERRED), preferred)
        for (first, *rest), value in change.patch.items():
            if first == "containers":
                name = pod_spec["containers"][rest[0]].get("name")
                rest[0] = names.index(name) if name in names else len(names)
            spec = patched(spec, (first, *rest), value)
    return spec
