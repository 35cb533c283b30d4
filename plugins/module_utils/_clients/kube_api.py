# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Connect to the Kubernetes API through kubernetes.core, and list objects.

The rest of the collection works without kubernetes.core, so the import is optional and its options are repeated here.
"""

from __future__ import annotations

import contextlib
import json
import os
import time
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from .._kube.api.errors import InputError, Problem
from .._kube.api.interning import Interner
from .._kube.api.objects import text
from .._kube.api.snapshot_fields import prune_object, server_version

try:
    from ansible_collections.kubernetes.core.plugins.module_utils.k8s.client import get_api_client
except ImportError:
    get_api_client = None

try:
    import kubernetes
    import urllib3

    HAS_LIBRARY = True
    ApiError: Any = kubernetes.client.ApiException
    TransportError: Any = urllib3.exceptions.HTTPError
except ImportError:
    HAS_LIBRARY = False
    ApiError, TransportError = LookupError, ConnectionError  # placeholders: `connect` fails first

ACCESS_ARGUMENT_SPEC: dict[str, dict[str, Any]] = {
    "kubeconfig": {"type": "raw"},
    "context": {"type": "str"},
    "host": {"type": "str"},
    "api_key": {"type": "str", "no_log": True},
    "username": {"type": "str"},
    "password": {"type": "str", "no_log": True},
    "validate_certs": {"type": "bool", "aliases": ["verify_ssl"]},
    "ca_cert": {"type": "path", "aliases": ["ssl_ca_cert"]},
    "client_cert": {"type": "path", "aliases": ["cert_file"]},
    "client_key": {"type": "path", "aliases": ["key_file"], "no_log": False},
    "proxy": {"type": "str"},
    "no_proxy": {"type": "str"},
    "proxy_headers": {
        "type": "dict",
        "options": {
            "proxy_basic_auth": {"type": "str", "no_log": True},
            "basic_auth": {"type": "str", "no_log": True},
            "user_agent": {"type": "str"},
        },
    },
    "persist_config": {"type": "bool"},
    "impersonate_user": {"type": "str"},
    "impersonate_groups": {"type": "list", "elements": "str"},
}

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
    ("apiextensions.k8s.io/v1", "CustomResourceDefinition"),
    ("apiregistration.k8s.io/v1", "APIService"),
    ("networking.k8s.io/v1", "Ingress"),
    ("networking.k8s.io/v1", "IngressClass"),
    ("rbac.authorization.k8s.io/v1", "ClusterRoleBinding"),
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
    ("resource.k8s.io/v1", "ResourceClaimTemplate"),
)
"""The kinds in a cluster snapshot: those that validation, scheduling and the lint rules read."""

PAGE_SIZE = 500
ATTEMPTS = 10
_FORBIDDEN, _GONE = 403, 410
_BUSY = frozenset([429, 500, 503, 504])
_SECRET_FIELDS = frozenset(
    ["token", "password", "client-key-data", "access-token", "refresh-token", "id-token", "client-secret"]
)


Page = list[dict[str, Any]]


class LiveObjects(NamedTuple):
    """A List object for each readable kind, a warning for each other kind, and the API server's version."""

    lists: list[dict[str, Any]]
    warnings: list[str]
    version: str = ""


class ClusterAccess(NamedTuple):
    """How to reach a cluster: the keyword arguments of kubernetes.core's client."""

    client_options: Mapping[str, Any]

    @classmethod
    def from_params(cls, params: Mapping[str, Any]) -> ClusterAccess:
        """Return the options of `ACCESS_ARGUMENT_SPEC` among a module's parameters."""
        return cls({name: params.get(name) for name in ACCESS_ARGUMENT_SPEC})

    @property
    def is_set(self) -> bool:
        """Whether the task sets any of the options."""
        return any(value is not None for value in self.client_options.values())

    def secrets(self) -> set[str]:
        """Return the values of an inline kubeconfig that must not be logged."""
        return set(_secrets(self.client_options["kubeconfig"]))


def check_access(access: ClusterAccess) -> None:
    """Raise InputError if a library or the kubeconfig file is missing."""
    problems = []
    missing = "is missing on the host that runs the module"
    if get_api_client is None:
        expected = "it to be installed: ansible-galaxy collection install kubernetes.core"
        problems.append(Problem("live", f"the collection kubernetes.core {missing}", expected))
    if not HAS_LIBRARY:
        expected = "it to be installed: pip install kubernetes"
        problems.append(Problem("live", f"the Python library kubernetes {missing}", expected))
    kubeconfig = access.client_options["kubeconfig"]
    paths = kubeconfig.split(os.pathsep) if isinstance(kubeconfig, str) and kubeconfig else []
    if paths and not any(os.path.exists(os.path.expanduser(path)) for path in paths):
        problems.append(Problem("kubeconfig", f"{kubeconfig} does not exist", "the path of a kubeconfig"))
    if problems:
        raise InputError(problems)


