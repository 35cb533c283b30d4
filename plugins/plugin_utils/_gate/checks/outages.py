# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the loss of nodes does to the services of a cluster, in sentences."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Sequence

from ....module_utils._kube.api.objects import field_at
from ....module_utils._kube.api.workloads import WorkloadKey
from ....module_utils._kube.results.capacity import Harm, Outage
from ....module_utils._kube.scheduling.cluster.cache import Cluster
from ....module_utils._kube.scheduling.cluster.pod import Pod
from ....module_utils._kube.scheduling.simulation.successors import Owners, PodFate, Reason

UNTIL_DELETION = "until you delete the Node"
_CAUSES = {  # of the replicas that stay away, the most lasting first
    Reason.WEBHOOK: ": a webhook is down",
    Reason.REJECTED: ": admission rejects a new pod",
    Reason.UNSCHEDULABLE: "",
    Reason.PREDECESSOR: ": an earlier pod is not ready",
    Reason.NO_CONTROLLER: "",
    Reason.JOB_FAILS: "",
    Reason.NODE_DELETION: f" {UNTIL_DELETION}",
}


class Services:
    """The workloads of a settled cluster. Its `absent` pods only hold the room of those on a dead node."""

    def __init__(self, cluster: Cluster, owners: Owners, absent: Collection[Pod]) -> None:
        self._cluster, self._absent = cluster, set(map(str, absent))
        pods = [pod for pod, _number in cluster.pods if not pod.terminating]
        self._serving = {str(pod): owners.workload(pod) for pod in pods if pod.ready and pod not in absent}
        self._ready = Counter(self._serving.values())
        self._replicas = Counter(
            own.controller.workload
            for own in owners.evictables[0].values()
            if own.controller.kind == "StatefulSet" or not field_at(own.document, "metadata.deletionTimestamp")
        )

    def outages(self, nodes: Sequence[str], fates: Iterable[PodFate]) -> list[Outage]:
        """Return the workloads of which a replica does not simply return, or all go at once; the worst first."""
        cluster, by_workload = self._cluster, defaultdict(list)
        is_dead = cluster.with_names(nodes) & cluster.unreachable
        for pod in fates:
            if is_dead or not (str(pod) in self._absent and pod.reason is Reason.NODE_DELETION):
                by_workload[pod.workload].append(pod)
        names = (str(pod) for node in nodes for pod in cluster.pods.by_node[cluster.number[node]])
        lost = Counter(self._serving[name] for name in names if name in self._serving)
        whole = {
            key for key, count in lost.items() if count == self._ready[key] > 1 and key[0] not in ("DaemonSet", "Job")
        }
        outages = [self._outage(key, by_workload[key], key in whole) for key in {*by_workload, *whole}]
        return sorted(
            outages, key=lambda outage: (-outage.harm, outage.reason is not Reason.WEBHOOK, outage.workload[1:])
        )

    def _outage(self, workload: WorkloadKey, fates: Sequence[PodFate], goes_at_once: bool) -> Outage:
        kind, name = workload[0], "/".join(workload[1:])
        reasons = {pod.reason for pod in fates}
        missing = {str(pod) for pod in fates if pod.reason in _CAUSES}
        replicas, kept = self._replicas[workload], self._ready[workload] - len(missing & self._serving.keys())

        def outage(harm: Harm, reason: Reason, sentence: str) -> Outage:
            return Outage(workload, harm, reason, replicas, kept, sentence)

        if Reason.JOB_FAILS in reasons:
            return outage(Harm.DOWN, Reason.JOB_FAILS, f"the Job {name} fails")._replace(kept=0)
        if Reason.NO_CONTROLLER in reasons:
            return outage(Harm.DOWN, Reason.NO_CONTROLLER, f"{name} is lost")
        data = Reason.DATA_STAYS in reasons
        if reason := next((reason for reason in _CAUSES if reason in reasons), None):
            cause = _CAUSES[reason] + (", and loses its data" if data and reason is Reason.NODE_DELETION else "")
            if kind == "Job":
                return outage(Harm.DEGRADED, reason, f"the Job {name} waits{cause}")
            if kept:
                first = "is down for minutes, and then " if goes_at_once else ""
                harm = Harm.WITHOUT_DATA if data else Harm.DEGRADED
                return outage(harm, reason, f"{name} {first}keeps {kept} of {replicas}{cause}")
            # One replica that waits only for the deletion brings the service back.
            if Reason.NODE_DELETION in reasons:
                until = UNTIL_DELETION + (", and loses its data" if data else "")
                return outage(Harm.DOWN_UNTIL_DELETION, Reason.NODE_DELETION, f"{name} is down {until}")
            return outage(Harm.DOWN, reason, f"{name} stays down{cause}")
        if data:
            return outage(Harm.WITHOUT_DATA, Reason.DATA_STAYS, f"{name} starts without its data")
        if goes_at_once:
            return outage(Harm.INTERRUPTED, Reason.SUCCESSOR, f"{name} loses all its replicas for minutes")
        if Reason.UNKNOWN in reasons:
            return outage(Harm.DOUBT, Reason.UNKNOWN, f"{name} may get no node")
        return outage(Harm.DOUBT, Reason.DATA_MAY_STAY, f"{name} may keep data in a hostPath")
