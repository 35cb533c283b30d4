# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""New defaults of a LimitRange change no running pod, but each successor."""

from __future__ import annotations

from collections.abc import Container

from ...api.workloads import WorkloadKey
from ..results.scheduler import Scheduler
from .queue import Queue
from .successors import Fate, Owners, Reason


def stranded_by_defaults(
    before: Scheduler, after: Scheduler, namespaces: Container[str], exempt: Container[WorkloadKey]
) -> dict[WorkloadKey, Fate]:
    """Replace each pod whose successor differs in two clusters. Return the workloads that lose a pod only `after`."""
    owners, later = Owners(before.cluster), Owners(after.cluster)
    names = []
    for name, (pod, _number) in sorted(before.cluster.pods.by_name.items()):
        if pod.namespace not in namespaces or owners.workload(pod) in exempt:
            continue
        if owners.fate(pod).reason is Reason.SUCCESSOR:
            old, new = owners.successor(pod).pod, later.successor(after.cluster.pods.by_name[name][0]).pod
            if old.pod_info.spec != new.pod_info.spec:
                names.append(name)
    stranded = _replace(Queue(after, later), names)
    known = _replace(Queue(before, owners), names) if stranded else {}
    return {workload: fate for workload, fate in stranded.items() if workload not in known}


def _replace(queue: Queue, names: list[tuple[str, str]]) -> dict[WorkloadKey, Fate]:
    """Replace one pod after the other. A workload stops at its first successor that does not run."""
    cluster, stranded = queue.scheduler.cluster, dict[WorkloadKey, Fate]()
    with cluster.dry_run():
        queue.remove_leaving()
        for name in names:
            pod, _number = cluster.pods.by_name.get(name, (None, 0))
            if pod is None or queue.owners.workload(pod) in stranded:  # A successor may have preempted it.
                continue
            queue.discard(pod)
            queue.replace(pod)
            list(queue.run())
            if (successor := queue.successors.get(pod)) and successor in queue.pending:
                stranded[queue.owners.workload(pod)] = queue.fate_of_pending(successor)
    return stranded
