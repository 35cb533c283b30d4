# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Carry out one step through the eviction API, and compare what happens with what the plan has predicted."""

from __future__ import annotations

import json
from collections.abc import Callable, Collection, Sequence
from contextlib import suppress
from typing import Optional

from ..._base.errors import InputError, Problem
from ..._base.host.timeouts import duration
from ..._drain.admission import Response, Verdict, replacement_pod
from ..._drain.availability import WORKLOADS
from ..._drain.drain import is_ready
from ..._drain.host.dry_run import dry_run
from ..._kube.api.names import dns1123_subdomain_errors
from ..._kube.api.objects import Object, field_at, mapping, mappings, text
from ..._kube.api.snapshot_fields import prune_object
from ..._kube.scheduling.cluster.pod import Pod, unready_reason
from ..._kube.scheduling.plans.moves import Move, any_of
from ..._kube.scheduling.plans.running import RunningCluster
from ..._kubeadm.host.kubectl import get_raw, kubectl
from ..._linux.host import Host
from ..steps import Step
from .cordons import lift_cordons, set_cordons

BUDGET_SECONDS = 30  # The status of a budget follows its pods with a delay.
_REPEAT = "the cluster has changed, or its scheduler is configured differently; a new run plans again"


def try_replacement(host: Host, running: RunningCluster, pod: Pod) -> None:
    """Create the replacement of a pod as a dry run. Later plans use the result, or pin the workload if that fails."""
    document = running.document("Pod", pod.namespace, pod.name)
    owner = _controller(document)
    try:
        controller = _read_controller(host, pod.namespace, owner)
    except OSError as error:
        response = Response(Verdict.UNKNOWN, _last_line(error))
    else:
        manifest = replacement_pod(controller, controller["spec"]["template"], document)
        manifest["metadata"].pop("name", None)  # The server would not return a pod whose name exists.
        response = dry_run(host, pod.namespace, manifest, owner["kind"])
    if response.pod:
        running.set_successor(pod, prune_object(response.pod))
    else:
        running.owners.rejected[running.workload_of(pod)] = response.reason


def _read_controller(host: Host, namespace: str, owner: Object) -> Object:
    """A tenant writes the owner reference, so it becomes a path only after a check."""
    if owner["kind"] not in WORKLOADS or dns1123_subdomain_errors(owner["name"]):
        raise OSError(None, "its owner reference names no workload")
    group = "api/v1" if owner["kind"] == "ReplicationController" else "apis/apps/v1"
    return dict(get_raw(host, f"/{group}/namespaces/{namespace}/{owner['kind'].lower()}s/{owner['name']}", seconds=60))


def carry_out(host: Host, running: RunningCluster, step: Step, timeout: int, done: list[str]) -> None:
    """Move the pods of a step, and add a line to `done` for each effect that was seen.

    Raise InputError as soon as the cluster differs from the plan. The cordons are lifted in any case.
    """
    cordons: Sequence[str] = ()
    try:
        for move in step.moves:
            set_cordons(host, cordons, move.cordons)
            cordons = move.cordons
            node = _move(host, running.document("Pod", move.pod.namespace, move.pod.name), move, timeout)
            done.append(f"moved {move.pod} from {move.pod.node_name} to {node}")
        if not step.keeps_cordons:
            set_cordons(host, cordons, ())
        if step.pending:
            done.append(_wait_for_node(host, running, step.pending, step.nodes, timeout))
        if step.keeps_cordons:
            set_cordons(host, cordons, ())
    except (InputError, OSError):
        with suppress(OSError):  # Otherwise the next run lifts them.
            lift_cordons(host)
        raise


