# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The resource usage of running pods, from module options or from the kubelet's stats summary.

Source: Kubernetes `pkg/kubelet/eviction/helpers.go` containerUsage and localVolumeNames, and
`k8s.io/kubelet/pkg/apis/stats/v1alpha1` (1.28 - 1.38).
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import NamedTuple, Optional

from ..._base.errors import Problem
from ..api.objects import Object, int_or_default, mapping, mappings
from ..api.quantity import ZERO, Quantity, QuantityError, parse_quantity

ROOTFS, LOGS, VOLUMES = "rootfs", "logs", "volumes"
FS_STATS = (ROOTFS, LOGS, VOLUMES)
FIELDS = ("memory", *FS_STATS, *(f"{kind}Inodes" for kind in FS_STATS), "processes")


class Usage(NamedTuple):
    """A pod's memory in bytes, its processes, and its bytes and inodes for each of `FS_STATS`."""

    memory: int = 0
    processes: int = 0
    disk: Mapping[str, int] = {}
    inodes: Mapping[str, int] = {}


def parse_usage(usage: object, spec: Object, place: str, problems: list[Problem]) -> Optional[Usage]:
    """Parse the option `pods[].usage`. `volumes` is a total, or a mapping in which only local volumes count."""
    if usage is None:
        return None
    if not isinstance(usage, Mapping):
        problems.append(Problem(place, f"{type(usage).__name__} found", "a mapping"))
        return None
    unknown = [name for name in usage if name not in FIELDS]
    problems.extend(Problem(f"{place}.{name}", "unknown key", f"one of {', '.join(FIELDS)}") for name in unknown)

    def amount(name: str) -> int:
        value = usage.get(name)
        parts = {name: value}
        if isinstance(value, Mapping) and name.startswith(VOLUMES):
            parts = {f"{name}.{volume}": size for volume, size in value.items() if volume in _local_volumes(spec)}
        return sum((quantity_option(size, f"{place}.{key}", problems) or ZERO).value() for key, size in parts.items())

    disk = {name: amount(name) for name in FS_STATS}
    inodes = {name: amount(f"{name}Inodes") for name in FS_STATS}
    return Usage(amount("memory"), amount("processes"), disk, inodes)


def usage_from_summary(summary: Object, spec: Object) -> Usage:
    """Return the usage in a pod's entry of the kubelet's stats summary."""
    containers = list(mappings(summary.get("containers")))
    local = set(_local_volumes(spec))
    volumes = [each for each in mappings(summary.get("volume")) if each.get("name") in local]
    filesystems = {
        ROOTFS: [mapping(entry.get(ROOTFS)) for entry in containers],
        LOGS: [mapping(entry.get(LOGS)) for entry in containers],
        VOLUMES: volumes,
    }
    return Usage(
        int_or_default(mapping(summary.get("memory")).get("workingSetBytes")),
        int_or_default(mapping(summary.get("process_stats")).get("process_count")),
        {kind: sum(int_or_default(each.get("usedBytes")) for each in stats) for kind, stats in filesystems.items()},
        {kind: sum(int_or_default(each.get("inodesUsed")) for each in stats) for kind, stats in filesystems.items()},
    )


def _local_volumes(spec: Object) -> Iterator[str]:
    """Yield the names of the volumes that use the node's disk (localVolumeNames, IsLocalEphemeralVolume)."""
    for volume in spec.get("volumes") or ():
        empty_dir = volume.get("emptyDir")
        on_disk = empty_dir is not None and not empty_dir.get("medium")
        if on_disk or any(volume.get(source) is not None for source in ("hostPath", "gitRepo", "configMap")):
            yield str(volume.get("name") or "")


def quantity_option(
    value: object, place: str, problems: list[Problem], expected: str = "a quantity such as 100Mi"
) -> Optional[Quantity]:
    """Parse an optional quantity. If it is invalid, add a problem and return None."""
    try:
        return None if value is None else parse_quantity(value)
    except QuantityError as error:
        problems.append(Problem(place, f'"{value}": {error}', expected))
        return None
