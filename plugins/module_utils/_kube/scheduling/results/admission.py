# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Mutate a pod like the admission plugins RuntimeClass, Priority, DefaultTolerationSeconds and LimitRanger."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ...._base.errors import InputError, Problem
from ...api.objects import NO_EXECUTE, int_or_default, mapping, mappings, string_map, text
from ...api.quantity import QuantityError, parse_quantity
from ...api.versions import FeatureGates
from ...resources.defaulting import default_pod_spec
from ...resources.limit_ranges import LimitRange, is_limit_range, parse_limit_range
from ...validation.field import ErrorList
from ...validation.schema.check import schema_errors
from ..cluster.injection import Injection
from ..cluster.snapshot import Document, Snapshot, namespaced_name

BUILT_IN_PRIORITIES = {"system-cluster-critical": 2_000_000_000, "system-node-critical": 2_000_001_000}
DEFAULT_TOLERATIONS = [
    {"key": key, "operator": "Exists", "effect": NO_EXECUTE, "tolerationSeconds": 300}
    for key in ("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable")
]


class Admission:
    """API defaulting and admission with the objects of a snapshot. Malformed objects raise one InputError."""

    def __init__(self, snapshot: Snapshot, gates: FeatureGates) -> None:
        self.injection = Injection(snapshot)
        self._gates = gates
        self._priority_classes = snapshot.by_name("PriorityClass")
        self._runtime_classes = snapshot.by_name("RuntimeClass")
        defaults = [entry for entry in self._priority_classes.values() if entry.get("globalDefault") is True]
        self._default_priority_class = min(defaults, key=lambda entry: int_or_default(entry.get("value")), default=None)
        problems = list(_overhead_problems(self._runtime_classes))
        self._limit_ranges = read_limit_ranges(snapshot, problems)
        if problems:
            raise InputError(problems)

    def admit(self, spec: Mapping[str, Any], namespace: str) -> tuple[dict[str, Any], list[str]]:
        """Return the spec as the scheduler sees it, and the classes that it names but the snapshot lacks."""
        missing: list[str] = []
        admitted = {**spec, "tolerations": list(mappings(spec.get("tolerations")))}
        self._apply_runtime_class(admitted, missing)
        self._apply_priority_class(admitted, missing)
        keys = [entry.get("key") for entry in admitted["tolerations"] if entry.get("effect") in (None, "", NO_EXECUTE)]
        if None not in keys and "" not in keys:  # an empty key tolerates every taint
            admitted["tolerations"] += [entry for entry in DEFAULT_TOLERATIONS if entry["key"] not in keys]
        return default_pod_spec(admitted, self._gates, limit_ranges=self._limit_ranges.get(namespace, ())), missing

    def _apply_runtime_class(self, spec: dict[str, Any], missing: list[str]) -> None:
        name = text(spec.get("runtimeClassName"))
        if not name:
            return
        runtime_class = self._runtime_classes.get(name)
        if runtime_class is None:
            missing.append(f"RuntimeClass {name}")
            return
        overhead = mapping(mapping(runtime_class.get("overhead")).get("podFixed"))
        if overhead:
            spec.setdefault("overhead", dict(overhead))
        scheduling = mapping(runtime_class.get("scheduling"))
        spec["nodeSelector"] = {**string_map(scheduling.get("nodeSelector")), **string_map(spec.get("nodeSelector"))}
        tolerations = mappings(scheduling.get("tolerations"))
        spec["tolerations"] += [entry for entry in tolerations if entry not in spec["tolerations"]]

    def _apply_priority_class(self, spec: dict[str, Any], missing: list[str]) -> None:
        name = text(spec.get("priorityClassName"))
        priority_class = self._priority_classes.get(name) if name else self._default_priority_class
        if name in BUILT_IN_PRIORITIES:
            spec.setdefault("priority", BUILT_IN_PRIORITIES[name])
        elif priority_class is not None:
            spec.setdefault("priority", int_or_default(priority_class.get("value")))
            if priority_class.get("preemptionPolicy"):
                spec.setdefault("preemptionPolicy", priority_class["preemptionPolicy"])
        elif name and spec.get("priority") is None:
            missing.append(f"PriorityClass {name}")


def _overhead_problems(runtime_classes: Mapping[str, Document]) -> Iterator[Problem]:
    expected = "the name of a resource and a quantity such as 250m"
    for name, document in runtime_classes.items():
        for resource, amount in mapping(mapping(document.get("overhead")).get("podFixed")).items():
            place = f"RuntimeClass {name}: overhead.podFixed[{resource}]"
            if not isinstance(resource, str):
                yield Problem(place, "the name is not a string", expected)
                continue
            try:
                parse_quantity(amount)
            except QuantityError as error:
                yield Problem(place, str(error), expected)


def read_limit_ranges(snapshot: Snapshot, problems: list[Problem]) -> dict[str, list[LimitRange]]:
    """Return the well-formed LimitRanges by namespace. A manifest replaces the stored object, which comes first."""
    by_namespace: dict[str, list[LimitRange]] = {}
    by_name = {namespaced_name(document): document for document in snapshot.of("LimitRange")}
    for document in filter(is_limit_range, by_name.values()):
        errors = ErrorList()
        schema_errors(document, "LimitRange", errors)
        namespace, name = namespaced_name(document)
        problems += [Problem(f"LimitRange {namespace}/{name}", error.text, "a valid LimitRange") for error in errors]
        if not errors:
            by_namespace.setdefault(namespace, []).append(parse_limit_range(document))
    return by_namespace
