# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the flags such as `--set=a.b=1` whose result depends on their order. Source: Helm 4.2, `pkg/strvals`.

Argo CD passes them in a random order. In Flux, the order depends on the other values.
"""

from __future__ import annotations

import re
from collections.abc import Sequence

from .....module_utils._kube.api.objects import Object

# One key, and one value or list. A comma would start another assignment.
_SINGLE = re.compile(
    r"--set(?:-string)?=((?:[\w/:@ -]|\\?\.|\[(?:0|[1-9][0-9]*)\])++)=(?:\{(?:\\.|[^\\}])*+\}|(?:\\.|[^\\,])*+)",
    re.DOTALL,
)
_MAX_KEYS = 32


def assigned_key(flag: str) -> tuple[str, ...]:
    """Return the path that a flag sets, such as `("a", "[0]", "b")`. It is empty if the flag may set any."""
    match = _SINGLE.fullmatch(flag)
    keys = re.split(r"(?<!\\)\.|(?=\[)", match[1])[:_MAX_KEYS] if match else []
    return tuple(key.replace("\\.", ".") for key in keys)


def overlap(flags: Sequence[str]) -> bool:
    """Return whether two flags may set the same value, or one a part of the other's."""
    keys = sorted(map(assigned_key, flags))
    return any(second[: len(first)] == first for first, second in zip(keys, keys[1:], strict=False))


def only_key(values: Object, keys: Sequence[str]) -> Object:
    """Return some values without all that is not at a path."""
    if not keys or keys[0] not in values:
        return {}
    value = values[keys[0]]
    if not (keys[1:] and isinstance(value, dict)):
        return {keys[0]: value}
    inner = only_key(value, keys[1:])
    return {keys[0]: inner} if inner else {}


def sets_key(values: Object, keys: Sequence[str]) -> bool:
    """Return whether some values have a path, or something else than a mapping on the way to it."""
    value: object = values
    for key in keys:
        if not isinstance(value, dict):
            return True
        if key not in value:
            return False
        value = value[key]
    return bool(keys or values)
