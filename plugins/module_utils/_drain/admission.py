# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pods for a dry run, and what the response of the API server means.

Sources, Kubernetes 1.33 to 1.37: pkg/controller/controller_utils.go (GetPodFromTemplate), statefulset/
stateful_set_utils.go, job/indexed_job_utils.go, and the order of the plugins in pkg/kubeapiserver/options/plugins.go.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from enum import Enum
from typing import Any, NamedTuple

from .._kube.api.objects import Object, field_at, int_or_default, items, mapping, mappings, text
from .._kube.api.webhooks import guards_pods, selects_pod

DRY_RUN_POD = {
    "apiVersion": "v1",
    "kind": "Pod",
    "metadata": {"generateName": "quorum-kube-status-"},
    "spec": {"containers": [{"name": "pause", "image": "registry.k8s.io/pause:3.10"}]},
}
CREATORS = {
    "Job": "system:serviceaccount:kube-system:job-controller",
    "ReplicaSet": "system:serviceaccount:kube-system:replicaset-controller",
    "ReplicationController": "system:serviceaccount:kube-system:replication-controller",
    "StatefulSet": "system:serviceaccount:kube-system:statefulset-controller",
}
"""The user that creates the pods of each kind, with kubeadm's --use-service-account-credentials."""
ALL_CREATORS = {**CREATORS, "DaemonSet": "system:serviceaccount:kube-system:daemon-set-controller"}
"""Also for the pods that no drain evicts."""
MAX_REASON_LENGTH = 1000
_JOB_INDEX = "batch.kubernetes.io/job-completion-index"
_EXCEEDED = re.compile(r'pods "[^"]*" is forbidden: exceeded quota: ([^\s,]+), requested: (\S+), used: ')
_UNDECIDED = re.compile(
    r'admission webhook "[^"]*" does not support dry run'
    r'|\S+ (?:"[^"]*" )?is forbidden: (?:User "[^"]*" cannot |status unknown for quota|not yet ready to handle)'
)


class Verdict(Enum):
    """The response to a dry run."""

    ADMITTED = "admitted"
    QUOTA_FULL = "quota full"  # ResourceQuota is the last plugin, so all others have admitted the pod.
    REJECTED = "rejected"
    UNAVAILABLE = "unavailable"  # A webhook fails. That rejects the pod, but may end soon.
    UNKNOWN = "unknown"


class Response(NamedTuple):
    """`pod` is the result of admission, if the server returns it. `requested` has what exceeds the `quota`."""

    verdict: Verdict
    reason: str = ""
    pod: Object = {}
    quota: str = ""
    requested: Mapping[str, str] = {}


def admission_failure(kubectl_error: str) -> str:
    """Return the message of a server that could not decide about a pod, or "". A rejection by policy is no failure."""
    match = re.search(r"^Error from server \((?:InternalError|Timeout)\): (.*)", kubectl_error, re.MULTILINE)
    return match[1] if match else ""


def parse_error(kubectl_error: str) -> Response:
    """Return what a failed dry run says about the real request. Only a decision about the pod is certain."""
    lines = [line.strip() for line in kubectl_error.split("\n") if not line.startswith("Warning: ")]
    message = " ".join(filter(None, lines))
    prefix = re.match(r"Error from server(?: \((\w+)\))?: ", message)
    return parse_status(prefix[1] or "", message[prefix.end() :]) if prefix else parse_status("", message)


