# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The defaults that the API server sets in a pod spec, as far as QoS, scheduling, eviction and validation need them.

The input is never modified. Source: Kubernetes `pkg/apis/core/v1/defaults.go`, `pkg/api/pod/util.go` and
`pkg/registry/core/pod/strategy.go` (1.28 - 1.38).
"""

from __future__ import annotations

from collections.abc import Callable, Container, Sequence
from typing import Any

from ..api.objects import Object
from ..api.quantity import parse_quantity
from ..api.versions import FeatureGates
from .limit_ranges import LimitRange, with_defaults
from .requests import aggregate_containers, container_limits, is_pod_level_set
from .resource_lists import LIMITS, REQUESTS, all_containers, resources_of
from .resource_names import is_hugepages, is_limit_only, is_overcommit_allowed, is_pod_level

_CONTAINER_LISTS = ("initContainers", "containers")
_POD_SPEC_DEFAULTS = {
    "restartPolicy": "Always",
    "schedulerName": "default-scheduler",
    "terminationGracePeriodSeconds": 30,
    "dnsPolicy": "ClusterFirst",
}


def default_pod_spec(
    spec: Object, gates: FeatureGates, *, template: bool = False, limit_ranges: Sequence[LimitRange] = ()
) -> dict[str, Any]:
    """Return a pod spec as the API server stores it. Its fields must have the right types.

    A `template` lacks the defaults that only Pods get: requests, host ports, pod-level resources and `limit_ranges`.
    """
    result = without_disabled_fields(spec, gates)
    for name, value in _POD_SPEC_DEFAULTS.items():
        if result.get(name) in (None, ""):
            result[name] = value
    host_network = not template and bool(result.get("hostNetwork"))
    _map_containers(result, lambda container: _with_port_defaults(container, host_network))
    pod_level_last = gates.enabled("PodLevelResourcesFixDefaulting")
    if not template:
        _map_containers(result, lambda container: _with_requests_from_limits(container, gates))
        if not pod_level_last:
            _default_pod_level(result, gates)
    _map_containers(result, _with_rounded_resources)
    result = dict(_with_rounded_resources(result))
    if result.get("overhead"):
        result["overhead"] = _rounded(result["overhead"])
    if limit_ranges and not template:
        _map_containers(result, lambda container: with_defaults(container, limit_ranges))
    if pod_level_last and not template:
        _default_pod_level(result, gates)
    return result


def without_disabled_fields(spec: Object, gates: FeatureGates) -> dict[str, Any]:
    """Drop nulls and the fields of disabled feature gates (dropDisabledFields)."""
    result = {name: value for name, value in spec.items() if value is not None}
    if "resources" in result and not gates.enabled("PodLevelResources"):
        del result["resources"]
    for name in _CONTAINER_LISTS:
        if None in result.get(name, ()):
            result[name] = [container or {} for container in result[name]]
    if "initContainers" in result and not gates.enabled("SidecarContainers"):
        result["initContainers"] = [
            {name: value for name, value in container.items() if name != "restartPolicy"}
            for container in result["initContainers"]
        ]
    return dict(without_image_volumes(result, gates))


def without_image_volumes(spec: Object, gates: FeatureGates) -> Object:
    """Drop image volumes and their mounts if the feature gate is disabled (dropImageVolumes)."""
    if gates.enabled("ImageVolume") or not gates.has("image volumes are known"):
        return spec
    volumes = spec.get("volumes") or ()
    dropped = {volume.get("name") for volume in volumes if (volume or {}).get("image") is not None}
    if not dropped:
        return spec
    result = {**spec, "volumes": [volume for volume in volumes if (volume or {}).get("image") is None]}
    for name in (*_CONTAINER_LISTS, "ephemeralContainers"):
        if result.get(name):
            result[name] = [_without_mounts(container or {}, dropped) for container in result[name]]
    return result


def _without_mounts(container: Object, names: Container[object]) -> Object:
    mounts = container.get("volumeMounts") or ()
    kept = [mount for mount in mounts if (mount or {}).get("name") not in names]
    return container if len(kept) == len(mounts) else {**container, "volumeMounts": kept}


def _map_containers(spec: dict[str, Any], change: Callable[[Object], Object]) -> None:
    for name in _CONTAINER_LISTS:
        before = spec.get(name)
        if before:
            after = [change(container) for container in before]
            if any(new is not old for new, old in zip(after, before)):
                spec[name] = after


def _with_port_defaults(container: Object, host_network: bool) -> Object:
    ports = [dict(port or {}) for port in container.get("ports") or ()]
    for port in ports:
        port["protocol"] = port.get("protocol") or "TCP"
        if host_network:
            port["hostPort"] = port.get("hostPort") or port.get("containerPort")
    return {**container, "ports": ports} if ports and ports != container["ports"] else container


def _with_requests_from_limits(container: Object, gates: FeatureGates) -> Object:
    """Default each missing request to its limit. An explicit zero is not missing (SetDefaults_Pod)."""
    limits = resources_of(container, LIMITS)
    requests = resources_of(container, REQUESTS)
    missing = {name: value for name, value in limits.items() if name not in requests and not is_limit_only(name, gates)}
    if not missing:
        return container
    return {**container, "resources": {**container["resources"], REQUESTS: {**requests, **missing}}}


def _with_rounded_resources(owner: Object) -> Object:
    for kind in (REQUESTS, LIMITS):
        amounts = resources_of(owner, kind)
        if amounts and (rounded := _rounded(amounts)) is not amounts:
            owner = {**owner, "resources": {**owner["resources"], kind: rounded}}
    return owner


def _rounded(amounts: Object) -> Object:
    """Round a resource list up to thousandths (SetDefaults_ResourceList)."""
    changes = {}
    for name, value in amounts.items():
        quantity = parse_quantity(value)
        rounded = quantity.rounded_to_milli()
        if rounded is not quantity:
            changes[name] = rounded.canonical()
    return {**amounts, **changes} if changes else amounts


def _default_pod_level(spec: dict[str, Any], gates: FeatureGates) -> None:
    """Complete a non-empty `spec.resources` from the containers (DefaultPodLevelResources)."""
    requests, limits = dict(resources_of(spec, REQUESTS)), dict(resources_of(spec, LIMITS))
    if not (is_pod_level_set(spec, gates) if gates.has("pids and swap are only limits") else requests or limits):
        return
    totals = {name: amount for name, amount in container_limits(spec, gates).items() if is_pod_level(name, gates)}
    for name, amount in totals.items():
        if is_hugepages(name) and name not in requests:
            limits.setdefault(name, amount.canonical())
    default_limits = gates.enabled("PodLevelResourcesFixDefaulting")
    if default_limits or limits:
        _default_pod_requests(spec, requests, limits, gates)
    if default_limits:
        # Only if every container has a limit, and never below the request (1.37, defaultPodLevelLimits).
        for name, request in requests.items():
            if name in totals and all(name in resources_of(each, LIMITS) for each in all_containers(spec)):
                limits.setdefault(name, max(totals[name], parse_quantity(request)).canonical())
    defaulted = {kind: amounts for kind, amounts in ((REQUESTS, requests), (LIMITS, limits)) if amounts}
    spec["resources"] = {**spec["resources"], **defaulted}


def _default_pod_requests(spec: Object, requests: dict[str, Any], limits: Object, gates: FeatureGates) -> None:
    for name, amount in aggregate_containers(spec, REQUESTS).items():
        if is_pod_level(name, gates) and is_overcommit_allowed(name):
            requests.setdefault(name, amount.canonical())
    for name, value in limits.items():
        if is_pod_level(name, gates):
            requests.setdefault(name, value)
