# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Pending pod that has an earlier template than its workload. A change of the current one would undo a correction."""

from __future__ import annotations

from ....module_utils._kube.api.objects import Object, field_at, int_or_default, mapping
from ....module_utils._kube.api.placement_fields import placement_fields
from ....module_utils._kube.api.selectors import parse_int64
from ....module_utils._kube.api.workloads import pod_templates
from ....module_utils._kube.scheduling.cluster.pod import Pod
from ....module_utils._kube.scheduling.cluster.updates import contains
from ....module_utils._kube.scheduling.plans.edits import confirm_template
from ....module_utils._kube.scheduling.plans.moves import any_of
from .answers import Advice, Entry, title
from .commands import delete_pending, kubectl
from .state import ClusterState
from .templates import PATCHED_KINDS, with_sidecars

_UPDATED = {"DaemonSet": "updatedNumberScheduled", "Deployment": "updatedReplicas"}


def is_outdated(state: ClusterState, pod: Pod) -> bool:
    """Return whether a revision label, the status or the pod's own fields show that it has another template."""
    workload = state.running.workload_of(pod)
    document = state.document(*workload)
    spec, status = mapping(field_at(document, "spec.template.spec")), mapping(document.get("status"))
    if workload[0] not in PATCHED_KINDS or not spec:
        return False
    revision = pod.pod_info.labels.get("controller-revision-hash")
    if revision and status.get("updateRevision"):
        return bool(revision != status["updateRevision"])
    if workload[0] in _UPDATED and "observedGeneration" in status:
        updated = int_or_default(status.get(_UPDATED[workload[0]]))
        if not 0 < updated < len(state.running.workloads[workload]):  # All pods are old, or all are new.
            return not updated
    fields = placement_fields({**spec, "affinity": None} if workload[0] == "DaemonSet" else spec, pod.pod_info.spec)
    return not all(contains(field.value_in(pod.pod_info.spec), field.value) for field in fields)


def with_replacement(state: ClusterState, pod: Pod, entry: Entry) -> Entry:
    """Add how an outdated pod gets the current template: as a plan if it then gets a node, or else as the fix."""
    workload = kind, namespace, name = state.running.workload_of(pod)
    document = state.document(*workload)
    entry = entry.with_details([f"It has an earlier template than {title(workload)}."])
    if _is_below_partition(document, pod):
        return entry._replace(fix=f"lower the partition of {title(workload)}, and then delete the pod {pod.name}")
    if field_at(document, "spec.paused") is True:
        step, command = (
            "Resume the rollout",
            kubectl(state, "rollout", "resume", f"deployment/{name}", namespace=namespace),
        )
        document = {**document, "spec": {**document["spec"], "paused": False}}
    elif kind == "Deployment":  # Its ReplicaSet would create the same pod again.
        return entry._replace(fix="the rollout removes this pod; if it does not go on, ask about a newer pod")
    else:
        step, command = f"Delete the pod {pod.name}", delete_pending(state, pod)
    template = with_sidecars(document["spec"]["template"], pod)
    (reference,) = pod_templates({**document, "apiVersion": "", "spec": {**document["spec"], "template": template}})
    verdict = confirm_template(state.running, pod, reference)
    if verdict.risk:
        entry = entry.with_details([f"With the current template, {verdict.risk}."])
        return entry._replace(fix=f"{step[0].lower()}{step[1:]}, and ask again about its replacement")
    nodes = f", and then {any_of(verdict.nodes)}" if verdict.nodes else ""
    text = f"{step}. The replacement gets the current template{nodes}."
    return entry._replace(plans=[Advice("replacement", text, verdict.nodes, [command])])


def _is_below_partition(document: Object, pod: Pod) -> bool:
    """The controller creates such a pod from the earlier template again."""
    partition = int_or_default(field_at(document, "spec.updateStrategy.rollingUpdate.partition"))
    ordinal = parse_int64(pod.name.rpartition("-")[2]) or 0
    return 0 <= ordinal - int_or_default(field_at(document, "spec.ordinals.start")) < partition
