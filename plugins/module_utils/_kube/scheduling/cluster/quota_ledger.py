# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the pods of a changing cluster use of its ResourceQuotas, and which new pod these reject."""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterable, Mapping
from typing import Optional

from ...api.objects import field_at
from ...api.quantity import ZERO, Quantity, multiply
from ...resources.quota_usage import Quota, missing_amounts, parse_quota, pod_usage
from ...resources.resource_lists import resource_list
from .pod import Pod, PodInfo
from .snapshot import Snapshot, namespaced_name

Limit = tuple[int, str]  # the index of a quota in its namespace, and one of its resources
Mark = tuple[int, frozenset[str]]
_Succession = tuple[Optional[PodInfo], PodInfo]  # A pod that terminates has no share to free.


class QuotaLedger:
    """The cluster charges each pod on a node, unless it terminates. Any other pod needs a reservation.

    A pod that waits for a node has one under its namespace and name, which ends when it gets a node.
    """

    def __init__(self, snapshot: Snapshot) -> None:
        quotas: dict[tuple[str, str], Quota] = {}
        for document in snapshot.of("ResourceQuota"):  # A manifest follows the stored object, and has no status.
            key = namespaced_name(document)
            used = quotas[key].used if key in quotas else resource_list(field_at(document, "status.used"))
            quotas[key] = parse_quota(*key, document)._replace(used=used)
        self.accounts: dict[str, _Account] = {}  # by namespace
        for quota in quotas.values():
            self.accounts.setdefault(quota.namespace, _Account(snapshot.is_complete("LimitRange"))).quotas.append(quota)
        self._reserved: dict[Hashable, PodInfo] = {}
        self._journal: list[tuple[Hashable, Optional[PodInfo]]] = []
        self._lifted: frozenset[str] = frozenset()

    def open(self, pods: Iterable[Pod]) -> None:
        """Take note of all unfinished pods of the snapshot. What the status of a quota has beyond them stays in use."""
        for pod in pods:
            if account := self.accounts.get(pod.namespace):
                account.listed[pod.pod_info] += 1

    def update(self, pod: Pod, delta: int) -> None:
        """Take note that a pod in one of the `accounts` has got a node, or has left it."""
        if not pod.terminating:
            self.accounts[pod.namespace].changes[pod.pod_info] += delta
            if delta > 0:
                self.release((pod.namespace, pod.name))

    def is_reserved(self, key: Hashable) -> bool:
        return key in self._reserved

    def reserve(self, key: Hashable, pod_info: PodInfo) -> None:
        """Charge a pod until `release`."""
        if pod_info.namespace in self.accounts:
            self._journal.append((key, self._replace(key, pod_info)))

    def release(self, key: Hashable) -> None:
        """End a reservation, if there is one."""
        if key in self._reserved:
            self._journal.append((key, self._replace(key, None)))

    def lift(self, namespaces: Iterable[str]) -> None:
        """Admit all pods of these namespaces from now on, as if their quotas were raised."""
        self._lifted = self._lifted.union(namespaces)

    def mark(self) -> Mark:
        """Return the moment to which `undo` returns."""
        return len(self._journal), self._lifted

    def undo(self, mark: Mark) -> None:
        """Undo the reservations, their ends, and `lift`."""
        length, self._lifted = mark
        while len(self._journal) > length:
            self._replace(*self._journal.pop())

    def rejection(self, pod_info: PodInfo) -> str:
        """Return why the admission plugin ResourceQuota rejects a new pod at this moment, or ""."""
        account = self.accounts.get(pod_info.namespace)
        return account.rejection(pod_info) if account and pod_info.namespace not in self._lifted else ""

    def at_risk(self, successions: Iterable[tuple[Pod, PodInfo]]) -> set[str]:
        """Return the namespaces whose quotas may reject a successor, if any of these pods are replaced by theirs."""
        by_namespace: dict[str, Counter[_Succession]] = {}
        for old, new in successions:
            if old.namespace in self.accounts and old.namespace not in self._lifted:
                by_namespace.setdefault(old.namespace, Counter())[None if old.terminating else old.pod_info, new] += 1
        return {name for name, own in by_namespace.items() if not self.accounts[name].takes_all(own)}

    def _replace(self, key: Hashable, pod_info: Optional[PodInfo]) -> Optional[PodInfo]:
        previous = self._reserved.pop(key, None)
        if previous:
            self.accounts[previous.namespace].changes[previous] -= 1
        if pod_info:
            self._reserved[key] = pod_info
            self.accounts[pod_info.namespace].changes[pod_info] += 1
        return previous


