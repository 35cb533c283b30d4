# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The content of a cluster snapshot: the fields that the gate reads, without those that may contain secrets."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator, Sequence
from typing import Any

from .applied_fields import APPLIED_FIELDS, LAST_APPLIED_FIELDS, applied_fields, last_applied_record
from .heap import heap_settings
from .host_paths import volume_record
from .jobs import INDEX_FAILURES
from .managers import MANAGERS, managers_record
from .node_ports import NODE_PORT_RANGE, node_port_record
from .objects import Object, field_at, int_or_default, items, mapping, mappings, text
from .scheduler_record import ANNOTATION as SCHEDULER_RECORD
from .template_checksums import (
    CONTAINERS,
    DROPPED_CONTAINER_FIELDS,
    DROPPED_VOLUME_SOURCES,
    FIELD_CHECKSUMS,
    VALUE_CHECKSUMS,
    checksum,
    template_checksums,
)
from .volumes import PROVISIONER_ANNOTATIONS

API_VERSION, KIND = "quorum.kube/v1", "ClusterSnapshot"
OPENING = {"apiVersion": API_VERSION, "kind": KIND, "opening": True}
"""The first line of a snapshot file. It promises the header, which comes last, so a reader notices a missing end."""
PARTIAL = "snapshot.quorum.kube/partial"  # marks an object with which no update can be compared
HEAP_SETTINGS = "snapshot.quorum.kube/heap-settings"  # all that stays of the variables and arguments of a pod
WORKLOAD_ANNOTATIONS = ("scheduling.k8s.io/workload-name", "scheduling.k8s.io/group-template-name")
MOVE_ANNOTATION = "quorum.kube/cordoned-for-move"  # marks a cordon of the playbook rebalance
ACME_ANNOTATION = "quorum.kube/acme"  # "true" on the IngressClasses of the add-on traefik with acme_email
PARENT_GROUP_ANNOTATION = "scheduling.k8s.io/parent-compositepodgroup"
# With these, a Service asks MetalLB for an address or a pool (controller/service.go, 0.16).
ADDRESS_ANNOTATIONS = tuple(
    f"metallb.{domain}/{name}" for domain in ("io", "universe.tf") for name in ("loadBalancerIPs", "address-pool")
)

_KEPT_METADATA = (
    "creationTimestamp",
    "deletionTimestamp",
    "generateName",
    "labels",
    "name",
    "namespace",
    "ownerReferences",
    "uid",
)
_KEPT_CUSTOM_METADATA = ("creationTimestamp", "deletionTimestamp", "finalizers", "labels", "name", "namespace")
_BACKEND_FIELDS = ("group", "kind", "name", "namespace", "port", "weight")
# These kinds have immutable fields that a manifest can omit, or replicas.
_WITH_APPLIED_FIELDS = frozenset(["CSIDriver", "Job", "PersistentVolume", "PersistentVolumeClaim", "Pod"]).union(
    ["Deployment", "PriorityClass", "ResourceClaimTemplate", "ResourceQuota", "Service", "StatefulSet", "StorageClass"]
)
# Those that the gate reads. Any other may contain credentials, such as the `auth-url` of ingress-nginx.
_KEPT_ANNOTATIONS = frozenset(
    [
        "ingressclass.kubernetes.io/is-default-class",
        "kubernetes.io/config.mirror",
        "kubernetes.io/config.source",
        "kubernetes.io/ingress.class",
        "nginx.ingress.kubernetes.io/canary",
        "pv.kubernetes.io/bind-completed",
        ACME_ANNOTATION,
        *ADDRESS_ANNOTATIONS,
        INDEX_FAILURES,
        MOVE_ANNOTATION,
        PARENT_GROUP_ANNOTATION,
        *PROVISIONER_ANNOTATIONS,
        SCHEDULER_RECORD,
        *WORKLOAD_ANNOTATIONS,
        "seccomp.security.alpha.kubernetes.io/pod",
        "storageclass.beta.kubernetes.io/is-default-class",
        "storageclass.kubernetes.io/is-default-class",
        "volume.beta.kubernetes.io/storage-class",
        "volume.kubernetes.io/selected-node",
    ]
)
_KEPT_ANNOTATION_PREFIXES = (
    "container.apparmor.security.beta.kubernetes.io/",
    "container.seccomp.security.alpha.kubernetes.io/",
    "snapshot.quorum.kube/",
)
ALB_CONDITIONS = "alb.ingress.kubernetes.io/conditions."
NGINX_PREFIX = "nginx.ingress.kubernetes.io/"
TRAEFIK_MIDDLEWARES = "traefik.ingress.kubernetes.io/router.middlewares"
TRAEFIK_TLS = "traefik.ingress.kubernetes.io/router.tls"
# The gate needs only the keys.
_REDACTED_ANNOTATION_PREFIXES = (ALB_CONDITIONS, NGINX_PREFIX, TRAEFIK_MIDDLEWARES, TRAEFIK_TLS)
_KEPT_NODE_STATUS = ("allocatable", "capacity", "declaredFeatures", "features", "images", "runtimeHandlers")
_DROPPED_POD_STATUS = frozenset(["hostIP", "hostIPs", "message", "podIP", "podIPs"])
_EXPLAINED_REASONS = ("Deferred", "Evicted", "Infeasible", "Preempting", "TerminationByKubelet", "Unschedulable")
_KEPT_CONTAINER_STATUS = ("allocatedResources", "allocatedResourcesStatus", "name", "ready", "resources")
_TEMPLATE_OWNERS = ("CronJob", "DaemonSet", "Deployment", "Job", "ReplicaSet", "ReplicationController", "StatefulSet")
# What is passed to the drivers of volumes and devices.
_DRIVER_FIELDS = frozenset(["mountOptions", "options", "parameters", "repository", "volumeAttributes"])
_REDACTED_FIELDS = _DRIVER_FIELDS.union(["args", "command", "path", "value"])
_WITH_DRIVER_FIELDS = frozenset(["DeviceClass", "PersistentVolume", "ResourceClaimTemplate", "StorageClass"]).union(
    ["VolumeAttributesClass"]
)


