# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Create the next pod of a workload as a dry run, in the way of its controller."""

from __future__ import annotations

import re
import time
from collections.abc import Container, Sequence
from http import HTTPStatus
from itertools import count
from typing import Any

from ....module_utils._drain.admission import ALL_CREATORS, Response, Verdict, parse_status, replacement_pod
from ....module_utils._kube.api.objects import Object, field_at, int_or_default, mapping, mappings, text
from ....module_utils._kube.api.workloads import PodTemplateRef
from ....module_utils._kube.scheduling.results.replicas import POD_TEMPLATE_HASH, on_node, with_daemon_tolerations
from ....module_utils._kube_api.api_reader import StatusError, api_path
from ....module_utils._kube_api.client import Client
from .silent_webhooks import SilentWebhooks

# In place of what a controller computes, or what the API server generates.
_HASH, _MINUTE, _UID = "5b8c7d6f49", "30000000", "00000000-0000-4000-8000-000000000000"
_LACKS_RIGHT = re.compile(r'\S+ (?:"[^"]*" )?is forbidden: (?:User "[^"]*" cannot |cannot set blockOwnerDeletion )')
_NO_RIGHT = Response(Verdict.UNKNOWN, "you may not create pods in the namespace")
_STATUSES: dict[int, str] = {
    HTTPStatus.CONFLICT: "AlreadyExists",
    HTTPStatus.FORBIDDEN: "Forbidden",
    HTTPStatus.INTERNAL_SERVER_ERROR: "InternalError",
    HTTPStatus.UNPROCESSABLE_ENTITY: "Forbidden",
}


def next_pod(template: PodTemplateRef, running: Sequence[Object], taken: Container[str], node: str) -> Object:
    """Return a pod for a template, with an owner reference and a name that is not `taken`.

    A webhook may look up the owner, so a Deployment keeps the ReplicaSet of a `running` pod. `node` is for a DaemonSet.
    """
    kind, name, spec = template.kind, template.name.removesuffix("-"), template.spec
    uid = text(field_at(template.owner, "metadata.uid")) or _UID
    controller: dict[str, Any] = {**template.owner, "metadata": {"name": name, "uid": uid}}
    labels, pod_name = dict(mapping(template.metadata.get("labels"))), ""
    if kind == "Deployment":
        owners = (owner for pod in running for owner in mappings(field_at(pod, "metadata.ownerReferences")))
        controller.update(kind="ReplicaSet", metadata=next(owners, {"name": f"{name}-{_HASH}", "uid": _UID}))
        labels[POD_TEMPLATE_HASH] = controller["metadata"]["name"].rpartition("-")[2]
    elif kind == "CronJob":
        name, uid, job = f"{name}-{_MINUTE}", _UID, field_at(template.owner, "spec.jobTemplate.spec")
        controller.update(kind="Job", metadata={"name": name, "uid": uid}, spec=job)
    elif kind == "DaemonSet":
        labels.update({"controller-revision-hash": _HASH, "pod-template-generation": "1"})
        spec = on_node(with_daemon_tolerations(spec), node)
    elif kind == "StatefulSet":
        controller["status"] = dict.fromkeys(("currentRevision", "updateRevision"), f"{name}-{_HASH}")
        names = (f"{name}-{number}" for number in count(int_or_default(field_at(controller, "spec.ordinals.start"))))
        pod_name = next(each for each in names if each not in taken)
    if controller["kind"] == "Job" and not field_at(controller, "spec.manualSelector"):
        for prefix in ("", "batch.kubernetes.io/"):
            labels = {f"{prefix}job-name": name, f"{prefix}controller-uid": uid, **labels}
    previous = {"metadata": {"name": pod_name, "annotations": {"batch.kubernetes.io/job-completion-index": "0"}}}
    return replacement_pod(controller, {"metadata": {**template.metadata, "labels": labels}, "spec": spec}, previous)


class PodSender:
    """Sends pods as their controllers, until the API server refuses that, and then as the user."""

    def __init__(self, client: Client, silent: SilentWebhooks) -> None:
        self._client, self.silent = client, silent
        self._refused_users: set[str] = set()
        self._forbidden: set[str] = set()  # the namespaces in which the user may not create pods

    def send(self, pod: Object, namespace: str) -> tuple[Response, bool]:
        """Return the response, and whether the pod was sent as its controller. Raise InputError in an outage."""
        user = ALL_CREATORS[pod["metadata"]["ownerReferences"][0]["kind"]]
        # Who already acts as another user has chosen the rights of that one.
        if user not in self._refused_users and not self._client.context.impersonation():
            response = self._send(pod, namespace, user)
            if response != _NO_RIGHT:
                return response, True
            self._refused_users.add(user)
        response = _NO_RIGHT if namespace in self._forbidden else self._send(pod, namespace, "")
        if response == _NO_RIGHT:
            self._forbidden.add(namespace)
        return response, False

    def _send(self, pod: Object, namespace: str, user: str) -> Response:
        if name := self.silent.needed_by(pod, namespace):
            if failure := self.silent.certain_failure(name):
                return Response(Verdict.UNAVAILABLE, failure)
            return Response(Verdict.UNKNOWN, f"the webhook {name} has timed out twice")
        path, start = api_path("v1", "pods", namespace), time.monotonic()
        try:
            created = self._client.request("POST", path, {"dryRun": "All"}, pod, user=user)
        except StatusError as error:
            if self.silent.should_repeat(error.message, pod, namespace):
                return self._send(pod, namespace, user)
            if _LACKS_RIGHT.match(error.message):
                return _NO_RIGHT
            return parse_status(_STATUSES.get(error.status, ""), error.message or str(error))
        self.silent.note_duration(time.monotonic() - start, pod, namespace)
        return Response(Verdict.ADMITTED, pod=created.value)
