# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""ResourceQuotas and what pods use of them (Kubernetes pkg/quota/v1/evaluator/core/pods.go, 1.28 - 1.38)."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from functools import cached_property
from typing import NamedTuple, Optional

from ...api.objects import HOSTNAME, field_at, mapping, string_map, text
from ...api.quantity import ZERO, Quantity, multiply, total
from ...api.selectors import EVERYTHING, selects
from ...api.workloads import pod_templates
from ...resources.defaulting import default_pod_spec
from ...resources.quota_usage import ONE, Quota, parse_quota, pod_usage
from ...resources.resource_lists import resource_list
from ...scheduling.cluster.pod import is_terminal
from ...scheduling.cluster.terms import pod_selector
from ..framework.context import CheckContext
from ..framework.objects import Object, Workload
from .autoscalers import Autoscaler, autoscalers_by_target, custom_scale_targets, replica_range
from .domains import eligible_domains


class WorkloadUsage(NamedTuple):
    """What the pods of one workload use of a quota."""

    workload: Workload
    per_pod: Mapping[str, Quantity]
    min_pods: int
    max_pods: int
    autoscaler: Optional[Autoscaler]


class PodEvaluator:
    """Computes the quota usage of the workloads in the manifests."""

    def __init__(self, context: CheckContext) -> None:
        self._context = context
        self._autoscalers = autoscalers_by_target(context)
        self._custom_scaled = custom_scale_targets(context)

    def usages(self, quota: Quota) -> Iterator[WorkloadUsage]:
        """Yield the usage of each workload that the quota applies to. Of duplicates, only the last one counts."""
        context = self._context
        for workload in context.pods.select(quota.namespace, EVERYTHING):
            is_last = not workload.owner.name or context.by_identity[workload.owner.identity] is workload.owner
            if not is_last or workload.kind == "PodTemplate":
                continue
            if quota.applies_to(spec := context.created_spec(workload), context.gates):
                amounts = pod_usage(spec, context.gates)
                per_pod = {name: amount for name, amount in amounts if amount and name in quota.hard}
                yield WorkloadUsage(workload, per_pod, *self.pod_range(workload), self._autoscalers.get(workload.key))

    def settled(self, quota: Quota, usage: WorkloadUsage) -> Mapping[str, Quantity]:
        """Return what all pods of a workload use after the release. The pods that stay count as they are."""
        updates, ref = self._context.updates, usage.workload.ref
        staying = updates.old_pods(ref)[: ref.replicas]
        if not (staying and updates.keeps_pods(ref._replace(replicas=ref.replicas and len(staying)))):
            staying = []
        amounts = list(self.usage_of_pods(quota, staying))
        new_pods = usage.min_pods - len(staying)
        amounts.append({name: multiply(amount, new_pods) for name, amount in usage.per_pod.items()})
        return {name: amount for name in (*usage.per_pod, *quota.hard) if (amount := _sum(amounts, name))}

    def pod_range(self, workload: Workload) -> tuple[int, int]:
        """Return how many pods must fit, and the maximum. An autoscaler keeps the pods that run."""
        running = len(self._context.updates.old_pods(workload.ref))
        if (workload.namespace, workload.name) in self._custom_scaled:
            return running, running
        if workload.replicas is None:
            nodes = eligible_domains(self._context, workload, HOSTNAME) if self._context.cluster else 0
            return nodes or 0, nodes or 0
        minimum, maximum = replica_range(workload, self._autoscalers.get(workload.key))
        return max(minimum, min(running, workload.replicas)), maximum

    def used_by_others(self, quota: Quota) -> Mapping[str, Quantity]:
        """Return the usage of the pods that the manifests do not replace, or nothing if these are unknown."""
        context = self._context
        workloads = {each.key: each for each in context.pods.select(quota.namespace, EVERYTHING)}
        if not (workloads and context.snapshot and context.is_complete("Pod")):
            return {}
        others = dict(self.pods_by_namespace.get(quota.namespace, {}))
        own = [pod for key in workloads for pod in context.snapshot.replaced.get(key, ())]
        selectors = [pod_selector(each.owner.spec.get("selector")) for each in workloads.values()]
        for name, pod in list(others.items()):
            metadata = mapping(pod.get("metadata"))
            matches = (selects(each, string_map(metadata.get("labels"))) for each in selectors if each)
            is_adopted = not metadata.get("ownerReferences") and any(matches)
            if ("Pod", quota.namespace, name) in workloads or is_adopted or self._is_leaving(pod):
                own.append(others.pop(name))
        replaced = list(self.usage_of_pods(quota, own))
        used = {name: max(amount - _sum(replaced, name), ZERO) for name, amount in quota.used.items()}
        if untracked := quota.hard.keys() - used.keys():  # The quota or the limit is new.
            remaining = list(self.usage_of_pods(quota, others.values()))
            used.update({name: _sum(remaining, name) for name in untracked})
        return used

    def _is_leaving(self, pod: Object) -> bool:
        """The status counts a pod that terminates on a node which responds, until it has stopped."""
        cluster = self._context.cluster if field_at(pod, "metadata.deletionTimestamp") else None
        return bool(cluster and cluster.with_names([text(field_at(pod, "spec.nodeName"))]) & ~cluster.unreachable)

    def usage_of_pods(self, quota: Quota, pods: Iterable[Object]) -> Iterator[Mapping[str, Quantity]]:
        """Yield the usage of each well-formed pod of the cluster that the quota applies to (PodUsageFunc)."""
        context = self._context
        for pod in pods:
            if not context.has_valid_types(mapping(pod.get("spec")), "PodSpec"):
                continue
            for ref in pod_templates(pod):
                spec = default_pod_spec(ref.spec, context.gates)
                if quota.applies_to(spec, context.gates):
                    yield {"count/pods": ONE} if is_terminal(pod) else dict(pod_usage(spec, context.gates))

    @cached_property
    def pods_by_namespace(self) -> dict[str, dict[str, Object]]:
        """The pods of the cluster that the manifests do not replace, by namespace and name."""
        pods: dict[str, dict[str, Object]] = {}
        for (namespace, name), pod in self._context.existing("Pod").items():
            pods.setdefault(namespace, {})[name] = pod
        return pods


def quotas(context: CheckContext) -> Iterator[Quota]:
    """Yield the quotas of the manifests and the cluster."""
    for (namespace, name), value in context.after_apply("ResourceQuota").items():
        stored = context.existing("ResourceQuota").get((namespace, name), value)
        used = resource_list(mapping(stored.get("status")).get("used"))
        yield parse_quota(namespace, name, value)._replace(used=used)


def _sum(usages: Iterable[Mapping[str, Quantity]], resource: str) -> Quantity:
    return total(usage[resource] for usage in usages if resource in usage)
