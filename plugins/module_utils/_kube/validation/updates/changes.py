# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the fields that a manifest changes in the stored object.

A field that the manifest omits keeps its value, because the API server or a controller may have set it. The exceptions
are fields that the last manifest has set, and values that are replaced as a whole, such as selectors.
"""

from __future__ import annotations

from collections.abc import Container, Iterator
from itertools import chain
from typing import Any, NamedTuple

from ...api.applied_fields import applied_fields
from ...api.objects import Object, field_at, items, mapping
from ...api.quantity import QuantityError, parse_quantity
from ...api.snapshot_fields import redacted_strings
from ...api.versions import FeatureGates
from ..field import OMITTED, ErrorList, FieldError
from ..label_selectors import format_selector
from ..schema.added_fields import ADDED_IN
from ..schema.check import fields_of
from .removals import ALWAYS_APPLIED, DEFAULTS, POINTERS, removed_fields

IMMUTABLE = "field is immutable"

_ATOMIC_TYPES = ("LabelSelector", "PersistentVolumeClaim")
# Declarative validation reports these fields, and prints null for their value.
_DECLARATIVE = {
    "declarative validation runs last": "addressType handler parameters provisioner reclaimPolicy volumeBindingMode",
    "workloads are validated declaratively": "roleRef spec.volumeLifecycleModes type",
}
_WITHOUT_DEFAULT = frozenset(["args", "command", "env", "parameters", "value", "volumeClaimTemplates"])
# The API server may drop these fields and those of ADDED_IN, so their absence in a stored object proves nothing.
_DROPPED = (
    "claims",
    "dataSource",
    "dataSourceRef",
    "hostUsers",
    "procMount",
    "resizePolicy",
    "resourceClaims",
    "restartPolicy",
)


class Rejection(NamedTuple):
    """An error of the API server, and the changed field that causes it."""

    error: FieldError
    changed: str
    is_certain: bool = True  # False if a webhook may have caused the difference


class Comparison(NamedTuple):
    """How to compare two values.

    `ignored` are field names at any depth. With `exact`, an omitted field is a change. With `extended`, admission may
    have added items to the stored lists.
    """

    ignored: Container[str] = ()
    exact: bool = False
    extended: bool = False

    def changes(self, new: Any, old: Any, type_code: str, path: str) -> Iterator[str]:
        """Yield the paths of the changed values. `new` has the type `type_code`; `old` can be anything."""
        if type_code[0] == "[":
            yield from self._list_changes(items(new), items(old), type_code[1:], path)
        elif type_code[0] == "{":
            new, old = mapping(new), mapping(old)
            for key in {**new, **old} if self.exact else new:
                if not _is_equal(new.get(key), old.get(key), type_code[1:]):
                    yield f"{path}[{key}]"
        elif type_code[0].isupper():
            new, old, fields = mapping(new), mapping(old), fields_of(type_code)
            mode = self._replace(exact=True) if type_code in _ATOMIC_TYPES and not self.extended else self
            for name in {**new, **old}:
                is_dropped = name not in old and (name in _DROPPED or f"{type_code}.{name}" in ADDED_IN)
                if name in fields and name not in self.ignored and not is_dropped:
                    yield from mode.field_changes(name, new.get(name), old.get(name), fields[name], f"{path}.{name}")
        elif not _is_equal(new, old, type_code):
            yield path

    def field_changes(self, name: str, new: Any, old: Any, type_code: str, path: str) -> Iterator[str]:
        """Like `changes`, for a field of a struct, which can be omitted or have a default."""
        is_zero = not new and new is not False and name not in POINTERS and name not in _WITHOUT_DEFAULT
        if new is None or is_zero:
            if not self.exact:
                return
            new = DEFAULTS.get(name)
        old = DEFAULTS.get(name) if old is None else old
        if name in POINTERS and new != old:
            yield path
        elif new != old:
            yield from self.changes(new, old, type_code, path)

    def _list_changes(self, new: Any, old: Any, type_code: str, path: str) -> Iterator[str]:
        if self.extended and type_code[0].isupper() and len(new) != len(old):
            for index, item in enumerate(new):
                namesakes = (each for each in old if _is_equal(field_at(item, "name"), field_at(each, "name"), "s"))
                found = (list(self.changes(item, each, type_code, f"{path}[{index}]")) for each in namesakes)
                yield from min(found, key=len, default=[f"{path}[{index}]"])
        elif len(new) != len(old):
            yield path
        else:
            for index, (item, stored) in enumerate(zip(new, old)):
                yield from self.changes(item, stored, type_code, f"{path}[{index}]")


PATCH, EXACT = Comparison(), Comparison(exact=True)


def _is_equal(new: Any, old: Any, type_code: str) -> bool:
    if type_code == "q":
        try:
            return parse_quantity(new or 0).rounded_to_milli() == parse_quantity(old or 0).rounded_to_milli()
        except QuantityError:
            return True
    return new == old or not (new or old) or redacted_strings(new) == old


class Update:
    """A manifest with the right types, the stored object, and the reasons to reject the update."""

    def __init__(self, new: Object, old: Object, type_name: str, gates: FeatureGates) -> None:
        self.new, self.old, self.gates = new, old, gates
        self._type_name = type_name
        self.applied = applied_fields(old)
        self.rejections: list[Rejection] = []

    def values(self, path: str) -> tuple[Any, Any]:
        """Return the new and the stored value of a field."""
        return field_at(self.new, path), field_at(self.old, path)

    def changed(self, path: str, comparison: Comparison = PATCH) -> str:
        """Return the first changed field at or below a path, or an empty string."""
        new, old = self.values(path)
        if not (type_code := self._type_at(path)):
            return ""
        changes = () if new is None else comparison.field_changes(path.rpartition(".")[2], new, old, type_code, path)
        return next(chain(changes, self._removals(path, comparison)), "")

    def _removals(self, path: str, comparison: Comparison) -> Iterator[str]:
        names = tuple(path.split("."))
        for each in removed_fields(self.new, self.old, ALWAYS_APPLIED if self.applied is None else self.applied):
            if each[: len(names)] == names and not any(name in comparison.ignored for name in each[len(names) :]):
                yield ".".join(each).replace(".[", "[")

    def _type_at(self, path: str) -> str:
        """Return the type code of a field: `j` for any scalar, and an empty string if the schema lacks it."""
        if not isinstance(field_at(self.new, path), (dict, list)):
            return "j"
        type_code = self._type_name
        for name in path.split("."):
            type_code = type_code and fields_of(type_code).get(name, "")
        return type_code

    def immutable(self, path: str, field: str = "", detail: str = IMMUTABLE, comparison: Comparison = PATCH) -> None:
        """Reject a change as invalid. `field` is the path in the error, if it differs. Structs are not printed."""
        if changed := self.changed(path, comparison):
            value, type_code = field_at(self.new, path), self._type_at(path)
            if any(path in paths.split() and self.gates.has(change) for change, paths in _DECLARATIVE.items()):
                value = None
            elif value is None:
                value = DEFAULTS.get(path.rpartition(".")[2], OMITTED)
            elif type_code == "LabelSelector":
                value = format_selector(value)
            elif type_code not in ("j", "[s"):
                value = OMITTED
            self.reject(changed, field or path, detail, "Invalid value", value)

    def reject(self, changed: str, field: str, detail: str, type_: str = "Forbidden", value: Any = OMITTED) -> None:
        """Add an error, unless `changed` is empty."""
        if changed:
            errors = ErrorList()
            errors.add(type_, field, value, detail)
            self.rejections.append(Rejection(errors[0], changed))
