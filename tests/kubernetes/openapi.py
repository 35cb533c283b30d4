# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An OpenAPI v2 document of Kubernetes, in the notation of the gate's field tables."""

from __future__ import annotations

import json
import re
from typing import Any

from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.objects.served_apis import (
    is_enabled_by_default,
)
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.objects.strategies import strategy_of
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.validator import KINDS
from ansible_collections.quorum.kube.tests.kubernetes.client import Client

SPECIAL = {"Quantity": "q", "IntOrString": "x", "Time": "t", "MicroTime": "m", "FieldsV1": "j", "RawExtension": "j"}
SCALARS = {"boolean": "b", "number": "f"}
# Structs whose name another one has, too.
RENAMED = {
    "io.k8s.api.autoscaling.v1.HorizontalPodAutoscaler": "V1HorizontalPodAutoscaler",
    "io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerSpec": "V1HorizontalPodAutoscalerSpec",
    "io.k8s.api.flowcontrol.v1.Subject": "FlowSubject",
    "io.k8s.api.resource.v1.ResourceClaim": "DeviceResourceClaim",
    "io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.ServiceReference": "APIServiceReference",
}

Structs = dict[str, dict[str, str]]


class TableError(Exception):
    """The tables cannot be generated without a decision."""


def kind_of(schema: dict[str, Any], types: dict[str, Any]) -> str:
    """Convert the schema of a field to the table's notation."""
    if "$ref" in schema:
        full_name = schema["$ref"].rpartition("/")[2]
        name = _struct_name(full_name)
        return SPECIAL.get(name) or (name if "properties" in types[full_name] else "e")
    if schema.get("type") == "array":
        return "[" + kind_of(schema["items"], types)
    if schema.get("type") == "object":
        return "{" + kind_of(schema["additionalProperties"], types) if "additionalProperties" in schema else "j"
    if schema.get("type") == "integer":
        return "i" if schema.get("format") == "int32" else "l"
    if schema.get("type") == "string":
        return "y" if schema.get("format") == "byte" else "s"
    return SCALARS[schema["type"]]


def published(client: Client) -> Structs:
    """Return `structs_of` the document of a running API server."""
    return structs_of(client.request("GET", "/openapi/v2").body)


def served_kinds(document: dict[str, Any]) -> set[tuple[str, str]]:
    """Return the API version and the kind of each resource."""
    kinds = set()
    for path, methods in document["paths"].items():
        operation = methods.get("post") or methods.get("get") or {}
        if "{name}" not in path and (key := operation.get("x-kubernetes-group-version-kind")):
            kinds.add(_version_and_kind(key))
    return kinds


def structs_of(document: dict[str, Any]) -> Structs:
    """Return the fields of the kinds that the gate validates, and of all structs that they refer to.

    A status is any mapping, except in workloads, nodes and what they contain: the gate reads these from a cluster.
    """
    types = document["definitions"]
    workloads, others = [], []
    for full_name, schema in sorted(types.items()):
        for version, kind in map(_version_and_kind, schema.get("x-kubernetes-group-version-kind", ())):
            if not full_name.startswith("io.k8s.") or not is_enabled_by_default(version):
                continue
            if kind in KINDS:
                workloads.append(full_name)
            elif strategy_of({"apiVersion": version, "kind": kind}):
                others.append(full_name)
    complete = _reachable(workloads, types)
    for full_name in set(others) - complete:
        if "status" in (fields := types[full_name]["properties"]):
            any_mapping = {"type": "object", "additionalProperties": {"type": "object"}}
            types = {**types, full_name: {"properties": {**fields, "status": any_mapping}}}

    structs: Structs = {}
    for full_name in sorted(complete | _reachable(others, types)):
        fields = {name: kind_of(schema, types) for name, schema in types[full_name]["properties"].items()}
        if structs.setdefault(_struct_name(full_name), fields) != fields:
            raise TableError(f"{full_name} has the name of another struct (expected one of them in RENAMED)")
    return structs


def _reachable(roots: list[str], types: dict[str, Any]) -> set[str]:
    found, waiting = set(), list(roots)
    while waiting:
        full_name = waiting.pop()
        if full_name in found or _struct_name(full_name) in SPECIAL or "properties" not in types[full_name]:
            continue
        found.add(full_name)
        for schema in types[full_name]["properties"].values():
            waiting += re.findall(r"#/definitions/([\w.-]+)", json.dumps(schema))
    return found


def _struct_name(full_name: str) -> str:
    return RENAMED.get(full_name) or full_name.rpartition(".")[2]


def _version_and_kind(key: dict[str, str]) -> tuple[str, str]:
    return f"{key['group']}/{key['version']}".lstrip("/"), key["kind"]
