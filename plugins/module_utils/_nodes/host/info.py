# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module nodes_info: get the nodes with their pod subnets, or wait until they are ready."""

from __future__ import annotations

from typing import Any

from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._base.host.timeouts import duration
from ..._drain.drain import due_hook
from ..._kubeadm.host.kubectl import WAIT_SECONDS, get_raw
from ..._linux.host import Host
from ..._pod_network.host.pod_network import current_network
from ..._pod_network.pod_network import Node, parse_nodes
from ..membership import CONTROL_PLANE_ROLE

DNS_PODS = "/api/v1/namespaces/kube-system/pods?labelSelector=k8s-app%3Dkube-dns"
LABEL_RECORD = "node-labels.quorum.kube/"
UNTAINTED = '{"removed":[{"effect":"NoSchedule","key":"node-role.kubernetes.io/control-plane"}]}'
"""The record of a node from which the role node_labels has only removed the taint of the control plane."""


def get(host: Host, path: str, attempts: int = 5) -> list[Any]:
    """Return the items of a list. An API server that has just started can fail a request."""
    try:
        return list(get_raw(host, path, seconds=WAIT_SECONDS)["items"])
    except OSError:
        if attempts == 1:
            raise
    host.clock.sleep(2)
    return get(host, path, attempts - 1)


def obstacles(nodes: list[Node], expected: list[str], until: str) -> dict[str, str]:
    """Return what each expected node lacks.

    A kubelet reports its addresses along with its conditions, so a Ready node will not get a second address by waiting.
    """
    reasons = dict.fromkeys(expected, "it has no Node object")
    for node in nodes:
        if until == "ready":
            reasons[node.name] = node.not_ready_reason
        elif until == "next_hops" and len(node.subnets) > 1 and node.not_ready_reason and not node.second_address:
            reasons[node.name] = "no second address"
        else:
            reasons[node.name] = "" if node.pod_cidr else "no pod subnet"
    return {name: reasons[name] for name in expected if reasons[name]}


def late_dns_pods(host: Host, nodes: list[str]) -> list[str]:
    """Return the state of the CoreDNS pods on these nodes that are not ready."""
    late = []
    for pod in get(host, DNS_PODS):
        status = (pod["status"].get("containerStatuses") or [{}])[0]
        if pod["spec"].get("nodeName") in nodes and not status.get("ready"):
            reason = status.get("state", {}).get("waiting", {}).get("reason", "starting")
            late.append(f"{pod['spec']['nodeName']} ({reason})")
    return late


def work(host: Host, params: Params) -> Result:
    if params["default_network"] and (current := current_network(host)) not in ("", params["default_network"]):
        raise InputError([Problem("kube_network", "not set", f"{current}, as in the running cluster")])
    addresses = {node["node_name"]: [node["address"], *node.get("addresses", ())] for node in params["nodes"]}
    expected, until, timeout = [] if host.check_mode else params["expected"], params["until"], params["timeout"]

    def parse(items: list[Any]) -> tuple[list[Node], list[str]]:
        return parse_nodes(items, addresses, params["pod_subnet"], params["service_subnet"])

    items = host.poll(
        lambda: get(host, "/api/v1/nodes"), lambda last: not obstacles(parse(last)[0], expected, until), timeout, 1
    )
    nodes, warnings = parse(items)
    if params["warn"]:
        for warning in warnings:
            host.warn(warning)
    if until == "ready" and expected:
        if found := obstacles(nodes, expected, until):
            wanted = f"a Ready node within {duration(timeout)}; on a slow host or link, raise kube_timeout_factor"
            raise InputError([Problem(name, reason, wanted) for name, reason in found.items()])
        if late := host.poll(lambda: late_dns_pods(host, expected), lambda pods: not pods, timeout, interval=1):
            host.warn(f"CoreDNS is not ready after {duration(timeout)} on {', '.join(late)}")
    records = {item["metadata"]["name"]: _label_records(item) for item in items}
    due_hooks = {item["metadata"]["name"]: due_hook(item) for item in items if due_hook(item)}
    return {
        "nodes": [node._asdict() for node in nodes],
        "has_label_records": any(texts - {UNTAINTED} for texts in records.values()),
        "untainted_control_plane": [name for name, texts in records.items() if UNTAINTED in texts],
        "tainted_control_plane": [item["metadata"]["name"] for item in items if _has_control_plane_taint(item)],
        "due_hooks": due_hooks,
    }


def _label_records(node: Any) -> set[str]:
    return {text for key, text in node["metadata"].get("annotations", {}).items() if key.startswith(LABEL_RECORD)}


def _has_control_plane_taint(node: Any) -> bool:
    keys = (CONTROL_PLANE_ROLE, "node-role.kubernetes.io/master")
    return any(taint["key"] in keys for taint in node.get("spec", {}).get("taints", ()))
