# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validation of a value against the argument spec of a role or action."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from textwrap import shorten
from typing import Any

from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

from ...module_utils._base.errors import Problem
from ...module_utils._kube_api.path_options import CONTENT
from .type_names import type_name

MAX_SHOWN_LENGTH = 120
# The texts that mean the same in a configuration file, in a module and after the filters bool, int and float.
_SPELLINGS = {"bool": "true|false|yes|no|on|off|1|0", "float": r"-?\d+(\.\d+)?", "int": r"-?\d+"}
_TYPE_NAMES = {
    "bool": "true or false",
    "dict": "a mapping",
    "float": "a number",
    "int": "an integer",
    "list": "a list",
    "path": "a path",
    "str": "a string",
}


def type_problems(specs: Mapping[str, Any], arguments: Mapping[str, Any]) -> Iterator[Problem]:
    """Yield a problem for each wrong type or choice, also for a mapping that Ansible would turn into a string."""
    by_name = {alias: spec for name, spec in specs.items() for alias in (name, *spec.get("aliases", ()))}
    for name, value in arguments.items():
        if name in by_name and value is not None:
            spec = {**by_name[name], "aliases": []}
            yield from (Problem(name, *problem) for problem in value_errors(name, spec, value))


def value_errors(name: str, spec: Mapping[str, Any], value: Any, *, raw: bool = False) -> Iterator[tuple[str, str]]:
    """Yield what was found and what is expected, for an invalid value or each invalid item of a list.

    With `raw`, the value must be usable as it is: Ansible validates the variables of a role, but never converts them.
    """
    if spec.get("type") == "list" and isinstance(value, list):
        item_spec = _item_spec(spec)
        for index, item in enumerate(value):
            if reason := _validate(name, item_spec, item, raw):
                yield f"[{index}]: {reason}", _expected(item_spec)
    elif reason := _validate(name, spec, value, raw):
        yield reason, _expected(spec)


def _validate(name: str, spec: Mapping[str, Any], value: Any, raw: bool) -> str:
    """Return a description of an invalid value, or "" if it is valid."""
    reasons = ArgumentSpecValidator({name: spec}).validate({name: value}).error_messages
    if not reasons and not _has_wrong_type(spec, value, raw):
        return ""
    return shorten(_describe(spec, value, raw), MAX_SHOWN_LENGTH, placeholder=" ...")


def _describe(spec: Mapping[str, Any], value: Any, raw: bool) -> str:
    """Quote only a single line. A mapping, a list or the content of a file can have a password."""
    if spec.get("no_log"):
        return "a secret value"
    if "options" in spec and isinstance(value, Mapping):
        return "; ".join(_wrong_keys(spec["options"], value, raw)) or type_name(value)
    if isinstance(value, str) and (CONTENT.search(value) or spec.get("type") == "dict"):
        return type_name(value)
    return type_name(value) if isinstance(value, (list, Mapping)) else repr(value)


def _wrong_keys(options: Mapping[str, Any], value: Mapping[str, Any], raw: bool) -> Iterator[str]:
    yield from (f"{key}: no such key" for key in value if key not in options)
    for key, spec in options.items():
        if spec.get("required") and value.get(key) is None:
            yield f"{key}: not set"
        elif key in value:
            yield from (f"{key}: {found}" for found, _expected_value in value_errors(key, spec, value[key], raw=raw))


def _has_wrong_type(spec: Mapping[str, Any], value: Any, raw: bool) -> bool:
    """Return whether any part has a wrong type that Ansible's validator accepts, because it could convert it."""
    kind = spec.get("type", "str")
    if kind == "list" and isinstance(value, list):
        return any(_has_wrong_type(_item_spec(spec), item, raw) for item in value)
    if kind == "dict" and isinstance(value, Mapping):
        options = spec.get("options") or {}
        return any(_has_wrong_type(options[key], item, raw) for key, item in value.items() if key in options)
    if raw and kind in ("list", "dict"):
        return True
    if raw and kind in _SPELLINGS and value is not None:
        return not re.fullmatch(_SPELLINGS[kind], str(value), re.IGNORECASE)
    return kind in ("str", "path") and isinstance(value, (list, Mapping))


def _item_spec(spec: Mapping[str, Any]) -> Mapping[str, Any]:
    return {**spec, "type": spec.get("elements", "raw"), "elements": None}


def _expected(spec: Mapping[str, Any]) -> str:
    if spec.get("choices"):
        return " or ".join(str(choice) for choice in spec["choices"])
    expected = _TYPE_NAMES.get(spec.get("type", "str"), "another value")
    if spec.get("options"):
        return f"{expected} of {', '.join(f'{key} ({_expected(sub)})' for key, sub in spec['options'].items())}"
    return expected
