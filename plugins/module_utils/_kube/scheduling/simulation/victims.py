# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What has become of the pods that were preempted, once a queue has run."""

from __future__ import annotations

from collections.abc import Iterator

from ..cluster.pod import Pod
from .queue import Queue
from .successors import UNEVENTFUL, Fate, Reason


def outcome(queue: Queue, victim: Pod) -> str:
    """Return the fate of a victim as a clause."""
    cluster, successor = queue.scheduler.cluster, queue.successors.get(victim)
    if successor is None:
        reason, message = queue.ended.get(victim, Fate(Reason.NO_CONTROLLER))
        return message if reason in (Reason.JOB_FAILS, Reason.REJECTED) else "no controller recreates it"
    if successor in queue.pending:
        hold = queue.hold(successor)
        return hold.message if hold else "its replacement stays Pending"
    if nomination := queue.nominations.get(successor):
        lost = [pod for pod in nomination.victims if any(harms(queue, pod))]
        first = (lost or nomination.victims)[0]
        return f"its replacement preempts {first} on {nomination.node}" + (", which does not return" if lost else "")
    number = cluster.pods.node_of(successor)
    if number is not None:
        return f"its replacement runs on {cluster.names[number]}"
    # An old pod of a rollout is its own successor, until its controller deletes it.
    is_preempted = successor is not victim and (successor in queue.successors or successor in queue.ended)
    return outcome(queue, successor) if is_preempted else ""


def harms(queue: Queue, victim: Pod) -> Iterator[Reason]:
    """Yield why a victim does not return, and the same for the victims of its successor.

    A pod with a negative priority is meant to be preempted, and a Job can wait. The manifests get their own results.
    """
    owners = queue.owners
    if victim.terminating or victim in owners.of_manifests:
        return
    successor, counts = queue.successors.get(victim), victim.pod_info.priority >= 0
    if successor is None or successor in queue.pending:
        fate = queue.ended[victim] if successor is None else queue.hold(successor) or Fate(Reason.UNSCHEDULABLE)
        can_wait = owners.workload(victim)[0].endswith("Job") and fate.reason is not Reason.JOB_FAILS
        if counts and not can_wait and fate.reason not in UNEVENTFUL:
            yield fate.reason
        return
    for pod in queue.nominations[successor].victims if successor in queue.nominations else ():
        yield from harms(queue, pod)
    if successor in queue.successors or successor in queue.ended:
        yield from harms(queue, successor)
