# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generate custom resources that reach each CEL rule of a CRD, and that mostly pass its other validation."""

from __future__ import annotations

import re
from collections.abc import Iterator
from random import Random
from typing import Any

from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import default_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.custom.decoding import RULES
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.custom.values import ValueValidator

Schema = dict[str, Any]
Steps = tuple[str, ...]
ITEM, KEY = "[]", "{}"
STRINGS = [
    *[
        "",
        "a",
        "b",
        "A",
        "a-b",
        "a.example.com",
        "*.example.com",
        "example.com/a",
        "/",
        "/a",
        "/a//b",
        "/a/..",
        "/a%2f",
    ],
    *["0", "1", "10", "10%", "0s", "1s", "90s", "10m", "1h", "Never", "1Gi", "100Mi", "@daily", "10.0.0.1", "::1"],
    *["10.0.0.0/8", "https://example.com/a", "kubernetes.io/a", "al2023@latest", "ami-1", "sg-1", "subnet-1", "YQ=="],
    "2026-01-01T00:00:00Z",
]
NUMBERS = [0, 1, 2, 5, 50, 80, 100, 200, 301, 443, 1000, 8080]


def places(schema: Schema, steps: Steps = ()) -> Iterator[tuple[Steps, Schema]]:
    """Yield each schema with rules, and the steps to it. No manifest sets the status."""
    if schema.get(RULES):
        yield steps, schema
    children = {**schema.get("properties", {}), ITEM: schema.get("items"), KEY: schema.get("additionalProperties")}
    for step, child in children.items():
        if isinstance(child, dict) and (steps, step) != ((), "status"):
            yield from places(child, (*steps, step))


class Generator:
    """Generates values for the rules of one schema. It prefers the fields and strings that they mention."""

    def __init__(self, target: Schema, random: Random) -> None:
        source = " ".join(rule["rule"] for rule in target[RULES])
        self._names = set(re.findall(r"\w+", source.replace("__", " ")))
        self._literals = [each[1] for each in re.findall(r"""(['"])(.{0,60}?)\1""", source)]
        self._random = random
        self._strings: dict[int, list[str]] = {}

    def value(self, schema: Schema, steps: Steps | None, depth: int = 0) -> Any:
        """Return a value that has the field at `steps`. Below that field, `steps` is empty; beside it, None."""
        random, rest = self._random, steps and steps[1:]
        if schema.get("type") == "array":
            size = random.choice([0, 1, 1, 2, 2, 3]) if steps == () else int(bool(steps))
            size = min(max(size, schema.get("minItems", 0)), schema.get("maxItems", size + 9))
            return [self.value(schema["items"], rest, depth) for _index in range(size)]
        if isinstance(schema.get("additionalProperties"), dict):
            keys = [] if steps is None else random.sample([*STRINGS[1:8], *self._literals], random.randint(1, 2))
            return {key: self.value(schema["additionalProperties"], rest, depth) for key in keys}
        if schema.get("type") != "object":
            return self._scalar(schema)
        fields, share = {}, random.choice([0.15, 0.4, 0.8]) if depth < 6 else 0
        for name, field in schema.get("properties", {}).items():
            if steps and name == steps[0]:
                fields[name] = self.value(field, rest, depth)
            elif steps == () and name in self._names and random.random() < share:
                fields[name] = self.value(field, (), depth + 1)
            elif name in schema.get("required", ()):
                fields[name] = self.value(field, () if steps == () and name in self._names else None, depth + 1)
        return fields

    def _scalar(self, schema: Schema) -> Any:
        random = self._random
        if "enum" in schema:
            return random.choice(schema["enum"])
        if schema.get("type") == "boolean":
            return random.random() < 0.5
        if schema.get("type") in ("integer", "number"):
            low, high = schema.get("minimum", 0), schema.get("maximum", NUMBERS[-1])
            return random.choice([low, *(each for each in NUMBERS if low <= each <= high)])
        if id(schema) not in self._strings:
            candidates = [*STRINGS, *self._literals * 4]
            gates = default_feature_gates()
            valid = {text for text in set(candidates) if not ValueValidator(gates).validate(text, schema).errors}
            self._strings[id(schema)] = [text for text in candidates if text in valid] or ["a"]
        return random.choice(self._strings[id(schema)])
