# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Operations on a Node object, from a control plane node."""

from __future__ import annotations

import json
from collections.abc import Iterable, Sequence
from functools import partial
from typing import NamedTuple

from ..._base.errors import InputError, Problem
from ..._base.host.timeouts import duration
from ..._kubeadm.host.kubectl import WAIT_SECONDS, get_raw, kubectl
from ..._kubeadm.host.listing import delete_pods, list_items
from ..._linux.host import Host
from ..availability import EVICTED_ANNOTATION, ReadyPods, ready_pods, recorded_pods, shortfalls
from ..blockers import Blocker, blockers
from ..drain import CORDON_ANNOTATION, HOOK_ANNOTATION, Object, has_managed_cordon, is_ready, pods_to_evict
from ..force import Force, key_of

BUDGETS = "/apis/policy/v1/poddisruptionbudgets"
# Kubernetes documentation, "Non-graceful node shutdown handling" (stable since 1.28).
_OUT_OF_SERVICE = "node.kubernetes.io/out-of-service"


def workload_objects(host: Host, namespaces: Iterable[str]) -> list[Object]:
    """Return the pods of these namespaces, and their controllers."""
    resources, run = "pods,replicasets.apps,replicationcontrollers,statefulsets.apps,jobs.batch", partial(kubectl, host)
    return [item for name in sorted(set(namespaces)) for item in list_items(run, resources, f"--namespace={name}")]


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

    def blockers(self, pods: Sequence[Object]) -> list[Blocker]:
        """Return what keeps these pods from leaving now."""
        return blockers(pods, get_raw(self.host, BUDGETS, seconds=60)["items"]) if pods else []

    def make_schedulable(self, timeout: int) -> bool:
        """Lift a managed cordon, and return whether there was one. Raise InputError unless the node becomes Ready."""

        def errors() -> list[str]:
            try:
                return [] if is_ready(self.read()) else ["it is not Ready"]
            except OSError as failure:  # the API server may be starting, too
                return [str(failure.strerror)]

        subject = f"the Node {self.name}"
        if not self.host.check_mode and (found := self.host.wait_before_step(subject, errors, timeout, interval=1)):
            expected = f"a Ready node within {duration(timeout)}; see journalctl -u kubelet there, and repeat the run"
            raise InputError([Problem(self.name, found[0], expected)])
        return self.uncordon()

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
                objects = workload_objects(self.host, (key.split("/")[0] for key in before))
            except OSError as failure:
                problem = Problem("kube-apiserver", str(failure.strerror), "a response")
                return [problem], [problem]
            covered = force.with_dependents(objects)
            others = [item for item in objects if item["kind"] == "Pod" or not covered.covers(key_of(item))]
            return list(shortfalls(before, objects)), list(shortfalls(before, others))

        problems: list[Problem] = []
        blocking: list[Problem] = []

        def lines() -> list[str]:
            problems[:], blocking[:] = read()
            return [f"{problem.place}: {problem.found}" for problem in problems]

        self.host.wait_before_step(f"the workloads that have left {self.name}", lines, timeout, interval=2)
        if blocking and not force.is_total:
            self.uncordon()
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

    def uncordon(self) -> bool:
        """Lift a managed cordon, and return whether there was one."""
        managed = has_managed_cordon(self.read())
        if managed and not self.host.check_mode:
            self.set_cordon(False)
        return managed

    def set_cordon(self, cordoned: bool) -> None:
        """Set or lift the cordon. With one request, an interrupted run cannot leave it without its annotation."""
        annotations = {CORDON_ANNOTATION: "true" if cordoned else None}
        patch = {"metadata": {"annotations": annotations}, "spec": {"unschedulable": cordoned}}
        kubectl(self.host, "patch", "node", self.name, "--type=merge", f"--patch={json.dumps(patch)}")

    def record_workloads(self, pods: list[Object]) -> None:
        """Save how many pods their workloads have ready. Keep the higher numbers of an interrupted drain."""
        objects = workload_objects(self.host, (pod["metadata"]["namespace"] for pod in pods))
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
