# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the object that the user asks about, and explain it."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from difflib import get_close_matches
from functools import partial

from ....module_utils._base.errors import InputError, Problem
from ....module_utils._base.text import plural
from ....module_utils._kube.api.objects import Object, field_at, mappings, text
from ....module_utils._kube.api.versions import FeatureGates
from ....module_utils._kube.api.workloads import WORKLOADS, WorkloadKey, kind_named
from ....module_utils._kube.kubelet.statuses import explain_status
from ....module_utils._kube.scheduling.cluster.owners import owners_of
from ....module_utils._kube.scheduling.cluster.pod import is_terminal
from ....module_utils._kube.scheduling.cluster.snapshot import namespaced_name
from ....module_utils._kube.scheduling.plans.obstacles import listed
from .answers import Answer, Entry
from .containers import STARTING, pod_entries
from .controllers import missing_pods, rejected, rollout_state, skipped_nodes
from .nodes import explain_node
from .pending import explain_pending
from .pods import by_workload, pod_problems, status_entries
from .records import Event, Records, parse_time
from .running import explain_running
from .state import ClusterState, workload_of
from .workloads import hanging_drains, irreplaceable, together, with_spreading_plan


def explain(state: ClusterState, target: str, namespace: str, verbose: bool = False) -> Answer:
    """Explain `POD`, `KIND/NAME` or `node/NAME`. An empty namespace means all. Raise InputError if there is none.

    An object with a problem gets only that problem, unless `verbose`.
    """
    subject = _find(state, target, namespace)
    if subject[0] == "Node":
        return Answer(explain_node(state, subject[2], verbose))
    if subject[0] == "Pod":
        return Answer(_pod(state, state.running.document(*subject), verbose))
    return Answer(_workload(state, subject, verbose))


def explain_statuses(
    pods: Sequence[Object], records: Records, target: str, namespace: str, gates: FeatureGates
) -> Answer:
    """Explain what the pods and events of a namespace show, for a user who may read nothing else.

    Raise InputError if there is no such pod, since then nothing was seen.
    """
    kind, name = _parse(target) if target else ("", "")

    def is_asked(owners: Iterable[WorkloadKey]) -> bool:
        return not target or any((owner[0].lower(), owner[2]) == (kind.lower(), name) for owner in owners)

    def entries_of(pod: Object) -> list[Entry]:
        entries = pod_entries(records, pod, explain_status(pod, gates))
        return [records.with_events(entry, _claim_events(records, pod)) for entry in entries]

    selected = [pod for pod in pods if is_asked([("Pod", *namespaced_name(pod)), *owners_of(pod)])]
    rejections = [entry for entry in _rejections(records, pods) if is_asked([entry.subject])]
    if target and not (selected or rejections):
        raise InputError([Problem(target, f"no such pod or workload in the namespace {namespace}", "one with pods")])
    if not (selected or rejections):
        raise InputError([Problem("-n", f"there is no pod in {namespace}, and nothing else is readable", "pods")])
    if kind == "Pod":
        entries = entries_of(selected[0])
    else:  # Only a pod that has not failed can show that its workload, such as a Job, goes on or has succeeded.
        alive = {workload_of(pod) for pod in selected if field_at(pod, "status.phase") != "Failed"}
        entries = [*rejections, *by_workload(pod_problems(selected, entries_of, alive.__contains__))]
    scope = f"the status of {plural(len(selected), 'pod')} of the namespace {namespace}"
    return Answer(entries, scope="" if target and entries else scope)


def _claim_events(records: Records, pod: Object) -> Iterator[Event]:
    """Yield the events of the claims for which a pod may be waiting."""
    if field_at(pod, "status.phase") == "Pending":
        for volume in mappings(field_at(pod, "spec.volumes")):
            name = text(field_at(volume, "persistentVolumeClaim.claimName"))
            yield from records.events.get(("PersistentVolumeClaim", namespaced_name(pod)[0], name), ())


def _rejections(records: Records, pods: Sequence[Object]) -> Iterator[Entry]:
    """Yield the workloads that have got no pod since the API server has rejected one.

    A ReplicaSet is named `<deployment>-<template hash>`.
    """
    for owner, events in records.events.items():
        latest, (kind, namespace, name) = events[0], owner
        if latest.reason != "FailedCreate":
            continue
        workload = ("Deployment", namespace, name.rpartition("-")[0]) if kind == "ReplicaSet" else owner
        times = (parse_time(field_at(pod, "metadata.creationTimestamp")) for pod in pods if workload in owners_of(pod))
        if not any(time and latest.time and time >= latest.time for time in times):
            yield rejected(workload, latest.message)


