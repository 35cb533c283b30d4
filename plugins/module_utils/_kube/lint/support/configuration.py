# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ConfigMaps and Secrets without which a pod does not start."""

from __future__ import annotations

import base64
import hashlib
import json
import re
from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

from ...api.applied_fields import APPLIED_FIELDS, applied_fields
from ...api.objects import items, mapping, string_map, text
from ...validation.admission.matching import labels_of
from ..framework.context import CheckContext
from ..framework.objects import InputObject, Object, Workload, indexed
from .references import references

KINDS = ("ConfigMap", "Secret")
# A controller publishes these ConfigMaps in every namespace.
PUBLISHED = ("kube-root-ca.crt", "openshift-service-ca.crt")
# With these annotations, a controller copies the object to other namespaces.
COPIERS = ("kubed.appscode.com/", "reflector.v1.k8s.emberstack.com/", "replicator.v1.mittwald.de/")
# Grafana's sidecar and Argo CD find their objects by such a label.
FOUND_BY_LABEL = re.compile(r"grafana_|dashboard|secret-type")
DATA_FIELDS = ("binaryData", "data", "stringData")
# The fields that refer to an object: its kind, and the subfield with its name.
IN_VOLUME = (("configMap", "ConfigMap", "name"), ("secret", "Secret", "secretName"))
IN_PROJECTION = (("configMap", "ConfigMap", "name"), ("secret", "Secret", "name"))
IN_ENV_FROM = (("configMapRef", "ConfigMap", "name"), ("secretRef", "Secret", "name"))
IN_ENV = (("configMapKeyRef", "ConfigMap", "name"), ("secretKeyRef", "Secret", "name"))


class Reference(NamedTuple):
    """A reference of a pod. `value` is the mapping at `path`, and has the name in `name_field`."""

    kind: str
    name: str
    path: str
    name_field: str
    value: Object
    volume: str = ""


def required_references(workload: Workload) -> Iterator[Reference]:
    """Yield the references that are not optional."""
    return (each for each in all_references(workload) if each.value.get("optional") is not True)


def all_references(workload: Workload) -> Iterator[Reference]:
    """Yield the references of the volumes, then those of the environments."""
    for volume_path, volume in workload.indexed("volumes"):
        name = text(volume.get("name"))
        yield from _references(volume, volume_path, IN_VOLUME, name)
        for path, source in indexed(volume.get("projected"), "sources", f"{volume_path}.projected"):
            yield from _references(source, path, IN_PROJECTION, name)
    for container_path, container in workload.containers:
        for path, source in indexed(container, "envFrom", container_path):
            yield from _references(source, path, IN_ENV_FROM)
        for index, variable in enumerate(items(container.get("env"))):
            if isinstance(variable, dict) and "valueFrom" in variable:
                path = f"{container_path}.env[{index}].valueFrom"
                yield from _references(mapping(variable["valueFrom"]), path, IN_ENV)


def used_objects(context: CheckContext) -> set[tuple[str, str, str]]:
    """Return the kind, namespace and name of what a pod, another object or a controller uses."""
    used = {(each.kind, pod.namespace, each.name) for pod in context.workloads for each in all_references(pod)}
    for obj in context.objects:
        used.update(reference.target[1:] for reference in references(obj))
        labels = labels_of(obj.value)
        is_found = obj.kind in KINDS and (is_copied(obj) or any(map(FOUND_BY_LABEL.search, labels)))
        is_aggregated = obj.kind == "ClusterRole" and "true" in labels.values()  # such as aggregate-to-view: "true"
        if is_found or is_aggregated:
            used.add((obj.kind, obj.namespace, obj.name))
    return used


def is_copied(obj: InputObject) -> bool:
    """Return whether a controller copies a ConfigMap or a Secret to other namespaces."""
    return any(text(name).startswith(COPIERS) for name in mapping(obj.metadata.get("annotations")))


def configuration_of(context: CheckContext, workload: Workload) -> list[Object]:
    """Return the ConfigMaps and Secrets of the manifests that a workload requires."""
    keys = (("", each.kind, workload.namespace, each.name) for each in required_references(workload))
    return [context.by_identity[key].value for key in keys if key in context.by_identity]


def without_values(value: Object, is_compared: bool) -> Object:
    """Return a ConfigMap or a Secret with its keys, but without its values and annotations.

    If it `is_compared` with another version, a hash stands for each value.
    """
    data = {field: string_map(value.get(field)) for field in DATA_FIELDS}
    if value.get("kind") == "Secret":
        encoded = {key: base64.b64encode(_bytes(each)).decode() for key, each in data.pop("stringData").items()}
        data["data"] = {**{key: "".join(each.split()) for key, each in data["data"].items()}, **encoded}
    result: dict[str, Any] = {
        name: value[name] for name in ("apiVersion", "immutable", "kind", "type") if name in value
    }
    for field, entries in data.items():
        if entries:
            result[field] = {key: _hash(each) if is_compared else "" for key, each in entries.items()}
    applied = applied_fields(value)
    result["metadata"] = {} if applied is None else {"annotations": {APPLIED_FIELDS: json.dumps(applied)}}
    return result


def _hash(value: str) -> str:
    return hashlib.sha256(_bytes(value)).hexdigest()


def _bytes(value: str) -> bytes:
    return value.encode(errors="replace")


def _references(
    source: Object, path: str, fields: Iterable[tuple[str, str, str]], volume: str = ""
) -> Iterator[Reference]:
    for field, kind, name_field in fields:
        if field not in source:
            continue
        value = mapping(source[field])
        if name := text(value.get(name_field)):
            yield Reference(kind, name, f"{path}.{field}", name_field, value, volume)
