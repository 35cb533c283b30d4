# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options of all roles, from their argument_specs.yml."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache
from typing import Any, NamedTuple

from ansible.module_utils.common.yaml import yaml_load

from ....module_utils._base.change_classes import ChangeClass, parse_class
from ..._values.collection import COLLECTION_DIR
from ..inventory.variables.definitions import VARIABLES

_ROLES_DIR = COLLECTION_DIR / "roles"


class Option(NamedTuple):
    """The role of an option, and its argument spec."""

    role: str
    spec: Mapping[str, Any]


@cache
def role_options() -> Mapping[str, Option]:
    """Return the options of all entry points by name. The definition in `main` takes precedence."""
    options: dict[str, Option] = {}
    for path in sorted(_ROLES_DIR.glob("*/meta/argument_specs.yml")):
        entries = yaml_load(path.read_text(encoding="utf-8"))["argument_specs"]
        for entry in sorted(entries, key=lambda name: name != "main"):
            for name, spec in (entries[entry].get("options") or {}).items():
                options.setdefault(name, Option(path.parents[1].name, spec))
    return options


@cache
def role_prefixes() -> tuple[str, ...]:
    """Return the prefixes of the roles' variables."""
    return tuple(sorted({f"{option.role}_" for option in role_options().values()}))


def change_class(name: str) -> ChangeClass | None:
    """Return the class of a `kube_*` variable or of a role's option, or None if it has none.

    Ansible allows no further key in an argument spec, so an option ends its description with it, where `ansible-doc`
    shows it too. An option that only passes a `kube_*` variable on has the class of that variable.
    """
    if name in VARIABLES:
        return VARIABLES[name].change
    if not (option := role_options().get(name)):
        return None
    source = VARIABLES.get(name.replace(option.role, "kube", 1))
    return source.change if source and option.role in source.roles else parse_class(option.spec["description"])
