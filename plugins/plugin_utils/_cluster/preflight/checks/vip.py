# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of the virtual IP and of other VRRP routers in its network."""

from __future__ import annotations

from collections.abc import Iterator

from .....module_utils._base.errors import InputError
from .....module_utils._load_balancer.keepalived import STRAY_VIP, STRAY_VIP_FIX
from .....module_utils._net.interfaces import interface_for
from ...inventory.findings import ERROR, INVENTORY, WARNING, PreflightFinding
from ..context import Findings, HostInfo, PreflightContext, assigned_addresses
from .firewall import will_open


def interface(context: PreflightContext) -> Findings:
    """Report a load balancer that has no interface, or several, in the subnet of the VIP."""
    vip = context.topology.vip
    for host, info in context.inspected_hosts(context.topology.load_balancers):
        if not vip or host.variable("keepalived_interface"):
            continue
        try:
            interface_for(vip, info["interfaces"])
        except InputError as error:
            found = f"{vip}: {error.problems[0].found}"
            expected = "exactly one interface in the subnet of kube_ha_address"
            fix = "choose a VIP in the subnet of the load balancers, set keepalived_interface, or use external mode"
            yield PreflightFinding("endpoint-subnet", host.name, "kube_ha_address", found, expected, fix)


def address_taken(context: PreflightContext) -> Findings:
    """Report a VIP that anything but a load balancer holds. Excluded hosts are identified by their MAC address."""
    vip, load_balancers = context.topology.vip, context.topology.load_balancers
    reported = set()
    for host, info in context.inspected_hosts():
        if vip in assigned_addresses(info) and host.name not in load_balancers:
            reported.add(host.name)
            if "keepalived" in info.get("installed_roles", ()):
                fix = "none needed: this run moves the VIP, then uninstalls keepalived and haproxy from this host"
                yield _taken(host.name, f"{vip} is on a former load balancer")._replace(fix=fix, severity=WARNING)
            else:
                yield _taken(host.name, f"{vip} is on {host.name}, which is not a load balancer")
    owners = _mac_owners(context)
    for name, device, mac in _vip_replies(context):
        owner = owners.get(mac)
        if owner not in load_balancers and reported.isdisjoint((mac, owner)):
            reported.add(mac)
            identity = f"the excluded host {owner}, not a load balancer" if owner else "an unknown host"
            yield _taken(name, f"{vip} responds from MAC {mac} on {device}, which is {identity}")


def _taken(host: str, found: str) -> PreflightFinding:
    expected = "an address that is free or on a load balancer"
    fix = "choose a free address, or remove this one from the host that has it"
    return PreflightFinding("address-taken", host, "kube_ha_address", found, expected, fix)


def split_brain(context: PreflightContext) -> Findings:
    """Report several load balancers with the VIP. Blocked VRRP is only one cause; different settings are another."""
    vip, owners = context.topology.vip, _mac_owners(context)
    active = {host.name for host, info in context.inspected_hosts() if vip in assigned_addresses(info)}
    active |= {owners[mac] for _name, _device, mac in _vip_replies(context) if mac in owners}
    active &= set(context.topology.load_balancers)
    stray = [host.name for host, info in context.inspected_hosts(active) if info.get("keepalived_stands_by")]
    if len(active) > 1 and stray:
        found = f"{', '.join(sorted(active))} hold {vip} at once; on {', '.join(stray)}, {STRAY_VIP}"
        yield PreflightFinding("two-holders", INVENTORY, "kube_ha_address", found, "one active host", STRAY_VIP_FIX)
    elif len(active) > 1:
        found = f"{', '.join(sorted(active))} hold {vip} at once"
        fix = "see journalctl -u keepalived on each, and check that IP protocol 112 (VRRP) passes between them"
        severity = WARNING if any(will_open(context, name) for name in active) else ERROR  # The run is the repair.
        yield PreflightFinding("two-holders", INVENTORY, "kube_ha_address", found, "one active host", fix, severity)


def conflicting_routers(context: PreflightContext) -> Findings:
    """Report an unmanaged VRRP router in the VIP's network that advertises the cluster's router ID or VIP."""
    topology, vip = context.topology, context.topology.vip
    if not vip:
        return
    managed = {*topology.address_owners(), *(host.ssh_address for host in topology.hosts)}
    managed.update(*(assigned_addresses(info) for _host, info in context.inspected_hosts()))
    vrid, reported = topology.vrid, set()
    for host, info in context.inspected_hosts():
        for router in info["vrrp"]:
            source, device = router["source"], router["interface"]
            if source in managed or (source, router["vrid"]) in reported or not _may_carry(info, device, vip):
                continue
            if str(router["vrid"]) == str(vrid) or vip in router["addresses"]:
                reported.add((source, router["vrid"]))
                found = f"{source} has router ID {router['vrid']} for {', '.join(router['addresses'])} on {device}"
                expected = f"no other router with ID {vrid} or {vip}"
                fix = "set kube_ha_vrid to an unused ID from 1 to 255, or stop the other router"
                if vip in router["addresses"]:
                    fix = "choose another kube_ha_address, or stop the other router"
                yield PreflightFinding("vrrp-heard", host.name, "kube_ha_vrid", found, expected, fix)


def _may_carry(info: HostInfo, device: str, vip: str) -> bool:
    try:
        return interface_for(vip, info["interfaces"]) == device
    except InputError:
        return True


def _vip_replies(context: PreflightContext) -> Iterator[tuple[str, str, str]]:
    """Yield the probing host, its interface and the sender's MAC address of each ARP or NDP reply for the VIP."""
    for host, info in context.inspected_hosts():
        for neighbor in info["neighbors"]:
            if neighbor["address"] == context.topology.vip:
                yield from ((host.name, neighbor["interface"], mac) for mac in neighbor["macs"])


def _mac_owners(context: PreflightContext) -> dict[str, str]:
    """Return the host of each MAC address. Omit one that responds for several hosts: a gateway with proxy ARP."""
    address_owners = context.topology.address_owners()
    candidates: dict[str, set[str]] = {}
    for host, info in context.inspected_hosts():
        for device in info["interfaces"]:
            if device["mac"] and not device["loopback"]:
                candidates.setdefault(device["mac"], set()).add(host.name)
        for neighbor in info["neighbors"]:
            if owner := address_owners.get(neighbor["address"]):
                for mac in neighbor["macs"]:
                    candidates.setdefault(mac, set()).add(owner)
    return {mac: names.pop() for mac, names in candidates.items() if len(names) == 1}