def snapshot_header(
    kinds: Sequence[str],
    version: str,
    time: str = "",
    has_messages: bool = False,
    forbidden: Sequence[str] = (),
    context: str = "",
) -> dict[str, Any]:
    """Return the document that describes a snapshot. `kinds` were listed completely, even if they have no objects.

    `time` is the moment of the snapshot in RFC 3339. Without it, two snapshots of an unchanged cluster are equal.
    `context` is that of the kubeconfig, and names the cluster.
    """
    header: dict[str, Any] = {"apiVersion": API_VERSION, "kind": KIND, "kinds": list(kinds), "release": version}
    if time:
        header["time"] = time
    if context:
        header["context"] = context
    if has_messages:
        header["messages"] = True
    if forbidden:
        header["forbidden"] = list(forbidden)
    return header


def header_kinds(document: Object) -> Iterator[str]:
    """Yield the kinds that a snapshot header lists, or nothing for any other document."""
    if document.get("kind") == KIND:
        yield from (kind for kind in items(document.get("kinds")) if isinstance(kind, str))


def prune_object(document: Object) -> dict[str, Any]:
    """Return the object without commands, environments, probes, mounts, addresses and most annotations."""
    result = _pruned(document)
    if document.get("kind") in ("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"):
        result["webhooks"] = list(map(_webhook, mappings(document.get("webhooks"))))
    if document.get("kind") == "Pod" and int_or_default(field_at(document, "metadata.generation")) > 1:
        result["metadata"]["generation"] = document["metadata"]["generation"]  # such as after an in-place resize
    if document.get("kind") == "Pod" and (node_ports := node_port_record(document)):
        result["metadata"].setdefault("annotations", {})[NODE_PORT_RANGE] = node_ports
    is_applied = "ownerReferences" not in result["metadata"] and document.get("kind") not in ("CSINode", "Node")
    if is_applied and (managers := managers_record(document, result)):
        result["metadata"].setdefault("annotations", {})[MANAGERS] = managers
        if document.get("kind") in (*_TEMPLATE_OWNERS, "Pod") and (applied := last_applied_record(document, result)):
            result["metadata"]["annotations"][LAST_APPLIED_FIELDS] = applied
    return result


