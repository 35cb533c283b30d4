# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lenient accessors for API objects, and immutable values for the parts of pods and nodes.

A field of the wrong type reads as absent. Reporting it is the job of validation.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple, Optional

from .selectors import Requirement, Selector, parse_canonical_int64

Object = Mapping[str, Any]
"""An API object or a part of one, as decoded from YAML or JSON."""

NO_SCHEDULE, PREFER_NO_SCHEDULE, NO_EXECUTE = "NoSchedule", "PreferNoSchedule", "NoExecute"
HOSTNAME = "kubernetes.io/hostname"
NAMESPACE_NAME = "kubernetes.io/metadata.name"


def mapping(value: object) -> Mapping[str, Any]:
    """Return the value if it is a mapping, otherwise an empty one."""
    return value if isinstance(value, dict) else {}


def items(value: object) -> Sequence[Any]:
    """Return the value if it is a list, otherwise an empty one."""
    return value if isinstance(value, list) else ()


def mappings(value: object) -> Iterable[Mapping[str, Any]]:
    """Return the mappings in a list."""
    return [item for item in value if isinstance(item, dict)] if isinstance(value, list) else ()


def text(value: object) -> str:
    """Return the value if it is a string, otherwise an empty one."""
    return value if isinstance(value, str) else ""


def integer(value: object) -> Optional[int]:
    """Return the value if it is an integer, otherwise None. 5.0 counts, because Go's encoding/json sends it as 5."""
    if isinstance(value, float):
        return int(value) if value.is_integer() else None
    return value if isinstance(value, int) and not isinstance(value, bool) else None


def int_or_default(value: object, default: int = 0) -> int:
    """Return the value if it is an integer, otherwise the default."""
    number = integer(value)
    return default if number is None else number


def field_at(value: Any, path: str) -> Any:
    """Return the field at a path such as `spec.os.name`, or None."""
    for name in path.split("."):
        if not isinstance(value, dict):
            return None
        value = value.get(name)
    return value


def fields_at(value: object, path: str, *patterns: str) -> Iterator[tuple[str, Any]]:
    """Yield path and value of the fields that match a pattern such as `ports[].name`. `path` is that of `value`."""
    for pattern in patterns:
        head, is_list, rest = pattern.partition("[]")
        if (field := field_at(value, head)) is None:
            continue
        field_path = f"{path}.{head}" if path else head
        if not is_list:
            yield field_path, field
            continue
        for index, item in enumerate(items(field)):
            if rest:
                yield from fields_at(item, f"{field_path}[{index}]", rest[1:])
            elif item is not None:
                yield f"{field_path}[{index}]", item


def string_map(value: object) -> dict[str, str]:
    """Return the entries whose key and value are strings, as in labels and annotations."""
    return {key: entry for key, entry in mapping(value).items() if isinstance(key, str) and isinstance(entry, str)}


class Taint(NamedTuple):
    """A node's taint."""

    key: str
    value: str
    effect: str


class Toleration(NamedTuple):
    """A pod's toleration; an absent operator is Equal (API core/v1 toleration.go)."""

    key: str
    operator: str
    value: str
    effect: str

    def tolerates(self, taint: Taint, comparisons: bool = False) -> bool:
        """Return whether the toleration matches the taint. `Gt` and `Lt` require `comparisons` (KEP-5471)."""
        if self.effect and self.effect != taint.effect:
            return False
        if self.key and self.key != taint.key:
            return False
        if self.operator in ("", "Equal"):
            return self.value == taint.value
        if self.operator == "Exists":
            return True
        left, right = parse_canonical_int64(taint.value), parse_canonical_int64(self.value)
        if not comparisons or left is None or right is None:
            return False
        return (self.operator == "Gt" and left > right) or (self.operator == "Lt" and left < right)


class NodeTerm(NamedTuple):
    """A node selector term: all `expressions` and `fields` must match. An empty or invalid term matches nothing."""

    expressions: tuple[Requirement, ...]
    fields: tuple[Requirement, ...]
    valid: bool = True


class WeightedNodeTerm(NamedTuple):
    """A weighted node selector term."""

    weight: int
    term: NodeTerm


class PodTerm(NamedTuple):
    """A pod (anti-)affinity term. `namespaces` is already defaulted to the namespace of the pod."""

    topology_key: str
    selector: Selector
    namespaces: frozenset[str]
    namespace_selector: Selector


class WeightedPodTerm(NamedTuple):
    """A weighted pod (anti-)affinity term."""

    weight: int
    term: PodTerm


class SpreadConstraint(NamedTuple):
    """A topology spread constraint, matchLabelKeys merged into its selector."""

    topology_key: str
    max_skew: int
    min_domains: int
    hard: bool
    selector: Selector
    honor_affinity: bool
    honor_taints: bool


class HostPort(NamedTuple):
    """A port that a pod binds on its node."""

    protocol: str
    address: str
    number: int

    @property
    def is_wildcard(self) -> bool:
        """Whether the port is bound on all addresses. Upstream treats `::` as an ordinary address (HostPortInfo)."""
        return self.address in ("", "0.0.0.0")  # noqa: S104

    @property
    def bound_address(self) -> str:
        """The address, or an empty string for the wildcard."""
        return "" if self.is_wildcard else self.address


class Disk(NamedTuple):
    """An in-tree volume that allows one writer. `identity` contains the fields that identify the disk."""

    kind: str
    identity: tuple[str, ...]
    read_only: bool
    monitors: frozenset[str] = frozenset()

    def conflicts(self, other: Disk) -> bool:
        """Return whether the two volumes cannot be on one node (volumerestrictions isVolumeConflict)."""
        if self.kind != other.kind or self.identity != other.identity:
            return False
        if self.kind == "rbd" and not self.monitors & other.monitors:
            return False
        return self.kind == "awsElasticBlockStore" or not (self.read_only and other.read_only)


class Volume(NamedTuple):
    """The fields of a pod's volume that affect scheduling."""

    name: str
    claim: str = ""
    ephemeral: bool = False
    disk: Optional[Disk] = None
    image: str = ""