class _Account:
    """The quotas of a namespace. Most changes cancel each other, so they are added up only for a question."""

    def __init__(self, knows_limit_ranges: bool) -> None:
        self.quotas: list[Quota] = []
        self.listed: Counter[PodInfo] = Counter()
        self.changes: Counter[PodInfo] = Counter()
        self._knows_limit_ranges = knows_limit_ranges
        self._used: Optional[dict[Limit, Quantity]] = None
        self._usages: dict[PodInfo, dict[Limit, Quantity]] = {}
        self._rejections: dict[PodInfo, str] = {}  # since the last change

    def rejection(self, pod_info: PodInfo) -> str:
        used = self._current()
        if pod_info not in self._rejections:
            self._rejections[pod_info] = self._lack_of_amounts(pod_info) or self._excess(pod_info, used)
        return self._rejections[pod_info]

    def takes_all(self, successions: Mapping[_Succession, int]) -> bool:
        """The usage is highest if only the successors that are larger than their predecessors come."""
        peak, needed = dict(self._current()), set()
        for (old, new), count in successions.items():
            if self._lack_of_amounts(new):
                return False
            freed = self._usage(old) if old else {}
            for limit, amount in self._usage(new).items():
                growth = max(amount - freed.get(limit, ZERO), ZERO)
                peak[limit] = peak.get(limit, ZERO) + multiply(growth, count)
                needed.add(limit)
        return all(peak[index, resource] <= self.quotas[index].hard[resource] for index, resource in needed)

    def _current(self) -> Mapping[Limit, Quantity]:
        if self._used is None:
            self._used = self._unlisted()
        if any(self.changes.values()):
            self._rejections.clear()
            self._add(self._used, self.changes)
        self.changes.clear()
        return self._used

    def _unlisted(self) -> dict[Limit, Quantity]:
        """`count/pods` also counts the finished pods, and an export may lack some pods."""
        listed: dict[Limit, Quantity] = {}
        self._add(listed, self.listed)
        return {
            (index, resource): max(amount - listed.get((index, resource), ZERO), ZERO)
            for index, quota in enumerate(self.quotas)
            for resource, amount in quota.used.items()
        }

    def _add(self, totals: dict[Limit, Quantity], counts: Mapping[PodInfo, int]) -> None:
        for pod_info, count in counts.items():
            for limit, amount in self._usage(pod_info).items():
                totals[limit] = totals.get(limit, ZERO) + multiply(amount if count > 0 else -amount, abs(count))

    def _lack_of_amounts(self, pod_info: PodInfo) -> str:
        if not self._knows_limit_ranges:  # One may have defaults.
            return ""
        for quota in self._applying(pod_info).values():
            if missing := "; ".join(missing_amounts(quota, pod_info.spec, pod_info.gates)):
                return f"ResourceQuota {quota.name} requires {missing}"
        return ""

    def _excess(self, pod_info: PodInfo, totals: Mapping[Limit, Quantity]) -> str:
        for (index, resource), amount in self._usage(pod_info).items():
            quota, used = self.quotas[index], totals.get((index, resource), ZERO)
            if used + amount > quota.hard[resource]:
                return f"{quota.describe(resource)}, the pods that exist use {used}, and a new one needs {amount}"
        return ""

    def _applying(self, pod_info: PodInfo) -> dict[int, Quota]:
        quotas = enumerate(self.quotas)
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