def _pruned(document: Object) -> dict[str, Any]:
    result = {**document, "metadata": _metadata(mapping(document.get("metadata")))}
    kind, spec, status = document.get("kind"), mapping(document.get("spec")), mapping(document.get("status"))
    # No manifest updates an object that has an owner. In other Pods and Jobs, every field counts, as it is immutable.
    has_owner = "ownerReferences" in result["metadata"]
    if not has_owner and kind in _WITH_APPLIED_FIELDS and (applied := applied_fields(document)) is not None:
        applied.pop("metadata", None)
        if kind in ("Deployment", "StatefulSet"):
            applied.get("spec", {}).pop("template", None)
        result["metadata"].setdefault("annotations", {})[APPLIED_FIELDS] = json.dumps(applied, sort_keys=True)
    if kind == "Pod":
        result.update(_pod(result["metadata"], spec, status))
    elif kind in _PRUNED_KINDS:
        result.update(_PRUNED_KINDS[kind](spec, status))
    elif kind in _TEMPLATE_OWNERS:
        result.update(spec=_workload_spec(spec), status=_short_conditions(status))
        if kind in ("Job", "ReplicaSet") and has_owner:
            result["spec"].pop("template", None)
        elif kind == "Job":
            result["spec"]["template"] = _redact(spec.get("template"))
        elif kind in ("DaemonSet", "Deployment", "StatefulSet"):
            _add_checksums(result["metadata"].setdefault("annotations", {}), document)
    elif kind in ("APIService", "CustomResourceDefinition"):
        result.update(spec=_without_descriptions(spec), status=_short_conditions(status))
    elif kind in ("ClusterRole", "ClusterRoleBinding", "Role", "RoleBinding"):
        result.pop("subjects" if kind.endswith("Binding") else "rules", None)
    elif kind in _WITH_DRIVER_FIELDS:
        result.update(_redact(_omit(result, frozenset(["metadata"])), _DRIVER_FIELDS))
    return result


def prune_custom_resource(document: Object, fields: Sequence[str], with_messages: bool = False) -> dict[str, Any]:
    """Return the name, the labels, the conditions and some fields of the spec. Any other may contain credentials."""
    spec = _pick(mapping(document.get("spec")), fields)
    if "listeners" in spec:
        spec["listeners"] = [_omit(each, frozenset(["tls"])) for each in mappings(spec["listeners"])]
    if "rules" in spec:  # The matches and filters of a route have the values of headers.
        backends = (mappings(rule.get("backendRefs")) for rule in mappings(spec["rules"]))
        spec["rules"] = [{"backendRefs": [_pick(each, _BACKEND_FIELDS) for each in own]} for own in backends]
    metadata = _pick(_metadata(mapping(document.get("metadata"))), _KEPT_CUSTOM_METADATA)
    metadata["annotations"] = {PARTIAL: "true"}
    result = {**_pick(document, ("apiVersion", "kind")), "metadata": metadata, "spec": spec}
    if status := _custom_status(mapping(document.get("status")), with_messages):
        result["status"] = status
    return result


def _custom_status(status: Object, with_messages: bool) -> dict[str, Any]:
    """In Gateway API, each listener of a Gateway and each parent of a route has its own conditions."""
    names = ("reason", "status", "type", "message") if with_messages else ("reason", "status", "type")
    kept: dict[str, Any] = {"conditions": [_pick(each, names) for each in mappings(status.get("conditions"))]}
    for parts, key in (("listeners", "name"), ("parents", "parentRef")):
        kept[parts] = [
            {**_pick(part, [key]), **_custom_status(_pick(part, ["conditions"]), with_messages)}
            for part in mappings(status.get(parts))
        ]
    return {name: value for name, value in kept.items() if value}


def abnormal_conditions(node_status: Object) -> list[Object]:
    """Return the conditions of a node that report a problem: Ready unless it is true, and any other if it is."""
    abnormal = []
    for condition in mappings(node_status.get("conditions")):
        is_true = condition.get("status") in ("True", True)
        should_be_true = condition.get("type") == "Ready"
        if is_true != should_be_true:
            abnormal.append(condition)
    return abnormal


def is_partial(stored: Object) -> bool:
    """Return whether an object comes from `prune_custom_resource`."""
    return PARTIAL in mapping(field_at(stored, "metadata.annotations"))


def recorded_heap_settings(pod: Object, container: str) -> Object:
    """Return `env` and `args` with the heap settings that a snapshot has kept of a container, or nothing."""
    try:
        recorded = json.loads(text(mapping(field_at(pod, "metadata.annotations")).get(HEAP_SETTINGS)))
    except (ValueError, RecursionError):
        return {}
    return _pick(mapping(mapping(recorded).get(container)), ("args", "env"))


