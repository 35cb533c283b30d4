# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The requests that a release causes, with the objects as validating admission sees them."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, Optional, Union

from ...api.applied_fields import applied_fields
from ...api.names import resource_of
from ...api.objects import NAMESPACE_NAME, Object, field_at, fields_at, mapping, mappings, text
from ...api.template_checksums import DROPPED_CONTAINER_FIELDS
from ...api.workloads import WORKLOADS
from ...resources.resource_lists import all_containers
from ...scheduling.results.replicas import with_daemon_tolerations
from ...validation.admission.defaults import KINDS, SET_BY_SERVER, as_decoded
from ...validation.admission.matching import Request, labels_of
from ...validation.objects.served_apis import is_built_in
from ...validation.objects.strategies import strategy_of
from ...validation.pod.probes import HANDLERS
from ..framework.context import CheckContext
from ..framework.objects import InputObject, Workload
from .applying import is_left_alone

_TOKEN_PATH = "/var/run/secrets/kubernetes.io/serviceaccount"  # noqa: S105
_TOKEN_VOLUME = "kube-api-access-xxxxx"  # noqa: S105
_GENERATED = "object.metadata.generateName object.metadata.name ownerReferences request.name"
_DEFAULT_CLASSES = {"Ingress": "ingressClassName", "PersistentVolumeClaim": "storageClassName"}


def requests_of(context: CheckContext) -> Iterator[tuple[Union[InputObject, Workload], Request]]:
    """Yield a request for each well-formed object, and one for each pod template of a controller or an operator."""
    pods = {each.owner.identity: each for each in context.workloads if each.owner.is_built_in}
    templates: dict[InputObject, list[Workload]] = {}
    for each in context.workloads:
        if not (each.owner.is_built_in and each.kind in ("Pod", "PodTemplate")):
            templates.setdefault(each.owner, []).append(each)
    for obj in context.by_identity.values():
        workload, stored = pods.get(obj.identity), context.stored(obj)
        if is_left_alone(context, obj) or (decoded := _decoded(context, obj, workload)) is None:
            continue
        value, unknown = decoded
        crd = context.catalog.crd_of(obj.value)
        is_new = context.is_complete(obj.kind) and (obj.namespace, obj.name) not in context.existing(obj.kind)
        request = Request(
            _applied(value, obj, stored),
            text(field_at(crd, "spec.names.plural")) or resource_of(obj.kind),
            obj.namespace,
            stored,
            context.snapshot is not None and stored is None and not is_new,
            _namespace(context, obj.namespace),
            frozenset(f"{SET_BY_SERVER} {unknown}".split()),
        )
        yield obj, request
        for template in templates.get(obj, ()):
            metadata = {
                **template.ref.metadata,
                "labels": template.labels,
                "name": obj.name,
                "namespace": obj.namespace,
            }
            unknown_names = frozenset(f"{SET_BY_SERVER} {KINDS['Pod']} {_GENERATED}".split())
            if context.is_pruned:
                unknown_names |= {*DROPPED_CONTAINER_FIELDS, "annotations", "volumes"}
            pod = _pod(context, template, metadata)
            yield template, Request(pod, "pods", obj.namespace, None, False, request.namespace_object, unknown_names)


def _decoded(context: CheckContext, obj: InputObject, workload: Optional[Workload]) -> Optional[tuple[Object, str]]:
    """Return the object with its defaults, and the fields whose defaults are unknown."""
    if custom := context.catalog.check(obj.value):
        return None if custom.errors else (custom.resource or obj.value, KINDS[obj.kind] if obj.is_built_in else "")
    strategy = strategy_of(obj.value)
    if not (strategy or workload) or not is_built_in(text(obj.value.get("apiVersion")), obj.kind, context.gates):
        return None if obj.kind in WORKLOADS and obj.is_built_in else (obj.value, "spec")
    schema = strategy.schema if strategy else obj.kind
    if not context.has_valid_types(obj.value, schema):
        return None
    unknown = KINDS.get(obj.kind, " ".join({"spec", *map(str, obj.value)} - {"apiVersion", "kind", "metadata"}))
    if obj.kind in _DEFAULT_CLASSES and obj.spec.get(_DEFAULT_CLASSES[obj.kind]) is None:
        unknown += f" {_DEFAULT_CLASSES[obj.kind]}"
    is_pod = workload and obj.kind == "Pod"
    return _pod(context, workload, obj.metadata) if workload and is_pod else as_decoded(obj.value, schema), unknown


