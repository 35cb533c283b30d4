# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether a new pod of a workload keeps crashing. No wait would end that."""

from __future__ import annotations

from collections.abc import Iterable

from ....module_utils._kube.api.findings import ERROR, Finding, Subject
from ....module_utils._kube.api.objects import Object, field_at, int_or_default, mapping, mappings, text
from ....module_utils._kube.scheduling.cluster.owners import owners_of

MAX_CRASHES = 3


def crash_finding(workload: Subject, pods: Iterable[Object]) -> Finding | None:
    """Return an error if a container in one of the workload's pods is down after `MAX_CRASHES` crashes."""
    for pod in pods:
        if (workload.kind, workload.namespace, workload.name) not in owners_of(pod):
            continue
        for key in ("initContainerStatuses", "containerStatuses"):
            for container in mappings(field_at(pod, f"status.{key}")):
                end = _end(container)
                crashes = int_or_default(container.get("restartCount")) + 1
                if end.get("exitCode") and crashes >= MAX_CRASHES:
                    name = pod["metadata"]["name"]
                    cause = [f"exit code {end['exitCode']}", *text(end.get("message")).strip().splitlines()[-1:]]
                    message = f"the new pod {name} has crashed {crashes} times: {': '.join(cause)}"
                    fix = f"see kubectl logs {name} --namespace {workload.namespace} --container {container['name']}"
                    return Finding("rollout-hangs", ERROR, workload, message, fix)
    return None


def _end(container: Object) -> Object:
    """Return how a container has ended, or nothing while it runs. The kubelet counts a restart at the next start."""
    is_waiting = "waiting" in mapping(container.get("state"))
    return mapping(field_at(container, "lastState.terminated" if is_waiting else "state.terminated"))
