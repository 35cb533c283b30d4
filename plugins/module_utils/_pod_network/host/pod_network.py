# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the pod network of a host, and test whether the network delivers its packets."""

from __future__ import annotations

import json
import os
import re
import select
import socket
import time
from collections.abc import Sequence
from contextlib import ExitStack, suppress

from ..._base.host.timeouts import scaled
from ..._kubeadm.host.cluster_state import new_cni_files
from ..._kubeadm.paths import KUBELET_CONF
from ..._linux.host import Host
from ..pod_network import BRIDGE_FILE, TUNNEL_FILE, PodNetwork

# Only root can create a file in /run. Any user could take the name of an abstract socket, or connect to it.
CONTROL_SOCKET = "/run/quorum-kube-probe.sock"
_LISTEN_SECONDS = 600
_MARKER = b"\0quorum.kube probe "
_ETH_P_ALL = 3
# The socket options that allow a foreign source address (man 7 ip).
_IP_TRANSPARENT, _IPV6_TRANSPARENT = (socket.IPPROTO_IP, 19), (socket.IPPROTO_IPV6, 75)


def vxlan_port(host: Host) -> int:
    """Return the port of the host's tunnel, or 0."""
    match = re.search(r"dstport (\d+)", host.read(TUNNEL_FILE))
    return int(match[1]) if match else 0


def current_network(host: Host) -> str:
    """Return the value of `kube_network` that describes the node, or "" if it has no pod network yet."""
    if not host.exists(KUBELET_CONF):
        return ""
    if host.exists(BRIDGE_FILE):
        return "vxlan" if vxlan_port(host) else "routed"
    return "none" if any(path.startswith("/etc/cni/net.d/") for path in new_cni_files(host)) else ""


def link_mtu(host: Host, address: str, peers: Sequence[str]) -> int:
    """Return the smallest MTU of the routes and interfaces that lead to the peers; without any, that of the address."""
    queries = "".join(f"route get fibmatch {peer}\n" for peer in peers)
    routes = host.run(["ip", "-force", "-batch", "-"], stdin=queries).stdout
    own = "" if routes else host.run(["ip", "-oneline", "address", "show", "to", address]).stdout
    names = {*re.findall(r" dev (\S+)", routes), *re.findall(r"^\d+: (\S+)", own)}
    mtus = [host.read(f"/sys/class/net/{name}/mtu") or 1500 for name in names - {"lo"}]
    return min(map(int, [*mtus, *re.findall(r" mtu (?:lock )?(\d+)", routes)]), default=1500)


def on_link(host: Host, addresses: Sequence[str]) -> set[str]:
    """Return the addresses that can be a next hop: the host reaches them without a router, and they are not its own."""
    if not addresses:
        return set()
    queries = "".join(f"route get {address}\n" for address in addresses)
    routes = host.run(["ip", "-force", "-batch", "-"], stdin=queries).stdout
    # Other routes have `via` before the device, or begin with their type, such as `local` or `broadcast`.
    return set(re.findall(r"^(\S+) (?:from \S+ )?dev ", routes, re.MULTILINE))


def fit_to_host(host: Host, network: PodNetwork) -> PodNetwork:
    """Return the network with the MTU of the host's links, and without the next hops that the kernel would reject.

    A node reports its own second address. One that is wrong must not make the service fail on all other nodes.
    It can be this host's own address, which this node keeps.
    """
    next_hops = [peer.address for peer in network.peers]
    if not network.vxlan_port:
        others = [node for node in network.nodes if node.name != network.node_name and node.second_address]
        usable, nodes = on_link(host, [node.second_address for node in others]), []
        for node in network.nodes:
            if node in others and node.second_address not in usable:
                found = f"{network.node_name} has no direct link to {node.second_address}"
                effect = f"it gets no route of that family to the pods of {node.name}"
                host.warn(f"{found}, so {effect}; set kube_network: vxlan")
                nodes.append(node._replace(second_address=""))
            else:
                nodes.append(node)
        network = network._replace(nodes=nodes)
        next_hops += sorted(usable)
    return network._replace(link_mtu=link_mtu(host, network.local.address, next_hops))


