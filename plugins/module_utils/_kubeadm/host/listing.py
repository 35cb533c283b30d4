# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""List objects that tenants write, also if one of them makes `kubectl get` fail. See `_base/api_json.py`."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any
from urllib.parse import urlencode

from ..._base.api_json import parse_response, pruned

_TOO_DEEP = "exceeded max depth"  # Go's encoding/json
_APIS = {"": "/api/v1", "autoscaling": "/apis/autoscaling/v2"}


def list_items(kubectl: Callable[..., str], resources: str, *flags: str) -> list[Any]:
    """Return the items of `kubectl get RESOURCES FLAGS`. `kubectl` returns the output, or raises OSError.

    A kind that tenants write must have its group, as in `pods,jobs.batch`.
    """
    try:
        output = kubectl("get", resources, *flags, "--output=json")
    except OSError as error:
        if _TOO_DEEP not in str(error):
            raise
        if "," in resources:
            return [item for resource in resources.split(",") for item in list_items(kubectl, resource, *flags)]
        return _raw_items(kubectl, resources, dict(flag.partition("=")[::2] for flag in flags))
    # kubectl omits managedFields, except in a template. The controller's Python may read fewer levels than this one.
    return list(parse_response(pruned(output) if '"fieldsV1"' in output else output)["items"])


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
