# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Packets in the built-in pod networks, with the real ip, nft, CNI plugins and network_watch.py.

The nodes `a` and `b`, their pods, and `lan` are network namespaces. `lan` is the switch, the router and an outside
host, and has no route to the pods. Nothing stands in for kube-proxy, except one rule where a test needs a NodePort.
"""

from __future__ import annotations

import base64
import ctypes
import ipaddress
import json
import os
import re
import select
import shutil
import socket
import struct
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from pathlib import Path

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._net.families import comma_list
from ansible_collections.quorum.kube.plugins.module_utils._pod_network import pod_network
from ansible_collections.quorum.kube.plugins.module_utils._pod_network.host.pod_network import fit_to_host
from ansible_collections.quorum.kube.plugins.module_utils._pod_network.pod_network import Node, PodNetwork
from ansible_collections.quorum.kube.plugins.modules.internal import pod_network_probe
from ansible_collections.quorum.kube.tests.kubernetes.binaries import BinariesMissing, find_cni_plugins
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeHost

WATCH = Path(__file__).parents[2] / "roles/kubeadm/files/network_watch.py"
NUMBERS = {"a": 1, "b": 2, "lan": 9}
LINK = {4: "192.0.2.{}", 6: "2001:db8::{}"}
POD_CIDR = {4: "10.244.{}.0/24", 6: "fd00:244:0:{}::/64"}
PODS = {4: "10.244.0.0/16", 6: "fd00:244::/56"}
SERVICES = {4: "10.96.0.0/16", 6: "fd00:96::/112"}
FAMILY = {4: socket.AF_INET, 6: socket.AF_INET6}
VXLAN, PORT, HOST_PORT, MEGABYTE, CLONE_NEWNET, VRRP = 4789, 80, 8080, 1 << 20, 0x40000000, 112
NETWORKS = {
    "vxlan-4,6": (VXLAN, (4, 6)),
    "vxlan-6,4": (VXLAN, (6, 4)),
    "routed-4,6": (0, (4, 6)),
    "routed-6,4": (0, (6, 4)),
    "vxlan-4": (VXLAN, (4,)),
    "vxlan-6": (VXLAN, (6,)),
}


def networks(pattern):
    return pytest.mark.parametrize("cluster", [name for name in NETWORKS if re.search(pattern, name)], indirect=True)


def address(name, version):
    """Return the address of `lan`, a node, or its pod, such as `a-pod`."""
    node, _dash, pod = name.partition("-")
    if pod:
        return str(ipaddress.ip_network(POD_CIDR[version].format(NUMBERS[node]))[2])
    return LINK[version].format(NUMBERS[node])


class Cluster:
    def __init__(self, port, versions, directory, plugins):
        self.port, self.versions, self.plugins = port, versions, plugins
        self.prefix = f"pods-{os.getpid()}-{directory.name}-"
        self.hosts = {name: FakeHost(directory / name) for name in "ab"}
        self.nodes = []
        for name in self.hosts:
            primary, second = [*(address(name, version) for version in versions), ""][:2]
            pod_cidr = comma_list(POD_CIDR[version].format(NUMBERS[name]) for version in versions)
            self.nodes.append(Node(name, primary, pod_cidr, "", second))

    def start(self, stack):
        for name in ("lan", "a", "b", "a-pod", "b-pod"):
            if subprocess.run(["ip", "netns", "add", self.prefix + name], check=False).returncode:
                pytest.skip("cannot create network namespaces")
            stack.callback(subprocess.run, ["ip", "netns", "delete", self.prefix + name], check=True)
            self.sh(name, "ip link set lo up; sysctl -q net.ipv6.conf.default.accept_dad=0")
        self.sh("lan", f"ip link add eth0 up type bridge; {self._addresses('lan')}")
        for name in self.hosts:
            self.sh("lan", f"ip link add to-{name} master eth0 up type veth peer eth0 netns {self.prefix}{name}")
            self._start_node(name)
            self._start_pod(name)
        self.settle()

    def settle(self):
        """Wait until the bridges have their addresses, which the CNI plugin adds with duplicate address detection."""
        deadline = time.monotonic() + 30
        while any(self.sh(name, "ip -6 address show tentative") for name in self.hosts):
            assert time.monotonic() < deadline
            time.sleep(0.1)

    def _addresses(self, name):
        return f"ip address add {address(name, 4)}/24 dev eth0; ip address add {address(name, 6)}/64 dev eth0"

    def _start_node(self, name):
        """A host has both families even if the cluster has one. New interfaces would accept router advertisements."""
        host = self.hosts[name]
        self.sh(
            name,
            f"""{self._addresses(name)}; ip link set eth0 up
            ip route add default via {address("lan", 4)}; ip route add default via {address("lan", 6)}
            sysctl -q net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1 net.ipv6.conf.default.accept_ra=2
            sysctl -q net.ipv6.conf.default.accept_dad=1""",
        )
        host.add_script("ip", f'exec {shutil.which("ip")} -netns {self.prefix}{name} "$@"')
        for path, text in self.network(name, self.nodes).files().items():
            host.write(path, text)
        host.write(pod_network.CONFLIST, host.read(pod_network.BRIDGE_FILE))
        host.write("/etc/kubernetes/kubelet.conf", "")
        host.write("/etc/containerd/config.toml", f'bin_dirs = ["{self.plugins}"]')
        host.write("/watch.py", re.sub(r'Path\("(?=/etc|/run|/var)', f'Path("{host.root}', WATCH.read_text()))
        apply = "cd etc/quorum.kube; nft --file pods.nft; sh -e pods.tunnel; ip -force -batch pods.routes"
        host.add_script("/opt/systemctl", "set -e", apply)
        self.sh(name, host.path("/opt/systemctl"))

    def network(self, name, nodes):
        pods, services = (comma_list(table[version] for version in self.versions) for table in (PODS, SERVICES))
        return fit_to_host(self.hosts[name], PodNetwork(name, nodes, pods, services, self.port, 0))

    def _start_pod(self, name):
        """Call the plugins as containerd does, and leave the entry in the cache of libcni."""
        host, netns = self.hosts[name], f"/run/netns/{self.prefix}{name}-pod"
        network = json.loads(host.read(pod_network.CONFLIST))
        network["plugins"][0]["ipam"]["dataDir"] = host.path("/var/lib/cni/networks")
        network["plugins"][1]["backend"] = "nftables"
        ports = {"portMappings": [{"HostPort": HOST_PORT, "ContainerPort": PORT, "Protocol": "tcp", "HostIP": ""}]}
        variables = f"CNI_COMMAND=ADD CNI_CONTAINERID=c0ffee CNI_NETNS={netns} CNI_IFNAME=eth0 CNI_PATH={self.plugins}"
        result = None
        for plugin in network["plugins"]:
            config = {**plugin, "name": network["name"], "cniVersion": network["cniVersion"], "runtimeConfig": ports}
            stdin = json.dumps({**config, "prevResult": result})
            result = json.loads(self.sh(name, f"{variables} {self.plugins}/{plugin['type']}", stdin))
        entry = {
            "containerId": "c0ffee",
            "netns": netns,
            "ifName": "eth0",
            "config": base64.b64encode(json.dumps(network).encode()).decode(),
            "cniArgs": [["K8S_POD_NAMESPACE", "shop"], ["K8S_POD_NAME", "web"]],
            "capabilityArgs": ports,
            "result": result,
        }
        host.write("/var/lib/cni/results/quorum-kube-c0ffee-eth0", json.dumps(entry))

    def sh(self, name, script, stdin=""):
        argv = ["ip", "netns", "exec", self.prefix + name, "sh", "-ec", script]
        done = subprocess.run(argv, input=stdin, capture_output=True, text=True, check=False)
        assert 0 == done.returncode, done.stdout + done.stderr
        return done.stdout

    def watch(self, option):
        host = self.hosts["a"]
        return self.sh("a", f"PATH={host.path('/opt')}:$PATH {sys.executable} -I {host.path('/watch.py')} {option}")

    @contextmanager
    def inside(self, name):
        libc = ctypes.CDLL(None)
        with open("/proc/thread-self/ns/net", "rb") as home, open(f"/run/netns/{self.prefix}{name}", "rb") as other:
            assert 0 == libc.setns(other.fileno(), CLONE_NEWNET)
            try:
                yield
            finally:
                assert 0 == libc.setns(home.fileno(), CLONE_NEWNET)

    def socket(self, name, version, *kind):
        with self.inside(name):
            created = socket.socket(FAMILY[version], *kind)
        created.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        created.settimeout(20)
        return created

    def download(self, client, server, version, target=None):
        """Transfer 1 MB from the server to the client. Return the address that the server sees."""
        with self.socket(server, version) as listener, self.socket(client, version) as connection:
            listener.bind(("", PORT))
            listener.listen()
            connection.connect(target or (address(server, version), PORT))
            accepted, source = listener.accept()
            accepted.settimeout(20)
            with accepted, ThreadPoolExecutor(1) as pool, connection.makefile("rb") as response:
                pool.submit(accepted.sendall, bytes(MEGABYTE))
                assert MEGABYTE == len(response.read(MEGABYTE))
        return source[0]

    def injects(self, sender, version, target):
        """Return whether a packet for the tunnel of `b`, with a forged datagram inside, reaches the pod of `b`."""
        inner = self.versions[0]
        source, destination = (ipaddress.ip_address(address(name, inner)).packed for name in ("a-pod", "b-pod"))
        datagram = struct.pack("!4H", 1, PORT, 8, 0)
        if inner == 4:
            header = struct.pack("!BxH4xBB", 0x45, 28, 64, socket.IPPROTO_UDP)
            packet = b"\x08\x00" + header + checksum(header + source + destination) + source + destination + datagram
        else:
            datagram = datagram[:6] + checksum(source + destination + struct.pack("!2H", 8, 17) + datagram)
            packet = b"\x86\xdd" + struct.pack("!B3xHBB", 0x60, 8, 17, 64) + source + destination + datagram
        macs = bytes.fromhex((self.nodes[1].mac + self.nodes[0].mac).replace(":", ""))
        with self.socket("b-pod", inner, socket.SOCK_DGRAM) as victim:
            victim.bind(("", PORT))
            with self.socket(sender, version, socket.SOCK_DGRAM) as attacker:
                attacker.sendto(struct.pack("!2I", 1 << 27, pod_network.PROTOCOL << 8) + macs + packet, target)
            return arrives(victim)


def checksum(data):
    return struct.pack("!H", 0xFFFF - int.from_bytes(data, "big") % 0xFFFF)


def arrives(receiver):
    return bool(select.select([receiver], [], [], 0.2)[0])


@pytest.fixture(scope="module")
def clusters(tmp_path_factory):
    if os.geteuid() or not (shutil.which("nft") and shutil.which("ip")):
        pytest.skip("needs root, nft and ip")
    if os.uname().release.startswith("7.3."):
        pytest.skip("a machine with Linux 7.3 can stop during these tests, for an unknown reason")
    try:
        plugins = find_cni_plugins()
    except BinariesMissing as reason:
        pytest.skip(str(reason))
    started = {}

    def get(name):
        if name not in started:
            created = Cluster(*NETWORKS[name], tmp_path_factory.mktemp("net"), plugins)
            created.start(stack)
            started[name] = created
        return started[name]

    with ExitStack() as stack:
        yield get


@pytest.fixture
def cluster(request, clusters):
    return clusters(request.param)


@networks(".")
def test_each_family_carries_a_megabyte_with_the_documented_source_address(cluster):
    for version in cluster.versions:
        pod, node = address("a-pod", version), address("a", version)
        gateway = str(ipaddress.ip_address(pod) - 1)

        assert pod == cluster.download("a-pod", "b-pod", version)
        assert (node if cluster.port else pod) == cluster.download("a-pod", "b", version)
        assert (gateway if cluster.port else node) == cluster.download("a", "b-pod", version)
        assert node == cluster.download("a-pod", "lan", version)
        assert address("lan", version) == cluster.download("lan", "a-pod", version, (node, HOST_PORT))


@networks("vxlan")
def test_the_largest_packet_of_a_pod_fills_the_link_exactly(cluster):
    overhead = {4: 50, 6: 70}[cluster.versions[0]]

    assert f"{1500 - overhead}\n" == cluster.sh("a-pod", "cat /sys/class/net/eth0/mtu")


@networks(",")
def test_a_packet_to_a_service_without_rules_does_not_leave_the_node(cluster):
    for version in cluster.versions:
        service = str(ipaddress.ip_network(SERVICES[version])[10])
        cluster.sh("lan", f"ip address replace {service} dev lo")
        with cluster.socket("lan", version, socket.SOCK_DGRAM) as proxy:
            proxy.bind(("", PORT))
            with cluster.socket("a-pod", version, socket.SOCK_DGRAM) as pod:
                pod.sendto(b"", (service, PORT))
                assert not arrives(proxy)
                pod.sendto(b"", (address("lan", version), PORT))
                assert proxy.recvfrom(1)


@networks("4,6")
def test_a_pod_cannot_send_vrrp_to_a_host(cluster):
    for version in cluster.versions:
        with cluster.socket("b", version, socket.SOCK_RAW, VRRP) as keepalived:
            for sender, expected in (("a-pod", False), ("b-pod", False), ("a", True)):
                with cluster.socket(sender, version, socket.SOCK_RAW, VRRP) as raw:
                    raw.sendto(bytes(8), (address("b", version), 0))
                assert expected == arrives(keepalived), (version, sender)


@networks("vxlan.*,")
def test_only_the_primary_address_of_a_node_can_send_into_the_tunnel(cluster):
    primary = cluster.versions[0]
    cluster.download("a-pod", "b-pod", primary)  # so that no packet waits for a neighbor
    assert cluster.injects("a", primary, (address("b", primary), VXLAN))

    for version in cluster.versions:
        node, gateway = address("b", version), cluster.nodes[1].gateways[cluster.versions.index(version)]
        ip, port = ("ip", f"{node}:{VXLAN}") if version == 4 else ("ip6", f"[{node}]:{VXLAN}")
        rule = f"type nat hook prerouting priority dstnat; udp dport 30000 dnat to {port};"
        for name in "ab":
            cluster.sh(name, f"nft 'table {ip} node_port {{ chain c {{ {rule} }}; }}'")
        attacks = [(sender, (node, VXLAN)) for sender in ("lan", "a-pod", "b-pod")]
        attacks += [(sender, (gateway, VXLAN)) for sender in ("a-pod", "b-pod")]
        attacks += [("a-pod", (node, 30000)), ("lan", (address("a", version), 30000))]
        if version != primary:
            attacks.append(("a", (node, VXLAN)))

        assert [] == [(sender, target) for sender, target in attacks if cluster.injects(sender, version, target)]


@networks("vxlan.*,")
def test_the_port_of_the_tunnel_is_closed_in_the_second_family(cluster):
    second = cluster.versions[1]
    with cluster.socket("b", second, socket.SOCK_DGRAM) as listener:
        listener.bind((address("b", second), VXLAN))  # This would fail if the tunnel listened in this family.
        for sender in ("lan", "a", "a-pod", "b-pod"):
            with cluster.socket(sender, second, socket.SOCK_DGRAM) as attacker:
                attacker.sendto(b"", (address("b", second), VXLAN))

        assert not arrives(listener)


@networks("vxlan-4,6")
def test_a_pod_cannot_become_the_router_of_its_node(cluster):
    def advertise():
        with cluster.socket("b-pod", 6, socket.SOCK_RAW, socket.IPPROTO_ICMPV6) as raw:
            raw.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_HOPS, 255)
            raw.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_LOOP, 0)
            with cluster.inside("b-pod"):
                link = socket.if_nametoindex("eth0")
            raw.sendto(struct.pack("!B5xH8x", 134, 600), ("ff02::1", 0, 0, link))  # RFC 4861, section 4.2
        time.sleep(0.2)
        return cluster.sh("b", "ip -6 route show proto ra")

    assert "" == advertise()
    cluster.sh("b", "sysctl -q net.ipv6.conf.cni0.accept_ra=2")
    assert "dev cni0" in advertise()
    cluster.sh("b", "sysctl -q net.ipv6.conf.cni0.accept_ra=0; ip -6 route flush proto ra")


@pytest.mark.parametrize(
    ("cluster", "claimed"),
    [
        *(("routed-4,6", claimed) for claimed in ("2001:db8:1::2", "2001:db8::1", "2001:db8::")),
        *(("routed-6,4", claimed) for claimed in ("198.51.100.2", "192.0.2.1", "192.0.2.255")),
    ],
    indirect=["cluster"],
)
def test_a_second_address_that_is_no_next_hop_costs_only_its_own_route(cluster, claimed):
    liar = cluster.nodes[1]._replace(second_address=claimed)

    routes = cluster.network("a", [cluster.nodes[0], liar]).files()[pod_network.ROUTES_FILE]

    assert f"route replace {liar.subnets[0]} via {liar.address} proto 117\n" == routes
    assert cluster.hosts["a"].warnings.pop().startswith(f"a has no direct link to {claimed}, ")


@networks("routed")
@pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")
def test_the_probes_find_a_network_that_checks_the_sources_of_only_the_second_family(cluster):
    def probe(name, step):
        pods = comma_list(PODS[version] for version in cluster.versions)
        node = {"network": "routed", "address": addresses[name], "port": VXLAN, "pod_subnet": pods}
        with cluster.inside(name):
            return cluster.hosts[name].run_module(
                pod_network_probe, step=step, node=node, targets=[*addresses.values()]
            )

    addresses = {node.name: f"{node.address},{node.second_address}" for node in cluster.nodes}
    second, sender = cluster.versions[1], cluster.nodes[0]
    rule = f"type filter hook forward priority 0; {'ip' if second == 4 else 'ip6'} saddr {PODS[second]} drop;"
    cluster.sh("lan", f"nft 'table bridge cloud {{ chain c {{ {rule} }}; }}'")
    cluster.sh("a", "nft delete table inet quorum_kube_pods")  # Preflight probes a node that has no pod network yet.

    errors = [probe("b", "listen")["error"], probe("a", "send")["error"]]
    heard = probe("b", "collect")["heard"]

    cluster.sh("lan", "nft delete table bridge cloud")
    cluster.watch("--repair")
    assert ["", ""] == errors
    assert {"own": sorted([sender.address, sender.second_address]), "pod": [sender.address]} == heard


# What a script or a network service does to one family, and what the watch reports.
FAULTS = {
    "ip -{version} route flush proto 117": "routes to the pods",
    "sysctl -q {forwarding}=0": "{forwarding}=1",
    "ip -{version} address flush dev cni0 scope global": "the address of the pod bridge",
    "nft delete table {ip} cni_hostport": "the hostPort of shop/web",
}
TUNNEL_FAULTS = {
    "ip -{version} neighbor flush dev quorum-vxlan nud permanent": "addresses of the VXLAN tunnel",
    "ip -{version} address flush dev quorum-vxlan scope global": "addresses of the VXLAN tunnel",
}


@networks("vxlan-(4|6|4,6)$|routed-6,4")
def test_the_watch_restores_what_one_family_has_lost(cluster):
    host = cluster.hosts["a"]
    # Only the service restores a hostPort, so run one round of its loop.
    host.write("/watch.py", host.read("/watch.py").replace("time.sleep(INTERVAL_SECONDS)", "sys.exit()"))
    faults = {**FAULTS, **TUNNEL_FAULTS} if cluster.port else FAULTS
    for version in cluster.versions:
        forwarding = "net.ipv4.ip_forward" if version == 4 else "net.ipv6.conf.all.forwarding"
        values = {"version": version, "ip": "ip" if version == 4 else "ip6", "forwarding": forwarding}
        for fault, expected in faults.items():
            assert "" == cluster.watch("--check")
            cluster.sh("a", fault.format(**values))

            assert expected.format(**values) in cluster.watch(""), fault

    assert "" == cluster.watch("--check")
    for version in cluster.versions:
        cluster.download("a-pod", "b-pod", version)
        cluster.download("lan", "a-pod", version, (address("a", version), HOST_PORT))


@networks("vxlan-4,6")
def test_the_watch_restores_links_that_went_down_and_a_flushed_table(cluster):
    cluster.sh("a", "ip link set cni0 down; ip link set quorum-vxlan down; nft delete table inet quorum_kube_pods")

    cluster.watch("--repair")

    assert "" == cluster.sh("a", "ip -6 address show tentative scope global")
    assert "" == cluster.watch("--check")
    for version in cluster.versions:
        cluster.download("a-pod", "b-pod", version)
        cluster.download("a-pod", "lan", version)


@networks("routed-4,6")
def test_a_host_port_on_one_address_needs_no_rule_in_the_other_family(cluster):
    host, path = cluster.hosts["a"], "/var/lib/cni/results/quorum-kube-c0ffee-eth0"
    entry, rules = host.read(path), cluster.sh("a", "nft list table ip6 cni_hostport")
    host.write(path, entry.replace('"HostIP": ""', '"HostIP": "0.0.0.0"'))
    cluster.sh("a", "nft delete table ip6 cni_hostport")

    lost = cluster.watch("--check")

    host.write(path, entry)
    cluster.sh("a", "nft --file -", rules)
    assert "" == lost
