# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The admission plugin ResourceQuota for the pods of a queue: a pod that it rejects does not exist."""

from __future__ import annotations

from collections import Counter
from typing import Optional

from ...api.workloads import WorkloadKey
from ..cluster.cache import Cluster
from ..cluster.pod import Pod


class Quotas:
    """The pods of one queue that wait for their share. The cluster has the usage, so that nested queues agree.

    A release recreates its pods that are Pending in the snapshot. So many of each workload are `admitted` already.
    """

    def __init__(self, cluster: Cluster) -> None:
        self.admitted: Counter[WorkloadKey] = Counter()
        self._cluster, self._ledger = cluster, cluster.quotas
        self._waiting: dict[Pod, Optional[WorkloadKey]] = {}

    def request(self, pod: Pod, workload: Optional[WorkloadKey] = None) -> None:
        """Take note of a pod, with its `workload` if that is in the manifests. A new one waits for `admit`."""
        if pod.namespace not in self._ledger.accounts or self.exists(pod):
            return
        if workload and self.admitted[workload]:
            self.admitted[workload] -= 1
            self._ledger.reserve((pod.namespace, pod.name), pod.pod_info)
        else:
            self._waiting[pod] = workload

    def exists(self, pod: Pod) -> bool:
        """Return whether a pod of this name has its share already."""
        namesake, _number = self._cluster.pods.by_name.get((pod.namespace, pod.name), (None, 0))
        return self._ledger.is_reserved((pod.namespace, pod.name)) or bool(namesake and not namesake.terminating)

    def rejection(self, pod: Pod) -> str:
        """Return why a pod of the queue cannot be created at this moment, or ""."""
        return self._ledger.rejection(pod.pod_info) if pod in self._waiting else ""

    def admit(self, pod: Pod) -> None:
        """Create a pod that has no `rejection`. It counts from now on."""
        if pod in self._waiting:
            del self._waiting[pod]
            self._ledger.reserve((pod.namespace, pod.name), pod.pod_info)

    def withdraw(self, pod: Pod) -> None:
        """Delete a pod that has no node."""
        if pod in self._waiting:
            del self._waiting[pod]
        else:
            self._ledger.release((pod.namespace, pod.name))

    def lift(self) -> dict[WorkloadKey, str]:
        """Return the workloads of the manifests that lack a pod because of a quota, and why. Lift these quotas."""
        rejected = {workload: pod for pod, workload in self._waiting.items() if workload and self.rejection(pod)}
        rejections = {workload: self.rejection(pod) for workload, pod in rejected.items()}
        self._ledger.lift(pod.namespace for pod in rejected.values())
        return rejections
