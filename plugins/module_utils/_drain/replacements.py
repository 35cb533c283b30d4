# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide from dry runs which evicted pods could not be created again.

A dry run happens while the evicted pods still use their quota. So this file repeats the arithmetic of the plugin
ResourceQuota without them (k8s.io/apiserver pkg/admission/plugin/resourcequota/controller.go, 1.33 to 1.37).
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from .._base.errors import Problem
from .._base.log_text import one_line, safe_json
from .._kube.api.objects import Object, field_at, mapping, mappings
from .._kube.api.quantity import Quantity, QuantityError, parse_quantity
from .._kube.api.versions import FeatureGates
from .._kube.api.workloads import WorkloadKey
from .._kube.resources.defaulting import default_pod_spec
from .._kube.resources.quota_usage import matches_scope, pod_usage, quota_scopes
from .._kube.resources.resource_lists import all_containers, quantities
from .admission import Response, Verdict
from .drain import controller_of, is_ready
from .force import force_hint

EXPECTED = "a drain that keeps every workload"
MAX_NAMES = 3

Amounts = Mapping[str, str]
"""Quantities by `namespace/quota/resource`."""


class Replacement(NamedTuple):
    """A pod that a drain evicts, and the dry run of its replacement. `verdict` is a value of `Verdict`."""

    workload: WorkloadKey
    pod: str
    node: str
    is_ready: bool
    verdict: str
    reason: str
    freed: Amounts  # by the eviction
    needed: Amounts  # by the replacement


class DryRuns(NamedTuple):
    """The replacements that may fail or that use a quota, and the status of the quotas."""

    replacements: Sequence[Replacement] = ()
    used: Amounts = {}
    hard: Amounts = {}

    def to_json(self) -> str:
        """Return a text, because Ansible would inspect each value."""
        return safe_json(json.dumps(self))

    @classmethod
    def from_json(cls, document: str) -> DryRuns:
        """Reverse `to_json`. An empty text has no replacements."""
        rows, used, hard = json.loads(document) if document else cls()
        return cls([Replacement((kind, space, name), *rest) for (kind, space, name), *rest in rows], used, hard)


class Loss(NamedTuple):
    """What a drain does to a workload, as text that is safe to print. It `blocks` if a ready pod is certainly lost."""

    workload: WorkloadKey
    message: str
    fix: str
    blocks: bool

    def problem(self) -> Problem:
        """Return the loss as the error of a drain."""
        return Problem(
            "{} {}/{}".format(*self.workload), self.message, f"{EXPECTED}; {self.fix}; {force_hint(self.workload[1])}"
        )


def quota_status(quotas: Sequence[Object]) -> tuple[Amounts, Amounts]:
    """Return `used` and `hard` of the limits that admission enforces."""
    used, hard = {}, {}
    for quota in quotas:
        for resource, key in _limits(quota):
            used[key], hard[key] = quota["status"]["used"][resource], quota["status"]["hard"][resource]
    return used, hard


def describe(
    pod: Object, controller: Object, template: Object, response: Response, quotas: Sequence[Object], gates: FeatureGates
) -> Replacement:
    """Return a pod with the response for its controller, which is empty if unknown. `quotas` are of its namespace."""
    metadata, owner = pod["metadata"], controller_of(pod)
    above = controller_of(controller) if controller else {}
    top = above if above.get("kind") in ("CronJob", "Deployment") else owner
    workload = one_line(top["kind"][:63]), metadata["namespace"], one_line(top["name"][:253])
    try:
        freed = needed = _amounts(pod["spec"], quotas, gates, Response(Verdict.UNKNOWN))
        if response.verdict in (Verdict.ADMITTED, Verdict.QUOTA_FULL):
            spec = mapping(response.pod.get("spec")) or _estimate(pod["spec"], mapping(template.get("spec")), gates)
            needed = _amounts(spec, quotas, gates, response)
    except (ArithmeticError, AttributeError, LookupError, TypeError, ValueError):
        freed = needed = {}
        response = Response(Verdict.UNKNOWN, "their use of the quotas cannot be computed")
    name, node = metadata["name"], pod["spec"]["nodeName"]
    return Replacement(workload, name, node, is_ready(pod), response.verdict.value, response.reason, freed, needed)


