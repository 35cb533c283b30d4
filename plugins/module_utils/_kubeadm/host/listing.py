# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""List and delete objects that tenants write, also if one of them makes kubectl fail. See `_base/api_json.py`."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any
from urllib.parse import urlencode

from ..._base.api_json import parse_response, pruned

TOO_DEEP = "exceeded max depth"  # Go's encoding/json
TOO_LARGE = "etcdserver: request is too large"
_APIS = {"": "/api/v1", "autoscaling": "/apis/autoscaling/v2"}


def list_items(kubectl: Callable[..., str], resources: str, *flags: str) -> list[Any]:
    """Return the items of `kubectl get RESOURCES FLAGS`. `kubectl` returns the output, or raises OSError.

    A kind that tenants write must have its group, as in `pods,jobs.batch`.
    """
    try:
        output = kubectl("get", resources, *flags, "--output=json")
    except OSError as error:
        if TOO_DEEP not in str(error):
            raise
        if "," in resources:
            return [item for resource in resources.split(",") for item in list_items(kubectl, resource, *flags)]
        return _raw_items(kubectl, resources, dict(flag.partition("=")[::2] for flag in flags))
    # kubectl omits managedFields, except in a template. The controller's Python may read fewer levels than this one.
    return list(parse_response(pruned(output) if '"fieldsV1"' in output else output)["items"])


def list_names(kubectl: Callable[..., str], resources: str, *flags: str) -> list[str]:
    """Return the names of `list_items`."""
    return [item["metadata"]["name"] for item in list_items(kubectl, resources, *flags)]


def delete_pod(
    kubectl: Callable[..., str], warn: Callable[[str], None], namespace: str, name: str, *flags: str
) -> bool:
    """Delete a pod. Warn and return False if it is so large that etcd has no room for its `deletionTimestamp`."""
    try:
        kubectl("delete", "pod", name, f"--namespace={namespace}", *flags)
    except OSError as error:
        if TOO_LARGE not in str(error):
            raise
        warn(f"the pod {namespace}/{name} stays, because it is too large for etcd to record its deletion")
        return False
    return True


def delete_pods(kubectl: Callable[..., str], warn: Callable[[str], None], node: str, *flags: str) -> None:
    """Delete all pods of a node; one at a time if one of them is too deep or too large."""
    on_node = (f"--field-selector=spec.nodeName={node}", "--all-namespaces")
    try:
        kubectl("delete", "pods", *on_node, *flags)
    except OSError as error:
        if TOO_DEEP not in str(error) and TOO_LARGE not in str(error):
            raise
        for pod in list_items(kubectl, "pods", *on_node):
            delete_pod(kubectl, warn, pod["metadata"]["namespace"], pod["metadata"]["name"], *flags)


def _raw_items(kubectl: Callable[..., str], resource: str, options: dict[str, str]) -> list[Any]:
    name, _dot, group = resource.partition(".")
    scope = f"/namespaces/{options['--namespace']}" if "--namespace" in options else ""
    selectors = {"fieldSelector": options.get("--field-selector", ""), "labelSelector": options.get("--selector", "")}
    path = f"{_APIS.get(group, f'/apis/{group}/v1')}{scope}/{name}?{urlencode(selectors)}"
    response = parse_response(pruned(kubectl("get", f"--raw={path}")))
    for item in response["items"]:
        item.update(apiVersion=response["apiVersion"], kind=response["kind"].removesuffix("List"))
        item["metadata"].pop("managedFields", None)
    return list(response["items"])
