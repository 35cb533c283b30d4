# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The workload that the API server stores after an apply: its manifest, and the fields of other managers that stay.

Sources: sigs.k8s.io/structured-merge-diff 6 `merge/update.go`; k8s.io/apimachinery 0.37 `util/strategicpatch`;
the markers `+listType`, `+mapType`, `+structType` and `+patchStrategy` in k8s.io/api 0.37.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Any, NamedTuple, Optional

from .applied_fields import FieldTree, item_key, last_applied_fields
from .apply_methods import SERVER_SIDE, ApplyMethod, is_applier, replaces_object
from .managers import UNKNOWN_MANAGER, Manager, managers_of
from .objects import Object, mapping, mappings, text
from .placement_fields import ABSENT, Step
from .workloads import WORKLOADS, api_group

Covered = Optional[Mapping[str, Any]]
"""The fields on which a prediction depends, and that a snapshot has. None stands for all fields below."""
Owners = Sequence[tuple[Manager, Object]]
"""The managers of a value, each with its part of `fieldsV1`."""

_CONTAINER = dict.fromkeys(("image", "ports", "resources", "restartPolicy", "securityContext"))
_POD_SPEC = {
    **dict.fromkeys(("affinity", "nodeName", "nodeSelector", "tolerations", "topologySpreadConstraints")),
    **dict.fromkeys(("priorityClassName", "resourceClaims", "resources", "runtimeClassName", "schedulerName")),
    **dict.fromkeys(("hostIPC", "hostNetwork", "hostPID", "schedulingGates", "securityContext", "serviceAccountName")),
    "containers": _CONTAINER,
    "initContainers": _CONTAINER,
}
_TEMPLATE = {"metadata": {"labels": None}, "spec": {**_POD_SPEC, "volumes": None}}
_SPEC = {
    **dict.fromkeys(("ordinals", "parallelism", "paused", "strategy", "suspend", "updateStrategy")),
    "jobTemplate": {"spec": {"parallelism": None, "template": _TEMPLATE}},
    "template": _TEMPLATE,
}
# A snapshot has only checksums of the paths in their volumes, which are immutable anyway.
_SPEC_BY_KIND = {"Job": {**_SPEC, "template": {**_TEMPLATE, "spec": _POD_SPEC}}, "Pod": _POD_SPEC}

_STRATEGIES = ("strategy", "updateStrategy")
_ATOMIC_MAPS = ("labelSelector", "nodeSelector", "requiredDuringSchedulingIgnoredDuringExecution", "secretRef")
_LIST_KEYS = {
    **dict.fromkeys(("containers", "initContainers", "resourceClaims", "schedulingGates", "volumes"), ("name",)),
    "ports": ("containerPort", "protocol"),
    "topologySpreadConstraints": ("topologyKey", "whenUnsatisfiable"),
}
_RETAINS_KEYS = ("resourceClaims", "strategy", "volumes")  # A patch clears the fields that the manifest omits there.
# Whoever creates an object also owns its defaults. To keep one of these makes no difference.
_DEFAULTS = {
    "defaultMode": 0o644,
    "parallelism": 1,
    "partition": 0,
    "protocol": "TCP",
    "schedulerName": "default-scheduler",
    "suspend": False,
    "type": "RollingUpdate",
}
_ROLLOUT_DEFAULTS: dict[str, Object] = {
    "DaemonSet": {"maxSurge": 0, "maxUnavailable": 1},
    "Deployment": {"maxSurge": "25%", "maxUnavailable": "25%"},
    "StatefulSet": {"maxUnavailable": 1},
}


class KeptField(NamedTuple):
    """A field that stays although the manifest omits it. The `steps` start at the object."""

    steps: tuple[Step, ...]
    manager: str


class StoredObject(NamedTuple):
    """Without `kept` fields, `value` is the manifest itself."""

    value: Object
    kept: Sequence[KeptField] = ()


