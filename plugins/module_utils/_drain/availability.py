# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the ready pods of workloads before and after a drain."""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence

from .._base.errors import Problem
from .._base.log_text import excerpt
from .drain import Object, is_ready

EVICTED_ANNOTATION = "quorum.kube/evicted"
"""On a drained Node until its workloads have recovered, so that a repeated run still waits for them."""
WORKLOADS = ("ReplicaSet", "ReplicationController", "StatefulSet")
"""The controllers that promise a number of running pods. The pods of a Job or an operator may never come back."""
_KEY = re.compile(r"[a-z0-9][a-z0-9-]{0,62}/[a-z0-9-]{1,64}")

ReadyPods = Mapping[str, int]
"""By `namespace/uid` of the workload."""


def ready_pods(evicted: Iterable[Object], objects: Iterable[Object]) -> ReadyPods:
    """Return how many pods are ready among `objects`, for the workload of each evicted pod."""
    counts = _count_ready(objects)
    return {key: counts[key] for key in map(workload_key, evicted) if key and counts[key]}


def recorded_pods(node: Object) -> ReadyPods:
    """Return the valid entries of the annotation. The kubelet can write it, too."""
    try:
        entries = dict(json.loads(node["metadata"].get("annotations", {}).get(EVICTED_ANNOTATION, "{}")))
    except (TypeError, ValueError):
        return {}
    return {key: count for key, count in entries.items() if _KEY.fullmatch(str(key)) and isinstance(count, int)}


def shortfalls(before: ReadyPods, objects: Sequence[Object]) -> Iterator[Problem]:
    """Yield the workloads among `objects` with fewer ready pods than before, unless they have been scaled down."""
    counts = _count_ready(objects)
    for item in objects:
        metadata = item["metadata"]
        key = "{namespace}/{uid}".format(**metadata)
        if key not in before or item["kind"] not in WORKLOADS or "deletionTimestamp" in metadata:
            continue
        if counts[key] < (needed := min(before[key], item["spec"]["replicas"])):
            pods = (pod for pod in objects if workload_key(pod) == key and "deletionTimestamp" not in pod["metadata"])
            causes = (cause for source in (item, *pods) for cause in _causes(source))
            found = f"{counts[key]} ready: {excerpt(next(causes, 'see its events'))}"
            yield Problem(f"{item['kind']} {metadata['namespace']}/{metadata['name']}", found, f"{needed}, as before")


def _count_ready(objects: Iterable[Object]) -> Mapping[str, int]:
    return Counter(workload_key(pod) for pod in objects if is_ready(pod) and "deletionTimestamp" not in pod["metadata"])


def workload_key(pod: Object) -> str:
    """Return the key of a pod's workload in `ReadyPods`, or "" unless its controller is one of `WORKLOADS`."""
    owners = (owner for owner in pod["metadata"].get("ownerReferences", []) if owner.get("controller"))
    keys = (f"{pod['metadata']['namespace']}/{owner['uid']}" for owner in owners if owner["kind"] in WORKLOADS)
    # A tenant can write any text as the UID, and the key goes into an argument of kubectl.
    return next(filter(_KEY.fullmatch, keys), "")


def _causes(item: Object) -> Iterator[str]:
    """Yield why a workload cannot create a pod, or why a pod does not run."""
    status = item.get("status", {})
    for condition in status.get("conditions", []):
        if (condition["type"], condition["status"]) in (("ReplicaFailure", "True"), ("PodScheduled", "False")):
            yield condition.get("message", condition["type"])
    for container in status.get("containerStatuses", []):
        if reason := container.get("state", {}).get("waiting", {}).get("reason"):
            yield f"pod {item['metadata']['name']} is in {reason}"
