# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether a host initializes the cluster, joins it, or waits."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Literal, NamedTuple, Optional

from .._base.errors import Problem

State = Literal["clean", "incomplete", "joined", "foreign"]

# The name of the ApiServer that responds at the API endpoint. Its host is unknown.
ENDPOINT = ""


class HostState(NamedTuple):
    """The traces of a cluster on a host."""

    kubeadm_files: Sequence[str]
    ca_cert_hash: str  # empty without a CA certificate
    record: Optional[Mapping[str, Any]]  # kubeadm.json; None if the host is unmanaged


class ApiServer(NamedTuple):
    """An API server that is ready."""

    name: str
    version: str
    ca_cert_hash: str  # empty if the cluster does not publish its CA


class NextStep(NamedTuple):
    """The decision for a host. `reason` continues a sentence that starts with the host's name."""

    next_step: Literal["none", "init", "join", "wait", "fail"]
    state: State
    reason: str
    control_plane_host: str = ""


def next_step(hostname: str, control_plane: Sequence[str], host: HostState, servers: Sequence[ApiServer]) -> NextStep:
    """Return the next step. Only the first control plane node starts a cluster, and only if no API server is ready."""
    state = _state(host, servers)
    peers = [server.name for server in servers if server.name not in (hostname, ENDPOINT)]
    if state == "foreign":
        return NextStep("fail", state, f"has {', '.join(host.kubeadm_files)} of an unknown cluster")
    if state == "joined":
        for server in servers:
            if host.ca_cert_hash and server.ca_cert_hash not in ("", host.ca_cert_hash):
                other = f"{server.name or 'the API endpoint'} has {server.ca_cert_hash}"
                return NextStep("fail", state, f"has the cluster CA {host.ca_cert_hash}, but {other}")
        return NextStep("none", state, "has joined the cluster", peers[0] if peers else hostname)
    if host.record and host.record.get("action") == "init":
        return NextStep("init", state, "repeats an incomplete kubeadm init")
    if peers:
        reason = "joins the cluster" if state == "clean" else "is reset after an incomplete run, and joins again"
        return NextStep("join", state, reason, peers[0])
    if state == "clean" and not servers and hostname == control_plane[0]:
        return NextStep("init", state, "is the first control plane node, and no API server is ready")
    return NextStep("wait", state, f"finds no ready API server on {', '.join(control_plane)}")


def second_cluster_problems(states: Mapping[str, str], listening: Sequence[str], kubeconfig: str) -> list[Problem]:
    """Return a problem if a cluster exists although no API server is ready, for example because it has no quorum.

    Args:
        states: The State of each host of the cluster, or "" if it is excluded or unreachable.
        listening: The API servers that accept connections.
        kubeconfig: The admin kubeconfig on the controller, or "". It is obsolete if all hosts are known to be clean.
    """
    signs = [f"{address} accepts connections" for address in listening]
    if nodes := [name for name, state in states.items() if state not in ("", "clean")]:
        signs.append(f"there are files of a node on {', '.join(nodes)}")
    if kubeconfig and (unknown := [name for name, state in states.items() if not state]):
        signs.append(f"{kubeconfig} exists, and the state of {', '.join(unknown)} is unknown")
    found = f"false, and kubeadm init would create a second cluster: {'; '.join(signs)}"
    expected = (
        "a ready API server to join; start the other control plane nodes or restore etcd. "
        "To give up that cluster, run quorum.kube.reset on all hosts, or set this variable to true"
    )
    return [Problem("kubeadm_init_confirm", found, expected)] if signs else []


def _state(host: HostState, servers: Sequence[ApiServer]) -> State:
    if host.record is not None:
        return "joined" if host.record.get("done") else "incomplete"
    if not host.kubeadm_files:
        return "clean"
    # Without a record, only the CA proves that the host belongs to this cluster.
    same_ca = host.ca_cert_hash and any(server.ca_cert_hash == host.ca_cert_hash for server in servers)
    return "joined" if same_ca else "foreign"
