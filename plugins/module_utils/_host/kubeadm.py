# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs kubeadm, ends it when waiting is useless, takes back what it has made."""

from __future__ import annotations

import os
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, Optional

from .._cluster.diagnosis import Evidence, KubeadmFailure, diagnose, hopeless
from .._cluster.kubeadm_config import external_etcd
from .._kube.api.errors import Problem
from .cluster_state import KUBERNETES, etcd_holds_cluster, new_networks, unreached
from .host import Host

KUBELET_STARTED = "Starting the kubelet"
PODS = "/var/log/pods"
OWN_ETCD = f"{KUBERNETES}/manifests/etcd.yaml"
# kubeadm takes every /var/lib/etcd for its own and empties it, also that of a member that it has not made
# (kubernetes/kubernetes cmd/kubeadm/app/cmd/phases/reset/removeetcdmember.go).
SPARE_ETCD = ("--skip-phases=remove-etcd-member",)
COMPONENTS = ("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler")
LEFT_BY_INIT = ("FileAvailable", "DirAvailable", "Port")
PROXY_MARK = "KUBE-"
"""In the name of every chain of kube-proxy's and kubelet's (kubernetes/kubernetes pkg/proxy/iptables, 1.37)."""


class Endpoint(NamedTuple):
    """Where every host reaches the API."""

    host: str
    port: int


class Run(NamedTuple):
    """How kubeadm ended: all that it has written, and the cause when it failed."""

    output: list[str]
    failure: Optional[KubeadmFailure]


def run_kubeadm(host: Host, command: Sequence[str], endpoint: Endpoint, seconds: float) -> Run:
    """Runs it to its end, at most for the given time."""
    began = host.clock.time()
    useless: Optional[KubeadmFailure] = None

    def should_stop(output: list[str]) -> bool:
        nonlocal useless
        useless = hopeless(evidence(host, output, began, None))
        return useless is not None

    result = host.watch(command, should_stop, seconds)
    lines = result.stdout.splitlines()
    if result.rc == 0:
        return Run(lines, None)
    return Run(lines, useless or diagnose(evidence(host, lines, began, endpoint)))


def obstacles(
    host: Host, documents: Sequence[Mapping[str, Any]], endpoint: Endpoint, endpoint_required: bool, half: bool
) -> list[Problem]:
    """What keeps a host from making a cluster: nobody would reach it, or it would lie on top of another one's data."""
    problems = []
    reason = unreached(*endpoint) if endpoint_required else ""
    if reason:
        expected = (
            "a balancer that takes connections there; correct kube_ha_address and kube_ha_name, or set up the balancer"
        )
        problems.append(Problem("the endpoint", reason, expected))
    external = external_etcd(documents)
    if external and not half and etcd_holds_cluster(host, external["endpoints"], external):
        expected = "empty members, or a control plane of that cluster that serves; restore it, or empty etcd on purpose"
        problems.append(Problem("etcd", "it holds the objects of a cluster that was made before", expected))
    return problems


def left_by_init(host: Host, command: Sequence[str], endpoint: Endpoint) -> list[str]:
    """Those of kubeadm's checks that only what our own half done init has left makes fail.

    Every phase of init takes what it finds, such as the CA, and makes the rest anew.
    """
    outcome = run_kubeadm(host, command, endpoint, 120)
    names = [line.split("[ERROR ", 1)[1].split("]", 1)[0] for line in outcome.output if "[ERROR " in line]
    return [name for name in names if name.startswith(LEFT_BY_INIT)]


def take_back(host: Host, program: str, network: Optional[Mapping[str, Any]], socket: str = "") -> str:
    """Undoes what kubeadm has made of the host, with what it leaves: kube-proxy's rules, and the network of the pods,
    whether it is ours or pods have brought it.

    What stands against it; empty when it is done.
    """
    spared = [] if host.exists(OWN_ETCD) else list(SPARE_ETCD)
    chosen = [f"--cri-socket={socket}"] if socket else []
    if host.which(program):
        done = host.run([program, "reset", "--force", "--cleanup-tmp-dir", *chosen, *spared])
        if done.rc:
            return done.error[-400:]
    _forget_services(host)
    files = new_networks(host)
    if network:
        host.run(["systemctl", "stop", network["service"]])
        host.run(["ip", "link", "delete", network["bridge"]])
        files += network["files"]
    return host.run(["rm", "--recursive", "--force", *map(host.path, files)]).stderr.strip() if files else ""


def _forget_services(host: Host) -> None:
    """No rule of kube-proxy's is left in any of its modes; the next one would take them for its own."""
    for family in ("ip", "ip6"):
        host.run(["nft", "delete", "table", family, "kube-proxy"])
    for program in ("iptables", "ip6tables"):
        for table in ("nat", "filter", "mangle"):
            rules = _said(host, [f"{program}-save", "-t", table])
            if any(PROXY_MARK in rule for rule in rules):
                kept = "".join(f"{rule}\n" for rule in rules if PROXY_MARK not in rule)
                host.run([f"{program}-restore", "-T", table], stdin=kept)
    host.run(["ip", "link", "delete", "kube-ipvs0"])


def evidence(host: Host, output: Sequence[str], began: float, endpoint: Optional[Endpoint]) -> Evidence:
    """The state of the host now; the endpoint and the pods are looked at only at the end."""
    properties = _said(
        host, ["systemctl", "show", "kubelet", "--property=ActiveState,SubState,NRestarts,ExecMainStatus"]
    )
    since = f"--since=@{int(began)}"
    return Evidence(
        output=output,
        started=any(KUBELET_STARTED in line for line in output),
        kubelet=dict(line.partition("=")[::2] for line in properties),
        journal=_said(host, ["journalctl", "-q", "--no-pager", "-o", "cat", "-n", "400", "-u", "kubelet", since]),
        pods=static_pod_logs(host) if endpoint else {},
        endpoint=(endpoint.host, unreached(*endpoint)) if endpoint else ("", ""),
    )


def static_pod_logs(host: Host) -> Mapping[str, Sequence[str]]:
    """The last lines of each component's newest log, as the container runtime keeps it for kubelet."""
    logs = {}
    for name in COMPONENTS:
        files = sorted(
            host.glob(f"{PODS}/kube-system_{name}-*/{name}/*.log"), key=lambda path: os.stat(host.path(path)).st_mtime
        )
        if files:
            lines = host.read(files[-1]).splitlines()[-20:]
            logs[name] = [line.split(" ", 3)[-1] for line in lines]
    return logs


def _said(host: Host, command: Sequence[str]) -> list[str]:
    return host.run(command).stdout.splitlines()