def after_apply(manifest: Object, stored: Optional[Object], method: ApplyMethod) -> StoredObject:
    """Return a built-in workload as it will be stored, and any other manifest as it is.

    If neither `managedFields` nor the annotation of kubectl shows who has set a field, it counts as removed.
    """
    kind = text(manifest.get("kind"))
    is_workload = kind in WORKLOADS and api_group(manifest) in WORKLOADS[kind].groups
    if stored is None or not is_workload or replaces_object(manifest, method):
        return StoredObject(manifest)
    merge = _Merge(method, {**_DEFAULTS, **_ROLLOUT_DEFAULTS.get(kind, {})})
    owners = [(manager, manager.fields) for manager in managers_of(stored) or _inferred_managers(stored, method)]
    root = _Place((), {"spec": _SPEC_BY_KIND.get(kind, _SPEC)}, owners, last_applied_fields(stored))
    value = merge.fields(manifest, stored, root)
    return StoredObject(value, merge.kept) if merge.kept else StoredObject(manifest)


def _inferred_managers(stored: Object, method: ApplyMethod) -> list[Manager]:
    """`kubectl get` omits `managedFields`. Then another manager has set what the annotation of the last apply lacks.

    Other tools leave that annotation outdated. In a Pod or a Job, the cluster itself fills in too many fields.
    """
    applied = last_applied_fields(stored)
    is_current = method.annotates or method.tool == SERVER_SIDE.tool
    if not (is_current and "spec" in applied) or stored.get("kind") in ("Job", "Pod"):
        return []
    return [Manager(UNKNOWN_MANAGER, False, "", {"f:spec": _not_applied(mapping(stored.get("spec")), applied["spec"])})]


def _not_applied(stored: Object, applied: FieldTree) -> dict[str, Any]:
    """Return the fields that `applied` lacks, in the format FieldsV1. What a volume lacks is probably a default."""
    fields: dict[str, Any] = {}
    for name, value in stored.items():
        known, below = applied.get(name, {}), {}
        if isinstance(value, dict):
            below = _not_applied(value, known)
        elif name in _LIST_KEYS:
            for item in mappings(value):
                own = {} if name == "volumes" and item_key(item) in known else item
                key = {field: item[field] for field in _LIST_KEYS[name] if field in item}
                if parts := _not_applied(own, known.get(item_key(item), {})):
                    below[f"k:{json.dumps(key, default=str)}"] = parts
        if below or name not in applied:
            fields[f"f:{name}"] = below
    return fields


class _Place(NamedTuple):
    """A value of the stored object. `applied` is None if the annotation of the last apply lacks it."""

    steps: tuple[Step, ...]
    covered: Covered
    owners: Owners
    applied: Optional[FieldTree]

    @property
    def name(self) -> str:
        return self.steps[-1].name if self.steps else ""

    def owners_of(self, key: str) -> Owners:
        return [(manager, mapping(fields[key])) for manager, fields in self.owners if key in fields]

    def field(self, name: str) -> _Place:
        covered = None if self.covered is None else self.covered[name]
        return _Place((*self.steps, Step(name)), covered, self.owners_of(f"f:{name}"), (self.applied or {}).get(name))

    def items(self, stored: Any) -> Iterator[tuple[_Place, Object]]:
        """Yield the items of a list that have a manager, in their order."""
        steps = {}
        for key in (key for _manager, fields in self.owners for key in map(text, fields) if key.startswith("k:")):
            with suppress(RecursionError, ValueError):
                steps[key] = Step(self.name, mapping(json.loads(key[2:])))
        for item in mappings(stored):
            for key, step in steps.items():
                if step.key and step.matches(item):
                    applied = (self.applied or {}).get(item_key(item))
                    yield _Place((*self.steps[:-1], step), self.covered, self.owners_of(key), applied), item


