# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Predict what the control plane taint means for the pods of a cluster's only node, which gets it when others join.

The taint evicts nothing, so the harm would show only at the next rollout or drain, long after the run.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from ....module_utils._base.errors import InputError, Problem
from ....module_utils._base.log_text import excerpt
from ....module_utils._drain.modeling import predict
from ....module_utils._kube.api.objects import NO_SCHEDULE, Object, Taint, field_at, mapping, mappings
from ....module_utils._kube.api.versions import known_version, parse_feature_gates
from ....module_utils._kube.scheduling.cluster.node import CONTROL_PLANE_KEYS
from ....module_utils._kube.scheduling.cluster.pod import PodInfo
from ....module_utils._kube.scheduling.cluster.snapshot import Snapshot
from ....module_utils._kube.scheduling.cluster.volume_binder import reachable_nodes
from ....module_utils._kube.scheduling.filtering import find_feasible_nodes
from ....module_utils._kube.scheduling.results.scheduler import Scheduler
from ....module_utils._kube.scheduling.simulation.evictions import read_evictables
from ....module_utils._kube.scheduling.simulation.node_changes import rehearse_node_changes
from ..inventory.findings import abbreviate
from ..inventory.node_objects import inventory_nodes
from ..inventory.topology import Topology
from ..topology_fact import as_fact
from .context import nodes_context

_TAINT = Taint(CONTROL_PLANE_KEYS[0], "", NO_SCHEDULE)
# The inventory does not have these labels of a new node. To assume another value would raise false alarms.
_SHARED_LABELS = (
    "beta.kubernetes.io/arch",
    "kubernetes.io/arch",
    "topology.kubernetes.io/region",
    "topology.kubernetes.io/zone",
)


class TaintPlan(NamedTuple):
    """The lines of the plan, a warning for the end of the run if the taint harms pods, and why it must not start."""

    lines: Sequence[str] = ()
    warning: str = ""
    refusal: str = ""


def plan_taint(
    topology: Topology, results: Iterable[Mapping[str, Any]], host: str, variables: Mapping[str, Any]
) -> TaintPlan:
    """Return the plan for the taint of `host`, which is empty if its Node already has it.

    `results` are those of membership_info, and `variables` has Ansible's `hostvars` and `groups`.
    """
    joining = abbreviate([name for name in topology.kubeadm_nodes if name != host])
    effect = (
        f"{host}: has the control plane taint after the join of {joining}, and takes no new pods without a toleration; "
        "to avoid that, add it to kube_node"
    )
    try:
        context = nodes_context(topology, results, ())
        declared = inventory_nodes(variables["hostvars"], variables["groups"])
    except InputError as error:  # A prediction must not stop the run, which may be the repair.
        problem = error.problems[0]
        return TaintPlan([effect, f"warning: the pods are not checked: {problem.place}: {excerpt(problem.found)}"])
    name, objects = context.node_name(host), context.snapshot()
    node = next((item for item in objects if item["kind"] == "Node" and item["metadata"]["name"] == name), {})
    if any(taint["key"] in CONTROL_PLANE_KEYS for taint in mappings(field_at(node, "spec.taints"))):
        return TaintPlan()

    grown: list[Object] = [item for item in objects if item["kind"] != "Node"]
    grown += [node if new["metadata"]["name"] == name and node else _like(node, new) for new in declared]
    gates = parse_feature_gates(known_version(Snapshot(objects).version or topology.settings["kube_version"])[0], None)

    def rehearse(kept: Sequence[Object]) -> tuple[dict[str, str], list[str]]:
        """The second value has the pods for which node_labels would refuse the taint, after the join."""
        before, tainted = Snapshot(kept), [_tainted(node)] if node else []
        stuck = [pod for each in rehearse_node_changes(before, tainted, gates) if each.blocks for pod in each.pods]
        return _harmed(Scheduler(before.with_objects(tainted), (), gates), name), stuck

    (harmed, stuck), omissions = predict(grown, gates, rehearse)
    lines = [effect, *(f"warning: {workload}: {harm}" for workload, harm in harmed.items())]
    lines += (f"warning: {omission}" for omission in omissions)
    if stuck and as_fact(topology)["drain_force"] is not True:
        found = f"with the control plane taint, {excerpt(abbreviate(stuck))} could not start again"
        expected = f"{host} also in the group kube_node, which keeps it for your pods; or -e kube_drain_force=true"
        return TaintPlan(lines, refusal=str(Problem(host, found, expected)))
    if not harmed:
        return TaintPlan(lines)
    warning = f"with the control plane taint, {host} takes no new pod of {abbreviate(list(harmed))}"
    return TaintPlan(lines, f"{warning}; to keep it for your pods, add it to kube_node, and run site")


