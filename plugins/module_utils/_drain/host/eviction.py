# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remove the pods of a cordoned node. `kubectl drain` would go on with its evictions for minutes after Ctrl-C."""

from __future__ import annotations

import json
from collections.abc import Collection, Sequence
from functools import partial

from ..._base.data import Result
from ..._base.errors import Problem
from ..._base.host.timeouts import duration
from ..._base.log_text import excerpt
from ..._kubeadm.host.kubectl import WAIT_SECONDS, kubectl
from ..._kubeadm.host.listing import delete_pod
from ..blockers import Blocker
from ..drain import Object, is_held_by_finalizers, is_ready, pod_name
from ..force import Force, key_of
from .node import Node

_MAX_NAMES = 5


class Eviction:
    """The removal of the pods with these UIDs. A replacement that tolerates the cordon stays.

    `force` must cover the pods of its workloads. `result` has what the drain has done so far.
    """

    def __init__(self, node: Node, uids: Collection[str], force: Force, result: Result) -> None:
        self._node, self._host, self._uids, self._force = node, node.host, set(uids), force
        self._result = result
        self._rejections: dict[str, str] = {}

    def run(self, timeout: int) -> list[Problem]:
        """Evict the pods, and return why some stay at the timeout. Delete these if the force covers them all."""
        subject, uids = f"the pods to leave {self._node.name}", sorted(self._uids)
        if self._host.wait_before_step(
            subject, self._evict, timeout, interval=1, watch=self._obstacles, result=self._result, memory=uids
        ):
            pods = self._remaining()
            staying = [pod for pod in pods if not self._force.covers(key_of(pod))] or self._delete(pods, timeout)
            if staying:
                return self._problems(staying, timeout)
        if any(self._force):
            for pod in filter(is_held_by_finalizers, self._node.pods()):
                self._host.warn(f"the pod {pod_name(pod)} is deleted, but its finalizers keep it")
        return []

    def _remaining(self) -> list[Object]:
        own = (pod for pod in self._node.pods() if pod["metadata"]["uid"] in self._uids)
        return [pod for pod in own if not (is_held_by_finalizers(pod) and self._force.covers(key_of(pod)))]

    def _evict(self) -> list[str]:
        """Ask once for the eviction of each pod that is not yet terminating, and return the obstacles."""
        for pod in self._remaining():
            if not _is_terminating(pod):
                metadata = pod["metadata"]
                body = {
                    "apiVersion": "policy/v1",
                    "kind": "Eviction",
                    "metadata": {"name": metadata["name"]},
                    "deleteOptions": {"preconditions": {"uid": metadata["uid"]}},  # not a new pod of that name
                }
                path = "/api/v1/namespaces/{namespace}/pods/{name}/eviction".format(**metadata)
                flags = (f"--raw={path}", "--filename=-", "--request-timeout=10s")
                try:
                    kubectl(self._host, "create", *flags, stdin=json.dumps(body))
                except OSError as error:
                    self._rejections[metadata["uid"]] = excerpt(str(error.strerror).strip().rpartition("\n")[2])
        return self._obstacles()

    def _obstacles(self) -> list[str]:
        """Return a line for each pod that is not yet evicted, and one for all that are terminating."""
        pods = self._remaining()
        blocked = [pod for pod in pods if not _is_terminating(pod)]
        lines = [f"pod {each.namespace}/{each.name}: {each.found}" for each in self._blockers(blocked, "")]
        if names := [pod_name(pod) for pod in pods if _is_terminating(pod)]:
            more = f" and {len(names) - _MAX_NAMES} more" if len(names) > _MAX_NAMES else ""
            lines.append(f"terminating: {', '.join(names[:_MAX_NAMES])}{more}")
        return lines

    def _problems(self, pods: Sequence[Object], timeout: int) -> list[Problem]:
        blockers = self._blockers(pods, f"a drain within {duration(timeout)}")
        return [blocker.problem(self._node.name) for blocker in blockers]

    def _blockers(self, pods: Sequence[Object], expected: str) -> list[Blocker]:
        """Return at least one for each pod. If no budget explains it, a webhook may have rejected its eviction."""
        blockers = self._node.blockers(pods)
        explained = {(blocker.namespace, blocker.name) for blocker in blockers}
        for pod in pods:
            _kind, namespace, name = key_of(pod)
            if (namespace, name) not in explained:
                rejection = self._rejections.get(pod["metadata"]["uid"])
                found = f"its eviction fails: {rejection}" if rejection else "it has not left"
                blockers.append(Blocker(namespace, name, found, expected, False))
        return blockers

    def _delete(self, pods: Sequence[Object], timeout: int) -> list[Object]:
        """Delete the pods despite their budgets, and return those that stay."""
        for pod in pods:
            if not _is_terminating(pod) and not force_pod(self._node, *key_of(pod)[1:]):
                self._uids.remove(pod["metadata"]["uid"])
        staying = self._host.poll(self._remaining, lambda found: not found, max(timeout, WAIT_SECONDS), interval=5)
        if not (staying and is_ready(self._node.read())):  # Then the kubelet may not have begun to stop them.
            return staying
        # A tenant chooses the grace period, which can be years, and a kubelet ignores a shorter one that comes later
        # (kubernetes/kubernetes#83916). Without the Pod object, a StatefulSet would start a second writer. So it stays.
        for name in map(pod_name, staying):
            self._host.warn(f"the deleted pod {name} runs until its grace period ends or {self._node.name} reboots")
        return []


def force_pod(node: Node, namespace: str, name: str) -> bool:
    """Delete a pod without an eviction. Return False if etcd cannot record that."""
    flags = ("--ignore-not-found", "--wait=false")
    return delete_pod(partial(kubectl, node.host), node.host.warn, namespace, name, *flags)


def _is_terminating(pod: Object) -> bool:
    return "deletionTimestamp" in pod["metadata"]
