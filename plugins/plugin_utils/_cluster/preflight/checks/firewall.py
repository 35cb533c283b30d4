# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of the hosts' own firewalls."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from .....module_utils._base.log_text import one_line
from .....module_utils._net.families import comma_list
from ...inventory.findings import ERROR, INVENTORY, WARNING, PreflightFinding, abbreviate
from ..context import Findings, HostInfo, PreflightContext, is_adopted

MANAGE = "set kube_firewall: manage"
ENABLE_IPV6 = "set IPV6=yes in /etc/default/ufw, and run ufw reload"


def will_open(context: PreflightContext, name: str) -> bool:
    """Return whether the run adds rules to a firewall of the host. Until then, a probe of its ports shows nothing."""
    return _manages(context) and any(_state(context.host_info.get(name, {})).get("missing", {}).values())


def port_fix(context: PreflightContext, name: str, otherwise: str) -> str:
    """Return the fix for a blocked port: all rules that ufw or firewalld lacks on the host, or else `otherwise`."""
    if _state(context.host_info[name]).get("ufw_blocks_ipv6"):
        return ENABLE_IPV6
    commands = [line for lines in _state(context.host_info[name]).get("missing", {}).values() for line in lines]
    return _with_commands(f"{MANAGE}, or run the commands below", commands) if commands else otherwise


def untested(context: PreflightContext) -> Findings:
    """Name the hosts whose probes do not count, because a firewall in the network can hide behind their own."""
    if names := [host.name for host, info in context.inspected_hosts() if will_open(context, host.name)]:
        found = f"ports not tested on {abbreviate(names)}: the run has yet to open them in ufw or firewalld"
        expected = "the same ports open in security groups and the network"
        fix = "if the run fails, run preflight again; it can then test them"
        yield PreflightFinding("port-blocked", INVENTORY, "kube_firewall", found, expected, fix, WARNING)


def unmanageable(context: PreflightContext) -> Findings:
    """Report what would stop the module firewall."""
    if not _manages(context):
        return
    for host, info in context.inspected_hosts():
        for error in _state(info).get("errors", ()):
            fix = "correct that, or set kube_firewall: check"
            yield PreflightFinding("firewall", host.name, "kube_firewall", error, "a firewall that takes rules", fix)


def disabled_ipv6(context: PreflightContext) -> Findings:
    """Report a ufw that no rule can open for the cluster's IPv6 traffic."""
    for host, info in context.inspected_hosts():
        if _state(info).get("ufw_blocks_ipv6"):
            found, expected = (
                "ufw runs without IPv6, so it drops all IPv6 traffic",
                "IPV6=yes, as the cluster uses IPv6",
            )
            yield PreflightFinding("firewall", host.name, "kube_firewall", found, expected, ENABLE_IPV6)


def forwarding(context: PreflightContext) -> Findings:
    """Report the forward chains that drop the traffic of pods. No probe shows them, because none is forwarded."""
    topology = context.topology
    for host, info in context.inspected_hosts(set(topology.kubeadm_nodes)):
        if is_adopted(info) and topology.network == "none":
            continue  # Its pod network has run with these chains, and may accept its packets before them.
        missing = _state(info).get("missing", {})
        # The pod network of an add-on can bypass the chains, as Cilium does with eBPF. So one that runs only warns.
        may_work = info.get("roles", {}).get("kubeadm", {}).get("pod_network") == "none"
        chains = _state(info).get("chains", [])
        for index, chain in enumerate(chains):
            if chain in chains[:index]:  # One chain can filter both families.
                continue
            if _state(info).get("ufw_blocks_ipv6") and "ip6tables" in chain["name"]:
                continue  # ufw has set its policy, which disabled_ipv6 reports.
            owner = chain["owner"]
            if not chain["drops"] or (_manages(context) and missing.get(owner)):
                continue
            found = f"{owner + ' drops' if owner else 'a firewall drops'} the traffic of pods in {chain['name']}"
            expected = f"forwarding for {comma_list(topology.pod_subnets)}"
            if not chain["commands"]:
                fix = f"remove the rule or zone of {owner} that applies to the pods first"
            elif owner in missing:
                fix = _with_commands(f"{MANAGE}, or run the commands below", chain["commands"])
            else:
                fix = _with_commands("run the commands below", chain["commands"])
            severity = WARNING if may_work else ERROR
            check = "firewalld" if owner == "firewalld" else "forwarding"
            yield PreflightFinding(check, host.name, "kube_firewall", found, expected, fix, severity)


def unknown_sources(context: PreflightContext) -> Findings:
    """Report the second addresses that the rules of ufw and firewalld lack, because only their hosts know them.

    Only `vxlan` sends both families from the primary address.
    """
    topology = context.topology
    nodes = set(topology.kubeadm_nodes)
    filtering = [host.name for host, info in context.inspected_hosts(nodes) if _state(info).get("missing")]
    if topology.network == "vxlan" or not filtering:
        return
    second = context.second_addresses()
    for host in topology.hosts:
        if host.name in second and len(host.addresses) == 1:
            found = f"no second address, so the rules for the firewall of {abbreviate(filtering)} lack it"
            fix = f"set kube_node_ip: {host.addresses[0]},{second[host.name]}"
            severity = ERROR if _manages(context) else WARNING
            yield PreflightFinding("port-blocked", host.name, "kube_node_ip", found, "both addresses", fix, severity)


def _manages(context: PreflightContext) -> bool:
    return bool(context.topology.settings["kube_firewall"] == "manage")


def _state(info: HostInfo) -> Mapping[str, Any]:
    return info.get("firewall") or {}


def _with_commands(text: str, commands: Sequence[str]) -> str:
    """The host has written the commands. Indented, none can look like the heading of another host."""
    return "\n".join([text, *(f"    {one_line(command)}" for command in commands)])
