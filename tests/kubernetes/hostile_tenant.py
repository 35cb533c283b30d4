# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A tenant with `edit` in one namespace, who tries hostile values in each field of each kind that it may create.

The kinds and fields come from the API server's RBAC and OpenAPI document, so those of a new version are included.
"""

from __future__ import annotations

import itertools
import json
import re
from collections.abc import Iterator
from typing import Any

from ansible_collections.quorum.kube.tests.kubernetes.client import Client, Response, object_path
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import must
from ansible_collections.quorum.kube.tests.kubernetes.discovery import Discovery, Schema

Manifest = dict[str, Any]
NAMESPACE, MERGE = "tenant", "application/merge-patch+json"
TEXT = "\x1b]52;c;aGk=\x07\x9b2J\r\nFORGED\n::error::x ##vso[task.complete] {{ 7 * 7 }} $(id) ../\u202e"
DIGITS = "9" * 5000
VALUES = {
    "string": (TEXT, DIGITS, "kube-system"),
    "Quantity": (DIGITS, "9e999"),
    "IntOrString": (2**31 - 1, f"{DIGITS}%"),
    "int32": (2**31 - 1,),
    "int64": (2**63 - 1,),
}
POD = {"containers": [{"name": "c", "image": "i"}], "terminationGracePeriodSeconds": 0}
RUNNING = {"status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}

_TEMPLATE = {"metadata": {"labels": {"app": "a"}}, "spec": POD}
_WORKLOAD = {"spec": {"selector": {"matchLabels": {"app": "a"}}, "template": _TEMPLATE}}
_JOB = {"spec": {"template": {"spec": {**POD, "restartPolicy": "Never"}}}}
_SEEDS: dict[str, Manifest] = {
    **dict.fromkeys(("DaemonSet", "Deployment", "ReplicaSet", "StatefulSet"), _WORKLOAD),
    "CronJob": {"spec": {"schedule": "@daily", "jobTemplate": _JOB}},
    "Event": {"involvedObject": {"namespace": NAMESPACE}},
    "HorizontalPodAutoscaler": {
        "spec": {"maxReplicas": 1, "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "a"}}
    },
    "Ingress": {"spec": {"defaultBackend": {"service": {"name": "a", "port": {"number": 1}}}}},
    "Job": _JOB,
    "PersistentVolumeClaim": {"spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": 1}}}},
    "Pod": {"spec": {**POD, "nodeName": "n1"}},
    "PodDisruptionBudget": {"spec": {"selector": {"matchLabels": {"app": "a"}}}},
    "ReplicationController": {"spec": {"template": _TEMPLATE}},
    "Service": {"spec": {"clusterIP": "None", "ports": [{"port": 1}]}},
}
_OWNERS = (("apps/v1", "ReplicaSet"), ("apps/v1", "StatefulSet"), ("batch/v1", "Job"), ("apps/v1", "Deployment"))
_REQUIRED = {"apiVersion": "v1", "operator": "Exists", "whenUnsatisfiable": "DoNotSchedule"}


def managed_fields(depth: int, version: str = "v1") -> Manifest:
    """Return metadata with that many levels of JSON. `Client` cannot send it; see `raw_json`."""
    entry = {"manager": "a", "operation": "Update", "apiVersion": version, "fieldsType": "FieldsV1"}
    return {"managedFields": [{**entry, "fieldsV1": f"<{depth}>"}]}


def raw_json(manifest: Manifest) -> str:
    """Return the JSON of an object with `managed_fields`."""

    def nested(match: re.Match[str]) -> str:
        return '{"f:a":' * int(match[1]) + "{}" + "}" * int(match[1])

    return re.sub(r'"<(\d+)>"', nested, json.dumps(manifest))


class Tenant:
    """`client` has the tenant's token. The administrator only stands in for the kubelet."""

    def __init__(self, client: Client, administrator: Client) -> None:
        self.client, self._administrator, self._discovery = client, administrator, Discovery(administrator)
        self._numbers, self._seen = itertools.count(), set[str]()
        self.written: set[str] = set()  # such as `Pod.spec.schedulerName`

    def create(self, version: str, kind: str, fields: Manifest, **query: str) -> Response:
        """Create the simplest object of a kind, with some more fields."""
        metadata = {"name": f"o{next(self._numbers)}"}
        manifest = _merge({"apiVersion": version, "kind": kind, "metadata": metadata, **_SEEDS.get(kind, {})}, fields)
        path = self._discovery.resources[version, kind].path.format(namespace=NAMESPACE)
        return self.client.request("POST", path, manifest, **query)

    def start(self, pod: Manifest) -> None:
        must(self._administrator.request("PATCH", f"{object_path(pod)}/status", RUNNING, MERGE))

    def write_everything(self) -> None:
        """Create one object for each value that a field accepts. Pods come first, because others embed their spec."""
        for (version, kind), resource in sorted(self._discovery.resources.items(), key=lambda row: row[0][1] != "Pod"):
            if "{namespace}" not in resource.path or version == "events.k8s.io/v1":  # the same objects as in v1
                continue
            if (seed := self.create(version, kind, {}, dryRun="All")).status == 403:
                continue
            assert seed.accepted, f"{kind} needs a seed: {seed.message}"
            self._seen = {name for name in self._seen if name.endswith((".ObjectMeta", ".PodSpec"))}
            for path, fields in self._variants(resource.schema, kind):
                if (response := self.create(version, kind, fields)).accepted:
                    self.written.add(path)
                    if kind == "Pod":
                        self._add_owner(response.body, fields)
                        self.start(response.body)

    def _add_owner(self, pod: Manifest, fields: Manifest) -> None:
        """Also put the fields into the template of a workload. The kinds take turns."""
        version, kind = _OWNERS[len(self.written) % len(_OWNERS)]
        if "spec" in fields and (owner := self.create(version, kind, {"spec": {"template": fields}})).accepted:
            names = {key: owner.body["metadata"][key] for key in ("name", "uid")}
            patch = {
                "metadata": {"ownerReferences": [{"apiVersion": version, "kind": kind, "controller": True, **names}]}
            }
            self.client.request("PATCH", object_path(pod), patch, MERGE)

    def _variants(self, schema: Schema, path: str) -> Iterator[tuple[str, Any]]:
        """Yield values that are hostile in one field each. Each struct is visited once in a kind."""
        name, resolved = schema.get("$ref", ""), self._discovery.resolve(schema)
        if "properties" in resolved and name not in self._seen:
            self._seen.add(name)
            for field, inner in resolved["properties"].items():
                if field == "status" or (field in ("apiVersion", "kind") and "." not in path):
                    continue
                for place, value in self._variants(inner, f"{path}.{field}"):
                    yield place, {**({} if "." not in path else self._harmless(schema)), field: value}
        elif "items" in resolved:
            yield from ((place, [value]) for place, value in self._variants(resolved["items"], path))
        elif "additionalProperties" in resolved:
            inner = resolved["additionalProperties"]
            yield from ((place, {"memory": value}) for place, value in self._variants(inner, path))
        else:
            kind = name.rpartition(".")[2] or resolved.get("format") or resolved.get("type")
            yield from ((path, value) for value in VALUES.get(kind, ()))

    def _harmless(self, schema: Schema) -> Any:
        """Return a value with the required fields. `_merge` prefers those of a seed."""
        resolved = self._discovery.resolve(schema)
        if "properties" in resolved:
            fields = resolved["properties"]
            values = {
                name: _Filler(_REQUIRED.get(name) or self._harmless(fields[name]))
                for name in resolved.get("required", ())
            }
            return {**values, "controller": True} if "controller" in fields else values
        return {"array": [], "boolean": False, "integer": 1, "object": {}}.get(resolved["type"], "a")


class _Filler:
    """The value of a required field, unless the seed has one."""

    def __init__(self, value: Any) -> None:
        self.value = value


def _merge(seed: Any, fields: Any) -> Any:
    if isinstance(fields, _Filler):
        return _merge(None, fields.value) if seed is None else seed
    if isinstance(fields, dict):
        return {**(seed or {}), **{key: _merge((seed or {}).get(key), value) for key, value in fields.items()}}
    if isinstance(fields, list):
        return [_merge(seed[0] if seed else None, value) for value in fields]
    return fields
