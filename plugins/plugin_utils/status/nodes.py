# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The nodes in the output of the playbook status."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, NamedTuple

from ..table import table

NETWORK_HINT = " (kube_network is none: install a pod network, for example with kube_network_manifests)"


class NodeStatus(NamedTuple):
    """The state of a node. `labels` is the number of its labels."""

    name: str
    not_ready_reason: str
    cordoned: bool
    version: str
    labels: int
    taints: tuple[str, ...]


class NodeList(NamedTuple):
    """The nodes sorted by name, or the error of kubectl. Both are empty if kubectl did not run."""

    items: tuple[NodeStatus, ...] = ()
    error: str = ""


def read_nodes(results: Iterable[Mapping[str, Any]]) -> NodeList:
    """Parse the first successful result of `kubectl get nodes --output=json`."""
    error = ""
    for result in results:
        if result.get("stdout", "").startswith("{"):  # Without a kubeconfig, stdout is Ansible's skip message.
            return NodeList(tuple(sorted(map(_node_status, json.loads(result["stdout"])["items"]))))
        if result.get("rc") and not error:
            error = str(result.get("stderr") or result.get("msg", "")).rstrip().rpartition("\n")[2]
    return NodeList(error=error)


def _node_status(node: Mapping[str, Any]) -> NodeStatus:
    status = node.get("status", {})
    ready = {condition["type"]: condition for condition in status.get("conditions", [])}.get("Ready", {})
    return NodeStatus(
        name=node["metadata"]["name"],
        not_ready_reason="" if ready.get("status") == "True" else ready.get("message") or "no status from the kubelet",
        cordoned=bool(node["spec"].get("unschedulable")),
        version=status.get("nodeInfo", {}).get("kubeletVersion", ""),
        labels=len(node["metadata"].get("labels", {})),
        taints=tuple(_format_taint(taint) for taint in node["spec"].get("taints", [])),
    )


def _format_taint(taint: Mapping[str, str]) -> str:
    value = f"={taint['value']}" if taint.get("value") else ""
    return f"{taint['key']}{value}:{taint['effect']}"


def node_problems(topology: Mapping[str, Any], nodes: NodeList) -> Iterator[str]:
    """Yield a line for each node that is not ready or missing."""
    if nodes.error:
        yield f"cannot list the nodes: {nodes.error}"
    for node in nodes.items:
        if node.not_ready_reason:
            hint = NETWORK_HINT if topology["network"] == "none" and "network" in node.not_ready_reason else ""
            yield f"the node {node.name} is not ready: {node.not_ready_reason}{hint}"
    if joined := {node.name for node in nodes.items}:
        for host in topology["hosts"]:
            if host["name"] in (*topology["control_plane"], *topology["nodes"]) and host["node_name"] not in joined:
                yield f"{host['name']} has not joined the cluster"


def node_table(nodes: NodeList) -> list[str]:
    """Return the lines of the table, or none if there are no nodes."""
    rows = []
    for node in nodes.items:
        state = ("not ready" if node.not_ready_reason else "ready") + (", cordoned" if node.cordoned else "")
        rows.append([node.name, state, node.version, str(node.labels), ", ".join(node.taints) or "-"])
    return table(("node", "state", "version", "labels", "taints"), rows) if rows else []