class _Merge:
    """Each method returns the value after the apply. `wanted` is that of the manifest. Both may be `ABSENT`."""

    def __init__(self, method: ApplyMethod, defaults: Object) -> None:
        self._method, self._defaults = method, defaults
        self._patches = not method.server_side
        self.kept: list[KeptField] = []

    def fields(self, wanted: Any, stored: Object, place: _Place) -> Any:
        """Merge a mapping."""
        merged = dict(mapping(wanted))
        names = [name for name in stored if place.covered is None or name in place.covered]
        if self._patches and place.name in _RETAINS_KEYS and merged.keys() - place.steps[-1].key.keys():
            names = [name for name in names if name in merged]
        if place.name in _STRATEGIES and merged.get("type") not in (None, "RollingUpdate"):
            return wanted  # The rule apply-keeps-field has the error for a rollingUpdate that stays.
        count = len(self.kept)
        for name in names:
            value = self._value(merged.get(name, ABSENT), stored[name], place.field(name))
            if value is not ABSENT:
                merged[name] = value
        return merged if len(self.kept) > count else wanted

    def _value(self, wanted: Any, stored: Any, place: _Place) -> Any:
        other = self._other_manager(place.owners)
        if other is None or stored in (None, "", [], {}):
            return wanted
        if self._patches and (wanted is None or (wanted is ABSENT and self._was_applied(place))):
            return wanted
        has_parts = any(fields for _manager, fields in place.owners)
        if has_parts and isinstance(stored, list) and (wanted in (ABSENT, None) or isinstance(wanted, list)):
            return self._items(wanted, stored, place)
        if isinstance(stored, dict) and (wanted in (ABSENT, None) or isinstance(wanted, dict)):
            if has_parts or place.name not in _ATOMIC_MAPS:
                return self.fields(wanted, stored, place)
            if self._patches and wanted is not ABSENT:  # A patch knows no atomic maps.
                owners: Owners = [(other, {f"f:{name}": {} for name in stored})]
                return self.fields(wanted, stored, place._replace(owners=owners))
        if wanted is not ABSENT or stored == self._defaults.get(place.name):
            return wanted
        self.kept.append(KeptField(place.steps, other.name))
        return stored

    def _items(self, wanted: Any, stored: Sequence[Any], place: _Place) -> Any:
        """Merge a list whose items have keys. The kept items come last, so that the others keep their paths."""
        merged, count = list(wanted) if isinstance(wanted, list) else [], len(self.kept)
        for item_place, item in place.items(stored):
            found = (index for index, each in enumerate(merged) if self._is_same(mapping(each), item_place.steps[-1]))
            if (index := next(found, None)) is not None:
                merged[index] = self.fields(merged[index], item, item_place)
            elif (whole := self._whole_item(item, item_place)) is not ABSENT:
                merged.append(whole)
        return merged if len(self.kept) > count else wanted

    def _whole_item(self, item: Object, place: _Place) -> Any:
        """Who has only changed the image of a container does not keep the container."""
        key = place.steps[-1].key
        creator = self._other_manager(place.owners_of(f"f:{next(iter(key))}"))
        if creator is None or (self._patches and self._was_applied(place)):
            return ABSENT
        count = len(self.kept)
        merged = self.fields(key, item, place)
        self.kept[count:] = [KeptField(place.steps, creator.name)]
        return merged

    def _is_same(self, item: Object, step: Step) -> bool:
        return item_key(item) == item_key(step.key) if self._patches else step.matches(item)

    def _was_applied(self, place: _Place) -> bool:
        """Return whether the previous manifest had a value, so that a patch removes all of it.

        Helm keeps that manifest in a Secret, so only the fields that it still manages show it. Those of a strategy may
        be defaults.
        """
        if self._method.annotates:
            return place.applied is not None
        has_parts = any(fields and is_applier(manager, self._method) for manager, fields in place.owners)
        return has_parts and not any(step.name in _STRATEGIES for step in place.steps)

    def _other_manager(self, owners: Owners) -> Optional[Manager]:
        return next((manager for manager, _fields in owners if not is_applier(manager, self._method)), None)
