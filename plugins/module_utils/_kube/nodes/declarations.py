# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parse and validate the labels, annotations and taints that are declared for a node."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, NamedTuple, Optional

from ..._base.errors import Problem
from ..api.objects import Taint
from ..api.versions import FeatureGates
from ..validation.context import FieldValidator, ValidationContext
from ..validation.field import ErrorList, go_json
from ..validation.metadata import validate_annotations, validate_labels
from ..validation.objects.node import validate_taints
from ..validation.options import ValidationOptions
from ..validation.pod.tolerations import TAINT_EFFECTS

RECORD_PREFIX = "node-labels.quorum.kube/"

_TAINT = re.compile(r"(?P<key>[^=:]+)(=(?P<value>[^:]*))?:(?P<effect>[A-Za-z]+)")
_ABSENT = re.compile(r"(?P<key>[^=:]+)(:(?P<effect>[A-Za-z]+))?")


class AbsentTaint(NamedTuple):
    """A taint that must not be on the node; an empty effect matches all effects."""

    key: str
    effect: str

    def matches(self, key: str, effect: str) -> bool:
        return key == self.key and self.effect in ("", effect)


class NodeDeclaration(NamedTuple):
    """What a node must have, and the taints that it must not have, regardless of their owner."""

    labels: Mapping[str, str] = {}
    annotations: Mapping[str, str] = {}
    taints: tuple[Taint, ...] = ()
    absent_taints: tuple[AbsentTaint, ...] = ()


EMPTY_DECLARATION = NodeDeclaration()


class DesiredNode(NamedTuple):
    """A declaration for the node `name`; `address` identifies the node if its real name differs."""

    name: str
    declaration: NodeDeclaration = EMPTY_DECLARATION
    address: str = ""


class DeclarationParser:
    """Parses declarations and collects all `problems`. Do not use a result if there are any."""

    def __init__(self, gates: FeatureGates) -> None:
        self._options = ValidationOptions(gates)
        self.problems: list[Problem] = []

    def parse(self, entry: Mapping[str, Any], place: str = "") -> NodeDeclaration:
        """Parse the optional keys `labels`, `annotations`, `taints` and `absent_taints`."""
        labels = self.labels(entry.get("labels"), f"{place}labels")
        annotations = self.annotations(entry.get("annotations"), f"{place}annotations")
        taints = self.taints(entry.get("taints"), f"{place}taints")
        absent = self.absent_taints(entry.get("absent_taints"), f"{place}absent_taints")
        for taint in taints:
            if any(other.matches(taint.key, taint.effect) for other in absent):
                found = f"{taint.key}:{taint.effect}, which is declared in {place}taints"
                self.problems.append(Problem(f"{place}absent_taints", found, "each taint in only one of the lists"))
        return NodeDeclaration(labels, annotations, taints, absent)

    def labels(self, value: Any, place: str) -> dict[str, str]:
        labels = self._string_map(value, place)
        self._validate(validate_labels, labels, place)
        return labels

    def annotations(self, value: Any, place: str) -> dict[str, str]:
        annotations = self._string_map(value, place)
        self._validate(validate_annotations, annotations, place)
        for key in annotations:
            if key.startswith(RECORD_PREFIX):
                self.problems.append(Problem(f"{place}[{key}]", "reserved for ownership records", "another key"))
        return annotations

    def taints(self, value: Any, place: str) -> tuple[Taint, ...]:
        expected = "a mapping of key, value and effect, or a string such as dedicated=db:NoSchedule"
        taints = [self._fields(item, _TAINT, path, expected) for item, path in self._items(value, place)]
        # Valid placeholders for malformed items preserve the indexes of the others.
        padded = [taint or {"key": f"malformed-{index}", "effect": "NoSchedule"} for index, taint in enumerate(taints)]
        self._validate(validate_taints, padded, place)
        return tuple(Taint(**taint) for taint in taints if taint)

    def absent_taints(self, value: Any, place: str) -> tuple[AbsentTaint, ...]:
        taints = []
        for item, path in self._items(value, place):
            if fields := self._fields(item, _ABSENT, path, "a key, or a string such as dedicated:NoSchedule"):
                taints.append(AbsentTaint(**fields))
                self._validate(_validate_absent_taint, taints[-1], path)
        return tuple(taints)

    def record_key(self, owner: str) -> str:
        """Return the key of the annotation that contains the owner's record."""
        key = RECORD_PREFIX + owner
        for message in ("must not contain slashes",) if "/" in owner else self._options.label_key_errors(key):
            self.problems.append(Problem("owner", f"{go_json(owner)}: {message}", "the name part of an annotation key"))
        return key

    def _string_map(self, value: Any, place: str) -> dict[str, str]:
        if value is not None and not isinstance(value, Mapping):
            self.problems.append(Problem(place, go_json(value), "a mapping of strings"))
            return {}
        strings = {}
        for key, item in (value or {}).items():
            if not isinstance(key, str):
                self.problems.append(Problem(f"{place}[{key}]", f"the key {go_json(key)}", "a string; quote it"))
            elif not isinstance(item, str):
                self.problems.append(Problem(f"{place}[{key}]", go_json(item), "a string; quote it"))
                strings[key] = ""  # The key may be invalid too.
            else:
                strings[key] = item
        return strings

    def _items(self, value: Any, place: str) -> list[tuple[Any, str]]:
        if value is None or isinstance(value, (list, tuple)):
            return [(item, f"{place}[{index}]") for index, item in enumerate(value or ())]
        self.problems.append(Problem(place, go_json(value), "a list"))
        return []

    def _fields(self, item: Any, pattern: re.Pattern[str], place: str, expected: str) -> Optional[dict[str, str]]:
        """Return the pattern's groups from a string in kubectl's syntax or from a mapping, or None if malformed."""
        if isinstance(item, str) and (match := pattern.fullmatch(item)):
            return match.groupdict("")
        if isinstance(item, Mapping) and set(item) <= set(pattern.groupindex):
            fields = {name: "" if item.get(name) is None else item[name] for name in pattern.groupindex}
            if all(isinstance(field, str) for field in fields.values()):
                return fields
        self.problems.append(Problem(place, go_json(item), expected))
        return None

    def _validate(self, validate: FieldValidator, value: Any, place: str) -> None:
        errors = ErrorList()
        validate(ValidationContext(self._options, errors), value, place)
        for error in errors.unique():
            found = error.text.removeprefix(f"{error.field}: ")
            self.problems.append(Problem(error.field, found, "what kube-apiserver accepts"))


def _validate_absent_taint(context: ValidationContext, taint: AbsentTaint, path: str) -> None:
    context.errors.check_format(f"{path}.key", taint.key, context.label_key_errors)
    context.errors.enum(f"{path}.effect", taint.effect or None, TAINT_EFFECTS)
