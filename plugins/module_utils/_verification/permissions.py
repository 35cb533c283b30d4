# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The permissions that a cluster needs, and those that it must not grant. A review stores no object."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

Object = Mapping[str, Any]

_ACCOUNT = "system:serviceaccount:kube-system:"
_WATCHES = ("watch services", "watch endpointslices.discovery.k8s.io")
_CSR = "certificatesigningrequests.certificates.k8s.io"
# One request without which each cannot do its job (plugin/pkg/auth/authorizer/rbac/bootstrappolicy, 1.34).
_CONTROLLERS = {
    "attachdetach-controller": "create volumeattachments.storage.k8s.io",
    "certificate-controller": f"update {_CSR}/status",
    "clusterrole-aggregation-controller": "update clusterroles.rbac.authorization.k8s.io",
    "cronjob-controller": "create jobs.batch",
    "daemon-set-controller": "create pods",
    "deployment-controller": "create replicasets.apps",
    "disruption-controller": "update poddisruptionbudgets.policy/status",
    "endpoint-controller": "update endpoints",
    "endpointslice-controller": "update endpointslices.discovery.k8s.io",
    "endpointslicemirroring-controller": "update endpointslices.discovery.k8s.io",
    "ephemeral-volume-controller": "create persistentvolumeclaims",
    "generic-garbage-collector": "delete pods",
    "horizontal-pod-autoscaler": "update deployments.apps/scale",
    "job-controller": "create pods",
    "namespace-controller": "update namespaces/finalize",
    "node-controller": "update nodes/status",
    "persistent-volume-binder": "update persistentvolumes",
    "pod-garbage-collector": "delete pods",
    "pv-protection-controller": "update persistentvolumes",
    "pvc-protection-controller": "update persistentvolumeclaims",
    "replicaset-controller": "create pods",
    "replication-controller": "create pods",
    "resourcequota-controller": "update resourcequotas/status",
    "root-ca-cert-publisher": "create configmaps",
    "service-account-controller": "create serviceaccounts",
    "statefulset-controller": "create pods",
    "ttl-after-finished-controller": "delete jobs.batch",
}
_USERS = {
    "system:kube-controller-manager": ("create serviceaccounts/token",),
    "system:kube-scheduler": ("create pods/binding", "update persistentvolumes"),
    f"{_ACCOUNT}bootstrap-signer": ("update configmaps kube-public/cluster-info",),
    **{_ACCOUNT + name: (request,) for name, request in _CONTROLLERS.items()},
}
# kubeadm grants these (cmd/kubeadm/app/phases/bootstraptoken, 1.34).
_GROUPS = {
    "system:nodes": (f"create {_CSR}/selfnodeclient",),
    "system:bootstrappers:kubeadm:default-node-token": (f"create {_CSR}", f"create {_CSR}/nodeclient"),
}
_ANONYMOUS = {"user": "system:anonymous", "groups": ["system:unauthenticated"]}
_ANY_POD = {"groups": ["system:serviceaccounts", "system:authenticated"]}
# These depend on the API server's modes of authorization. The mode Node lets any kubelet read the Node of its name.
_ESSENTIALS: tuple[tuple[Object, Iterable[str]], ...] = (
    (_ANONYMOUS, ("list secrets",)),
    ({"user": "system:node:NAME", "groups": ["system:nodes"]}, ("get nodes /NAME",)),
    ({"user": "system:kube-scheduler"}, ("watch pods",)),
)


def essential_reviews() -> Object:
    """Return those of `access_reviews` that no working cluster fails."""
    return _reviews(_ESSENTIALS)


def access_reviews(objects: Iterable[Object]) -> Object:
    """Return a List of SubjectAccessReviews for the permissions whose loss or grant leaves all pods and nodes ready."""
    accounts = {
        item["spec"].get("serviceAccountName", "default")
        for item in objects
        if item["kind"] == "Pod" and item["metadata"].get("labels", {}).get("k8s-app") in ("kube-dns", "kube-proxy")
    }
    subjects: list[tuple[Object, Iterable[str]]] = [({"user": _ACCOUNT + name}, _WATCHES) for name in sorted(accounts)]
    subjects += [({"groups": [name]}, requests) for name, requests in _GROUPS.items()]
    subjects += [({"user": name}, requests) for name, requests in _USERS.items()]
    subjects += [*_ESSENTIALS, (_ANONYMOUS, ("create pods",)), (_ANY_POD, ("list secrets", "create pods"))]
    return _reviews(subjects)


def _reviews(subjects: Iterable[tuple[Object, Iterable[str]]]) -> Object:
    specs = [{**subject, "resourceAttributes": _attributes(text)} for subject, texts in subjects for text in texts]
    items = [{"apiVersion": "authorization.k8s.io/v1", "kind": "SubjectAccessReview", "spec": spec} for spec in specs]
    return {"apiVersion": "v1", "kind": "List", "items": items}


def _attributes(request: str) -> Object:
    """Parse `VERB RESOURCE[.GROUP][/SUBRESOURCE] [NAMESPACE/NAME]`."""
    verb, target, *place = request.split()
    kind, _slash, subresource = target.partition("/")
    resource, _dot, group = kind.partition(".")
    namespace, _slash, name = "".join(place).partition("/")
    scope = {"namespace": namespace, "name": name}
    return {"verb": verb, "group": group, "resource": resource, "subresource": subresource, **scope}


def denied(reviews: Object, allowed: Iterable[str]) -> Iterator[str]:
    """Describe what each component may not do. `allowed` has "true" or "false" for each review."""
    specs = (review["spec"] for review, result in zip(reviews["items"], allowed) if result == "false")
    return _describe((spec for spec in specs if not _is_stranger(spec)), "may not", "or")


def granted(reviews: Object, allowed: Iterable[str]) -> Iterator[str]:
    """Describe what everybody, or every pod, may do in all namespaces."""
    specs = (review["spec"] for review, result in zip(reviews["items"], allowed) if result == "true")
    return _describe(filter(_is_stranger, specs), "may", "and")


def _is_stranger(spec: Object) -> bool:
    return any(spec.get("groups") == subject["groups"] for subject in (_ANONYMOUS, _ANY_POD))


def _describe(specs: Iterable[Object], modal: str, conjunction: str) -> Iterator[str]:
    resources: dict[str, list[str]] = {}
    for spec in specs:
        request = spec["resourceAttributes"]
        name = "/".join(filter(None, (request["resource"], request["subresource"])))
        resources.setdefault(f"{spec.get('user') or spec['groups'][0]} {modal} {request['verb']}", []).append(name)
    return (f"{subject} {f' {conjunction} '.join(names)}" for subject, names in resources.items())