def _move(host: Host, document: Object, move: Move, timeout: int) -> str:
    """Return the node of the replacement, once it is ready and the old pod is gone."""
    pod, uid = move.pod, document["metadata"]["uid"]
    before = _siblings(host, document)
    ready, known = _ready(before), {item["metadata"]["uid"] for item in before}
    if uid not in ready or (len(ready) == 1 and not move.is_only_replica):
        raise InputError([Problem(f"pod {pod}", "it or its other replicas are no longer ready", _REPEAT)])
    placed = {item["metadata"]["uid"] for item in before if _node(item)}
    _evict(host, pod, uid)

    def strays(pods: Sequence[Object]) -> list[Object]:
        return [
            item for item in pods if item["metadata"]["uid"] not in known and _node(item) not in ("", *move.targets)
        ]

    def has_arrived(pods: Sequence[Object]) -> bool:
        is_gone = all(item["metadata"]["uid"] != uid for item in pods)
        return is_gone and len(_ready(pods)) >= len(ready) and bool(arrivals(pods))

    def arrivals(pods: Sequence[Object]) -> list[str]:
        """An equal pod that was Pending may take the place of the replacement. One that had a node is no arrival."""
        return [node for own, node in _ready(pods).items() if own not in placed and node in move.targets]

    pods = _poll(
        host, lambda: _siblings(host, document), lambda found: bool(strays(found)) or has_arrived(found), timeout
    )
    if stray := strays(pods):
        found = f"its replacement has the node {_node(stray[0])} instead of {any_of(move.targets)}"
        raise InputError([Problem(f"pod {pod}", found, _REPEAT)])
    if not has_arrived(pods):
        states = [
            f"{item['metadata']['name']}: {_state(item)}"
            for item in pods
            if item["metadata"]["uid"] not in _ready(pods)
        ]
        found = f"it was evicted, but not replaced within {duration(timeout)} ({'; '.join(states) or 'no new pod'})"
        raise InputError([Problem(f"pod {pod}", found, "a ready replacement; see kubectl gate why")])
    return arrivals(pods)[0]


def _evict(host: Host, pod: Pod, uid: str) -> None:
    """The precondition protects a new pod of the same name."""
    eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": pod.name}}
    body = {**eviction, "deleteOptions": {"preconditions": {"uid": uid}}}

    def attempt() -> str:
        try:
            _create(host, f"/api/v1/namespaces/{pod.namespace}/pods/{pod.name}/eviction", body)
        except OSError as error:
            return _last_line(error)
        return ""

    if error := host.poll(attempt, lambda found: "TooManyRequests" not in found, BUDGET_SECONDS, interval=2):
        raise InputError([Problem(f"pod {pod}", f"the eviction fails: {error}", _REPEAT)])


def _wait_for_node(host: Host, running: RunningCluster, pending: Pod, nodes: Collection[str], timeout: int) -> str:
    names = {pod.name for pod in running.pending if running.successor(pod).pod_info is pending.pod_info}

    def placed() -> list[Object]:
        return [item for item in _pods(host, pending.namespace) if item["metadata"]["name"] in names and _node(item)]

    pods = _poll(host, placed, lambda found: any(_node(item) in nodes for item in found), timeout)
    for item in pods:
        if _node(item) in nodes:
            return f"{pending.namespace}/{item['metadata']['name']} has the node {_node(item)}"
    found = f"it has the node {_node(pods[0])}" if pods else f"it is still Pending after {duration(timeout)}"
    raise InputError([Problem(f"pod {pending}", found, f"{any_of(sorted(nodes))}; {_REPEAT}")])


def _poll(
    host: Host, read: Callable[[], list[Object]], until: Callable[[list[Object]], bool], timeout: int
) -> list[Object]:
    """Survive a restart of the API server. Raise OSError if it fails at the end, too."""

    def attempt() -> Optional[list[Object]]:
        with suppress(OSError):
            return read()
        return None

    pods = host.poll(attempt, lambda found: found is not None and until(found), timeout, interval=1)
    return read() if pods is None else pods


def _create(host: Host, path: str, body: Object) -> str:
    return kubectl(host, "create", f"--raw={path}", "--filename=-", stdin=json.dumps(body))


def _last_line(error: OSError) -> str:
    return str(error.strerror).strip().rpartition("\n")[2]


def _pods(host: Host, namespace: str) -> list[Object]:
    return list(get_raw(host, f"/api/v1/namespaces/{namespace}/pods", seconds=60)["items"])


def _siblings(host: Host, document: Object) -> list[Object]:
    """Return the pods of the same controller."""
    uid = _controller(document)["uid"]
    return [item for item in _pods(host, document["metadata"]["namespace"]) if _controller(item).get("uid") == uid]


def _controller(pod: Object) -> Object:
    return next((owner for owner in mappings(pod["metadata"].get("ownerReferences")) if owner.get("controller")), {})


def _ready(pods: Sequence[Object]) -> dict[str, str]:
    """Return the nodes of the ready pods by UID."""
    staying = (item for item in pods if "deletionTimestamp" not in item["metadata"])
    return {item["metadata"]["uid"]: _node(item) for item in staying if is_ready(item)}


def _state(pod: Object) -> str:
    return "Terminating" if "deletionTimestamp" in mapping(pod.get("metadata")) else unready_reason(pod) or "Finished"


def _node(pod: Object) -> str:
    return text(field_at(pod, "spec.nodeName"))
