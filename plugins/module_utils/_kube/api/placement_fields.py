# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The fields of a pod template that decide about the QoS class and the nodes of its pods.

Each is a unit that server-side apply keeps or removes as a whole. Source: the markers `+listType`, `+mapType` and
`+structType` in k8s.io/api 0.37, `core/v1/types.go`.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Sequence
from typing import Any, NamedTuple

from .applied_fields import FieldTree, item_key
from .managers import KEY_DEFAULTS, Manager
from .objects import Object, mapping, mappings, text

ABSENT = object()
"""The value of a field that a manifest does not mention. Null and {}, in contrast, replace the stored value."""

_UNIT: Object = {}
_ANY_NAME = "*"
_TERMS = {f"{kind}DuringSchedulingIgnoredDuringExecution": _UNIT for kind in ("preferred", "required")}
_RESOURCES = {"resources": {"limits": {_ANY_NAME: _UNIT}, "requests": {_ANY_NAME: _UNIT}}}
_POD_SPEC = {
    "affinity": {_ANY_NAME: _TERMS},
    "containers": _RESOURCES,
    "initContainers": _RESOURCES,
    "topologySpreadConstraints": {_ANY_NAME: _UNIT},
    **_RESOURCES,
    **dict.fromkeys(("nodeName", "nodeSelector", "priorityClassName", "runtimeClassName", "tolerations"), _UNIT),
}
_LIST_KEYS = {
    "containers": ("name",),
    "initContainers": ("name",),
    "topologySpreadConstraints": ("topologyKey", "whenUnsatisfiable"),
}


class Step(NamedTuple):
    """The name of a field. With a `key`, such as {"name": "web"}, it means that item of the field's list."""

    name: str
    key: Object = {}

    def __str__(self) -> str:
        return f"{self.name}[{next(iter(self.key.values()))}]" if self.key else self.name

    def value_in(self, parent: Any) -> Any:
        """Return the field or the item, or `ABSENT`."""
        value = mapping(parent).get(self.name, ABSENT)
        if not self.key:
            return value
        return next(filter(self.matches, mappings(value)), ABSENT)

    def matches(self, item: Object) -> bool:
        """Return whether an item of the list has the key."""
        return all(item.get(name, KEY_DEFAULTS.get(name)) == value for name, value in self.key.items())


class PlacementField(NamedTuple):
    """A field of a stored pod spec with its value, such as `containers[web].resources.limits.cpu`."""

    steps: tuple[Step, ...]
    value: Any

    def value_in(self, spec: Object) -> Any:
        """Return the same field of another pod spec, or `ABSENT`."""
        value: Any = spec
        for step in self.steps:
            value = step.value_in(value)
        return value

    def owners(self, managers: Iterable[Manager], spec_path: str) -> list[Manager]:
        """Return the managers that have set it. `spec_path` leads to the pod spec, such as `spec.template.spec`."""
        keys = [f"f:{name}" for name in spec_path.split(".")]
        for name, key in self.steps:
            keys.append(f"f:{name}")
            if key:
                keys.append("k:" + json.dumps(key, separators=(",", ":"), sort_keys=True))
        if last_key := self.steps[-1].key:  # Who has only changed a container's image does not keep the container.
            keys.append(f"f:{next(iter(last_key))}")
        return [manager for manager in managers if manager.owns_keys(keys)]

    def is_in(self, applied: FieldTree, spec_path: str) -> bool:
        """Return whether the fields of a manifest have it."""
        names = spec_path.split(".")
        for name, key in self.steps:
            names += [name, item_key(key)] if key else [name]
        for name in names:
            if name not in applied:
                return False
            applied = applied[name]
        return True


def placement_fields(stored: Object, wanted: Object) -> Iterator[PlacementField]:
    """Yield the fields of a stored pod spec that are not empty. An item that `wanted` lacks counts as one field."""
    return _fields(stored, wanted, _POD_SPEC, ())


def _fields(stored: Object, wanted: Any, covered: Object, above: tuple[Step, ...]) -> Iterator[PlacementField]:
    for name, value in stored.items():
        below = covered.get(name, covered.get(_ANY_NAME))
        if below is None or not value:
            continue
        if below is _UNIT:
            yield PlacementField((*above, Step(name)), value)
        elif name in _LIST_KEYS and not above:
            for item in mappings(value):
                step = Step(name, {key: text(item.get(key)) for key in _LIST_KEYS[name]})
                if (namesake := step.value_in(wanted)) is ABSENT:
                    yield PlacementField((step,), item)
                else:
                    yield from _fields(item, namesake, below, (step,))
        else:
            yield from _fields(mapping(value), mapping(wanted).get(name), below, (*above, Step(name)))


def is_placement_field(steps: Sequence[Step]) -> bool:
    """Return whether a path in a pod spec leads to such a field, or to a part of one."""
    first, *below = (step.name for step in steps)
    return first in _POD_SPEC and (_POD_SPEC[first] is not _RESOURCES or below[:1] in ([], ["resources"]))


def removal_patch(fields: Iterable[Sequence[Step]]) -> dict[str, Any]:
    """Return the strategic merge patch that removes the fields at these paths from their object."""
    patch: dict[str, Any] = {}
    for *above, last in fields:
        parent = patch
        for step in above:
            parent = _entry(parent, step)
        if last.key:
            _entry(parent, last)["$patch"] = "delete"
        else:
            parent[last.name] = None
    return patch


def _entry(parent: dict[str, Any], step: Step) -> Any:
    if step.value_in(parent) is ABSENT:
        parent[step.name] = [*parent.get(step.name, ()), dict(step.key)] if step.key else {}
    return step.value_in(parent)
