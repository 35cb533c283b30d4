# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Random changes to a manifest. They follow the schema of the real API server, not that of the gate."""

from __future__ import annotations

import json
import random
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

import yaml
from ansible_collections.quorum.kube.tests.kubernetes.discovery import Discovery, Schema
from ansible_collections.quorum.kube.tests.kubernetes.openapi import kind_of

_NAMES = "a web A a.b a/b a/b/c a:b a_b -a 1a . .. * */* *.a.b / /a /a//b/.. a% <&> é v1 apps/v1 a.static.k8s.io"
_WORDS = "None All Exists Exempt Reject Warn User Role Pods Object Cluster IPv6 cpu storage orphan kubernetes.io/a"
_ADDRESSES = (
    "10.0.0.7 010.0.0.7 0.0.0.0 127.0.0.1 169.254.0.1 224.0.0.1 ::1 2001:DB8::1 ::ffff:1.2.3.4 10.0.0.0/8 10.1.2.3/16 "
    "::/0 http://a https://u@a/?q#f https://a:b"
)
_STRINGS = ("", "", "", " ", "a b", "a\nb", "a" * 64, "a" * 254, *f"{_NAMES} {_WORDS} {_ADDRESSES}".split())
_NUMBERS = (0, 0, 1, 2, -1, 31, 80, 101, 600, 3601, 10250, 30053, 70000, 2**31 - 1)
_SCALARS: dict[str, Sequence[Any]] = {
    "b": (True, False),
    "e": ({}, {"a": 1}),
    "i": _NUMBERS,
    "j": ({}, {"a": 1}),
    "l": (*_NUMBERS, 2**40),
    "m": ("2026-01-02T03:04:05.000000Z", "2026-01-02T03:04:05Z"),
    "q": ("0", "1", "1Mi", "-1", "500m", "1.5Gi", 2, "1GB"),
    "s": _STRINGS,
    "t": ("2026-01-02T03:04:05Z", "2026-01-02T03:04:05+01:00", ""),
    "x": (0, 80, -1, 70000, "http", "80", "25%", "200%", "A", ""),
    "y": ("", "aGk=", "e30=", "aG\nk=", "aGk", "a b="),
}
_ANY_TYPE = (None, None, "a", 1, 1.5, True, [], {})
# Fields that select the URL, that the server owns, or that differences.md lists as not checked.
_FIXED_PATHS = ("apiVersion", "kind", "status", "metadata.namespace")
_FIXED_NAMES = ("generation", "managedFields", "resourceVersion", "timeZone")


def seeds() -> list[dict[str, Any]]:
    """Return valid objects of every kind that the gate validates."""
    objects = yaml.safe_load(Path(__file__).with_name("seeds.yml").read_text(encoding="utf-8"))
    return [_copy({"metadata": {"name": "seed"}, **each}) for each in objects]


def _copy(value: Any) -> Any:
    """Unlike deepcopy, separate the values that YAML aliases share."""
    return json.loads(json.dumps(value))


class Mutator:
    def __init__(self, discovery: Discovery, source: random.Random) -> None:
        self._discovery = discovery
        self._random = source

    def mutated(self, manifest: dict[str, Any]) -> dict[str, Any]:
        """Return a copy in which one to four values are added, replaced, edited, repeated, misspelled or removed."""
        result: dict[str, Any] = _copy(manifest)
        schema = self._discovery.resources[manifest["apiVersion"], manifest["kind"]].schema
        for _change in range(self._random.randint(1, 4)):
            self._change(*self._random.choice(list(self._places(result, schema, ""))))
        return result

    def _places(self, value: Any, schema: Schema, path: str) -> Iterator[tuple[Any, Any, Schema]]:
        """Yield the parent, key and schema of all entries, and of a few that could be added."""
        schema = self._discovery.resolve(schema)
        if isinstance(value, list) and "items" in schema:
            for index, item in enumerate(value):
                yield value, index, schema["items"]
                yield from self._places(item, schema["items"], path)
        elif isinstance(value, dict):
            fields = self._fields(schema, path, list(value))
            for name in [name for name in value if name in fields]:
                yield value, name, fields[name]
                yield from self._places(value[name], fields[name], f"{path}{name}.")
            for name in self._random.sample(list(fields), min(len(fields), 2)):
                yield value, name, fields[name]

    def _fields(self, schema: Schema, path: str, keys: Sequence[str] = ()) -> dict[str, Schema]:
        if "additionalProperties" in schema:
            return dict.fromkeys([*keys, self._random.choice(_STRINGS)], schema["additionalProperties"])
        fields = schema.get("properties", {}).items()
        return {name: field for name, field in fields if name not in _FIXED_NAMES and path + name not in _FIXED_PATHS}

    def _change(self, parent: Any, key: Any, schema: Schema) -> None:
        chance, old = self._random.random(), parent.get(key) if isinstance(parent, dict) else parent[key]
        if old is None or chance < 0.4:
            parent[key] = self._value(schema, f"{key}.")
        elif chance < 0.6:
            del parent[key]
        elif chance < 0.67:
            parent[key] = _copy(self._random.choice(_ANY_TYPE))
        elif isinstance(parent, list):
            parent.append(_copy(old) if chance < 0.85 else self._value(schema, "item."))
        elif chance < 0.72:
            parent[f"{key}s"] = parent.pop(key)
        elif isinstance(old, str):
            position = self._random.randint(0, len(old))
            parent[key] = old[:position] + self._random.choice(["", *"A/.*-: 0"]) + old[position + 1 :]
        else:
            parent[key] = self._value(schema, f"{key}.")

    def _value(self, schema: Schema, path: str) -> Any:
        if "enum" in schema and self._random.random() < 0.7:
            return self._random.choice(schema["enum"])
        if (code := kind_of(schema, self._discovery.types)) in _SCALARS:
            return _copy(self._random.choice(_SCALARS[code]))
        if "items" in schema:
            return [self._value(schema["items"], path) for _item in range(self._random.randint(0, 2))]
        fields = self._fields(self._discovery.resolve(schema), path)
        names = self._random.sample(list(fields), min(len(fields), self._random.randint(0, 3)))
        return {name: self._value(fields[name], f"{path}{name}.") for name in names}