def _parse(target: str) -> tuple[str, str]:
    word, separator, name = target.partition("/")
    return (kind_named(word), name) if separator else ("Pod", word)


def _find(state: ClusterState, target: str, namespace: str) -> WorkloadKey:
    kind, name = _parse(target)
    known = {("Node", "", node) for node in state.cluster.names}
    known.update((own, *namespaced_name(document)) for own in WORKLOADS for document in state.snapshot.of(own))
    if kind not in ("Node", "Pod"):
        known.update(owner for pod in state.snapshot.of("Pod") for owner in owners_of(pod) if owner[0] != "Node")
    same_kind = sorted(key for key in known if key[0].lower() == kind.lower())
    same_name = [key for key in same_kind if key[2] == name]
    found = [key for key in same_name if not namespace or key[1] in ("", namespace)]
    if len(found) == 1:
        return found[0]
    if same_name:
        where = f"not in the namespace {namespace}" if not found else "in several namespaces"
        raise InputError([Problem(target, where, " or ".join(f"-n {key[1]}" for key in same_name[:5]))])
    similar = [f"{key[0].lower()}/{name}" for key in sorted(known) if key[2] == name]
    similar += [f"{kind.lower()}/{other}" for other in get_close_matches(name, [key[2] for key in same_kind], 2)]
    expected = " or ".join(dict.fromkeys(similar[:3])) or "POD, KIND/NAME or node/NAME"
    if not same_kind and kind not in (*WORKLOADS, "Node"):
        raise InputError([Problem(target, f"{kind} is no kind of pod, workload or node", expected)])
    raise InputError([Problem(target, f"the cluster has no such {kind}", expected)])


def _pod(state: ClusterState, document: Object, verbose: bool) -> list[Entry]:
    key = namespaced_name(document)
    if pending := next((pod for pod in state.running.pending if (pod.namespace, pod.name) == key), None):
        return [explain_pending(state, pending)]
    statuses = status_entries(state, document)
    if key not in state.cluster.pods.by_name:
        phase = field_at(document, "status.phase")
        summary = f"it has finished: {phase}" if is_terminal(document) else "it is being deleted"
        return statuses or [Entry("finished", ("Pod", *key), summary, is_problem=False)]
    pod = state.cluster.pods.by_name[key][0]
    if not verbose and any(entry.is_problem or entry.topic == STARTING for entry in statuses):
        return statuses
    first, *others = [*statuses, *explain_running(state, pod)]
    first = state.with_events(first, state.warnings_of(document))
    return [first, *others, *_risks(state, state.running.workload_of(pod))]


def _workload(state: ClusterState, workload: WorkloadKey, verbose: bool) -> list[Entry]:
    """Explain one pod for each problem. If there is none, the first running pod stands for all."""
    documents = state.pods_of(workload)
    names = {namespaced_name(document)[1] for document in documents}
    own = [pod for pods in state.running.workloads.values() for pod in pods if pod.namespace == workload[1]]
    pods = sorted((pod for pod in own if pod.name in names), key=str)
    placed, pending = [pod for pod in pods if pod.node_name], [pod for pod in pods if not pod.node_name]
    found = [explain_pending(state, pending[0])] if pending else []
    statuses = list(pod_problems(documents, partial(status_entries, state), state.knows_controller))
    found += {entry.topic: entry for _workload, entry in reversed(statuses)}.values()
    found += missing_pods(state, workload)
    if verbose or not any(entry.is_problem for entry in found):
        found += _risks(state, workload)
    nodes = listed(f"{node} ({count})" for node, count in sorted(Counter(pod.node_name for pod in placed).items()))
    summary = f"{sum(pod.ready for pod in placed)} of {plural(len(pods), 'pod')} ready"
    summary += f", on {nodes}" if nodes else ""
    details = [*rollout_state(state, workload), *skipped_nodes(state, workload)]
    count = Entry("pods", workload, summary, details, is_problem=False)
    if found and not (pods or details):
        return found
    warnings = state.warnings_of(state.running.document(*workload))
    entries = [*found, count] if found else [state.with_events(count, warnings)]
    if placed and (verbose or not found):
        pod = min(placed, key=lambda pod: pod.ready)
        notes = [] if found else status_entries(state, state.running.document("Pod", pod.namespace, pod.name))
        entries += notes if notes and not verbose else [*notes, *explain_running(state, pod)]
    return entries


def _risks(state: ClusterState, workload: WorkloadKey) -> Iterator[Entry]:
    yield from irreplaceable(state, workload)
    yield from (with_spreading_plan(state, entry) for entry in together(state, workload))
    if workload[0] != "Pod":  # The answer for a pod without a controller says already that nothing would replace it.
        yield from (entry for entry in hanging_drains(state) if entry.subject == workload)
