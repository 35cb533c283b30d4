# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Translate the commands of kubectl that store nothing and print JSON into requests, and their responses into output.

tests/kubernetes/test_direct_queries.py compares both with kubectl.
"""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, Optional
from urllib.parse import urlencode

_PAGE_SIZE = 500  # as in kubectl
_COMMON_FLAGS = frozenset(("--as", "--request-timeout", "--server"))
_SELECTORS = {"--field-selector": "fieldSelector", "--selector": "labelSelector"}
_GET_FLAGS = frozenset(("--all-namespaces", "--ignore-not-found", "--namespace", "--output", *_SELECTORS))
_NAME = re.compile(r"\w[\w.:-]*", re.ASCII)
_PATH = re.compile(r"/[\w./:?&=%,+!-]*", re.ASCII)
_STORES_NOTHING = re.compile(r"/apis/authentication\.k8s\.io/v1/tokenreviews|[^?]+\?dryRun=All(&.*)?")
_NAMESPACED = {
    **dict.fromkeys(("configmaps", "events", "pods", "serviceaccounts", "services"), "/api/v1"),
    **dict.fromkeys(("daemonsets", "deployments"), "/apis/apps/v1"),
    **dict.fromkeys(("rolebindings", "roles"), "/apis/rbac.authorization.k8s.io/v1"),
    "leases": "/apis/coordination.k8s.io/v1",
    "networkpolicies.networking.k8s.io": "/apis/networking.k8s.io/v1",
}
APIS = {
    **_NAMESPACED,
    **dict.fromkeys(("namespaces", "nodes", "persistentvolumes"), "/api/v1"),
    **dict.fromkeys(("clusterrolebindings", "clusterroles"), "/apis/rbac.authorization.k8s.io/v1"),
    "apiservices": "/apis/apiregistration.k8s.io/v1",
    "mutatingadmissionpolicies": "/apis/admissionregistration.k8s.io/v1",
    "mutatingadmissionpolicybindings": "/apis/admissionregistration.k8s.io/v1",
    "mutatingwebhookconfigurations": "/apis/admissionregistration.k8s.io/v1",
    "validatingadmissionpolicies": "/apis/admissionregistration.k8s.io/v1",
    "validatingadmissionpolicybindings": "/apis/admissionregistration.k8s.io/v1",
    "validatingwebhookconfigurations": "/apis/admissionregistration.k8s.io/v1",
}
"""The types that each run reads."""


class NeedsKubectlError(ValueError):
    """Only kubectl can handle this command, kubeconfig or response."""


class Query(NamedTuple):
    """The requests of one command. With a `body`, it is a POST."""

    paths: list[str]
    flags: Mapping[str, str]
    body: Optional[str] = None
    is_list: bool = False

    def output(self, responses: Sequence[tuple[int, bytes]]) -> str:
        """Return what kubectl prints for these statuses and bodies. Raise ValueError unless all is well."""
        bodies = []
        for status, body in responses:
            if status in (200, 201):
                bodies.append(body.decode())
            elif status != 404 or self.is_list or "--ignore-not-found" not in self.flags:
                raise NeedsKubectlError(f"status {status}")
        if "--raw" in self.flags:
            return bodies[0]
        objects = list(map(json.loads, bodies))
        if self.is_list:
            objects = [item for page in objects for item in _items(page)]
        for item in objects:
            item["metadata"].pop("managedFields", None)
        if not objects and "--ignore-not-found" in self.flags:
            return ""
        listed = {"apiVersion": "v1", "kind": "List", "metadata": {"resourceVersion": ""}, "items": objects}
        return json.dumps(listed if self.is_list or len(self.paths) > 1 else objects[0], sort_keys=True)


def parse_query(args: Sequence[str], stdin: str) -> Query:
    """Return the requests for the arguments of kubectl. Raise NeedsKubectlError for a write, or anything unknown."""
    flags = dict(arg.partition("=")[::2] for arg in args if arg.startswith("-"))
    words = [arg for arg in args if not arg.startswith("-")]
    names, path = flags.keys() - _COMMON_FLAGS, flags.get("--raw", "")
    if "--as" in flags:
        _checked(_NAME, flags["--as"])
    if words == ["get"] and names == {"--raw"}:
        return Query([_checked(_PATH, path)], flags)
    if words == ["create"] and names == {"--filename", "--raw"} and stdin and _STORES_NOTHING.fullmatch(path):
        return Query([_checked(_PATH, path)], flags, stdin)
    if len(words) > 1 and words[0] == "get" and names <= _GET_FLAGS and flags.get("--output") == "json":
        return _parse_get(words[1:], flags)
    raise NeedsKubectlError("another command")


def _parse_get(words: Sequence[str], flags: Mapping[str, str]) -> Query:
    """Parse `TYPE/NAME...`, `TYPES NAME...` or `TYPES`."""
    if "/" in words[0]:
        targets = [word.partition("/")[::2] for word in words]
    else:
        targets = [(kind, name) for kind in words[0].split(",") for name in words[1:]]
    if targets:
        return Query([f"{_collection(kind, flags)}/{_checked(_NAME, name)}" for kind, name in targets], flags)
    selectors = {name: flags[flag] for flag, name in _SELECTORS.items() if flag in flags}
    options = urlencode({**selectors, "limit": _PAGE_SIZE})
    return Query([f"{_collection(kind, flags)}?{options}" for kind in words[0].split(",")], flags, is_list=True)


def _collection(kind: str, flags: Mapping[str, str]) -> str:
    resource = kind if kind in APIS else re.sub("y$", "ie", kind.lower()) + "s"
    if resource not in APIS:
        raise NeedsKubectlError(kind)
    scope = ""
    if resource in _NAMESPACED and "--all-namespaces" not in flags:
        scope = f"/namespaces/{_checked(_NAME, flags.get('--namespace', 'default'))}"
    return f"{APIS[resource]}{scope}/{resource.partition('.')[0]}"


def _checked(pattern: re.Pattern[str], text: str) -> str:
    """Tenants choose some names, and a line break in one would add a request."""
    if not pattern.fullmatch(text):
        raise NeedsKubectlError(text)
    return text


def _items(page: Mapping[str, Any]) -> list[dict[str, Any]]:
    if page["metadata"].get("continue"):
        raise NeedsKubectlError("more than one page")
    kind = {"apiVersion": page["apiVersion"], "kind": page["kind"].removesuffix("List")}
    return [{**item, **kind} for item in page["items"] or ()]
