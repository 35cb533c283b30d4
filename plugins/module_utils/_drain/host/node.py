# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Operations on a Node object, from a control plane node."""

from __future__ import annotations

import json
from collections.abc import Iterable
from contextlib import suppress
from functools import partial
from typing import NamedTuple

from ..._base.errors import InputError, Problem
from ..._base.host.timeouts import duration
from ..._base.log_text import excerpt
from ..._kube.scheduling.cluster.pod import is_terminal
from ..._kubeadm.host.control_plane import wait_for
from ..._kubeadm.host.kubectl import WAIT_SECONDS, create_raw, get_raw, kubectl
from ..._kubeadm.host.listing import delete_pod, delete_pods, list_items
from ..._linux.host import Host
from ..admission import Verdict
from ..availability import EVICTED_ANNOTATION, ReadyPods, ready_pods, recorded_pods, shortfalls
from ..blockers import Blocker, blockers
from ..drain import (
    CORDON_ANNOTATION,
    HOOK_ANNOTATION,
    Object,
    controller_kind,
    has_managed_cordon,
    is_held_by_finalizers,
    is_ready,
    pods_to_evict,
)
from ..force import Force, key_of
from ..jobs import fragile_jobs
from ..replacements import DryRuns, losses
from .admission import try_replacements

BUDGETS = "/apis/policy/v1/poddisruptionbudgets"
# Kubernetes documentation, "Non-graceful node shutdown handling" (stable since 1.28).
_OUT_OF_SERVICE = "node.kubernetes.io/out-of-service"


def _wait_for_controllers(host: Host) -> None:
    """Wait until the leader renews its lease. During an election, evicted pods would stay in their Services."""

    def renewed() -> str:
        flags = ("--namespace=kube-system", "--ignore-not-found", "--output=jsonpath={.spec.renewTime}")
        return kubectl(host, "get", "lease", "kube-controller-manager", *flags)

    if first := renewed():
        wait_for(host, "kube-controller-manager", "a leader", lambda: "none is active" if renewed() == first else "")


def _workload_objects(host: Host, namespaces: Iterable[str]) -> list[Object]:
    resources, run = "pods,replicasets.apps,replicationcontrollers,statefulsets.apps,jobs.batch", partial(kubectl, host)
    return [item for name in sorted(set(namespaces)) for item in list_items(run, resources, f"--namespace={name}")]


def _runs_job(pod: Object) -> bool:
    return controller_kind(pod) == "Job" and not is_terminal(pod)


