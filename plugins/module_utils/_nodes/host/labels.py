# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module node_labels: manage the labels, annotations and taints of nodes."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from typing import Any

from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._base.log_text import excerpt
from ..._drain.modeling import predict
from ..._drain.snapshot import RESOURCES
from ..._kube.api.objects import Object, field_at, mappings
from ..._kube.api.snapshot_fields import snapshot_header
from ..._kube.api.versions import default_feature_gates, known_version, parse_feature_gates
from ..._kube.nodes.declarations import DeclarationParser, DesiredNode
from ..._kube.nodes.ownership import restricts_pods
from ..._kube.scheduling.cluster.node import CONTROL_PLANE_KEYS
from ..._kube.scheduling.cluster.snapshot import Snapshot
from ..._kube.scheduling.simulation.node_changes import rehearse_node_changes
from ..._kube_api.access import ClusterAccess
from ..._kube_api.kube_api import cluster_version, connect, reader_of
from ..._kube_api.node_labels import NodeLabelsOptions, NodeReconciler, NodeResult
from ..._linux.host import Host

NODES_PER_WARNING = 3
_KEYS = ("labels", "annotations", "taints", "absent_taints")


def work(host: Host, params: Params) -> Result:
    options = parse_options(params)
    results: list[NodeResult] = []
    unjoined: dict[str, Problem] = {}
    if params["nodes"] != []:
        with connect(ClusterAccess.from_params(params)) as client:
            rehearsal = None if params["disruptions"] == "ignore" else partial(rehearse, host, client, params)
            results, unjoined = NodeReconciler(host, client, options).run(rehearsal)
    for warning in format_warnings(results, unjoined):
        host.warn(warning)
    output: dict[str, Any] = {
        "changed": any(result.changed for result in results),
        "nodes": [{"name": result.name, "changed": result.changed, **node_fields(result)} for result in results],
        "conflicts": [{"node": result.name, **item._asdict()} for result in results for item in result.plan.conflicts],
        "unjoined": list(unjoined),
    }
    if params["name"] is not None and results:
        output.update(node_fields(results[0]))
    if host.diff_mode:
        diffs = [node_diff(result) for result in results if result.changed]
        output["diff"] = diffs if params["name"] is None else next(iter(diffs), {"before": "", "after": ""})
    if problems := [result.problem for result in results if result.problem]:
        output.update(failed=True, msg="\n".join(map(str, problems)), problems=[item._asdict() for item in problems])
    return output


def rehearse(host: Host, client: Any, params: Params, changes: Sequence[tuple[Object, Object]]) -> None:
    """Warn or raise InputError if the changes harm running pods. List the cluster only if they can."""
    restricted = {new["metadata"]["name"] for old, new in changes if restricts_pods(old, new)}
    if not restricted.difference(params["new_nodes"]):
        return
    objects = [snapshot_header(list(RESOURCES), ""), *Snapshot(reader_of(client).lists_of(RESOURCES))]
    version, warnings = known_version(cluster_version(client))
    for warning in warnings:
        host.warn(warning)
    gates = parse_feature_gates(version, None)
    expected = "no harm to running pods; change or move them first, or force it (playbooks: -e kube_drain_force=true)"
    if any(_is_reserved(new) and not _is_reserved(old) for old, new in changes):
        expected += "; a control plane node in the group kube_node gets no taint"
    nodes = [{**new, "kind": "Node"} for _old, new in changes]
    harms, omissions = predict(
        objects, gates, lambda kept: list(rehearse_node_changes(Snapshot(kept), nodes, gates, params["new_nodes"]))
    )
    for omission in omissions:
        host.warn(str(omission))
    problems = []
    for disruption in harms:
        place, found = f"node {disruption.node}", excerpt(f"{', '.join(disruption.pods)} {disruption.harm}")
        if disruption.blocks and params["disruptions"] == "fail":
            problems.append(Problem(place, found, expected))
        else:
            host.warn(f"{place}: {found}")
    if problems:
        raise InputError(problems)


def _is_reserved(node: Object) -> bool:
    return any(taint["key"] in CONTROL_PLANE_KEYS for taint in mappings(field_at(node, "spec.taints")))


def parse_options(params: Params) -> NodeLabelsOptions:
    """Return the typed options, or raise InputError with all problems."""
    parser = DeclarationParser(default_feature_gates())
    record_key, problems = parser.record_key(params["owner"]), parser.problems
    if params["workers"] < 1:
        problems.append(Problem("workers", str(params["workers"]), "1 or more"))
    if params["state"] == "absent":
        expected = "no such option, because absent removes all keys of the owner; to remove one, omit it with present"
        problems += [Problem(name, "set with state: absent", expected) for name in _KEYS if params[name] is not None]
    nodes = {}
    if params["name"] is not None:
        nodes[params["name"]] = DesiredNode(params["name"], parser.parse(params), params["address"] or "")
    elif params["nodes"] is None and params["state"] == "present":
        problems.append(Problem("name", "neither name nor nodes is set", "one of them, or state: absent"))
    for index, entry in enumerate(params["nodes"] or ()):
        name = entry["name"]
        if name in nodes:
            problems.append(Problem(f"nodes[{index}].name", name, "each node once"))
        nodes[name] = DesiredNode(name, parser.parse(entry, f"nodes[{index}] ({name})."), entry["address"] or "")
    if problems:
        raise InputError(problems)
    return NodeLabelsOptions(
        nodes=list(nodes.values()),
        record_key=record_key,
        absent=params["state"] == "absent",
        conflicts=params["conflicts"],
        skip_unjoined=params["unjoined"] == "skip",
        wait_seconds=params["wait"],
        workers=params["workers"],
    )


def node_fields(result: NodeResult) -> dict[str, Any]:
    metadata, taints = result.node["metadata"], (result.node.get("spec") or {}).get("taints") or []
    return {"labels": metadata.get("labels") or {}, "annotations": metadata.get("annotations") or {}, "taints": taints}


def node_diff(result: NodeResult) -> dict[str, str]:
    before, after = ("".join(f"{line}\n" for line in lines) for lines in (result.plan.before, result.plan.after))
    return {"before_header": result.name, "after_header": result.name, "before": before, "after": after}


def format_warnings(results: Sequence[NodeResult], unjoined: Mapping[str, Problem]) -> Iterator[str]:
    """Yield one warning for each conflicting value, however many nodes have it, and one for each unjoined node."""
    nodes_by_key: dict[tuple[str, str], list[str]] = {}
    for result in results:
        for conflict in result.plan.conflicts:
            values = "" if conflict.found == conflict.wanted else f': "{conflict.found}", not "{conflict.wanted}"'
            nodes_by_key.setdefault((f"{conflict.kind} {conflict.key}", excerpt(values)), []).append(result.name)
    for (key, values), names in nodes_by_key.items():
        more = f" and {len(names) - NODES_PER_WARNING} more nodes" if len(names) > NODES_PER_WARNING else ""
        yield f"the {key} of {', '.join(names[:NODES_PER_WARNING])}{more} is unmanaged and stays unchanged{values}"
    yield from (f"{problem.place}: {problem.found}" for problem in unjoined.values())
