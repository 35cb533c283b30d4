"""The network of a lab: its bridge, and the rules that the machine gets for it. `remove` undoes all of them."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import Any

from quorum_lab import machine
from quorum_lab.engine import Engine, network_subnets
from quorum_lab.process import run
from quorum_lab.settings import Settings

CLUSTER_SUBNETS = ("10.96.0.0/16", "10.244.0.0/16")  # the defaults of kube_service_subnet and kube_pod_subnet


def clash(settings: Settings, networks: Sequence[dict[str, Any]]) -> str | None:
    """Return what already uses the lab's subnets, with the fix. `networks` are those of the engine."""
    known_interfaces = set()
    users = []
    for network in networks:
        subnets = network_subnets(network)
        overlapping = [subnet for subnet in subnets if any(map(subnet.overlaps, settings.networks))]
        if network["name"] != settings.network:
            users += [f"the network {network['name']} has {subnet}" for subnet in overlapping]
        elif set(settings.networks) != set(subnets):
            existing = ", ".join(map(str, subnets))
            return f"lab {settings.name} exists with {existing}: take it down first, or set another name"
        if overlapping:
            known_interfaces.add(network.get("network_interface", ""))
    for subnet in settings.networks:
        users += machine.network_clashes(subnet, known_interfaces)
    if not users:
        return None
    wanted = " and ".join(map(str, settings.networks))
    advice = "choose another with QUORUM_LAB_SUBNET (for example QUORUM_LAB_SUBNET=10.213.170.0/24)"
    return f"{wanted} is in use on this machine: {'; '.join(users)}; {advice}"


def create(engine: Engine, settings: Settings) -> str:
    """Create the network unless it exists, and return the name of its bridge.

    The engine's network survives a reboot of the machine, and the rules do not. So each call adds the missing rules.
    """
    if not _own_networks(engine, settings):
        engine.create_network(settings)
    [network] = _own_networks(engine, settings)
    for rule in _blackholes(network):
        if not run(["ip", "rule", "list", *rule]).stdout:
            run(["ip", "rule", "add", *rule, "blackhole"])
    for program, *rule in _forwarding_rules(network):
        if run([program, "--wait", "--check", *rule], check=False).returncode:
            run([program, "--wait", "--insert", *rule])
    return str(network["network_interface"])


def remove(engine: Engine, settings: Settings) -> bool:
    """Remove the rules and the network. Return whether there was one."""
    networks = _own_networks(engine, settings)
    for network in networks:
        for rule in _blackholes(network):
            run(["ip", "rule", "del", *rule, "blackhole"], check=False)
        for program, *rule in _forwarding_rules(network):
            run([program, "--wait", "--delete", *rule], check=False)
        # An interrupted removal can leave a container attached.
        engine.run("network", "rm", "--force", settings.network)
    return bool(networks)


def pin_bridge_address(bridge: str) -> None:
    """A bridge takes the lowest MAC address of its ports. After each change, stale ARP entries cut the machine off."""
    address = Path(f"/sys/class/net/{bridge}/address").read_text().strip()
    run(["ip", "link", "set", bridge, "address", address])


def _own_networks(engine: Engine, settings: Settings) -> list[dict[str, Any]]:
    return [network for network in engine.networks() if network["name"] == settings.network]


def _blackholes(network: dict[str, Any]) -> list[list[str]]:
    """Return the selectors of the routing rules that keep the hosts' packets for Services and pods inside the machine.

    A host sends them to its gateway until kube-proxy has started, and after the pod's node is gone. If a transparent
    proxy beyond the machine accepts such a connection, kube-apiserver keeps using it, and never reaches metrics-server.
    """
    sources = [subnet for subnet in network_subnets(network) if subnet.version == 4]
    return [["from", str(source), "to", target] for source in sources for target in CLUSTER_SUBNETS]


def _forwarding_rules(network: dict[str, Any]) -> list[list[str]]:
    """Return the program and the arguments of each rule that accepts the packets of the hosts, and the replies.

    With br_netfilter, even a packet between two hosts passes the chain FORWARD, whose policy Docker sets to DROP.
    """
    bridge = network["network_interface"]
    accept = ["--match", "comment", "--comment", network["name"], "--jump", "ACCEPT"]
    replies = ["--match", "conntrack", "--ctstate", "RELATED,ESTABLISHED"]
    rules = []
    for subnet in network_subnets(network):
        program = "iptables" if subnet.version == 4 else "ip6tables"
        rules.append([program, "FORWARD", "--in-interface", bridge, *accept])
        rules.append([program, "FORWARD", "--out-interface", bridge, *replies, *accept])
    return rules
