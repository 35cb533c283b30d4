# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Why a pod waits if its scheduler is the cause: one that the gate does not know, or one that is not ready."""

from __future__ import annotations

from ....module_utils._kube.api.objects import field_at, mappings, text
from ....module_utils._kube.api.workloads import WorkloadKey
from ....module_utils._kube.kubelet.statuses import with_message
from ....module_utils._kube.scheduling.cluster.pod import Pod, is_terminal, unready_reason
from ....module_utils._kube.scheduling.filtering import FitResult
from ....module_utils._kube.scheduling.framework import CycleState
from ....module_utils._kube.scheduling.plans.causes import most_relevant_first, unmet_everywhere
from ....module_utils._kube.scheduling.plans.labels import corrections
from ....module_utils._kube.scheduling.plans.obstacles import obstacles
from .answers import PENDING, Entry
from .logs import READ_LOG
from .pods import status_entries
from .records import key_of
from .state import ClusterState


def scheduler_message(state: ClusterState, pod: Pod) -> str:
    """Return what a scheduler has last answered about a Pending pod, or "". Some record only an event."""
    document = state.document("Pod", pod.namespace, pod.name)
    conditions = mappings(field_at(document, "status.conditions"))
    messages = [text(entry.get("message")) for entry in conditions if entry.get("type") == "PodScheduled"]
    messages += (event.message for event in state.events_of(document, "FailedScheduling"))
    return next(filter(None, messages), "")


def waits_for_other_scheduler(state: ClusterState, workload: WorkloadKey) -> bool:
    """Return whether a workload has a pod to which a scheduler without a known profile has not answered."""
    pods = (pod for pod in state.running.workloads.get(workload, ()) if not pod.node_name)
    return any(not state.running.has_profile(pod.pod_info) and not scheduler_message(state, pod) for pod in pods)


def other_scheduler(state: ClusterState, pod: Pod, cycle: CycleState, fit: FitResult) -> Entry:
    """Return the entry of a pod whose scheduler has no known profile, so that no plan can be confirmed."""
    name, subject = pod.pod_info.scheduler_name, ("Pod", pod.namespace, pod.name)
    if not (message := scheduler_message(state, pod)):
        summary = f"Pending, because it waits for the scheduler {name}"
        return Entry(PENDING, subject, summary, fix=f"check that {name} runs, or remove schedulerName")
    entry = Entry(PENDING, subject, with_message(f"Pending, because the scheduler {name} has rejected it", message))
    if fit.feasible or fit.unknown:
        return entry._replace(fix=f"read the configuration and the log of {name}")
    cause = unmet_everywhere(cycle) or most_relevant_first(cycle, obstacles(cycle, fit))[0].text
    fix = "; or ".join(change.text for change in corrections(cycle))
    return entry._replace(details=[f"By the rules of kube-scheduler, it fits nowhere either: {cause}."], fix=fix)


def scheduler_error(state: ClusterState, pod: Pod) -> Entry | None:
    """Return the entry of a pod whose last attempt has ended with an error, and not for a lack of nodes."""
    subject = ("Pod", pod.namespace, pod.name)
    document = state.document(*subject)
    if not any(each.get("reason") == "SchedulerError" for each in mappings(field_at(document, "status.conditions"))):
        return None
    summary = with_message("Pending, because the scheduler fails with an error", scheduler_message(state, pod))
    fix = "read the log of kube-scheduler, and repair the plugin or extender that fails"
    fix += "; if an extender's own pod waits, too, mark the extender as ignorable in the scheduler's configuration"
    return Entry(PENDING, subject, summary, fix=fix, is_problem=not state.is_new(document))


def unready_scheduler(state: ClusterState, subject: WorkloadKey) -> Entry | None:
    """Return the entry of a Pending pod if kube-scheduler has pods, as with kubeadm, and none of them is ready."""
    pods = [pod for pod in state.labeled("Pod", "kube-system", {"component": "kube-scheduler"}) if not is_terminal(pod)]
    if not pods or not all(map(unready_reason, pods)):
        return None
    first = min(pods, key=key_of)
    name = key_of(first)[2]
    summary = f"Pending, because no kube-scheduler is ready, such as the pod kube-system/{name}"
    entry = Entry(PENDING, subject, summary, fix=f"ask kubectl gate why {name} -n kube-system")
    if not (causes := status_entries(state, first)):
        return entry
    cause = next((cause for cause in causes if cause.log), causes[0])
    fix = READ_LOG if cause.log and cause.commands else cause.fix or entry.fix
    return entry._replace(details=[f"{name}: {cause.summary}"], fix=fix, commands=cause.commands, log=cause.log)