@contextlib.contextmanager
def connect(access: ClusterAccess) -> Iterator[Any]:
    """Yield the client of kubernetes.core, and convert connection and API errors in the block to InputError."""
    check_access(access)
    urllib3.disable_warnings(urllib3.exceptions.InsecureRequestWarning)  # validate_certs: false is an explicit choice
    try:
        yield get_api_client(**access.client_options)
    except InputError:
        raise
    except ApiError as error:
        raise _cluster_error(f"the API server returns {error.status} {error.reason}") from None
    except (kubernetes.config.ConfigException, TransportError, OSError, ValueError) as error:
        raise _cluster_error(str(error)) from None
    except Exception as error:
        if type(error).__name__ == "CoreException":  # its module differs between versions of kubernetes.core
            raise _cluster_error(str(error)) from None
        raise


def cluster_version(client: Any) -> str:
    """Return the Kubernetes version of the API server."""
    return server_version(client.client.version.get("kubernetes") or {})


def live_objects(access: ClusterAccess) -> LiveObjects:
    """Return the cluster's objects of all `KINDS`, or raise InputError."""
    lists: dict[str, dict[str, Any]] = {}
    warnings: list[str] = []
    interner = Interner()
    with connect(access) as client:
        for version, kind, page in snapshot_pages(client, warnings):
            lists.setdefault(kind, {"apiVersion": version, "kind": f"{kind}List", "items": []})
            lists[kind]["items"] += map(interner.intern, page)
        return LiveObjects(list(lists.values()), warnings, cluster_version(client))


def snapshot_pages(client: Any, warnings: list[str]) -> Iterator[tuple[str, str, Page]]:
    """Yield the API version, the kind and the pruned objects of each page of all `KINDS`.

    Skip a kind that is not served. Skip a forbidden kind with a warning, but raise InputError for nodes and pods.
    """
    for version, kind in KINDS:
        try:
            resource = client.resource(kind, version)
        except (kubernetes.dynamic.exceptions.ResourceNotFoundError, kubernetes.dynamic.exceptions.NotFoundError):
            continue
        try:
            for page in _pages(resource):
                yield version, kind, [prune_object({"apiVersion": version, "kind": kind, **item}) for item in page]
        except ApiError as error:
            failure = f"cannot list {resource.name}: {error.status} {error.reason}"
            if error.status != _FORBIDDEN or kind in ("Node", "Pod"):
                raise _cluster_error(failure) from None
            warnings.append(f"{failure}; results that depend on them are unknown")


def list_objects(client: Any, version: str, kind: str, **filters: str) -> list[dict[str, Any]]:
    """Return the objects of a kind, or none if it is not served; `filters` are `namespace` and `field_selector`."""
    try:
        resource = client.resource(kind, version)
    except kubernetes.dynamic.exceptions.ResourceNotFoundError:
        return []
    return [{"apiVersion": version, "kind": kind, **item} for page in _pages(resource, **filters) for item in page]


def _pages(resource: Any, **filters: str) -> Iterator[Page]:
    """Yield the pages of a list.

    If the continue token expires, go on with the newer one in the error (apiserver `storage/etcd3/errors.go`): the
    alternative, one request for the complete list, does not scale.
    """
    token = ""
    while True:
        try:
            response = _get_page(resource, {"limit": PAGE_SIZE, **filters, **({"_continue": token} if token else {})})
        except ApiError as error:
            replacement = _replacement_token(error)
            if replacement in ("", token):
                raise
            token = replacement
            continue
        yield response.get("items") or []
        token = (response.get("metadata") or {}).get("continue") or ""
        if not token:
            return


def _get_page(resource: Any, query: Mapping[str, Any], attempts: int = ATTEMPTS) -> Any:
    """Return one page; retry if an overloaded server sends Retry-After."""
    try:
        return json.loads(resource.get(serialize=False, **query).data)
    except ApiError as error:
        seconds = str((error.headers or {}).get("Retry-After", ""))
        if attempts == 1 or error.status not in _BUSY or not seconds.isdecimal():
            raise
    time.sleep(int(seconds))
    return _get_page(resource, query, attempts - 1)


def _replacement_token(error: Any) -> str:
    try:
        return text(json.loads(error.body)["metadata"]["continue"]) if error.status == _GONE else ""
    except (KeyError, TypeError, ValueError):
        return ""


def _secrets(value: Any) -> Iterator[str]:
    for name, entry in value.items() if isinstance(value, Mapping) else ():
        if name in _SECRET_FIELDS and isinstance(entry, str) and entry:
            yield entry
        yield from _secrets(entry)
    for entry in value if isinstance(value, list) else ():
        yield from _secrets(entry)


def _cluster_error(found: str) -> InputError:
    return InputError([Problem("the live cluster", found, "access through kubeconfig, context or host")])
