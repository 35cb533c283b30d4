# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Operations on a Node object, from a control plane node."""

from __future__ import annotations

import json
from typing import Any, NamedTuple

from .._cluster.drain import CORDON_ANNOTATION, Blocker, Object, blockers, has_managed_cordon, is_ready, pods_to_evict
from .._kube.api.errors import InputError, Problem
from .control_plane import WAIT_SECONDS, kubectl
from .host import Host


class Node(NamedTuple):
    """A Node by its name. The methods honor check mode, take timeouts in seconds, and raise OSError without an API."""

    host: Host
    name: str

    def read(self) -> Object:
        """Return the Node object."""
        return dict(self._get(f"/api/v1/nodes/{self.name}"))

    def pods(self) -> list[Object]:
        """Return the pods that a drain would remove."""
        return pods_to_evict(self._get(f"/api/v1/pods?fieldSelector=spec.nodeName={self.name}")["items"])

    def blockers(self, pods: list[Object]) -> list[Blocker]:
        """Return what keeps these pods from leaving now."""
        return blockers(pods, self._get("/apis/policy/v1/poddisruptionbudgets")["items"]) if pods else []

    def drain(self, timeout: int, *, force: bool) -> tuple[bool, list[str]]:
        """Cordon the node and evict its pods. Return whether anything changed, and the pods as `namespace/name`.

        Raise InputError with the pods that stay. `force` deletes them instead.
        """
        schedulable, pods = not self.read()["spec"].get("unschedulable"), self.pods()
        permanent = [blocker for blocker in self.blockers(pods) if blocker.permanent]
        if permanent and not force:
            raise InputError([blocker.problem(self.name) for blocker in permanent])
        if not self.host.check_mode:
            if schedulable:
                self._set_cordon(True)
            for pod in permanent:
                flags = (f"--namespace={pod.namespace}", "--ignore-not-found", "--wait=false")
                kubectl(self.host, "delete", "pod", pod.name, *flags)
            error = self._evict(timeout)
            if error and force:
                error = self._evict(max(timeout, WAIT_SECONDS), "--disable-eviction")
            if error:
                problems = [blocker.problem(self.name) for blocker in self.blockers(self.pods())]
                self._uncordon()
                raise InputError(problems or [Problem(self.name, error, f"a complete drain within {timeout} s")])
        return schedulable or bool(pods), ["{namespace}/{name}".format(**pod["metadata"]) for pod in pods]

    def make_schedulable(self, timeout: int) -> bool:
        """Lift a managed cordon, and return whether there was one. Raise InputError unless the node becomes Ready."""

        def error() -> str:
            try:
                return "" if is_ready(self.read()) else "it is not Ready"
            except OSError as failure:  # the API server may be starting, too
                return str(failure.strerror)

        if not self.host.check_mode and (found := self.host.poll(error, lambda text: not text, timeout, interval=1)):
            expected = f"a Ready node within {timeout} s; see journalctl -u kubelet there, and repeat the run"
            raise InputError([Problem(self.name, found, expected)])
        return self._uncordon()

    def _evict(self, timeout: int, *flags: str) -> str:
        """Return kubectl's last error, or "". Its --force admits pods without a controller, which `drain` checks."""
        # kubectl reads a timeout of 0 as "forever".
        flags += ("--ignore-daemonsets", "--delete-emptydir-data", "--force", f"--timeout={max(timeout, 1)}s")
        try:
            kubectl(self.host, "drain", self.name, *flags, timeout=timeout + WAIT_SECONDS)
        except OSError as failure:
            return str(failure.strerror).splitlines()[-1]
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

    def _get(self, path: str) -> Any:
        return json.loads(kubectl(self.host, "get", f"--raw={path}", "--request-timeout=30s"))
