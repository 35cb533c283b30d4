# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""List the objects of a cluster page by page."""

from __future__ import annotations

import json
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from contextlib import suppress
from functools import partial
from typing import Any, NamedTuple
from urllib.parse import quote

from .._base.api_json import parse_response
from .._base.errors import InputError, Problem
from .._kube.api.interning import Interner
from .._kube.api.names import resource_of
from .._kube.api.node_groups import API_VERSION, NODE_GROUP, STATUS_NAME, STATUS_NAMESPACE, node_groups
from .._kube.api.objects import field_at, mapping, mappings, text
from .._kube.api.operators import CUSTOM_KINDS, GATEWAY_API
from .._kube.api.scopes import CLUSTER_SCOPED
from .._kube.api.snapshot_fields import prune_custom_resource, prune_object, server_version
from .._kube.api.snapshot_messages import prune_with_messages

KINDS = (
    ("v1", "Node"),
    ("v1", "Pod"),
    ("v1", "Namespace"),
    ("v1", "PersistentVolume"),
    ("v1", "PersistentVolumeClaim"),
    ("v1", "Service"),
    ("v1", "LimitRange"),
    ("v1", "ResourceQuota"),
    ("v1", "ServiceAccount"),
    ("v1", "ReplicationController"),
    ("apps/v1", "DaemonSet"),
    ("apps/v1", "Deployment"),
    ("apps/v1", "ReplicaSet"),
    ("apps/v1", "StatefulSet"),
    ("batch/v1", "CronJob"),
    ("batch/v1", "Job"),
    ("admissionregistration.k8s.io/v1", "MutatingAdmissionPolicy"),
    ("admissionregistration.k8s.io/v1", "MutatingAdmissionPolicyBinding"),
    ("admissionregistration.k8s.io/v1", "MutatingWebhookConfiguration"),
    ("admissionregistration.k8s.io/v1", "ValidatingAdmissionPolicy"),
    ("admissionregistration.k8s.io/v1", "ValidatingAdmissionPolicyBinding"),
    ("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration"),
    ("apiextensions.k8s.io/v1", "CustomResourceDefinition"),
    ("apiregistration.k8s.io/v1", "APIService"),
    ("networking.k8s.io/v1", "Ingress"),
    ("networking.k8s.io/v1", "IngressClass"),
    ("networking.k8s.io/v1", "NetworkPolicy"),
    ("networking.k8s.io/v1", "ServiceCIDR"),
    ("rbac.authorization.k8s.io/v1", "ClusterRole"),
    ("rbac.authorization.k8s.io/v1", "ClusterRoleBinding"),
    ("rbac.authorization.k8s.io/v1", "Role"),
    ("rbac.authorization.k8s.io/v1", "RoleBinding"),
    ("autoscaling/v2", "HorizontalPodAutoscaler"),
    ("policy/v1", "PodDisruptionBudget"),
    ("scheduling.k8s.io/v1", "PriorityClass"),
    ("node.k8s.io/v1", "RuntimeClass"),
    ("storage.k8s.io/v1", "StorageClass"),
    ("storage.k8s.io/v1", "CSINode"),
    ("storage.k8s.io/v1", "CSIDriver"),
    ("storage.k8s.io/v1", "CSIStorageCapacity"),
    ("storage.k8s.io/v1", "VolumeAttachment"),
    ("storage.k8s.io/v1", "VolumeAttributesClass"),
    ("resource.k8s.io/v1", "DeviceClass"),
    ("resource.k8s.io/v1", "ResourceClaim"),
    ("resource.k8s.io/v1", "ResourceClaimTemplate"),
    ("resource.k8s.io/v1", "ResourceSlice"),
)
"""The kinds in a cluster snapshot: those that validation, scheduling and the lint rules read."""
AUTOSCALER_KINDS = (("karpenter.sh/v1", "NodePool"),)
NAMESPACE_KINDS = (
    *(each for each in KINDS if each[1] not in CLUSTER_SCOPED and not each[0].startswith(("resource.", "storage."))),
    ("networking.k8s.io/v1", "IngressClass"),
    *((f"{GATEWAY_API}/v1", kind) for kind in ("Gateway", "HTTPRoute")),
)
"""What `why` tries to list for a user of one namespace, who cannot read the CRDs or simulate the scheduler."""

PAGE_SIZE = 500
WRONG_FIELD = "failed to create typed "
"""The start of the message for an apply with an unknown or mistyped field. Its status is 500."""
_FORBIDDEN, _NOT_FOUND, _GONE = 403, 404, 410