class Node(NamedTuple):
    """A Node by its name. The methods honor check mode, take timeouts in seconds, and raise OSError without an API."""

    host: Host
    name: str

    def read(self) -> Object:
        """Return the Node object."""
        return dict(get_raw(self.host, f"/api/v1/nodes/{self.name}", seconds=60))

    def pods(self) -> list[Object]:
        """Return the pods that a drain would remove."""
        return pods_to_evict(
            get_raw(self.host, f"/api/v1/pods?fieldSelector=spec.nodeName={self.name}", seconds=60)["items"]
        )

    def blockers(self, pods: list[Object]) -> list[Blocker]:
        """Return what keeps these pods from leaving now."""
        return blockers(pods, get_raw(self.host, BUDGETS, seconds=60)["items"]) if pods else []

    def drain(self, timeout: int, *, force: Force) -> tuple[bool, list[str]]:
        """Cordon the node and evict its pods. Return whether anything changed, and the pods as `namespace/name`.

        Raise InputError with the pods that stay, or that could not come back. Those that `force` covers go anyway.
        """
        schedulable, pods = not self.read()["spec"].get("unschedulable"), self.pods()
        permanent = [blocker for blocker in self.blockers(pods) if blocker.permanent]
        covered = self._for_pods(force, pods)
        if staying := [
            blocker for blocker in permanent if not covered.covers(("Pod", blocker.namespace, blocker.name))
        ]:
            raise InputError([blocker.problem(self.name) for blocker in staying])
        if pods and not self.host.check_mode:
            _wait_for_controllers(self.host)
            if not force.is_total:
                self._wait_for_earlier_drains(timeout, force)
                pods = self.pods()  # The wait can be long.
        if pods and not force.is_total:
            self._check_replacements(pods, timeout, covered)
        if not self.host.check_mode:
            if schedulable:
                self._set_cordon(True)
            if not force.is_total and any(map(_runs_job, pods)):
                pods = self._wait_for_jobs(timeout, force)
            self._record_workloads(pods)
            for pod in permanent:
                self._delete_pod(pod.namespace, pod.name)
            deadline = self.host.clock.monotonic() + timeout
            if error := self._evict(timeout):
                remaining = self._remove_by_force(force, timeout, deadline) if any(force) else self.pods()
            if error and (remaining or not any(force)):
                problems = [blocker.problem(self.name) for blocker in self.blockers(remaining)]
                self._uncordon()
                raise InputError(problems or [Problem(self.name, error, f"a drain within {duration(timeout)}")])
        return schedulable or bool(pods), ["{namespace}/{name}".format(**pod["metadata"]) for pod in pods]

    def make_schedulable(self, timeout: int) -> bool:
        """Lift a managed cordon, and return whether there was one. Raise InputError unless the node becomes Ready."""

        def error() -> str:
            try:
                return "" if is_ready(self.read()) else "it is not Ready"
            except OSError as failure:  # the API server may be starting, too
                return str(failure.strerror)

        if not self.host.check_mode and (found := self.host.poll(error, lambda text: not text, timeout, interval=1)):
            expected = f"a Ready node within {duration(timeout)}; see journalctl -u kubelet there, and repeat the run"
            raise InputError([Problem(self.name, found, expected)])
        return self._uncordon()

    def wait_for_workloads(self, timeout: int, *, force: Force) -> None:
        """Wait until the evicted workloads have as many ready pods as before the drain.

        Otherwise lift a managed cordon, because they may need this node, and raise InputError.
        The workloads that `force` covers cause only a warning.
        """
        before = recorded_pods(self.read())
        if not before or self.host.check_mode:
            return

        def read() -> tuple[list[Problem], list[Problem]]:
            """Return all problems, and those that `force` does not cover."""
            try:
                objects = _workload_objects(self.host, (key.split("/")[0] for key in before))
            except OSError as failure:
                problem = Problem("kube-apiserver", str(failure.strerror), "a response")
                return [problem], [problem]
            covered = force.with_dependents(objects)
            others = [item for item in objects if item["kind"] == "Pod" or not covered.covers(key_of(item))]
            return list(shortfalls(before, objects)), list(shortfalls(before, others))

        problems, blocking = self.host.poll(read, lambda found: not found[0], timeout, interval=2)
        if blocking and not force.is_total:
            self._uncordon()
            found = f"its evicted workloads have not recovered within {duration(timeout)}"
            raise InputError([Problem(self.name, found, "a repair before the next drain, or a forced one"), *blocking])
        for problem in problems:
            self.host.warn(str(problem))
        self._annotate({})

    def set_due_hook(self, hook: str) -> None:
        """Record the hook that the node needs next, or none with "". Raise InputError without an API."""

        def error() -> str:
            patch = {"metadata": {"annotations": {HOOK_ANNOTATION: hook or None}}}
            try:
                kubectl(self.host, "patch", "node", self.name, "--type=merge", f"--patch={json.dumps(patch)}")
            except OSError as failure:  # the API server may be starting
                return str(failure.strerror)
            return ""

        if self.host.check_mode:
            return
        if found := self.host.poll(error, lambda text: not text, WAIT_SECONDS, interval=1):
            raise InputError([Problem(self.name, found, f"an API that accepts the annotation {HOOK_ANNOTATION}")])

    def set_out_of_service(self) -> bool:
        """Let the pods and volumes of a host that runs no containers move at once. Return whether that is new."""
        tainted = any(taint["key"] == _OUT_OF_SERVICE for taint in self.read()["spec"].get("taints", []))
        if not self.host.check_mode:
            kubectl(self.host, "taint", "node", self.name, f"{_OUT_OF_SERVICE}=nodeshutdown:NoExecute", "--overwrite")
            self._delete_pods()
        return not tainted

    def delete(self) -> bool:
        """Delete the Node of a host that runs no containers, and its pods. Return whether it existed.

        Raise InputError if a finalizer keeps the Node. It may belong to a controller, so only a person removes it.
        """
        exists = bool(kubectl(self.host, "get", "node", self.name, "--ignore-not-found", "--output=name"))
        if exists and not self.host.check_mode:
            self.set_out_of_service()
            # Without the Node and its taint, Kubernetes waits 6 minutes before it detaches a volume by force.
            if names := self.host.poll(self._attachments, lambda names: not names, WAIT_SECONDS, interval=2):
                self.host.warn(f"{self.name} still has the VolumeAttachments {', '.join(names)}; check the CSI driver")
            kubectl(self.host, "delete", "node", self.name, "--wait=false")
            if names := self.host.poll(self._finalizers, lambda names: not names, WAIT_SECONDS, interval=5):
                found = f"the finalizers {', '.join(names)} block its deletion"
                fix = f"if there are none, remove them with kubectl edit node {self.name}, and repeat the run"
                raise InputError([Problem(self.name, found, f"their controllers to remove them; {fix}")])
            self._delete_pods()  # DaemonSets that tolerate the taint have created new ones
        return exists

    def _wait_for_earlier_drains(self, timeout: int, force: Force) -> None:
        """Raise InputError if the workloads of an earlier drain do not recover."""
        for node in get_raw(self.host, "/api/v1/nodes", seconds=60)["items"]:
            # A cordoned node is in the same batch, or it is the one that an interrupted run resumes.
            if recorded_pods(node) and not node["spec"].get("unschedulable"):
                Node(self.host, node["metadata"]["name"]).wait_for_workloads(timeout, force=force)

    def _wait_for_jobs(self, timeout: int, force: Force) -> list[Object]:
        """Let the Jobs finish that an eviction would end, and return the pods that are left.

        At the timeout, lift a managed cordon, and raise InputError. No pod finishes on a node that is not Ready.
        """

        def read() -> tuple[list[Object], list[Problem]]:
            pods = self.pods()
            namespaces = {pod["metadata"]["namespace"] for pod in pods if _runs_job(pod)}
            if not (namespaces and is_ready(self.read())):
                return pods, []
            nodes = get_raw(self.host, "/api/v1/nodes?fieldSelector=spec.unschedulable=true", seconds=60)["items"]
            objects = _workload_objects(self.host, namespaces)
            return pods, list(fragile_jobs(objects, self.name, [node["metadata"]["name"] for node in nodes], force))

        pods, problems = self.host.poll(read, lambda found: not found[1], timeout, interval=5)
        if problems:
            self._uncordon()
            raise InputError(problems)
        return pods

    def _check_replacements(self, pods: list[Object], timeout: int, force: Force) -> None:
        """Raise InputError if the API server would reject the replacement of a ready pod. Warn about any doubt."""

        def attempt() -> DryRuns:
            objects = _workload_objects(self.host, (pod["metadata"]["namespace"] for pod in pods))
            return try_replacements(self.host, pods, objects)

        def is_settled(dry_runs: DryRuns) -> bool:
            """The pod of a webhook can be on its way to another node."""
            return all(entry.verdict != Verdict.UNAVAILABLE.value for entry in dry_runs.replacements if entry.is_ready)

        if self.host.check_mode:
            dry_runs = attempt()
        else:
            dry_runs = self.host.poll(attempt, is_settled, min(timeout, WAIT_SECONDS), interval=5)
        found = losses(dry_runs, [[self.name]])
        if problems := [loss.problem() for loss in found if loss.blocks and not force.covers(loss.workload)]:
            raise InputError(problems)
        for loss in found:
            self.host.warn(f"{loss.problem().place}: {loss.message}")

    def _record_workloads(self, pods: list[Object]) -> None:
        """Keep the numbers of an interrupted drain, which has evicted some of the pods already."""
        objects = _workload_objects(self.host, (pod["metadata"]["namespace"] for pod in pods))
        if ready := ready_pods(pods, objects):
            earlier = recorded_pods(self.read())
            self._annotate({key: max(ready.get(key, 0), earlier.get(key, 0)) for key in {*ready, *earlier}})

    def _annotate(self, ready: ReadyPods) -> None:
        patch = {"metadata": {"annotations": {EVICTED_ANNOTATION: json.dumps(ready) if ready else None}}}
        kubectl(self.host, "patch", "node", self.name, "--type=merge", f"--patch={json.dumps(patch)}")

    def _attachments(self) -> list[str]:
        items = get_raw(self.host, "/apis/storage.k8s.io/v1/volumeattachments", seconds=60)["items"]
        return [item["metadata"]["name"] for item in items if item["spec"]["nodeName"] == self.name]

    def _finalizers(self) -> list[str]:
        flags = ("--ignore-not-found", "--output=jsonpath={.metadata.finalizers[*]}")
        return kubectl(self.host, "get", "node", self.name, *flags).split()

    def _delete_pods(self) -> None:
        flags = ("--force", "--ignore-not-found", "--wait=false")
        delete_pods(partial(kubectl, self.host), self.host.warn, self.name, *flags)

    def _for_pods(self, force: Force, pods: list[Object]) -> Force:
        """Return a force that also covers the pods of its workloads."""
        namespaces = {key[1] for key in force.workloads} & {pod["metadata"]["namespace"] for pod in pods}
        return force.with_dependents(_workload_objects(self.host, namespaces))

    def _remove_by_force(self, force: Force, timeout: int, deadline: float) -> list[Object]:
        """Remove the pods that kubectl has left, and return those that stay. Delete none if `force` lacks one."""
        pods = self.pods()
        covered, uids = self._for_pods(force, pods), {pod["metadata"]["uid"] for pod in pods}

        def remaining() -> list[Object]:
            own = (pod for pod in self.pods() if pod["metadata"]["uid"] in uids)
            return [pod for pod in own if not (is_held_by_finalizers(pod) and covered.covers(key_of(pod)))]

        def evict() -> list[Object]:
            for metadata in (pod["metadata"] for pod in remaining() if "deletionTimestamp" not in pod["metadata"]):
                eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": metadata["name"]}}
                with suppress(OSError, ValueError):  # A budget rejects it.
                    create_raw(
                        self.host, "/api/v1/namespaces/{namespace}/pods/{name}/eviction".format(**metadata), eviction
                    )
            return remaining()

        # One malformed owner reference ends kubectl at once. The other pods still get their time and their budgets.
        seconds = max(0, deadline - self.host.clock.monotonic())
        pods = self.host.poll(evict, lambda found: not found, seconds, interval=5)
        if others := [pod for pod in pods if not covered.covers(key_of(pod))]:
            return others
        for pod in pods:
            if not self._delete_pod(pod["metadata"]["namespace"], pod["metadata"]["name"]):
                uids.remove(pod["metadata"]["uid"])
        pods = self.host.poll(remaining, lambda found: not found, max(timeout, WAIT_SECONDS), interval=5)
        # A tenant chooses the grace period, which can be years, and a kubelet ignores a shorter one that comes later
        # (kubernetes/kubernetes#83916). Without the Pod object, a StatefulSet would start a second writer. So it stays.
        if pods and is_ready(self.read()):  # Otherwise the kubelet may not have begun to stop them.
            for pod in pods:
                name = "{namespace}/{name}".format(**pod["metadata"])
                self.host.warn(f"the deleted pod {name} runs until its grace period ends or {self.name} reboots")
            pods = []
        for pod in filter(is_held_by_finalizers, self.pods()):
            self.host.warn(
                "the pod {namespace}/{name} is deleted, but its finalizers keep it".format(**pod["metadata"])
            )
        return pods

    def _delete_pod(self, namespace: str, name: str) -> bool:
        flags = ("--ignore-not-found", "--wait=false")
        return delete_pod(partial(kubectl, self.host), self.host.warn, namespace, name, *flags)

    def _evict(self, timeout: int) -> str:
        """Return kubectl's last error, or "". Its --force admits pods without a controller, which `drain` checks."""
        # kubectl reads a timeout of 0 as "forever".
        flags = ("--ignore-daemonsets", "--delete-emptydir-data", "--force", f"--timeout={max(timeout, 1)}s")
        try:
            kubectl(self.host, "drain", self.name, *flags, timeout=timeout + WAIT_SECONDS)
        except OSError as failure:
            return excerpt(str(failure.strerror).splitlines()[-1])
        return ""

    def _uncordon(self) -> bool:
        managed = has_managed_cordon(self.read())
        if managed and not self.host.check_mode:
            self._set_cordon(False)
        return managed

    def _set_cordon(self, cordoned: bool) -> None:
        """Use one request, so that an interrupted run cannot leave a cordon without its annotation."""
        annotations = {CORDON_ANNOTATION: "true" if cordoned else None}
        patch = {"metadata": {"annotations": annotations}, "spec": {"unschedulable": cordoned}}
        kubectl(self.host, "patch", "node", self.name, "--type=merge", f"--patch={json.dumps(patch)}")
