# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Load the cases in `tables/` and expand their placeholders."""

from __future__ import annotations

from pathlib import Path
from typing import Any, NamedTuple

import yaml
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import FeatureGates
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.field import ErrorList
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.objects.any_object import validate_any_object
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.schema.check import SchemaCache
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.validator import Validator

TABLES = Path(__file__).parent / "tables"


class Case(NamedTuple):
    """An object and its errors in the newest version; `admission` is set if admission control rejects it first."""

    theme: str
    title: str
    value: dict[str, Any]
    errors: list[str]
    admission: str

    @property
    def name(self) -> str:
        return f"{self.theme}: {self.title}"


def errors_of(value: dict[str, Any], gates: FeatureGates) -> ErrorList:
    """Return the errors of an object of any kind."""
    validator = Validator(gates)
    if validator.supports(value):
        return validator.validate(value)
    return validate_any_object(validator.options, SchemaCache(), value, lambda _version, _kind: True)


def lines(value: dict[str, Any], gates: FeatureGates) -> list[str]:
    return [error.text for error in errors_of(value, gates)]


def cases() -> list[Case]:
    texts = yaml.safe_load((TABLES / "texts.yml").read_text(encoding="utf-8"))
    return [
        Case(file.stem, each["title"], each["object"], _expand(each["errors"], texts), each.get("admission", ""))
        for file in sorted(TABLES.glob("*.yml"))
        if file.stem != "texts"
        for each in yaml.safe_load(file.read_text(encoding="utf-8"))
    ]


def _expand(lines: list[str], texts: dict[str, str]) -> list[str]:
    for placeholder, text in texts.items():
        lines = [line.replace(placeholder, text) for line in lines]
    return lines