Page = list[dict[str, Any]]
Unread = dict[str, str]
"""For each kind that could not be read, the warning."""


class LiveObjects(NamedTuple):
    """A List object for each readable kind, a warning for each other kind, and the API server's version."""

    lists: list[dict[str, Any]]
    warnings: list[str]
    version: str = ""
    forbidden: Mapping[str, str] = {}  # the kinds that the user may not list, with their warnings


class StatusError(Exception):
    """A response other than a success. `message` and `details` come from its Status object, if it has one."""

    def __init__(self, status: int, reason: str, headers: Any = None, body: bytes = b"") -> None:
        fields: Mapping[str, Any] = {}
        with suppress(ValueError):
            fields = mapping(parse_response(body))
        self.status, self.reason, self.headers, self.body = status, reason, headers, body
        self.message, self.details = text(fields.get("message")), mapping(fields.get("details"))
        seconds = (headers or {}).get("Retry-After", "")
        self.retry_after = int(seconds) if seconds.isdecimal() else None
        super().__init__(f"{status} {reason}" + (f": {self.message}" if self.message else ""))


class OutageError(InputError):
    """The API server was not ready for as long as a request could wait. That is no answer about any object."""


class ListForbiddenError(InputError):
    """The user may not list all nodes or all pods."""


class _Source(NamedTuple):
    version: str
    kind: str
    resource: str
    prune: Callable[[Mapping[str, Any]], dict[str, Any]]


class ApiReader(NamedTuple):
    """`get(path, query)` returns decoded JSON, or raises StatusError or InputError."""

    get: Callable[[str, Mapping[str, Any]], Any]

    def live_objects(self) -> LiveObjects:
        """Return the cluster's objects of all `KINDS`, or raise InputError."""
        unread: Unread = {}
        lists = as_lists(self.snapshot_pages(unread))
        return LiveObjects(lists, list(unread.values()), self.version(), forbidden_kinds(unread))

    def version(self) -> str:
        """Return the version of the API server, or raise InputError."""
        try:
            return server_version(self.get("/version", {}))
        except StatusError as error:
            raise cluster_error(f"cannot get the version: {error}") from None

    def lists_of(self, kinds: Collection[str]) -> list[dict[str, Any]]:
        """Return a List object of pruned items for each of these kinds. Raise StatusError if one cannot be listed."""
        lists = []
        for version, kind in (each for each in KINDS if each[1] in kinds):
            items = (item for page in self.pages(api_path(version, resource_of(kind)), {}) for item in page)
            lists.append({"kind": f"{kind}List", "items": [prune_object({"kind": kind, **item}) for item in items]})
        return lists

    def snapshot_pages(self, unread: Unread, with_messages: bool = False) -> Iterator[tuple[str, str, Page]]:
        """Yield the API version, the kind and the pruned objects of each page of all `KINDS`.

        The custom resources that the lint rules read follow, if the cluster has their CRDs.
        Skip a kind that is not served. Skip a forbidden kind with a warning, but raise InputError for nodes and pods.
        A custom kind is also skipped if it fails, as it does while its conversion webhook is down.
        """
        sources = [_source(version, kind, with_messages) for version, kind in (*KINDS, *AUTOSCALER_KINDS)]
        for source in sources:  # The list grows when the CRDs are read.
            for page in self._pages_of(source, unread):
                sources += _custom_sources(page, with_messages) if source.kind == "CustomResourceDefinition" else ()
                yield source.version, source.kind, page
        if groups := self._node_groups(unread):
            yield API_VERSION, NODE_GROUP, groups

    def namespace_pages(self, namespace: str, unread: Unread) -> Iterator[tuple[str, str, Page]]:
        """Like `snapshot_pages` with messages, for a user who has rights in only one namespace."""
        for version, kind in NAMESPACE_KINDS:
            scope = "" if kind in CLUSTER_SCOPED else namespace
            for page in self._pages_of(_source(version, kind, with_messages=True), unread, scope):
                yield version, kind, page

    def _pages_of(self, source: _Source, unread: Unread, namespace: str = "") -> Iterator[Page]:
        version, kind, resource, prune = source
        is_custom = (version, kind) not in KINDS
        try:
            pages = (
                [prune({"apiVersion": version, "kind": kind, **item}) for item in page]
                for page in self.pages(api_path(version, resource, namespace), {})
            )
            yield from list(pages) if is_custom else pages  # A part of a kind would pass for all of it.
        except StatusError as error:
            cause = f"{error.status} {error.reason}" if error.status == _FORBIDDEN else error
            failure = f"cannot list {resource}: {cause}"
            if error.status == _FORBIDDEN and kind in ("Node", "Pod"):
                raise ListForbiddenError(cluster_error(failure).problems) from None
            if not (is_custom or error.status in (_FORBIDDEN, _NOT_FOUND)) or kind in ("Node", "Pod"):
                raise cluster_error(failure) from None
            if error.status != _NOT_FOUND:
                unread[kind] = f"{failure}; results that depend on them are unknown"

    def _node_groups(self, unread: Unread) -> Page:
        """Read the one ConfigMap in which Cluster Autoscaler lists its node groups."""
        path, query = (
            f"/api/v1/namespaces/{STATUS_NAMESPACE}/configmaps",
            {"fieldSelector": f"metadata.name={STATUS_NAME}"},
        )
        try:
            return [group for page in self.pages(path, query) for item in page for group in node_groups(item)]
        except StatusError as error:
            failure = f"cannot list the ConfigMap {STATUS_NAME}: {error.status} {error.reason}"
            if error.status != _FORBIDDEN:
                raise cluster_error(failure) from None
            unread[NODE_GROUP] = f"{failure}; results that depend on Cluster Autoscaler are unknown"
            return []

    def pages(self, path: str, query: Mapping[str, str]) -> Iterator[Page]:
        """Yield the pages of a list.

        If the continue token expires, go on with the newer one in the error (apiserver `storage/etcd3/errors.go`): the
        alternative, one request for the complete list, does not scale.
        """
        token = ""
        while True:
            position = {"continue": token} if token else {}
            try:
                response = self.get(path, {"limit": PAGE_SIZE, **query, **position})
            except StatusError as error:
                replacement = _replacement_token(error)
                if replacement in ("", token):
                    raise
                token = replacement
                continue
            yield response.get("items") or []
            token = (response.get("metadata") or {}).get("continue") or ""
            if not token:
                return


