# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""List the objects of a cluster page by page, with any HTTP client."""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Collection, Iterator, Mapping
from functools import partial
from typing import Any, NamedTuple

from .._base.errors import InputError, Problem
from .._kube.api.interning import Interner
from .._kube.api.names import resource_of
from .._kube.api.node_groups import API_VERSION, NODE_GROUP, STATUS_NAME, STATUS_NAMESPACE, node_groups
from .._kube.api.objects import field_at, mappings, text
from .._kube.api.operators import CUSTOM_KINDS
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

PAGE_SIZE = 500
ATTEMPTS = 10
_FORBIDDEN, _NOT_FOUND, _GONE = 403, 404, 410
_BUSY = frozenset([429, 500, 503, 504])

Page = list[dict[str, Any]]


class LiveObjects(NamedTuple):
    """A List object for each readable kind, a warning for each other kind, and the API server's version."""

    lists: list[dict[str, Any]]
    warnings: list[str]
    version: str = ""


class ListForbiddenError(InputError):
    """The user may not list all nodes or all pods."""


class _Source(NamedTuple):
    version: str
    kind: str
    resource: str
    prune: Callable[[Mapping[str, Any]], dict[str, Any]]


class ApiReader(NamedTuple):
    """`get(path, query)` returns decoded JSON, or raises `error` with `status`, `reason`, `headers` and `body`."""

    get: Callable[[str, Mapping[str, Any]], Any]
    error: Any

    def live_objects(self, with_messages: bool = False) -> LiveObjects:
        """Return the cluster's objects of all `KINDS`, or raise InputError."""
        lists: dict[str, dict[str, Any]] = {}
        warnings: list[str] = []
        interner = Interner()
        for version, kind, page in self.snapshot_pages(warnings, with_messages):
            lists.setdefault(kind, {"apiVersion": version, "kind": f"{kind}List", "items": []})
            lists[kind]["items"] += map(interner.intern, page)
        return LiveObjects(list(lists.values()), warnings, self.version())

    def version(self) -> str:
        """Return the version of the API server, or raise InputError."""
        try:
            return server_version(self._get_with_retries("/version", {}))
        except self.error as error:
            raise cluster_error(f"cannot get the version: {error.status} {error.reason}") from None

    def lists_of(self, kinds: Collection[str]) -> list[dict[str, Any]]:
        """Return a List object of pruned items for each of these kinds. Raise `error` if one cannot be listed."""
        lists = []
        for version, kind in (each for each in KINDS if each[1] in kinds):
            items = (item for page in self.pages(_path(version, resource_of(kind)), {}) for item in page)
            lists.append({"kind": f"{kind}List", "items": [prune_object({"kind": kind, **item}) for item in items]})
        return lists

    def snapshot_pages(self, warnings: list[str], with_messages: bool = False) -> Iterator[tuple[str, str, Page]]:
        """Yield the API version, the kind and the pruned objects of each page of all `KINDS`.

        The custom resources that the lint rules read follow, if the cluster has their CRDs.
        Skip a kind that is not served. Skip a forbidden kind with a warning, but raise InputError for nodes and pods.
        """
        built_in = prune_with_messages if with_messages else prune_object
        sources = [_Source(version, kind, resource_of(kind), built_in) for version, kind in (*KINDS, *AUTOSCALER_KINDS)]
        for version, kind, resource, prune in sources:  # The list grows when the CRDs are read.
            try:
                for page in self.pages(_path(version, resource), {}):
                    sources += _custom_sources(page) if kind == "CustomResourceDefinition" else ()
                    yield version, kind, [prune({"apiVersion": version, "kind": kind, **item}) for item in page]
            except self.error as error:  # noqa: PERF203
                failure = f"cannot list {resource}: {error.status} {error.reason}"
                if error.status == _FORBIDDEN and kind in ("Node", "Pod"):
                    raise ListForbiddenError(cluster_error(failure).problems) from None
                if error.status not in (_FORBIDDEN, _NOT_FOUND) or kind in ("Node", "Pod"):
                    raise cluster_error(failure) from None
                if error.status == _FORBIDDEN:
                    warnings.append(f"{failure}; results that depend on them are unknown")
        if groups := self._node_groups(warnings):
            yield API_VERSION, NODE_GROUP, groups

    def _node_groups(self, warnings: list[str]) -> Page:
        """Read the one ConfigMap in which Cluster Autoscaler lists its node groups."""
        path, query = (
            f"/api/v1/namespaces/{STATUS_NAMESPACE}/configmaps",
            {"fieldSelector": f"metadata.name={STATUS_NAME}"},
        )
        try:
            return [group for page in self.pages(path, query) for item in page for group in node_groups(item)]
        except self.error as error:
            failure = f"cannot list the ConfigMap {STATUS_NAME}: {error.status} {error.reason}"
            if error.status != _FORBIDDEN:
                raise cluster_error(failure) from None
            warnings.append(f"{failure}; results that depend on Cluster Autoscaler are unknown")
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
                response = self._get_with_retries(path, {"limit": PAGE_SIZE, **query, **position})
            except self.error as error:
                replacement = _replacement_token(error)
                if replacement in ("", token):
                    raise
                token = replacement
                continue
            yield response.get("items") or []
            token = (response.get("metadata") or {}).get("continue") or ""
            if not token:
                return

    def _get_with_retries(self, path: str, query: Mapping[str, Any], attempts: int = ATTEMPTS) -> Any:
        """Retry if an overloaded server sends Retry-After."""
        try:
            return self.get(path, query)
        except self.error as error:
            seconds = str((error.headers or {}).get("Retry-After", ""))
            if attempts == 1 or error.status not in _BUSY or not seconds.isdecimal():
                raise
        time.sleep(int(seconds))
        return self._get_with_retries(path, query, attempts - 1)


def cluster_error(found: str) -> InputError:
    """Return the error for a cluster that cannot be read."""
    return InputError([Problem("the live cluster", found, "access through kubeconfig, context or host")])


def _path(version: str, resource: str) -> str:
    return f"/{'apis' if '/' in version else 'api'}/{version}/{resource}"


def _custom_sources(definitions: Page) -> Iterator[_Source]:
    """Yield the kinds to save, in the version in which they are stored, which needs no conversion webhook."""
    for crd in definitions:
        group, kind, resource = (
            text(field_at(crd, f"spec.{each}")) for each in ("group", "names.kind", "names.plural")
        )
        served = [each for each in mappings(field_at(crd, "spec.versions")) if each.get("served")]
        if served and (known := CUSTOM_KINDS.get((group, kind))) and known.saved is not None:
            version = max(served, key=lambda each: bool(each.get("storage")))["name"]
            yield _Source(f"{group}/{version}", kind, resource, partial(prune_custom_resource, fields=known.saved))


def _replacement_token(error: Any) -> str:
    try:
        return text(json.loads(error.body)["metadata"]["continue"]) if error.status == _GONE else ""
    except (KeyError, TypeError, ValueError):
        return ""
