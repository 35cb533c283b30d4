# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the text report says about a workload: where its pods run, why it has its class, and how to get a higher one."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from ....module_utils._base.log_text import one_line
from ....module_utils._base.text import plural
from ....module_utils._kube.api.quantity import Quantity, parse_quantity
from ....module_utils._kube.resources.qos import GUARANTEED
from ....module_utils._kube.resources.resource_names import CPU, MEMORY
from ....module_utils._kube.results.qos import ContainerQos, QosResult
from ....module_utils._kube.results.workload import WorkloadReport

MAX_NAMED_NODES = 3


def where_pods_run(workload: WorkloadReport, node_count: int) -> str:
    """Return a text such as `n1 (2 pods), n2`. Without a simulation of all replicas, count the nodes that fit."""
    pods = Counter(workload.forecast.nodes)
    if workload.subject.kind == "DaemonSet":
        return f"{len(workload.placements)} of {node_count} nodes"
    if not pods:
        return f"fits {min(placement.feasible_count for placement in workload.placements)} of {node_count} nodes"
    if len(pods) > MAX_NAMED_NODES:
        most = max(pods.values())
        return f"{len(pods)} of {node_count} nodes" + (f", up to {most} pods on one" if most > 1 else "")
    names = (f"{node} ({count} pods)" if count > 1 else node for node, count in sorted(pods.items()))
    return one_line(", ".join(names))


def explain_class(qos: QosResult, has_cluster: bool) -> Iterator[tuple[str, str]]:
    """Yield a label and a line for the reason of the class, and for each step up that the template can take."""
    yield "why: ", qos.reason
    if qos.to_guaranteed:
        is_guess = any(not {CPU, MEMORY}.issubset(container.requests) for container in qos.containers)
        caution = " (measure what has no request yet: these amounts are the scheduler's defaults)" if is_guess else ""
        if has_cluster and qos.more_requests:
            caution += "; not tried on the nodes"
        yield "for Guaranteed: ", qos.settings(qos.to_guaranteed) + qos.price() + caution
    if qos.by_lower_limits:
        yield "or: ", qos.settings(qos.by_lower_limits) + qos.risk
    pinned = [container for container in qos.containers if container.exclusive_cpus and container.role != "init"]
    if pinned:
        cpus = ", ".join(f"{plural(container.exclusive_cpus, 'CPU')} for {container.name}" for container in pinned)
        yield "exclusive CPUs: ", f"{cpus}, on a node with cpuManagerPolicy: static"
    elif step := _exclusive_cpu_step(qos):
        yield "for exclusive CPUs: ", step


def _exclusive_cpu_step(qos: QosResult) -> str:
    """Round up the container with the most CPU, once the pod is Guaranteed (cpumanager/policy_static.go)."""
    is_reachable = qos.to_guaranteed or qos.qos_class == GUARANTEED
    regular = [container for container in qos.containers if container.role == "container"]
    if not (is_reachable and regular) or qos.is_pod_level:
        return ""
    guaranteed = {change.field: change.after for change in qos.to_guaranteed}

    def cpu_of(container: ContainerQos) -> Quantity:
        return parse_quantity(
            guaranteed.get(f"{container.path}.resources.limits.cpu", str(container.limits.get(CPU, 0)))
        )

    largest = max(regular, key=cpu_of)
    cpus = cpu_of(largest).value()
    if cpu_of(largest).milli_value() == 1000 * cpus:
        return f"the same change gives {largest.name} {plural(cpus, 'CPU')}"
    also = "also " if qos.to_guaranteed else ""
    return f"{also}set requests.cpu={cpus}, limits.cpu={cpus} in {largest.name}"
