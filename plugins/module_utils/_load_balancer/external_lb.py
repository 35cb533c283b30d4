# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan how a host reaches the API if the external load balancer cannot hairpin."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any, NamedTuple, Optional

from .._base.errors import InputError, Problem
from .._base.names import NAME_RULE, is_host_name
from .._base.parameters import parse_address
from .._base.urls import host_port
from .._net.endpoint import Backend, parse_backends

METHODS = ("hosts_name", "local_address", "local_proxy", "redirect")
# Each component is a systemd unit, quorum-kube-lb-NAME.service.
COMPONENTS = ("address", "forward", "health", "redirect")


class LoadBalancer(NamedTuple):
    """The variables of the role external_lb, without their prefix."""

    method: str
    name: str
    address: str
    port: int
    backends: Sequence[Backend]
    proxy_address: str
    proxy_port: int


class HostState(NamedTuple):
    """What is already on a host."""

    components: Sequence[str] = ()
    hosts_block: bool = False
    has_nft: bool = False
    owns_nft: bool = False  # the role installed the package
    nft_in_use: bool = False  # by a service that the role does not manage
    firewalld: bool = False
    drop_chains: Sequence[Mapping[str, str]] = ()


def parse_load_balancer(settings: Mapping[str, Any]) -> LoadBalancer:
    """Return the validated settings. Raise InputError with all problems."""
    lb = LoadBalancer(
        method=str(settings["method"]),
        name=str(settings["name"] or ""),
        address=str(settings["address"]),
        port=int(settings["port"]),
        backends=parse_backends(settings["backends"]),
        proxy_address=str(settings["proxy_address"]),
        proxy_port=int(settings["proxy_port"]),
    )
    if problems := list(_problems(lb)):
        raise InputError(problems)
    return lb


def _problems(lb: LoadBalancer) -> Iterator[Problem]:
    if lb.method not in METHODS:
        yield Problem("external_lb_method", repr(lb.method), f"one of {', '.join(METHODS)}")
    if not lb.name and lb.method in ("local_proxy", "hosts_name"):
        yield Problem(
            "external_lb_name", "nothing", f"the endpoint's name, because {lb.method} maps it in the hosts file"
        )
    if lb.name and not is_host_name(lb.name):
        yield Problem("external_lb_name", repr(lb.name), NAME_RULE)
    if not parse_address(lb.address):
        yield Problem("external_lb_address", repr(lb.address), "an IP address")
    if not 1 <= lb.port <= 65535:
        yield Problem("external_lb_port", str(lb.port), "a port from 1 to 65535")
    if not lb.backends:
        yield Problem("external_lb_backends", "none", "at least one API server")
    for index, backend in enumerate(lb.backends):
        place = f"external_lb_backends[{index}].address"
        if not parse_address(backend.address):
            yield Problem(place, repr(backend.address), "an IP address")
        if backend.address == lb.address:
            yield Problem(place, backend.address, "the API server's address; that of the load balancer would loop")
    proxy = parse_address(lb.proxy_address)
    if not (proxy and proxy.version == 4 and proxy.is_loopback) or lb.proxy_address == "127.0.0.1":
        expected = "an address of 127.0.0.0/8 other than 127.0.0.1, which reaches only the local API server"
        yield Problem("external_lb_proxy_address", repr(lb.proxy_address), expected)
    if lb.proxy_port in {lb.port, *(backend.port for backend in lb.backends)}:
        yield Problem(
            "external_lb_proxy_port", str(lb.proxy_port), "a port that neither the load balancer nor an API server uses"
        )


def plan(settings: Mapping[str, Any], hostname: str, ready: Optional[Sequence[str]] = None) -> dict[str, Any]:
    """Return what the method needs on a host. `ready` names the API servers that respond, if that is known."""
    lb = parse_load_balancer(settings)
    local = next((backend for backend in lb.backends if backend.name == hostname), None)
    holds_address = local is not None and lb.method == "local_address"
    proxy = forward = None
    if holds_address or lb.method == "local_proxy":
        address = lb.address if holds_address else lb.proxy_address
        # kube-apiserver binds its port on all addresses, so haproxy needs another one.
        forward = _forward_rule(lb, address) if local and local.port == lb.port else None
        proxy = {"address": address, "port": lb.proxy_port if forward else lb.port}
    needed = {"address": holds_address, "forward": forward, "redirect": local and lb.method == "redirect"}
    return {
        "local": local._asdict() if local else {},
        "proxy": proxy,
        "components": [name for name in needed if needed[name]],
        "forward": forward,
        "name_address": _name_address(lb, local, ready) if lb.name else "",
    }


def _forward_rule(lb: LoadBalancer, proxy: str) -> dict[str, Any]:
    return {
        "family": "ip6" if ":" in proxy else "ip",
        "addresses": [address for address in dict.fromkeys((proxy, lb.address)) if (":" in address) == (":" in proxy)],
        "port": lb.port,
        "target": host_port(proxy, lb.proxy_port),
        "routed": lb.method == "local_address",  # traffic from pods cannot be routed to a loopback address
    }


def _name_address(lb: LoadBalancer, local: Optional[Backend], ready: Optional[Sequence[str]]) -> str:
    # A joining node uses the load balancer. The first node must find itself although no API server responds yet.
    if lb.method == "hosts_name" and local and (not ready or local.name in ready):
        return local.address
    return lb.proxy_address if lb.method == "local_proxy" else lb.address


def drop_chains(listing: str) -> list[dict[str, str]]:
    """Return the input chains with the policy drop in the output of `nft --json list chains`."""
    chains = (entry.get("chain", {}) for entry in json.loads(listing)["nftables"])
    return [chain for chain in chains if chain.get("hook") == "input" and chain.get("policy") == "drop"]


def required_changes(host: HostState, components: Collection[str], open_firewall: bool) -> dict[str, Any]:
    """Return the changes after which the host has only these components, and `health` if its firewall needs it."""
    desired = [*components, *(["health"] if open_firewall and host.drop_chains else [])]
    needs_nft = any(name != "address" for name in desired)
    release_nft = host.owns_nft and not needs_nft
    tables = dict.fromkeys(f"nftables table {chain['table']}" for chain in host.drop_chains)
    return {
        "managed": bool(host.components or host.hosts_block or host.owns_nft or host.firewalld),
        "components": desired,
        "obsolete": [name for name in host.components if name not in desired],
        "install_nft": needs_nft and not host.has_nft,
        "remove_nft": release_nft and not (host.nft_in_use or host.firewalld),
        "remove_record": release_nft,
        "firewalls": [*(["firewalld"] if host.firewalld else []), *tables],
        "drop_chains": host.drop_chains,
    }


def firewalld_rule(source: str, port: int) -> str:
    """Return the rich rule that accepts health checks from a subnet."""
    family = "ipv6" if ":" in source else "ipv4"
    return f'rule family="{family}" source address="{source}" port port="{port}" protocol="tcp" accept'