def start_listener(host: Host, address: str, port: int, before_firewall: bool) -> None:
    """Start a process that records probes until `stop_listener`, at most for 10 minutes. Raise OSError.

    Ansible does not run all hosts at once, so the listener must outlive its task.
    With `before_firewall`, `address` can have one of each family, with a comma.
    """
    stop_listener(host)
    path = host.path(CONTROL_SOCKET)
    with ExitStack() as stack:
        if before_firewall:
            packets = stack.enter_context(socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(_ETH_P_ALL)))
        else:
            packets = stack.enter_context(_udp_socket(address))
            packets.bind(("::" if ":" in address else "", port))  # like the tunnel, which needs all addresses
        control = stack.enter_context(socket.socket(socket.AF_UNIX))
        _unlink(path)  # of a listener that was killed
        control.bind(path)
        os.chmod(path, 0o600)
        control.listen()
        if os.fork() == 0:
            try:
                os.setsid()
                for descriptor in range(3):
                    os.dup2(os.open(os.devnull, os.O_RDWR), descriptor)
                _listen(packets, control, address)
            finally:
                os._exit(0)  # pylint: disable=ansible-bad-function


def _listen(packets: socket.socket, control: socket.socket, address: str) -> None:
    targets = b"|".join(re.escape(text.encode()) for text in address.split(","))
    probe = re.compile(re.escape(_MARKER) + b"(?:" + targets + rb") ([\da-f.:]+) (own|pod)$")
    heard: dict[str, set[str]] = {"own": set(), "pod": set()}
    deadline = time.monotonic() + scaled(_LISTEN_SECONDS)
    while ready := select.select([control, packets], [], [], max(0, deadline - time.monotonic()))[0]:
        if control in ready or time.monotonic() > deadline:
            break
        data, source = packets.recvfrom(512)
        # The tunnel accepts only the address of a node, so a probe whose source was translated does not count.
        if (match := probe.search(data)) and (packets.family == socket.AF_PACKET or source[0] == match[1].decode()):
            heard[match[2].decode()].add(match[1].decode())
    packets.close()
    _unlink(control.getsockname())  # before the answer, after which the next listener can start
    if control in ready:
        with control.accept()[0] as connection:
            control.close()
            connection.sendall(json.dumps({kind: sorted(senders) for kind, senders in heard.items()}).encode())


def _unlink(path: str) -> None:
    with suppress(FileNotFoundError):
        os.unlink(path)


def stop_listener(host: Host) -> dict[str, list[str]]:
    """Return who has sent probes from its `own` address and from that of a `pod`; nothing without a listener."""
    with suppress(OSError, ValueError), socket.socket(socket.AF_UNIX) as connection:
        connection.settimeout(scaled(10))
        connection.connect(host.path(CONTROL_SOCKET))
        with connection.makefile() as answer:
            return dict(json.load(answer))
    return {}


def send_probes(address: str, targets: Sequence[str], port: int, pod_address: str = "") -> None:
    """Send three probes to each target from the host's address, and as many from `pod_address`. Raise OSError."""
    with ExitStack() as stack:
        sockets = {"own": stack.enter_context(_udp_socket(address))}
        sockets["own"].bind((address, 0))
        if pod_address:
            sockets["pod"] = stack.enter_context(_udp_socket(address))
            option = _IPV6_TRANSPARENT if ":" in address else _IP_TRANSPARENT
            sockets["pod"].setsockopt(*option, 1)
            sockets["pod"].bind((pod_address, 0))
        for _attempt in range(3):
            for kind, sender in sockets.items():
                for target in targets:
                    with suppress(OSError):  # A firewall of this host rejects it, which the listener reveals.
                        sender.sendto(_MARKER + f"{target} {address} {kind}".encode(), (target, port))
            time.sleep(0.15)


def _udp_socket(address: str) -> socket.socket:
    return socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM)
