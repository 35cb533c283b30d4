# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the roles would reject, found with their own rules."""

from __future__ import annotations

import os
from collections import ChainMap
from collections.abc import Container, Iterator
from typing import Any

from .....module_utils._base.errors import InputError, Problem
from .....module_utils._base.managed_block import Line
from .....module_utils._etc_hosts.entries import parse_entries, system_names
from .....module_utils._etc_hosts.hosts_text import AddressesByName, addresses_by_name, line_problems
from .....module_utils._kubeadm.next_step import second_cluster_problems
from .....module_utils._load_balancer.external_lb import plan
from .....module_utils._ssh_trust.trust import parse_trust
from ...inventory.findings import WARNING, PreflightFinding, merge_duplicates
from ...inventory.topology import ClusterHost, Topology
from ..context import Findings, HostInfo, PreflightContext
from ..probes import external_lb_options
from ..role_options import role_options
from ..role_settings import role_values

ROOT_LOGIN_PLACES = ("sshd: AllowUsers", "sshd: DenyUsers", "sshd: PermitRootLogin")
"""For the user root, the check `root-login` reports these."""


def rejections(context: PreflightContext) -> Findings:
    """Report the problems that host_info has found with the rules of each role."""
    findings = []
    for host, info in context.inspected_hosts():
        for role, result in info.get("roles", {}).items():
            findings += [_finding(host, role, Problem(*problem)) for problem in result["problems"]]
    yield from merge_duplicates(findings, len(context.topology.hosts))


def sources(context: PreflightContext) -> Findings:
    """Report the archives, images and packages that a host cannot get."""
    findings = [
        PreflightFinding("download", host.name, place, found, *expected.partition("; ")[::2])
        for host, info in context.inspected_hosts()
        for place, found, expected in info.get("sources", {}).get("problems", ())
    ]
    yield from merge_duplicates(findings, len(context.topology.hosts))


def hosts_files(context: PreflightContext) -> Findings:
    """Report conflicting lines in the hosts files."""
    topology, options = context.topology, external_lb_options(context.topology)
    try:
        entries = parse_entries(topology.hosts_entries(), topology.settings["kube_domain"])
        plans = {host.name: plan(options, host.name) for host in topology.hosts} if options else {}
    except InputError:
        return  # The inventory checks report the cause.
    addresses, by_host = addresses_by_name(entries), {entry.key: entry for entry in entries}
    for host, file in _results(context, "hosts"):
        if role_values(topology, host, "hosts", "conflicts") == {"conflicts": "fail"}:
            own, names = by_host[host.name], system_names(context.host_info[host.name]["hostname"])
            extra = {name: own.addresses for name in names if name not in addresses}
            yield from _conflicts(host, "hosts", file, ChainMap(extra, addresses), [*own.names, *extra])
    for host, file in _results(context, "external_lb"):
        if options:
            yield from _conflicts(host, "external_lb", file, {options["name"]: (plans[host.name]["name_address"],)}, ())


def _conflicts(
    host: ClusterHost, role: str, file: HostInfo, addresses: AddressesByName, local_names: Container[str]
) -> Findings:
    for number, text in file.get("lines", ()):
        for problem in line_problems(Line(number, text), addresses, local_names, file["path"]):
            yield _finding(host, role, problem)


def ssh_logins(context: PreflightContext) -> Findings:
    """Report invalid pairs, and an sshd that rejects the logins of other hosts."""
    topology, findings = context.topology, []
    peers = [
        {"name": host.name, "addresses": host.addresses, "control_plane": host.name in topology.control_plane}
        for host in topology.hosts
    ]
    for host, result in _results(context, "ssh_trust"):
        values = role_values(topology, host, "ssh_trust", "mesh", "pairs")
        problems = [Problem(*problem) for problem in result.get("login_problems", ())]
        if not values or not (problems or values["pairs"]):
            continue
        if result.get("user", "root") == "root":
            problems = [problem for problem in problems if problem.place not in ROOT_LOGIN_PLACES]
        try:
            if not parse_trust("any", peers, values["mesh"], values["pairs"], host.name).sources:
                continue
        except InputError as error:
            problems = [problem for problem in error.problems if problem.place.startswith("ssh_trust_pairs")]
        findings += [_finding(host, "ssh_trust", problem) for problem in problems]
    yield from merge_duplicates(findings, len(topology.hosts))


def second_cluster(context: PreflightContext) -> Findings:
    """Report that kubeadm init would run although there are signs of a cluster."""
    topology = context.topology
    states = dict.fromkeys(topology.kubeadm_nodes, "")
    states.update({host.name: result.get("state", "") for host, result in _results(context, "kubeadm")})
    for host, result in _results(context, "kubeadm"):
        if result.get("initializes") and not _is_confirmed(topology, host):
            kubeconfig = topology.kubeconfig if os.path.isfile(topology.kubeconfig) else ""
            for problem in second_cluster_problems(states, result["listening"], kubeconfig):
                yield _finding(host, "kubeadm", problem)


def _is_confirmed(topology: Topology, host: ClusterHost) -> bool:
    return role_values(topology, host, "kubeadm", "init_confirm") == {"init_confirm": True}


def pipelining(context: PreflightContext) -> Findings:
    """Warn if a join would pass the CA key to a module that Ansible first writes to a file."""
    found = "off, so the join writes the cluster CA key to temporary files on the controller and the host"
    fix = "set pipelining = true under [ssh_connection] in ansible.cfg"
    findings = [
        PreflightFinding("pipelining", host.name, "ansible_pipelining", found, "on", fix, WARNING)
        for host, result in _results(context, "kubeadm")
        if host.name in context.topology.control_plane and not context.host_info[host.name]["pipelining"]
        if result.get("state") != "joined" and not result.get("initializes")
    ]
    yield from merge_duplicates(findings, len(context.topology.hosts))


def _results(context: PreflightContext, role: str) -> Iterator[tuple[ClusterHost, Any]]:
    return ((host, info["roles"][role]) for host, info in context.inspected_hosts() if role in info.get("roles", ()))


def _finding(host: ClusterHost, role: str, problem: Problem) -> PreflightFinding:
    """Convert a problem, whose place may be a module option and whose `expected` may end with a fix."""
    is_option = f"{role}_{problem.place}".partition("[")[0] in role_options()
    variable = f"{role}_{problem.place}" if is_option else problem.place
    expected, fix = problem.expected.partition("; ")[::2]
    return PreflightFinding("role", host.name, variable, problem.found, expected, fix or f"see roles/{role}/README.md")