def forbidden_kinds(unread: Unread) -> Unread:
    """Return the kinds that the user may not list."""
    return {kind: warning for kind, warning in unread.items() if f": {_FORBIDDEN} " in warning}


def cluster_error(found: str) -> InputError:
    """Return the error for a cluster that cannot be read."""
    return InputError([Problem("the live cluster", found, "access through kubeconfig, context or host")])


def as_lists(pages: Iterable[tuple[str, str, Page]]) -> list[dict[str, Any]]:
    """Return a List object for each kind. Equal parts of the objects share their memory."""
    lists: dict[str, dict[str, Any]] = {}
    interner = Interner()
    for version, kind, page in pages:
        lists.setdefault(kind, {"apiVersion": version, "kind": f"{kind}List", "items": []})
        lists[kind]["items"] += map(interner.intern, page)
    return list(lists.values())


def api_path(version: str, resource: str = "", namespace: str = "") -> str:
    """Return the path of a collection, or of the API's list of resources."""
    scope = f"/namespaces/{quote(namespace, safe='')}" if namespace else ""
    return f"/{'apis' if '/' in version else 'api'}/{quote(version)}{scope}/{resource}".rstrip("/")


def _source(version: str, kind: str, with_messages: bool) -> _Source:
    prune: Callable[[Mapping[str, Any]], dict[str, Any]] = prune_with_messages if with_messages else prune_object
    if custom := CUSTOM_KINDS.get((version.partition("/")[0], kind)):
        prune = partial(prune_custom_resource, fields=custom.saved or (), with_messages=with_messages)
    return _Source(version, kind, resource_of(kind), prune)


def _custom_sources(definitions: Page, with_messages: bool) -> Iterator[_Source]:
    """Yield the kinds to save, in the version in which they are stored, which needs no conversion webhook."""
    for crd in definitions:
        group, kind, resource = (
            text(field_at(crd, f"spec.{each}")) for each in ("group", "names.kind", "names.plural")
        )
        served = [each for each in mappings(field_at(crd, "spec.versions")) if each.get("served")]
        if served and (known := CUSTOM_KINDS.get((group, kind))) and known.saved is not None:
            version = max(served, key=lambda each: bool(each.get("storage")))["name"]
            yield _source(f"{group}/{version}", kind, with_messages)._replace(resource=resource)


def _replacement_token(error: StatusError) -> str:
    try:
        return text(json.loads(error.body)["metadata"]["continue"]) if error.status == _GONE else ""
    except (KeyError, TypeError, ValueError):
        return ""
