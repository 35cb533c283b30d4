# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of a drain: the checks, the cordon, the wait for Jobs, and the evictions.

The module returns during each wait, and begins here again. So no step follows a wait after Ctrl-C.
"""

from __future__ import annotations

from collections.abc import Sequence

from ..._base.data import Result
from ..._base.errors import InputError, Problem
from ..._kube.scheduling.cluster.pod import is_terminal
from ..._kubeadm.host.control_plane import require_before_step
from ..._kubeadm.host.kubectl import WAIT_SECONDS, get_raw, kubectl
from ..._linux.host import Host
from ..admission import Verdict
from ..availability import recorded_pods
from ..blockers import Blocker
from ..drain import Object, controller_kind, is_ready, pod_name
from ..force import Force
from ..jobs import fragile_jobs
from ..replacements import DryRuns, losses
from .admission import try_replacements
from .eviction import Eviction, force_pod
from .node import Node, workload_objects

_RENEWAL_SECONDS = 5  # A leader renews its lease every 2 s.
_CORDONED = "cordoned"  # the memory during the wait for Jobs; during the evictions, it has the UIDs of the pods


def drain(node: Node, timeout: int, force: Force) -> Result:
    """Cordon the node and evict its pods. Return whether anything `changed`, and the `pods` as `namespace/name`.

    Raise InputError with the pods that stay, or that could not come back. Those that `force` covers go anyway.
    """
    host = node.host
    memory = list(host.progress.memory) if host.progress else []
    if memory and memory != [_CORDONED]:
        pods = [pod for pod in node.pods() if pod["metadata"]["uid"] in memory]
        return _evict(node, pods, timeout, force, {})

    if memory:  # The checks are of use only once the Jobs have finished.
        _wait_for_jobs(node, timeout, force, {})
    schedulable, pods = not node.read()["spec"].get("unschedulable"), node.pods()
    try:
        forced = _check(node, pods, timeout, force)
    except InputError:
        if memory:
            node.uncordon()
        raise
    if host.check_mode:
        return {"changed": schedulable or bool(pods), "pods": list(map(pod_name, pods))}

    if schedulable:
        node.set_cordon(True)
    if not force.is_total:
        _wait_for_jobs(node, timeout, force, {"changed": schedulable})
    pods = node.pods()
    node.record_workloads(pods)
    for blocker in forced:
        force_pod(node, blocker.namespace, blocker.name)
    result = {"changed": schedulable or bool(pods), "pods": list(map(pod_name, pods))}
    return _evict(node, pods, timeout, force, result)


def _check(node: Node, pods: list[Object], timeout: int, force: Force) -> list[Blocker]:
    """Raise InputError unless the drain may begin. Return the pods that would never leave, and that `force` covers."""
    permanent = [blocker for blocker in node.blockers(pods) if blocker.permanent]
    covered = _for_pods(node.host, force, pods)
    if staying := [blocker for blocker in permanent if not covered.covers(("Pod", blocker.namespace, blocker.name))]:
        raise InputError([blocker.problem(node.name) for blocker in staying])
    if pods and not node.host.check_mode:
        _wait_for_controllers(node.host)
        if not force.is_total:
            _wait_for_earlier_drains(node.host, timeout, force)
    if pods and not force.is_total:
        _check_replacements(node, pods, timeout, covered)
    return permanent


def _evict(node: Node, pods: list[Object], timeout: int, force: Force, result: Result) -> Result:
    uids = [pod["metadata"]["uid"] for pod in pods]
    if problems := Eviction(node, uids, _for_pods(node.host, force, pods), result).run(timeout):
        node.uncordon()
        raise InputError(problems)
    return result


def _for_pods(host: Host, force: Force, pods: Sequence[Object]) -> Force:
    """Return a force that also covers the pods of its workloads."""
    namespaces = {key[1] for key in force.workloads} & {pod["metadata"]["namespace"] for pod in pods}
    return force.with_dependents(workload_objects(host, namespaces))


def _wait_for_controllers(host: Host) -> None:
    """Wait until the leader renews its lease. During an election, evicted pods would stay in their Services."""

    def renewed() -> str:
        flags = ("--namespace=kube-system", "--ignore-not-found", "--output=jsonpath={.spec.renewTime}")
        return kubectl(host, "get", "lease", "kube-controller-manager", *flags)

    def error() -> str:
        last = host.poll(renewed, lambda time: time != first, _RENEWAL_SECONDS, interval=0.5)
        return "none is active" if last == first else ""

    if first := renewed():
        require_before_step(host, "kube-controller-manager", "a leader", error)


def _wait_for_earlier_drains(host: Host, timeout: int, force: Force) -> None:
    """Raise InputError if the workloads of an earlier drain do not recover."""
    for node in get_raw(host, "/api/v1/nodes", seconds=60)["items"]:
        # A cordoned node is in the same batch, or it is the one that an interrupted run resumes.
        if recorded_pods(node) and not node["spec"].get("unschedulable"):
            Node(host, node["metadata"]["name"]).wait_for_workloads(timeout, force=force)


def _wait_for_jobs(node: Node, timeout: int, force: Force, result: Result) -> None:
    """Let the Jobs finish that an eviction would end. At the timeout, lift a managed cordon, and raise InputError."""
    host, problems = node.host, list[Problem]()

    def read() -> list[str]:
        problems[:] = _fragile_jobs(node, force)
        return [f"{problem.place}: {problem.found}" for problem in problems]

    subject = f"the Jobs on {node.name} to finish"
    if host.wait_before_step(subject, read, timeout, interval=5, result=result, memory=[_CORDONED]):
        node.uncordon()
        raise InputError(problems)


def _fragile_jobs(node: Node, force: Force) -> list[Problem]:
    """No pod finishes on a node that is not Ready."""
    running = (pod for pod in node.pods() if controller_kind(pod) == "Job" and not is_terminal(pod))
    namespaces = {pod["metadata"]["namespace"] for pod in running}
    if not (namespaces and is_ready(node.read())):
        return []
    nodes = get_raw(node.host, "/api/v1/nodes?fieldSelector=spec.unschedulable=true", seconds=60)["items"]
    cordoned = [each["metadata"]["name"] for each in nodes]
    return list(fragile_jobs(workload_objects(node.host, namespaces), node.name, cordoned, force))


def _check_replacements(node: Node, pods: list[Object], timeout: int, force: Force) -> None:
    """Raise InputError if the API server would reject the replacement of a ready pod. Warn about any doubt."""
    host, attempts = node.host, list[DryRuns]()

    def unavailable() -> list[str]:
        """The pod of a webhook can be on its way to another node."""
        objects = workload_objects(host, (pod["metadata"]["namespace"] for pod in pods))
        attempts.append(try_replacements(host, pods, objects))
        ready = (entry for entry in attempts[-1].replacements if entry.is_ready)
        return sorted({entry.reason for entry in ready if entry.verdict == Verdict.UNAVAILABLE.value})

    if host.check_mode:
        unavailable()
    else:
        subject = f"the API server to accept replacements for the pods of {node.name}"
        host.wait_before_step(subject, unavailable, min(timeout, WAIT_SECONDS), interval=5)
    found = losses(attempts[-1], [[node.name]])
    if problems := [loss.problem() for loss in found if loss.blocks and not force.covers(loss.workload)]:
        raise InputError(problems)
    for loss in found:
        host.warn(f"{loss.problem().place}: {loss.message}")
