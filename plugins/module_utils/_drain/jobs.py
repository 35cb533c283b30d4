# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pods that a drain lets finish, because their eviction would end their Job."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Sequence

from .._base.errors import Problem
from .._kube.api.jobs import job_failure
from .._kube.scheduling.cluster.pod import is_terminal, unready_reason
from .drain import Object, controller_of
from .force import Force, force_hint, key_of

_STARTING = ("ContainerCreating", "Pending", "PodInitializing")


def fragile_jobs(objects: Sequence[Object], node: str, cordoned: Collection[str], force: Force) -> Iterator[Problem]:
    """Yield each Job that the drain of a node would end, together with those of the other `cordoned` nodes.

    `objects` has the Jobs and pods of some namespaces. A pod that cannot start, as without its image, has done no work.
    """
    jobs = {item["metadata"]["uid"]: item for item in objects if item["kind"] == "Job"}
    leaving = [
        pod
        for pod in objects
        if pod["kind"] == "Pod" and pod["spec"].get("nodeName") in (node, *cordoned) and not is_terminal(pod)
    ]
    counts, covered = Counter(controller_of(pod).get("uid") for pod in leaving), force.with_dependents(objects)
    for pod in leaving:
        uid = controller_of(pod).get("uid")
        is_stuck = pod["status"].get("phase") == "Pending" and unready_reason(pod) not in _STARTING
        is_given_up = "deletionTimestamp" in pod["metadata"] or covered.covers(key_of(pod))
        if uid not in jobs or pod["spec"]["nodeName"] != node or is_stuck or is_given_up:
            continue
        if setting := job_failure(jobs[uid], pod, counts[uid]):
            _kind, namespace, name = key_of(jobs.pop(uid))
            found = f"its pod {key_of(pod)[2]} still runs on {node}, and an eviction would end it, because {setting}"
            hint = force_hint(f"{namespace}/job/{name}")
            expected = f"its end within kube_drain_timeout_seconds; repeat the run later, {hint}"
            yield Problem(f"Job {namespace}/{name}", found, expected)