def parse_status(status: str, reason: str) -> Response:
    """Like `parse_error`, for the fields `reason` and `message` of the server's Status."""
    if status == "AlreadyExists" and "denied the request" not in reason:  # The storage comes after admission.
        return Response(Verdict.ADMITTED)
    if exceeded := _EXCEEDED.match(reason):
        requested = dict(re.findall(r"([^=,]+)=([^=,]+)", exceeded[2]))
        return Response(Verdict.QUOTA_FULL, reason[:MAX_REASON_LENGTH], quota=exceeded[1], requested=requested)
    if _UNDECIDED.match(reason):
        verdict = Verdict.UNKNOWN
    elif status == "Forbidden" or re.match(r"The \w+ (\S+ )?is invalid", reason) or "denied the request" in reason:
        verdict = Verdict.REJECTED
    else:
        verdict = Verdict.UNAVAILABLE if status == "InternalError" and "webhook" in reason else Verdict.UNKNOWN
    # The random name of a pod that never exists would only confuse.
    reason = re.sub(r'^(?:pods "[^"]*" is forbidden|(?:The \w+|Pod) "[^"]*" is invalid)[: ]+', "", reason)
    return Response(verdict, reason[:MAX_REASON_LENGTH])


def needs_webhook(webhook: Object, pod: Object, namespace: Object) -> bool:
    """Return whether such a pod cannot be created while the webhook is down. Its `matchConditions` count as true."""
    labels = (item["metadata"].get("labels", {}) for item in (pod, namespace))
    return guards_pods(webhook) and selects_pod(webhook, *labels)


def held_revision(controller: Object, pod_name: str) -> str:
    """Return the ControllerRevision at which the partition of a StatefulSet holds a pod, or "" for its template."""
    spec, status = mapping(controller.get("spec")), mapping(controller.get("status"))
    if controller["kind"] != "StatefulSet" or status.get("currentRevision") == status.get("updateRevision"):
        return ""
    start = int_or_default(field_at(spec, "ordinals.start"))
    partition = int_or_default(field_at(spec, "updateStrategy.rollingUpdate.partition"))
    return text(status.get("currentRevision")) if _ordinal(pod_name) < start + partition else ""


def replacement_pod(controller: Object, template: Object, evicted: Object) -> dict[str, Any]:
    """Return the pod that a controller of `ALL_CREATORS` sends in place of the evicted one.

    The pod of a DaemonSet lacks the node affinity, tolerations and revision labels that its controller adds.
    """
    kind, own, wanted = controller["kind"], controller["metadata"], mapping(template.get("metadata"))
    owner = {"apiVersion": controller.get("apiVersion"), "kind": kind, "name": own["name"], "uid": own["uid"]}
    labels, annotations = dict(mapping(wanted.get("labels"))), dict(mapping(wanted.get("annotations")))
    metadata: dict[str, Any] = {
        "generateName": f"{own['name']}-",
        "labels": labels,
        "annotations": annotations,
        "finalizers": list(items(wanted.get("finalizers"))),
        "ownerReferences": [{**owner, "controller": True, "blockOwnerDeletion": True}],
    }
    spec, name = dict(mapping(template.get("spec"))), evicted["metadata"]["name"]
    if kind == "StatefulSet":
        metadata["name"] = name
        revision = held_revision(controller, name) or text(field_at(controller, "status.updateRevision"))
        labels["controller-revision-hash"] = revision
        labels.update({"statefulset.kubernetes.io/pod-name": name, "apps.kubernetes.io/pod-index": str(_ordinal(name))})
        claim_templates = mappings(controller["spec"].get("volumeClaimTemplates"))
        claims = [field_at(claim, "metadata.name") for claim in claim_templates]
        volumes: list[Object] = [
            {"name": claim, "persistentVolumeClaim": {"claimName": f"{claim}-{name}"}} for claim in claims
        ]
        volumes += (volume for volume in mappings(spec.get("volumes")) if volume.get("name") not in claims)
        spec.update(hostname=name, subdomain=controller["spec"].get("serviceName"), volumes=volumes)
    elif kind == "Job":
        metadata["finalizers"].append("batch.kubernetes.io/job-tracking")
        if controller["spec"].get("completionMode") == "Indexed":
            index = text(mapping(evicted["metadata"].get("annotations")).get(_JOB_INDEX))
            labels[_JOB_INDEX] = annotations[_JOB_INDEX] = index
            spec["hostname"] = f"{own['name']}-{index}"
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}


def _ordinal(pod_name: str) -> int:
    match = re.search(r"-(\d{1,9})$", pod_name)
    return int(match[1]) if match else 0