def _add_checksums(annotations: dict[str, Any], workload: Object) -> None:
    if annotations.keys().isdisjoint([FIELD_CHECKSUMS, VALUE_CHECKSUMS]):  # Otherwise it is pruned already.
        annotations[FIELD_CHECKSUMS] = template_checksums(workload)


def redacted(value: str) -> str:
    """Return what a snapshot has in place of a string that may be secret.

    One byte of a checksum reveals 255 of 256 changes. A full hash would let a reader verify a guessed password.
    """
    return f"(redacted {checksum(value)[-2:]})"


def redacted_strings(value: Any) -> Any:
    """Return what a snapshot has in place of any JSON value whose strings may be secret."""
    return _redact(value, is_secret=True)


def _redact(value: Any, names: frozenset[str] = _REDACTED_FIELDS, is_secret: bool = False) -> Any:
    """Redact the strings in the fields with these names, and the annotations of embedded objects, at any depth."""
    if isinstance(value, dict):
        fields = {name: _redact(field, names, is_secret or name in names) for name, field in value.items()}
        if is_secret:
            return fields
        if annotations := value.get("annotations"):
            kept = _pick(mapping(annotations), list(filter(is_kept_annotation, mapping(annotations))))
            fields["annotations"] = {**redacted_strings(mapping(annotations)), **kept}
        return {**fields, **_pick(value, ["tolerations"])}
    if isinstance(value, list):
        return [_redact(item, names, is_secret) for item in value]
    return redacted(value) if is_secret and text(value) else value


def _webhook(webhook: Object) -> dict[str, Any]:
    """A URL may contain a token, and a CA bundle is large. Their checksums still show a conflict."""
    client = mapping(webhook.get("clientConfig"))
    checksums = {name: redacted(text(value)) for name, value in _pick(client, ("caBundle", "url")).items()}
    return {**webhook, "clientConfig": {**client, **checksums}}


def _workload_spec(spec: Object) -> dict[str, Any]:
    kept = {**spec, **_redact(_pick(spec, ["volumeClaimTemplates"]), _DRIVER_FIELDS)}
    for name, prune in (("template", _pod_spec), ("jobTemplate", _workload_spec)):
        if template := mapping(spec.get(name)):
            metadata = _metadata(mapping(template.get("metadata")))
            kept[name] = {"metadata": metadata, "spec": prune(mapping(template.get("spec")))}
    return kept


def _without_descriptions(value: Any) -> Any:
    """Drop the descriptions of a schema, which are most of its size. Defaults and enums are data, and stay."""
    if isinstance(value, list):
        return [_without_descriptions(item) for item in value]
    if not isinstance(value, dict):
        return value
    return {
        name: field if name in ("default", "enum") else _without_descriptions(field)
        for name, field in value.items()
        if name != "description" or not isinstance(field, str)
    }


def _short_conditions(status: Object) -> dict[str, Any]:
    conditions = [_pick(each, ("reason", "status", "type")) for each in mappings(status.get("conditions"))]
    return {**status, "conditions": conditions}


def _metadata(metadata: Object) -> dict[str, Any]:
    kept = _pick(metadata, _KEPT_METADATA)
    if "deletionTimestamp" in kept:
        kept.update(_pick(metadata, ["finalizers"]))
    annotations = {
        name: value if is_kept_annotation(name) else redacted_strings(value)
        for name, value in mapping(metadata.get("annotations")).items()
        if is_kept_annotation(name) or text(name).startswith(_REDACTED_ANNOTATION_PREFIXES)
    }
    return {**kept, "annotations": annotations} if annotations else kept


def is_kept_annotation(annotation: str) -> bool:
    """Return whether a snapshot has the annotations with this key."""
    return annotation in _KEPT_ANNOTATIONS or text(annotation).startswith(_KEPT_ANNOTATION_PREFIXES)


def _pod(metadata: Object, spec: Object, status: Object) -> dict[str, Any]:
    """A running pod keeps its emptyDir volumes, whose data forbids a move, and records its mounts and heap settings."""
    containers = (container for name in CONTAINERS for container in mappings(spec.get(name)))
    records = volume_record({"metadata": metadata, "spec": spec})
    if heaps := {text(entry.get("name")): found for entry in containers if (found := heap_settings(entry))}:
        records[HEAP_SETTINGS] = json.dumps(heaps)
    if records:
        metadata = {**metadata, "annotations": {**records, **metadata.get("annotations", {})}}
    kept = _pod_spec(spec, DROPPED_VOLUME_SOURCES - {"emptyDir"}) if "ownerReferences" in metadata else _redact(spec)
    return {"metadata": metadata, "spec": kept, "status": _pod_status(status)}