def losses(dry_runs: DryRuns, batches: Sequence[Sequence[str]]) -> list[Loss]:
    """Drain the batches of nodes in order. Return a loss for each workload and cause, and then what is unknown."""
    used = {key: parse_quantity(amount) for key, amount in dry_runs.used.items()}
    by_node: dict[str, list[Replacement]] = {}
    for replacement in dry_runs.replacements:
        by_node.setdefault(replacement.node, []).append(replacement)
    lost: dict[tuple[WorkloadKey, str, bool], list[Replacement]] = {}
    unknown: dict[str, dict[WorkloadKey, None]] = {}
    for batch in batches:
        evicted = [replacement for node in batch for replacement in by_node.get(node, ())]
        for replacement in evicted:
            for key, amount in replacement.freed.items():
                used[key] -= parse_quantity(amount)
        for replacement in sorted(evicted, key=lambda entry: not entry.is_ready):
            verdict = Verdict(replacement.verdict)
            if verdict in (Verdict.REJECTED, Verdict.UNAVAILABLE):
                reason = replacement.reason
            else:
                reason = _charge(replacement.needed, used, dry_runs.hard)
            if reason:
                lost.setdefault((replacement.workload, reason, replacement.is_ready), []).append(replacement)
            elif verdict is Verdict.UNKNOWN:
                unknown.setdefault(replacement.reason, {})[replacement.workload] = None
    return [
        *(_loss(pods, reason) for (_workload, reason, _is_ready), pods in lost.items()),
        *(_doubt(list(workloads), reason) for reason, workloads in unknown.items()),
    ]


def _limits(quota: Object) -> Iterator[tuple[str, str]]:
    used = mapping(field_at(quota, "status.used"))
    for resource in filter(used.__contains__, mapping(field_at(quota, "status.hard"))):
        try:
            parse_quantity(used[resource])
        except QuantityError:  # A pod that is older than the quota can request thousands of digits.
            continue
        yield resource, f"{quota['metadata']['namespace']}/{quota['metadata']['name']}/{resource}"


def _amounts(spec: Object, quotas: Sequence[Object], gates: FeatureGates, response: Response) -> Amounts:
    """Return what a pod uses of the quotas. What the API server has said about it wins."""
    if not quotas:
        return {}
    totals = {**dict(pod_usage(spec, gates)), **quantities(response.requested)}
    usage = {resource: str(amount) for resource, amount in totals.items() if amount.sign() > 0}
    amounts = {}
    for quota in quotas:
        scopes = quota_scopes(mapping(quota.get("spec")))
        if quota["metadata"]["name"] == response.quota or all(matches_scope(spec, scope, gates) for scope in scopes):
            amounts.update({key: usage[resource] for resource, key in _limits(quota) if resource in usage})
    return amounts


def _estimate(old: Object, template: Object, gates: FeatureGates) -> Object:
    """The old pod shows what admission adds. If it has other amounts than the template, only those are certain."""
    running = {container.get("name"): container for container in all_containers(old)}
    for container in all_containers(template):
        for field in ("resources.requests", "resources.limits"):
            wanted, present = (field_at(entry, field) for entry in (container, running.get(container.get("name"))))
            if not mapping(wanted).items() <= mapping(present).items():
                return default_pod_spec(template, gates)
    return old


def _charge(needed: Amounts, used: dict[str, Quantity], hard: Amounts) -> str:
    """Add a pod to `used`, or return why it does not fit."""
    totals = {key: used[key] + parse_quantity(amount) for key, amount in needed.items()}
    for key, total in totals.items():
        if total > parse_quantity(hard[key]):
            _namespace, quota, resource = key.split("/", 2)
            amounts = f"requested: {resource}={needed[key]}, used after the eviction: {used[key]}, limited: {hard[key]}"
            return f"exceeded quota: {quota}, {amounts}"
    used.update(totals)
    return ""


def _loss(pods: Sequence[Replacement], reason: str) -> Loss:
    first, names = pods[0], _some([replacement.pod for replacement in pods])
    draining = f"draining {_some([replacement.node for replacement in pods])}"
    effect = f"loses {names}" if first.is_ready else f"evicts {names} (not ready even now)"
    if first.verdict == Verdict.UNAVAILABLE.value:
        fix = "repair or delete the webhook"
    elif first.verdict == Verdict.REJECTED.value:
        fix = "change the workload, or what rejects its pods"
    else:
        fix = "raise the quota, or scale a workload down"
    message = f"{draining} {effect}, because the API server would reject a new pod: {reason}"
    return Loss(first.workload, one_line(message), fix, blocks=first.is_ready)


def _doubt(workloads: Sequence[WorkloadKey], reason: str) -> Loss:
    others = _some(["{} {}/{}".format(*workload) for workload in workloads[1:]])
    message = f"whether its evicted pods{f' and those of {others}' if others else ''} can be created again is not known"
    return Loss(workloads[0], one_line(f"{message}: {reason}"), "check that yourself", blocks=False)


def _some(names: Sequence[str]) -> str:
    distinct = list(dict.fromkeys(names))
    more = len(distinct) - MAX_NAMES
    return ", ".join(distinct[:MAX_NAMES]) + (f" and {more} more" if more > 0 else "")


def waits_for_quota(controller: Object) -> bool:
    """Return whether a controller lacks a pod because of a quota, so that it competes for what an eviction frees."""
    conditions = mappings(field_at(controller, "status.conditions"))
    return any(
        entry["type"] == "ReplicaFailure" and "exceeded quota" in entry.get("message", "") for entry in conditions
    )
