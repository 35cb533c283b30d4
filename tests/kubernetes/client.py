# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A small API client with one persistent connection. It returns error responses instead of raising."""

from __future__ import annotations

import http.client
import json
import ssl
from collections.abc import Iterator
from typing import Any, NamedTuple
from urllib.parse import quote, urlencode

PANICKED = 599
RESOURCES = {
    "v1": {
        "ConfigMap": "configmaps",
        "Event": "events",
        "LimitRange": "limitranges",
        "Namespace": "namespaces",
        "Node": "nodes",
        "PersistentVolume": "persistentvolumes",
        "PersistentVolumeClaim": "persistentvolumeclaims",
        "Pod": "pods",
        "PodTemplate": "podtemplates",
        "ReplicationController": "replicationcontrollers",
        "ResourceQuota": "resourcequotas",
        "Secret": "secrets",
        "Service": "services",
        "ServiceAccount": "serviceaccounts",
    },
    "apps/v1": {
        "ControllerRevision": "controllerrevisions",
        "DaemonSet": "daemonsets",
        "Deployment": "deployments",
        "ReplicaSet": "replicasets",
        "StatefulSet": "statefulsets",
    },
    "autoscaling/v2": {"HorizontalPodAutoscaler": "horizontalpodautoscalers"},
    "batch/v1": {"CronJob": "cronjobs", "Job": "jobs"},
    "networking.k8s.io/v1": {"Ingress": "ingresses"},
    "node.k8s.io/v1": {"RuntimeClass": "runtimeclasses"},
    "policy/v1": {"PodDisruptionBudget": "poddisruptionbudgets"},
    "rbac.authorization.k8s.io/v1": {"Role": "roles", "RoleBinding": "rolebindings"},
    "scheduling.k8s.io/v1": {"PriorityClass": "priorityclasses"},
    "storage.k8s.io/v1": {
        "CSIDriver": "csidrivers",
        "CSINode": "csinodes",
        "CSIStorageCapacity": "csistoragecapacities",
        "StorageClass": "storageclasses",
        "VolumeAttachment": "volumeattachments",
    },
}
CLUSTER_SCOPED = frozenset(
    [
        "CSIDriver",
        "CSINode",
        "Namespace",
        "Node",
        "PersistentVolume",
        "PriorityClass",
        "RuntimeClass",
        "StorageClass",
        "VolumeAttachment",
    ]
)


class Response(NamedTuple):
    """The HTTP status, the body (an object or a Status) and the Warning headers."""

    status: int
    body: dict[str, Any]
    warnings: tuple[str, ...] = ()

    @property
    def accepted(self) -> bool:
        return self.status < 300

    @property
    def message(self) -> str:
        """The message of the Status, or an empty string on success."""
        return "" if self.accepted else str(self.body.get("message", ""))

    @property
    def causes(self) -> list[dict[str, Any]]:
        """The field errors of a rejection, each with `field`, `reason` and `message`."""
        return list((self.body.get("details") or {}).get("causes") or [])


class Client:
    """Sends requests as a cluster administrator."""

    def __init__(self, host: str, port: int, token: str) -> None:
        self.address = f"https://{host}:{port}"
        self._token = token
        context = ssl._create_unverified_context()  # the server's certificate is self-signed
        self._connection = http.client.HTTPSConnection(host, port, timeout=30, context=context)

    def close(self) -> None:
        self._connection.close()

    def request(
        self, method: str, path: str, body: Any = None, content_type: str = "application/json", **query: str
    ) -> Response:
        """Send a request, and retry once if the server has closed the connection."""
        target = path + (f"?{urlencode(query)}" if query else "")
        payload = None if body is None else body if isinstance(body, bytes) else json.dumps(body).encode()
        headers = {"Authorization": f"Bearer {self._token}", "Content-Type": content_type, "Accept": "application/json"}
        try:
            return self._exchange(method, target, payload, headers)
        except (http.client.RemoteDisconnected, BrokenPipeError, ConnectionResetError, ssl.SSLEOFError):
            self._connection.close()
        try:
            return self._exchange(method, target, payload, headers)
        except http.client.RemoteDisconnected:
            return Response(PANICKED, {"message": "the server closed the connection without a response: it panicked"})

    def _exchange(self, method: str, target: str, payload: bytes | None, headers: dict[str, str]) -> Response:
        try:
            self._connection.request(method, target, payload, headers)
            response = self._connection.getresponse()
            text = response.read()
        except BaseException:
            self._connection.close()
            raise
        try:
            content = json.loads(text)
        except ValueError:
            content = {"message": text.decode(errors="replace")}
        return Response(response.status, content, tuple(response.headers.get_all("Warning") or ()))

    def watch(self, path: str, **query: str) -> Iterator[dict[str, Any]]:
        """Yield the events of a collection, first one for each existing object. Raise OSError after 30 idle seconds."""
        target = f"{path}?{urlencode({**query, 'watch': 'true'})}"
        self._connection.request("GET", target, headers={"Authorization": f"Bearer {self._token}"})
        response = self._connection.getresponse()
        if response.status != 200:
            raise AssertionError(f"watching {path}: {response.status}")
        yield from map(json.loads, response)

    def create(self, manifest: dict[str, Any], *, dry_run: bool = False, strict: bool = False) -> Response:
        """Create an object. `strict` rejects unknown fields, as kubectl does."""
        query = {"fieldManager": "quorum-kube-tests", "fieldValidation": "Strict" if strict else "Ignore"}
        if dry_run:
            query["dryRun"] = "All"
        return self.request("POST", collection_path(manifest), manifest, **query)

    def get(self, manifest: dict[str, Any]) -> Response:
        return self.request("GET", object_path(manifest))

    def replace(self, manifest: dict[str, Any], subresource: str = "") -> Response:
        return self.request("PUT", object_path(manifest) + (f"/{subresource}" if subresource else ""), manifest)

    def delete(self, manifest: dict[str, Any]) -> Response:
        """Delete an object without a grace period."""
        return self.request(
            "DELETE", object_path(manifest), {"gracePeriodSeconds": 0, "propagationPolicy": "Background"}
        )

    def list(self, kind: str, api_version: str = "v1", namespace: str = "", **query: str) -> list[dict[str, Any]]:
        """List the objects of a kind, by default in all namespaces."""
        path = _root(api_version) + (f"/namespaces/{namespace}" if namespace else "")
        response = self.request("GET", f"{path}/{RESOURCES[api_version][kind]}", **query)
        if not response.accepted:
            raise AssertionError(f"listing {kind}: {response.status} {response.message}")
        return [{"apiVersion": api_version, "kind": kind, **item} for item in response.body.get("items") or []]


def collection_path(manifest: dict[str, Any]) -> str:
    """Return the URL path at which the object is created."""
    kind, version = manifest["kind"], manifest["apiVersion"]
    if kind in CLUSTER_SCOPED:
        return f"{_root(version)}/{RESOURCES[version][kind]}"
    namespace = (manifest.get("metadata") or {}).get("namespace") or "default"
    return f"{_root(version)}/namespaces/{quote(namespace, safe='')}/{RESOURCES[version][kind]}"


def object_path(manifest: dict[str, Any]) -> str:
    return f"{collection_path(manifest)}/{quote(manifest['metadata']['name'], safe='')}"


def _root(api_version: str) -> str:
    return f"/apis/{api_version}" if "/" in api_version else f"/api/{api_version}"
