# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Accessors for the containers of a pod spec and their resource lists."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import lru_cache
from typing import Any, Optional

from ..api.amount import pow10
from ..api.objects import Object, mapping
from ..api.quantity import Quantity, QuantityError, parse_quantity
from ..api.versions import FeatureGates

REQUESTS, LIMITS = "requests", "limits"


def quantities(resources: Optional[Object]) -> dict[str, Quantity]:
    """Parse a resource list."""
    return {name: parse_quantity(value) for name, value in resources.items()} if resources else {}


def resource_list(value: object) -> dict[str, Quantity]:
    """Parse a mapping of quantities. Return nothing if it is malformed, which validation reports."""
    try:
        return quantities(mapping(value))
    except QuantityError:
        return {}


def rounded_quantities(resources: Optional[Object]) -> dict[str, Quantity]:
    """Parse a resource list and round it up to thousandths, as API defaulting does."""
    return {name: amount.rounded_to_milli() for name, amount in quantities(resources).items()}


def millis(resources: Optional[Object]) -> dict[str, int]:
    """Parse a resource list into thousandths."""
    return {name: in_millis(value) for name, value in resources.items()} if resources else {}


def in_millis(value: object) -> int:
    """Parse a quantity into thousandths, rounded away from zero like API defaulting but not clamped to int64."""
    return _cached_millis(value) if isinstance(value, str) else _parse_millis(value)


def _parse_millis(value: object) -> int:
    rounded = parse_quantity(value).rounded_to_milli()
    return rounded.mantissa * pow10(min(rounded.exponent + 3, 400))


_cached_millis = lru_cache(maxsize=16384)(_parse_millis)


def is_fractional(quantity: Quantity, gates: FeatureGates) -> bool:
    """Return whether upstream takes a quantity for a fraction. Up to 1.37, its thousandths can overflow."""
    if gates.has("integers are checked exactly"):
        return quantity.exponent < 0 and quantity.mantissa % pow10(-quantity.exponent) != 0
    return quantity.milli_value() % 1000 != 0


def resources_of(owner: Object, kind: str) -> Object:
    """Return the requests or limits of a container, a pod spec or a status, or an empty mapping."""
    return (owner.get("resources") or {}).get(kind) or {}


def containers(spec: Object) -> Sequence[Object]:
    """Return the regular containers."""
    return _without_nulls(spec.get("containers") or ())


def init_containers(spec: Object) -> Sequence[Object]:
    """Return the init containers, including sidecars."""
    return _without_nulls(spec.get("initContainers") or ())


def all_containers(spec: Object) -> Iterator[Object]:
    """Yield the init containers and then the regular ones, in upstream's order."""
    yield from init_containers(spec)
    yield from containers(spec)


def _without_nulls(entries: Sequence[Any]) -> Sequence[Object]:
    return [entry or {} for entry in entries] if None in entries else entries


def is_sidecar(container: Object) -> bool:
    """Return whether an init container keeps running alongside the regular ones."""
    return container.get("restartPolicy") == "Always"