def _tainted(node: Object) -> Object:
    taints = [*mappings(field_at(node, "spec.taints")), _TAINT._asdict()]
    return {**node, "spec": {**mapping(node.get("spec")), "taints": taints}}


def _like(running: Object, new: Object) -> Object:
    """Return a new Node with the size, architecture and zone of the running one, unless the inventory has them."""
    labels = mapping(field_at(running, "metadata.labels"))
    shared = {key: labels[key] for key in _SHARED_LABELS if key in labels}
    return {
        **new,
        "metadata": {**new["metadata"], "labels": {**shared, **new["metadata"]["labels"]}},
        "status": {"allocatable": {**mapping(field_at(running, "status.allocatable")), **new["status"]["allocatable"]}},
    }


def _harmed(scheduler: Scheduler, node: str) -> dict[str, str]:
    """Return what the taint does to each workload of the node. Each pod is replaced while all others stay."""
    cluster = scheduler.cluster
    number, evictables = cluster.number[node], read_evictables(cluster.snapshot)[0]
    harmed: dict[str, str] = {}
    for pod in sorted(cluster.pods.by_node[number], key=str):
        evictable = evictables[pod.namespace, pod.name]
        new = evictable.replacement(pod, cluster.snapshot)
        is_scheduled = evictable.controller.kind not in ("", "Node") and not new.node_name
        if not is_scheduled or any(toleration.tolerates(_TAINT) for toleration in new.tolerations):
            continue
        kind, namespace, name = evictable.controller.workload
        # A tenant writes owner references, and no validation limits their characters.
        workload = f"{excerpt(kind, 63)} {namespace}/{excerpt(name, 253)}"
        ports = ", ".join(dict.fromkeys(f"{port.number}/{port.protocol}" for port in new.ports))
        with cluster.dry_run():
            cluster.remove(pod, number)
            obstacles = [] if evictable.controller.kind == "DaemonSet" else list(_obstacles(scheduler, new, node))
        if obstacles:
            harmed[workload] = f"{pod.name} could not start again on any node: {excerpt('; '.join(obstacles))}"
        elif ports:
            harmed.setdefault(workload, f"{pod.name} would not return to {node}, where it serves on {ports}")
        elif evictable.controller.kind == "DaemonSet":
            harmed[workload] = f"{pod.name} would not return to {node}"
    return harmed


def _obstacles(scheduler: Scheduler, pod_info: PodInfo, node: str) -> Iterator[str]:
    """Yield why no other node takes the pod; nothing if one does, or might."""
    cluster, fit = scheduler.cluster, find_feasible_nodes(scheduler.new_cycle(pod_info))
    if fit.feasible or fit.unknown:
        return
    storage, others = cluster.storage, ~cluster.with_names([node])
    volumes = filter(None, (storage.volumes.get(claim.volume) for claim in storage.claims_of(pod_info)))
    if local := [volume.name for volume in volumes if not reachable_nodes(cluster, volume) & others]:
        yield f"only {node} reaches the volume {', '.join(local)}"
    elif reasons := [status.reason for status in fit.statuses if status.nodes & others]:
        yield from dict.fromkeys(reasons)
    else:
        yield fit.rejection or f"it selects only {node}"
