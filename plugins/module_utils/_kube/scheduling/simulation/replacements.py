# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pod that a controller creates in place of one that differs from its template."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from ...api.objects import Object, field_at, int_or_default, mapping, mappings, string_map, text
from ...api.quantity import parse_quantity
from ...api.selectors import parse_int64
from ...resources.defaulting import default_pod_spec
from ...resources.limit_ranges import LimitRange, with_defaults
from ...resources.resource_lists import LIMITS, REQUESTS, all_containers, resources_of
from ..cluster.pod import PodInfo
from ..cluster.snapshot import Document, Snapshot

_MERGED = ("affinity", "nodeSelector", "resources")
_REPLACED = ("hostNetwork", "overhead", "runtimeClassName", "schedulerName", "topologySpreadConstraints")


def newer_template(pod: Document, kind: str, workload: Document) -> Object:
    """Return the template of a pod's workload, if either may have changed since the pod was created, or else nothing.

    Otherwise the pod is the better model, because it shows what admission does to the template. `kind` is that of its
    controller. An in-place resize raises the generation of a pod (KEP-5067, since 1.33).
    """
    spec, metadata = mapping(workload.get("spec")), mapping(pod.get("metadata"))
    is_changed = int_or_default(metadata.get("generation")) > 1
    revision = field_at(workload, "status.updateRevision") if kind == "StatefulSet" else None
    if workload.get("kind") in ("ReplicaSet", "ReplicationController"):  # They keep no revisions.
        is_changed = True
    elif revision and revision != mapping(metadata.get("labels")).get("controller-revision-hash"):
        ordinal = parse_int64(text(metadata.get("name")).rpartition("-")[2]) or 0
        is_changed = ordinal >= int_or_default(field_at(spec, "updateStrategy.rollingUpdate.partition"))
    # The ReplicaSet of a paused Deployment keeps the template that it has.
    return mapping(spec.get("template")) if is_changed and spec.get("paused") is not True else {}


def with_template(old: PodInfo, template: Object, snapshot: Snapshot) -> PodInfo:
    """Return a pod with all that a template sets. What only the pod has stays, since admission may have added it."""
    try:
        wanted = default_pod_spec(mapping(template.get("spec")), old.gates)
        spec = {**old.spec, **{name: wanted[name] for name in _REPLACED if name in wanted}}
        spec.update({name: _merged(old.spec.get(name), wanted[name]) for name in _MERGED if name in wanted})
        for name in ("initContainers", "containers"):
            if wanted.get(name):
                spec[name] = _containers(old.spec.get(name), wanted[name])
        tolerations = list(mappings(old.spec.get("tolerations")))
        if added := [entry for entry in mappings(wanted.get("tolerations")) if entry not in tolerations]:
            spec["tolerations"] = tolerations + added
        if (name := text(wanted.get("priorityClassName"))) and name != old.spec.get("priorityClassName"):
            value = snapshot.by_name("PriorityClass").get(name, {}).get("value")
            spec.update(priorityClassName=name, priority=int_or_default(value, old.priority))
        labels = {**old.labels, **string_map(field_at(template, "metadata.labels"))}
        if (spec, labels) == (old.spec, old.labels):
            return old
        new = replace(old, spec=spec, labels=labels)
        _names = "".join(new.requests)
    except (ArithmeticError, AttributeError, LookupError, TypeError, ValueError):
        return old  # The API server has stored no such template.
    return new


def with_current_defaults(old: PodInfo, template: Object, ranges: Sequence[LimitRange]) -> PodInfo:
    """Return a pod with what the LimitRanges add today. A larger amount stays, since a webhook may have set it."""
    try:
        declared = default_pod_spec(mapping(template.get("spec")), old.gates)
        by_name = {text(container.get("name")): container for container in all_containers(declared)}
        spec = dict(old.spec)
        for field in ("initContainers", "containers"):
            if spec.get(field):
                spec[field] = [_defaulted(own, by_name.get(text(own.get("name")), own), ranges) for own in spec[field]]
    except (ArithmeticError, AttributeError, LookupError, TypeError, ValueError):
        return old  # The API server has stored no such template.
    return old if spec == old.spec else replace(old, spec=spec)


def _defaulted(running: Object, declared: Object, ranges: Sequence[LimitRange]) -> Object:
    defaulted = with_defaults(declared, ranges)
    for kind in (REQUESTS, LIMITS):
        for name, amount in resources_of(defaulted, kind).items():
            present = resources_of(running, kind).get(name)
            is_default = name not in resources_of(declared, kind)
            if is_default and (present is None or parse_quantity(present) < parse_quantity(amount)):
                running = _merged(running, {"resources": {kind: {name: amount}}})
    return running


def _containers(old: object, wanted: object) -> list[Object]:
    by_name = {text(container.get("name")): container for container in mappings(old)}
    for container in mappings(wanted):
        name = text(container.get("name"))
        by_name[name] = _merged(by_name.get(name), container)
    return list(by_name.values())


def _merged(old: Any, wanted: Any) -> Any:
    if isinstance(old, dict) and isinstance(wanted, dict):
        return {**old, **{name: _merged(old.get(name), value) for name, value in wanted.items()}}
    return wanted
