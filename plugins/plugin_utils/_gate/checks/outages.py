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
        self._stateful = {owners.workload(pod) for pod in pods if pod.pod_info.claim_names}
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
        return sorted(outages, key=self._rank)

    def _rank(self, outage: Outage) -> tuple[int, bool, bool, float, Sequence[str]]:
        """Other workloads depend on a webhook, and on a workload with data."""
        has_data = outage.workload[0] == "StatefulSet" or outage.workload in self._stateful
        share = outage.kept / max(outage.replicas, 1)
        return -outage.harm, outage.reason is not Reason.WEBHOOK, not has_data, share, outage.workload[1:]

    def _outage(self, workload: WorkloadKey, fates: Sequence[PodFate], goes_at_once: bool) -> Outage:
        kind, name = workload[0], "/".join(workload[1:])
        reasons = {pod.reason for pod in fates}
        missing = {str(pod) for pod in fates if pod.reason in _CAUSES}
        replicas, kept = self._replicas[workload], self._ready[workload] - len(missing & self._serving.keys())
        data = Reason.DATA_STAYS in reasons

        def outage(harm: Harm, reason: Reason, one: str, several: str, label: str = name) -> Outage:
            loses_data = data and (harm is Harm.WITHOUT_DATA or reason is Reason.NODE_DELETION)
            return Outage(workload, harm, reason, replicas, kept, one.format(name), several, label, loses_data)

        if Reason.JOB_FAILS in reasons:
            return outage(Harm.DOWN, Reason.JOB_FAILS, "the Job {} fails", "the Jobs {} fail")._replace(kept=0)
        if Reason.NO_CONTROLLER in reasons:
            return outage(Harm.DOWN, Reason.NO_CONTROLLER, "{} is lost", "{} are lost")
        its, their = (", and loses its data", ", and lose their data") if data else ("", "")
        if reason := next((reason for reason in _CAUSES if reason in reasons), None):
            cause, causes = _CAUSES[reason], _CAUSES[reason]
            if reason is Reason.NODE_DELETION:
                cause, causes = cause + its, causes + their
            if kind == "Job":
                return outage(Harm.DEGRADED, reason, "the Job {} waits" + cause, "the Jobs {} wait" + causes)
            if kept:
                first = "down for minutes, and then"
                one, several = (f"is {first} keeps", f"are {first} keep") if goes_at_once else ("keeps", "keep")
                harm, count = Harm.WITHOUT_DATA if data else Harm.DEGRADED, f"{kept} of {replicas}"
                several = f"{{}} {several} only some replicas{causes}"
                return outage(harm, reason, f"{{}} {one} {count}{cause}", several, f"{name} ({count})")
            # One replica that waits only for the deletion brings the service back.
            if Reason.NODE_DELETION in reasons:
                one, several = f"{{}} is down {UNTIL_DELETION}{its}", f"{{}} are down {UNTIL_DELETION}{their}"
                return outage(Harm.DOWN_UNTIL_DELETION, Reason.NODE_DELETION, one, several)
            return outage(Harm.DOWN, reason, "{} stays down" + cause, "{} stay down" + causes)
        if data:
            one, several = "{} starts without its data", "{} start without their data"
            return outage(Harm.WITHOUT_DATA, Reason.DATA_STAYS, one, several)
        if goes_at_once:
            one, several = "{} loses all its replicas for minutes", "{} lose all their replicas for minutes"
            return outage(Harm.INTERRUPTED, Reason.SUCCESSOR, one, several)
        if Reason.UNKNOWN in reasons:
            return outage(Harm.DOUBT, Reason.UNKNOWN, "{} may get no node", "{} may get no node")
        return outage(
            Harm.DOUBT, Reason.DATA_MAY_STAY, "{} may keep data in a hostPath", "{} may keep data in a hostPath"
        )
