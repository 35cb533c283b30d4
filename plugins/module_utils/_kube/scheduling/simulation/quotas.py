# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The admission plugin ResourceQuota while a release is applied: a pod that it rejects does not exist."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from typing import Optional

from ...api.quantity import ZERO, Quantity
from ...api.workloads import WorkloadKey
from ...resources.quota_usage import Quota, missing_amounts, pod_usage
from ..cluster.cache import Cluster
from ..cluster.pod import Pod, PodInfo

Limit = tuple[int, str]  # the index of a quota, and one of its resources


class Quotas:
    """Counts the pods of a cluster against its quotas. What is not known counts for nothing. A Job's pods never end.

    The simulation recreates the pods of the release that are `pending` in the snapshot. They are admitted already.
    """

    def __init__(self, cluster: Cluster, quotas: Iterable[Quota] = (), pending: Iterable[WorkloadKey] = ()) -> None:
        self._cluster, self._quotas, self._pending = cluster, list(quotas), Counter(pending)
        self._indexes: dict[str, list[int]] = {}
        for index, quota in enumerate(self._quotas):
            self._indexes.setdefault(quota.namespace, []).append(index)
        self._used: dict[Limit, Quantity] = {}
        self._usages: dict[PodInfo, dict[Limit, Quantity]] = {}
        self._counted: set[Pod] = set()
        self._terminating: list[PodInfo] = []
        self._waiting: dict[Pod, WorkloadKey] = {}
        self._rejected: set[PodInfo] = set()  # since a pod has last ended
        if not self._quotas:
            return
        for pod, _number in cluster.pods:
            if not pod.terminating:
                self.request(pod)

    def request(self, pod: Pod, workload: Optional[WorkloadKey] = None) -> None:
        """Take note of a pod. It waits for `admits` if it is a new one of a `workload` of the release."""
        if pod.namespace not in self._indexes:
            return
        namesake, _number = self._cluster.pods.by_name.get((pod.namespace, pod.name), (None, 0))
        if not workload:
            self._count(pod)
        elif namesake in self._counted:  # A bare pod of the release exists already.
            self.delete(namesake)
            self._count(pod)
        elif self._pending[workload]:
            self._pending[workload] -= 1
            self._count(pod)
        else:
            self._waiting[pod] = workload

    def admits(self, pod: Pod) -> bool:
        """Return whether a pod exists. One that has waited counts from now on."""
        if pod not in self._waiting:
            return True
        if pod.pod_info in self._rejected or self._rejection(pod.pod_info):
            self._rejected.add(pod.pod_info)
            return False
        del self._waiting[pod]
        self._count(pod)
        return True

    def delete(self, pod: Pod) -> None:
        """Take note of a deleted pod. It keeps its share until `finish_terminations`."""
        self._waiting.pop(pod, None)
        if pod in self._counted:
            self._counted.remove(pod)
            self._terminating.append(pod.pod_info)

    def finish_terminations(self) -> None:
        """Free the shares of the deleted pods. On a dead node, too, they end with the grace period."""
        while self._terminating:
            self._rejected.clear()
            for limit, amount in self._usage(self._terminating.pop()).items():
                self._used[limit] -= amount

    def lift(self) -> dict[WorkloadKey, str]:
        """Admit all pods from now on. Return the workloads that a quota has kept from creating one, and why."""
        rejected = {workload: pod for pod, workload in self._waiting.items()}
        rejections = {workload: self._rejection(pod.pod_info) for workload, pod in rejected.items()}
        self._indexes.clear()
        self._waiting.clear()
        return rejections

    def _count(self, pod: Pod) -> None:
        self._counted.add(pod)
        for limit, amount in self._usage(pod.pod_info).items():
            self._used[limit] = self._used.get(limit, ZERO) + amount

    def _rejection(self, pod_info: PodInfo) -> str:
        if self._cluster.snapshot.is_complete("LimitRange"):  # Otherwise one may have defaults.
            for quota in self._applying(pod_info).values():
                if missing := "; ".join(missing_amounts(quota, pod_info.spec, pod_info.gates)):
                    return f"ResourceQuota {quota.name} requires {missing}"
        for (index, resource), amount in self._usage(pod_info).items():
            quota, used = self._quotas[index], self._used.get((index, resource), ZERO)
            if used + amount > quota.hard[resource]:
                return f"{quota.describe(resource)}, the pods that exist use {used}, and a new one needs {amount}"
        return ""

    def _applying(self, pod_info: PodInfo) -> dict[int, Quota]:
        quotas = ((index, self._quotas[index]) for index in self._indexes[pod_info.namespace])
        return {index: quota for index, quota in quotas if quota.applies_to(pod_info.spec, pod_info.gates)}

    def _usage(self, pod_info: PodInfo) -> Mapping[Limit, Quantity]:
        if pod_info not in self._usages:
            amounts = dict(pod_usage(pod_info.spec, pod_info.gates))
            self._usages[pod_info] = {
                (index, resource): amounts[resource]
                for index, quota in self._applying(pod_info).items()
                for resource in quota.hard
                if amounts.get(resource)
            }
        return self._usages[pod_info]
