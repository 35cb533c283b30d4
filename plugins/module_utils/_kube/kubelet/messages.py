# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The status messages of evicted pods. They need the kubelet's stats per container and volume.

Source: Kubernetes `pkg/kubelet/eviction` localStorageEviction and evictionMessage (1.28 - 1.38).
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, Optional

from ..api.objects import Object, int_or_default, mapping, mappings
from ..api.quantity import BINARY_SI, Quantity, parse_quantity
from ..api.versions import FeatureGates
from ..resources.requests import is_pod_level_set, pod_limits
from ..resources.resource_lists import LIMITS, REQUESTS, containers, init_containers, is_sidecar, resources_of
from ..resources.resource_names import EPHEMERAL_STORAGE, MEMORY


def local_storage_message(spec: Object, summary: Object, dedicated_image_fs: bool, gates: FeatureGates) -> str:
    """Return the message for a pod that exceeds one of its local storage limits, otherwise an empty string."""
    return (
        _empty_dir_message(spec, summary, gates)
        or _pod_limit_message(spec, summary, gates)
        or _container_limit_message(spec, summary, dedicated_image_fs, gates)
    )


def eviction_message(
    name: str, spec: Object, summary: Optional[Object], resource: str, gates: FeatureGates, threshold: str = ""
) -> str:
    """Return the message for an eviction under node pressure. `threshold` is `Threshold.message`, if known."""
    message = f"The node was low on resource: {resource}. {threshold}"
    for consumer, usage, request in _consumers(name, spec, summary or {}, resource, gates):
        message += f"{consumer} was using {usage}, request is {request}, has larger consumption of {resource}. "
    return message


def _empty_dir_message(spec: Object, summary: Object, gates: FeatureGates) -> str:
    used = {each.get("name"): each.get("usedBytes") for each in mappings(summary.get("volume"))}
    kernel_enforced = gates.enabled("InPlacePodVerticalScalingMemoryBackedVolumes")
    for volume in mappings(spec.get("volumes")):
        empty_dir = volume.get("emptyDir")
        if empty_dir is None or (kernel_enforced and empty_dir.get("medium") == "Memory"):
            continue
        limit, usage = parse_quantity(empty_dir.get("sizeLimit")), _size(used.get(volume.get("name")))
        if limit.sign() > 0 and usage is not None and usage > limit:
            return f'Usage of EmptyDir volume "{volume.get("name")}" exceeds the limit "{limit}". '
    return ""


def _pod_limit_message(spec: Object, summary: Object, gates: FeatureGates) -> str:
    limit = pod_limits(spec, gates).get(EPHEMERAL_STORAGE)
    usage = _size(_stat(summary, "ephemeral-storage", "usedBytes"))
    if limit is None or usage is None or usage <= limit:
        return ""
    return f"Pod ephemeral local storage usage exceeds the total limit of containers {limit}. "


def _container_limit_message(spec: Object, summary: Object, dedicated_image_fs: bool, gates: FeatureGates) -> str:
    limited = list(containers(spec))
    if gates.has("init container ephemeral storage limits evict"):
        limited += [container for container in init_containers(spec) if is_sidecar(container)]
    limits = {each.get("name"): parse_quantity(resources_of(each, LIMITS).get(EPHEMERAL_STORAGE)) for each in limited}
    for entry in mappings(summary.get("containers")):
        limit = limits.get(entry.get("name"))
        used = int_or_default(_stat(entry, "logs", "usedBytes"))
        used += 0 if dedicated_image_fs else int_or_default(_stat(entry, "rootfs", "usedBytes"))
        if limit and limit < Quantity(used):
            return f'Container {entry.get("name")} exceeded its local ephemeral storage limit "{limit}". '
    return ""


def _consumers(
    name: str, spec: Object, summary: Object, resource: str, gates: FeatureGates
) -> Iterator[tuple[str, Quantity, Quantity]]:
    if resource == MEMORY and gates.has("pod eviction messages name the pod") and is_pod_level_set(spec, gates):
        requests = resources_of(spec, REQUESTS)
        if MEMORY in requests and summary.get("memory") is not None:
            working_set = int_or_default(_stat(summary, "memory", "workingSetBytes"))
            yield f"Pod {name}", Quantity(working_set, format_=BINARY_SI), parse_quantity(requests[MEMORY])
    by_name = {each.get("name"): each for each in (*init_containers(spec), *containers(spec))}
    for entry in mappings(summary.get("containers")):
        container, usage = by_name.get(entry.get("name")), _container_usage(entry, resource)
        if container is not None and usage is not None:
            request = parse_quantity(resources_of(container, REQUESTS).get(resource))
            if usage > request:
                yield f"Container {entry.get('name')}", usage, request


def _container_usage(entry: Object, resource: str) -> Optional[Quantity]:
    if resource == MEMORY:
        return _size(_stat(entry, "memory", "workingSetBytes"))
    used = [_stat(entry, section, "usedBytes") for section in ("rootfs", "logs")]
    return _size(sum(map(int_or_default, used))) if resource == EPHEMERAL_STORAGE and None not in used else None


def _size(value: object) -> Optional[Quantity]:
    return Quantity(value, format_=BINARY_SI) if isinstance(value, int) and not isinstance(value, bool) else None


def _stat(stats: Object, section: str, field: str) -> Any:
    return mapping(stats.get(section)).get(field)
