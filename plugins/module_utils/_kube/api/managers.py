# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The field managers of a stored object (`metadata.managedFields`, sigs.k8s.io/structured-merge-diff 6 fieldpath)."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator
from contextlib import suppress
from typing import Any, NamedTuple, Optional

from .objects import Object, field_at, mapping, mappings, text

MANAGERS = "snapshot.quorum.kube/managers"
UNKNOWN_MANAGER = ""  # of a field in an export without `managedFields`
_TOOLS = ("OpenAPI-Generator", "helm", "kubectl")  # The first is kubernetes.core.k8s.
KEY_DEFAULTS = {"protocol": "TCP"}


class Manager(NamedTuple):
    """An entry of `managedFields`. `applies` is set for server-side apply; `fields` has the format FieldsV1."""

    name: str
    applies: bool
    subresource: str
    fields: Object

    def owns(self, path: str) -> bool:
        """Return whether it has set a field, or a part of it. The path has no lists."""
        return self._at(path) is not None

    def owns_item(self, path: str, item: Object) -> bool:
        """Return whether it has added an item to the list at a path."""
        return any(_child([item], key)[1] is not None for key in mapping(self._at(path)))

    def owns_keys(self, keys: Iterable[str]) -> bool:
        """Like `owns`, for a path in the format FieldsV1, such as `f:spec`, `f:ports`, `k:{"port":80}`."""
        fields: Any = self.fields
        for key in keys:
            fields = mapping(fields).get(key)
        return fields is not None

    def _at(self, path: str) -> Any:
        return field_at(self.fields, ".".join(f"f:{name}" for name in path.split(".")))


def managers_of(stored: Optional[Object]) -> list[Manager]:
    """Return the managers of an object from the API server or from a snapshot, without those of its status."""
    if stored is None:
        return []
    entries = field_at(stored, "metadata.managedFields")
    with suppress(RecursionError, ValueError):
        entries = entries or json.loads(text(mapping(field_at(stored, "metadata.annotations")).get(MANAGERS)))
    return [
        Manager(text(each.get("manager")), each.get("operation") == "Apply", subresource, mapping(each.get("fieldsV1")))
        for each in mappings(entries)
        if (subresource := text(each.get("subresource"))) != "status"
    ]


def superseded_entries(stored: Object, applier: str) -> dict[int, Object]:
    """Return, by position, the entries of kubectl, Helm and kubernetes.core.k8s that share a field with an applier."""
    entries = enumerate(mappings(field_at(stored, "metadata.managedFields")))
    own: Object = {}
    tools = {}
    for index, entry in entries:
        name = text(entry.get("manager"))
        if entry.get("subresource"):
            continue
        if name == applier and entry.get("operation") == "Apply":
            own = mapping(entry.get("fieldsV1"))
        elif name in _TOOLS or name.startswith("kubectl-"):
            tools[index] = entry
    return {index: entry for index, entry in tools.items() if _share_field(own, mapping(entry.get("fieldsV1")))}


def _share_field(first: Object, second: Object) -> bool:
    """A manager owns a node that has no children, or the child `.`."""
    for key in first.keys() & second.keys():
        own, other = mapping(first[key]), mapping(second[key])
        if all(not each or "." in each for each in (own, other)) or _share_field(own, other):
            return True
    return False


def managers_record(stored: Object, pruned: Object) -> str:
    """Return the annotation `MANAGERS`, which names only the fields that the pruned object still has."""
    entries = [
        {
            "fieldsV1": _present(each.fields, pruned),
            "manager": each.name,
            "operation": "Apply" if each.applies else "Update",
            "subresource": each.subresource,
        }
        for each in managers_of(stored)
    ]
    return json.dumps(entries, separators=(",", ":"), sort_keys=True) if entries else ""


def _present(fields: Object, value: Any) -> dict[str, Any]:
    children = ((key, _child(value, key)[1]) for key in fields)
    return {key: _present(mapping(fields[key]), child) for key, child in children if child is not None}


def owned_values(fields: Object, new: Any, old: Any, path: str = "") -> Iterator[tuple[str, Any, Any]]:
    """Yield the path and both values of each owned field that a manifest and the stored object have."""
    for key, children in fields.items():
        (step, wanted), current = _child(new, key), _child(old, key)[1]
        if wanted is None or current is None:
            continue
        if mapping(children):
            yield from owned_values(children, wanted, current, path + step)
        else:
            yield (path + step)[1:], wanted, current


def _child(value: Any, key: str) -> tuple[str, Any]:
    """Return the step in a field path and the value, for a field `f:name` or the item `k:{…}` of a list."""
    prefix, _colon, name = text(key).partition(":")
    if prefix == "f":
        return (f".{name}" if name.isalnum() else f"[{name}]"), mapping(value).get(name)
    with suppress(RecursionError, ValueError):
        keys = mapping(json.loads(name)) if prefix == "k" else {}
        if keys:
            for index, item in enumerate(mappings(value)):
                if all(item.get(field, KEY_DEFAULTS.get(field)) == wanted for field, wanted in keys.items()):
                    return f"[{index}]", item
    return "", None
