# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure the throughput between the pods of two nodes, with vxlan against routed, over IPv4 and IPv6.

Nodes and pods are network namespaces with the files that the role writes. All links are virtual, so the ratio shows
what the tunnel costs in the kernel, but not what a network card without offloads adds. It needs root.
"""

from __future__ import annotations

import ipaddress
import json
import os
import statistics
import subprocess
import sys
import tempfile
from contextlib import ExitStack
from pathlib import Path

from ansible_collections.quorum.kube.plugins.module_utils._pod_network import pod_network
from ansible_collections.quorum.kube.plugins.module_utils._pod_network.pod_network import BRIDGE, Node, PodNetwork

LIMIT, ROUNDS, MIB = 0.7, 5, 2048
FAMILIES = {
    "IPv4": ("192.0.2.{}", 24, "10.244.{}.0/24", "10.244.0.0/16", "10.96.0.0/16"),
    "IPv6": ("2001:db8::{}", 64, "fd00:244:0:{}::/64", "fd00:244::/56", "fd00:96::/112"),
}
RECEIVER = """
import socket, sys
server = socket.create_server((sys.argv[1], 5001), family=socket.getaddrinfo(sys.argv[1], 0)[0][0])
print(flush=True)
buffer = bytearray(1 << 20)
while True:
    with server.accept()[0] as connection:
        while connection.recv_into(buffer):
            pass
"""
SENDER = f"""
import socket, sys, time
with socket.create_connection((sys.argv[1], 5001), 60) as connection:
    start, part = time.monotonic(), bytes(1 << 20)
    for _ in range({MIB}):
        connection.sendall(part)
    connection.shutdown(socket.SHUT_WR)
    connection.recv(1)
print({MIB} / (time.monotonic() - start))
"""


def inside(namespace: str, *argv: str) -> str:
    return subprocess.run(
        ["ip", "netns", "exec", namespace, *argv], check=True, stdout=subprocess.PIPE, text=True
    ).stdout


def set_up_node(name: str, network: PodNetwork, prefix: int) -> str:
    """Apply the node's files, and attach one pod as the CNI plugin would. Return the pod's address."""
    files, node = network.files(), network.local
    subnet = ipaddress.ip_network(node.pod_cidr)
    mtu = json.loads(files[pod_network.BRIDGE_FILE])["plugins"][0].get("mtu", 1500)
    nodad = "nodad" if subnet.version == 6 else ""
    with tempfile.TemporaryDirectory() as directory:
        for path in (pod_network.RULES_FILE, pod_network.TUNNEL_FILE, pod_network.ROUTES_FILE):
            Path(directory, Path(path).name).write_text(files[path])
        script = f"""
            sysctl -q net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1
            ip address add {node.address}/{prefix} dev eth0 {nodad}; ip link set eth0 up
            cd {directory}; nft --file pods.nft; sh -e pods.tunnel; ip -batch pods.routes
            ip link add {BRIDGE} up type bridge; ip address add {subnet[1]}/{subnet.prefixlen} dev {BRIDGE} {nodad}
            ip link add veth0 mtu {mtu} master {BRIDGE} up type veth peer eth0 mtu {mtu} netns {name}-pod
            ip -n {name}-pod address add {subnet[2]}/{subnet.prefixlen} dev eth0 {nodad}
            ip -n {name}-pod link set eth0 up; ip -n {name}-pod route add default via {subnet[1]}
            # kube-proxy and NetworkPolicy track every connection.
            nft 'table inet track {{ chain pods {{ type filter hook forward priority 0; ct state invalid drop; }}; }}'
        """
        inside(name, "sh", "-ec", script)
    return str(subnet[2])


def set_up(stack: ExitStack, family: str, port: int) -> tuple[str, str]:
    """Create two nodes, and start the receiver. Return the namespace of the sender, and the receiver's address."""
    address, prefix, pod_cidr, pod_subnet, service_subnet = FAMILIES[family]
    nodes = [Node(f"bench-{os.getpid()}-{port}-{n}", address.format(n), pod_cidr.format(n)) for n in (1, 2)]
    for name in (node.name + suffix for node in nodes for suffix in ("", "-pod")):
        subprocess.run(["ip", "netns", "add", name], check=True)
        stack.callback(subprocess.run, ["ip", "netns", "delete", name], check=True)
    inside(nodes[0].name, "ip", "link", "add", "eth0", "type", "veth", "peer", "eth0", "netns", nodes[1].name)
    networks = [PodNetwork(node.name, nodes, pod_subnet, service_subnet, port, 1500) for node in nodes]
    pods = [set_up_node(network.node_name, network, prefix) for network in networks]
    argv = ["ip", "netns", "exec", f"{nodes[1].name}-pod", sys.executable, "-c", RECEIVER, pods[1]]
    receiver = stack.enter_context(subprocess.Popen(argv, stdout=subprocess.PIPE))
    stack.callback(receiver.kill)
    receiver.stdout.readline()
    return f"{nodes[0].name}-pod", pods[1]


def ratio(family: str) -> float:
    with ExitStack() as stack:
        pairs = [set_up(stack, family, port) for port in (0, 4789)]
        rounds = [[float(inside(pod, sys.executable, "-c", SENDER, to)) for pod, to in pairs] for _i in range(ROUNDS)]
    routed, vxlan = map(statistics.median, zip(*rounds))
    print(f"{family}: routed {routed:.0f} MiB/s, vxlan {vxlan:.0f} MiB/s, ratio {vxlan / routed:.2f} (limit {LIMIT})")
    return vxlan / routed


if __name__ == "__main__":
    if os.geteuid():
        print("skipped: network namespaces need root")
    else:
        sys.exit(min(map(ratio, FAMILIES)) < LIMIT)
