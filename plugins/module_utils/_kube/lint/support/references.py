# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The references by name that have no rule of their own, in built-in kinds and in those of `operators.py`."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import NamedTuple, Optional

from ...api.objects import fields_at, mapping, string_map, text
from ...api.operators import CERT_MANAGER, CUSTOM_KINDS, GATEWAY_API, ROUTES, Link
from ...api.scopes import CLUSTER_SCOPED
from ...api.workloads import WORKLOADS, api_group
from ..framework.context import CheckContext
from ..framework.objects import InputObject, Object

RBAC, NETWORKING, ADMISSION = "rbac.authorization.k8s.io", "networking.k8s.io", "admissionregistration.k8s.io"

FLOW_CONTROL = "flowcontrol.apiserver.k8s.io"
_BINDING = (Link("roleRef", "Role", "the binding grants nothing"), Link("subjects[]", "", "no pod gets these rights"))
_NO_PULL = "private images cannot be pulled"
_BUILT_IN_LINKS: Mapping[tuple[str, str], tuple[Link, ...]] = {
    **{
        (each.groups[0], kind): (Link(".".join([*each.path, "spec.imagePullSecrets[]"]), "Secret", _NO_PULL),)
        for kind, each in WORKLOADS.items()
    },
    ("", "PersistentVolumeClaim"): (Link("spec.dataSource", "", "a new claim stays Pending"),),
    ("", "ServiceAccount"): (Link("imagePullSecrets[]", "Secret", _NO_PULL),),
    ("autoscaling", "HorizontalPodAutoscaler"): (
        Link("spec.metrics[].object.describedObject", "", "the metric is probably unavailable"),
    ),
    (ADMISSION, "MutatingAdmissionPolicyBinding"): (
        Link("spec.policyName", "MutatingAdmissionPolicy", "the binding has no effect"),
    ),
    (ADMISSION, "ValidatingAdmissionPolicyBinding"): (
        Link("spec.policyName", "ValidatingAdmissionPolicy", "the binding has no effect"),
    ),
    (FLOW_CONTROL, "FlowSchema"): (
        Link("spec.priorityLevelConfiguration", "PriorityLevelConfiguration", "the API server ignores the FlowSchema"),
        Link("spec.rules[].subjects[].serviceAccount", "ServiceAccount", "the rule matches none of its requests"),
    ),
    (NETWORKING, "Ingress"): (
        Link("spec.ingressClassName", "IngressClass", "most controllers ignore the Ingress"),
        Link("spec.tls[].secretName", "Secret", "clients get the controller's default certificate, or none"),
    ),
    (RBAC, "ClusterRoleBinding"): _BINDING,
    (RBAC, "RoleBinding"): _BINDING,
}
# The API group of each kind that a reference can name.
_GROUPS = {
    **dict.fromkeys(["ConfigMap", "PersistentVolumeClaim", "Secret", "Service", "ServiceAccount"], ""),
    **dict.fromkeys(["DaemonSet", "Deployment", "ReplicaSet", "StatefulSet"], "apps"),
    **dict.fromkeys(["CronJob", "Job"], "batch"),
    **dict.fromkeys(["MutatingAdmissionPolicy", "ValidatingAdmissionPolicy"], ADMISSION),
    **dict.fromkeys(["Ingress", "IngressClass"], NETWORKING),
    **dict.fromkeys(["ClusterRole", "Role"], RBAC),
    "PriorityClass": "scheduling.k8s.io",
    "PriorityLevelConfiguration": FLOW_CONTROL,
    "StorageClass": "storage.k8s.io",
    **{kind: group for (group, kind), each in CUSTOM_KINDS.items() if each.saved is not None},
}
_BACKENDS = tuple(f"spec.rules[].{path}" for path in ("backendRefs[]", "filters[].requestMirror.backendRef"))
_ISSUERS = {f"{CERT_MANAGER}/cluster-issuer": "ClusterIssuer", f"{CERT_MANAGER}/issuer": "Issuer"}


class Target(NamedTuple):
    """The object that a field refers to. `namespace` is empty for a cluster-scoped kind."""

    group: str
    kind: str
    namespace: str
    name: str


class Reference(NamedTuple):
    """A reference of an object of the manifests. `value` is empty if the field is only a name."""

    field: str
    link: Link
    target: Target
    value: Object


def references(obj: InputObject) -> Iterator[Reference]:
    """Yield the references of an object to kinds that the gate knows."""
    custom = CUSTOM_KINDS.get((obj.group, obj.kind))
    for link in custom.links if custom else _BUILT_IN_LINKS.get((obj.group, obj.kind), ()):
        yield from _follow(obj, link)
    annotations = string_map(obj.metadata.get("annotations")) if obj.kind in ("Gateway", "Ingress") else {}
    for key, kind in _ISSUERS.items():
        if key in annotations and annotations.get(f"{CERT_MANAGER}/issuer-group", CERT_MANAGER) == CERT_MANAGER:
            named = {"name": annotations[key], "kind": annotations.get(f"{CERT_MANAGER}/issuer-kind")}
            if target := _target(obj, named, kind):
                field = f"metadata.annotations[{key}]"
                yield Reference(field, Link(field, kind, "no certificate is issued"), target, {})


def route_backends(context: CheckContext) -> Iterator[tuple[InputObject, Reference]]:
    """Yield each route of Gateway API with each of its references to a Service."""
    for route in (obj for kind in ROUTES for obj in context.of_kind(kind, GATEWAY_API)):
        for path in _BACKENDS:
            yield from ((route, each) for each in _follow(route, Link(path, "Service", "requests fail")))


def is_cluster_scoped(kind: str) -> bool:
    """Return whether a kind that a reference can name has no namespace."""
    custom = CUSTOM_KINDS.get((_GROUPS[kind], kind))
    return custom.is_cluster_scoped if custom else kind in CLUSTER_SCOPED


def other_scope(target: Target, namespace: str) -> Optional[Target]:
    """Return the ClusterIssuer for an Issuer and so on, and the reverse in `namespace`."""
    kind = target.kind.removeprefix("Cluster") if target.kind.startswith("Cluster") else f"Cluster{target.kind}"
    if kind not in _GROUPS or not (namespace or target.namespace):
        return None
    return target._replace(kind=kind, namespace="" if target.namespace else namespace)


def _follow(obj: InputObject, link: Link) -> Iterator[Reference]:
    for field, value in fields_at(obj.value, "", link.path):
        if target := _target(obj, value if isinstance(value, dict) else {"name": value}, link.kind):
            yield Reference(field, link, target, mapping(value))


def _target(obj: InputObject, value: Object, default_kind: str) -> Optional[Target]:
    kind, name = text(value.get("kind")) or default_kind, text(value.get("name") or value.get("templateName"))
    kind = f"Cluster{kind}" if value.get("clusterScope") is True else kind
    group = text(value.get("group") or value.get("apiGroup")) or api_group(value)
    if name in ("", "*") or kind not in _GROUPS or group not in ("", "core", _GROUPS[kind]):
        return None
    if is_cluster_scoped(kind):
        return Target(_GROUPS[kind], kind, "", name)
    namespace = text(value.get("namespace")) or obj.namespace
    return Target(_GROUPS[kind], kind, namespace, name) if namespace else None