def _pod_spec(spec: Object, dropped_sources: frozenset[str] = DROPPED_VOLUME_SOURCES) -> dict[str, Any]:
    kept = dict(spec)
    for name in CONTAINERS:
        if spec.get(name):
            kept[name] = [_omit(each, DROPPED_CONTAINER_FIELDS) for each in mappings(spec[name])]
    if spec.get("volumes"):
        volumes = (each for each in mappings(spec["volumes"]) if dropped_sources.isdisjoint(each))
        kept["volumes"] = [_redact(each, _DRIVER_FIELDS) for each in volumes]
    return kept


def _pod_status(status: Object) -> dict[str, Any]:
    """Keep the messages of evictions, resizes and the scheduler. Those of containers may contain secrets."""
    kept = _short_conditions(_omit(status, _DROPPED_POD_STATUS))
    if status.get("reason") in _EXPLAINED_REASONS or text(status.get("reason")).startswith("OutOf"):
        kept.update(_pick(status, ["message"]))
    for short, condition in zip(kept["conditions"], mappings(status.get("conditions"))):
        if condition.get("reason") in _EXPLAINED_REASONS:
            short.update(_pick(condition, ("lastTransitionTime", "message")))
    for name in ("initContainerStatuses", "containerStatuses", "ephemeralContainerStatuses"):
        if name in kept:
            kept[name] = list(map(_container_status, mappings(kept[name])))
    return kept


def _container_status(status: Object) -> dict[str, Any]:
    kept = _pick(status, _KEPT_CONTAINER_STATUS)
    if reason := field_at(status, "state.waiting.reason"):
        kept["state"] = {"waiting": {"reason": reason}}
    for name in ("state", "lastState"):
        if ended := _pick(mapping(field_at(status, f"{name}.terminated")), ("exitCode", "finishedAt", "reason")):
            kept[name] = {"terminated": ended}
            kept.update(_pick(status, ["restartCount"]))
    return kept


def _pick(fields: Object, names: Sequence[str]) -> dict[str, Any]:
    return {name: fields[name] for name in names if fields.get(name) is not None}


def _omit(fields: Object, names: frozenset[str]) -> dict[str, Any]:
    return {name: value for name, value in fields.items() if name not in names}


def _node(_spec: Object, status: Object) -> dict[str, Any]:
    kept = _pick(status, _KEPT_NODE_STATUS)
    if conditions := abnormal_conditions(status):
        kept.update(_short_conditions({"conditions": conditions}))
    return {"status": kept}


def _node_pool(spec: Object, status: Object) -> dict[str, Any]:
    template = mapping(spec.get("template"))
    kept = {**template, "metadata": _metadata(mapping(template.get("metadata")))}
    return {"spec": {**spec, "template": kept}, "status": _short_conditions(_pick(status, ("conditions", "resources")))}


def _resource_claim(spec: Object, status: Object) -> dict[str, Any]:
    """Keep the allocated devices, but not their configuration and the data that drivers report."""
    kept = _pick(status, ["reservedFor"])
    if allocation := mapping(status.get("allocation")):
        results = _pick(mapping(allocation.get("devices")), ["results"])
        kept["allocation"] = {**_pick(allocation, ["nodeSelector"]), "devices": results}
    return {"spec": _redact(spec, _DRIVER_FIELDS), "status": kept}


def _volume_attachment(spec: Object, status: Object) -> dict[str, Any]:
    return {"spec": _redact(spec, _DRIVER_FIELDS), "status": _pick(status, ["attached"])}


_PRUNED_KINDS: dict[object, Callable[[Object, Object], dict[str, Any]]] = {
    "MutatingAdmissionPolicy": lambda spec, _status: {"spec": _pick(spec, ("matchConditions", "matchConstraints"))},
    "Node": _node,
    "NodePool": _node_pool,
    "ResourceClaim": _resource_claim,
    "VolumeAttachment": _volume_attachment,
}


def server_version(response: Object) -> str:
    """Return the version in a response of `/version`, without the leading `v`."""
    return text(response.get("gitVersion")).lstrip("v")