def _applied(value: Object, obj: InputObject, stored: Optional[Object]) -> Object:
    """An update keeps the replicas, labels and annotations that others have set."""
    metadata: dict[str, Any] = {**mapping(value.get("metadata")), "namespace": obj.namespace}
    previous = (applied_fields(stored or {}) or {}).get("metadata", {})
    for name in ("annotations", "labels"):
        kept = mapping(field_at(stored, f"metadata.{name}")).items()
        others = {
            key: each for key, each in kept if key not in previous.get(name, ()) and "quorum.kube/" not in str(key)
        }
        metadata[name] = {**others, **mapping(metadata.get(name))}
    result = {**value, "metadata": {name: each for name, each in metadata.items() if each}}
    if obj.kind in WORKLOADS and obj.spec.get("replicas") is None and (replicas := field_at(stored, "spec.replicas")):
        result["spec"] = {**mapping(value.get("spec")), "replicas": replicas}
    return result


def _namespace(context: CheckContext, name: str) -> Optional[Object]:
    versions = [
        each for each in (context.existing("Namespace"), context.after_apply("Namespace")) if ("", name) in each
    ]
    if not name or not versions:
        return None
    labels = {key: value for each in versions for key, value in labels_of(each["", name]).items()}
    value = versions[-1]["", name]
    return {**value, "metadata": {**mapping(value.get("metadata")), "labels": {**labels, NAMESPACE_NAME: name}}}


def _pod(context: CheckContext, workload: Workload, metadata: Object) -> Object:
    """Add what the controller and the built-in admission plugins add (plugin/pkg/admission/serviceaccount)."""
    spec = dict(context.admitted_spec(workload))
    if workload.kind == "DaemonSet":
        spec = dict(with_daemon_tolerations(spec))
    claims = (
        text(field_at(each, "metadata.name")) for each in mappings(workload.owner.spec.get("volumeClaimTemplates"))
    )
    volumes = [{"name": name, "persistentVolumeClaim": {"claimName": f"{name}-{workload.name}-0"}} for name in claims]
    spec["volumes"] = [*volumes, *mappings(spec.get("volumes"))]
    spec["serviceAccountName"] = name = spec.get("serviceAccountName") or spec.get("serviceAccount") or "default"
    account = context.after_apply("ServiceAccount").get((workload.namespace, name), {})
    spec["imagePullSecrets"] = spec.get("imagePullSecrets") or list(mappings(account.get("imagePullSecrets")))
    if spec.get("automountServiceAccountToken", account.get("automountServiceAccountToken")) is not False:
        token = {"serviceAccountToken": {"expirationSeconds": 3607, "path": "token"}}
        spec["volumes"].append({"name": _TOKEN_VOLUME, "projected": {"sources": [token]}})
        mount = {"mountPath": _TOKEN_PATH, "name": _TOKEN_VOLUME, "readOnly": True}
        for key in ("containers", "initContainers"):
            spec[key] = [
                {**each, "volumeMounts": [*mappings(each.get("volumeMounts")), mount]}
                for each in mappings(spec.get(key))
            ]
    pod: Object = as_decoded({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}, "Pod")
    if context.gates.enabled("H2CContainerProbe"):  # SetDefaults_Pod
        for container in all_containers(pod["spec"]):
            for _path, action in fields_at(container, "", *(f"{handler}.httpGet" for handler in HANDLERS)):
                action.setdefault("protocol", "HTTP1")
    return pod
