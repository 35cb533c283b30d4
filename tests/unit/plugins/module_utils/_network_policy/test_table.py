# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""NetworkPolicies as nftables rules: their text, and what real connections do in network namespaces."""

from __future__ import annotations

import ctypes
import ipaddress
import os
import select
import shutil
import socket
import struct
import subprocess
import time
from contextlib import ExitStack, contextmanager, suppress

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._network_policy.network_policy import (
    parse_addresses,
    parse_pod,
    parse_policy,
    with_sandboxes,
)
from ansible_collections.quorum.kube.plugins.module_utils._network_policy.table import NO_TABLE, Node, policy_table
from hypothesis import given
from hypothesis import strategies as st

PREFIXES = {4: "10.244.{}.{}", 6: "fd44:{}::{}"}
# The subnet and the host part of each address. The node has subnet 1, and the API does not know the address of "new".
ADDRESSES = {"node": (1, 1), "web": (1, 2), "db": (1, 3), "job": (1, 4), "new": (1, 5), "far": (2, 2), "out": (9, 9)}
ADDRESSES["service"] = (8, 8)  # leads to db
NAMESPACES = {"shop": {"team": "a"}, "batch": {"team": "b"}}
CLONE_NEWNET, SCTP = 0x40000000, 132


def address(name, version=4):
    return PREFIXES[version].format(*ADDRESSES[name])


def subnet(number, version=4):
    return ipaddress.ip_network(f"{PREFIXES[version].format(number, 0)}/{24 if version == 4 else 64}")


def pod(app, namespace="shop", *, at=None, node="here", port=80, created="1", spec=(), status=()):
    ips = [{"ip": address(at or app, version)} for version in PREFIXES] if at != "" else []
    containers = [{"ports": [{"name": "main", "containerPort": port}]}]
    return {
        "metadata": {"namespace": namespace, "labels": {"app": app}, "creationTimestamp": created},
        "spec": {"nodeName": node, "containers": containers, **dict(spec)},
        "status": {"podIPs": ips, **dict(status)},
    }


PODS = (pod("web"), pod("db", port=81), pod("job", "batch"), pod("far", node="there", port=82))


def app(name):
    return {"matchLabels": {"app": name}}


def policy(selected, name="p", **rules):
    spec = {"podSelector": app(selected) if selected else {}, "policyTypes": [key.title() for key in rules], **rules}
    return {"metadata": {"namespace": "shop", "name": name}, "spec": spec}


def table(policies, pods=PODS, versions=(4,)):
    node = Node("here", tuple(subnet(1, version) for version in versions))
    return policy_table(node, map(parse_policy, policies), filter(None, map(parse_pod, pods)), NAMESPACES)


def test_a_cluster_without_policies_has_no_rules():
    assert NO_TABLE == table([])


def test_the_text_depends_neither_on_the_order_nor_on_unrelated_pods():
    policies = [policy("db", "a", ingress=[{"from": [{"podSelector": {}}]}]), policy("", "b", egress=[])]
    unrelated = pod("out", "batch", node="there")

    assert table(policies) == table(policies[::-1], [unrelated, *PODS[::-1]])


def test_pods_with_the_same_policies_share_a_chain_and_rules_share_a_set():
    rule = {"from": [{"podSelector": {}}]}
    text = table([policy("", "a", ingress=[rule]), policy("", "b", ingress=[rule])])

    verdicts = "10.244.1.2 : goto ingress_pods_2, 10.244.1.3 : goto ingress_pods_2, 10.244.1.4 : accept"
    assert [
        "set set_0 { typeof ip saddr; flags interval; elements = { 10.244.1.2-10.244.1.3, 10.244.2.2 } }",
        f"map map_1 {{ typeof ip daddr : verdict; elements = {{ {verdicts} }} }}",
    ] == [line.strip() for line in text.splitlines() if "elements" in line]
    assert "ip daddr vmap @map_1" in text


@pytest.mark.parametrize(("version", "expected"), [("0.9.8", "type ipv4_addr"), ("1.0.0", "typeof ip daddr")])
def test_a_verdict_map_has_no_typeof_for_the_nft_that_crashes_at_it(version, expected):
    isolating = parse_policy(policy("web", ingress=[]))

    text = policy_table(Node("here", (subnet(1),), version), [isolating], [parse_pod(pod("web"))], {})

    assert f"map map_0 {{ {expected} : verdict;" in text


def test_the_text_does_not_multiply_peers_and_ports():
    peers = [{"podSelector": {"matchExpressions": [{"key": f"k{n}", "operator": "DoesNotExist"}]}} for n in range(300)]

    assert table(to_db(*peers, ports=[{"port": "main"}] * 300)).count("\n") < 50


BLOCKS = st.tuples(st.integers(0, 255), st.integers(24, 32)).map(lambda block: "10.0.0.{}/{}".format(*block))


@given(BLOCKS, st.lists(BLOCKS, max_size=5))
def test_an_ip_block_has_the_addresses_of_its_cidr_without_the_exceptions(cidr, exceptions):
    def numbers(*blocks):
        return {int(each) for block in blocks for each in ipaddress.ip_network(block, strict=False)}

    parsed = parse_policy(policy("", egress=[{"to": [{"ipBlock": {"cidr": cidr, "except": exceptions}}]}]))
    found = [number for first, last in parsed.rules["egress"][0].peers[0].ranges for number in range(first, last + 1)]

    assert sorted(numbers(cidr) - numbers(*exceptions)) == found


@pytest.mark.parametrize(
    ("block", "expected"),
    [
        ({"cidr": "010.001.0.7/016"}, [("10.1.0.0", "10.1.255.255")]),
        ({"cidr": "0.0.0.0/0", "except": ["0.0.0.0/1"]}, [("128.0.0.0", "255.255.255.255")]),
        ({"cidr": "::/0", "except": ["10.0.0.0/8"]}, []),
        ({"cidr": "10.0.0.0/8", "except": ["nonsense"]}, []),
        ({"cidr": "10.0.0.0/8", "except": ["::ffff:10.0.0.0/120"]}, []),
    ],
)
def test_an_odd_ip_block_never_allows_more(block, expected):
    ranges = parse_policy(policy("", egress=[{"to": [{"ipBlock": block}]}])).rules["egress"][0].peers[0].ranges

    assert expected == [tuple(str(ipaddress.ip_address(number)) for number in each) for each in ranges]


def test_a_port_name_belongs_to_the_first_container_or_a_sidecar():
    def container(name, number, **fields):
        return {"ports": [{"name": name, "containerPort": number}], **fields}

    spec = {
        "containers": [container("a", 1), container("a", 2)],
        "initContainers": [container("b", 3), container("c", 4, restartPolicy="Always")],
    }

    assert {(6, "a"): 1, (6, "c"): 4} == parse_pod(pod("web", spec=spec)).ports


def test_a_pod_whose_address_another_sandbox_has_loses_that_of_the_other_family_too():
    pods = {("shop", name): parse_pod(pod(name)) for name in ("web", "db", "job")}
    reused = parse_addresses([address("new", 4), address("db", 6)])

    web, db, job = with_sandboxes(pods, "here", {("shop", "web"): reused})

    assert (reused, {}, pods["shop", "job"]) == (web.addresses, db.addresses, job)


class Network:
    """A node with a bridge and four pods, and one more namespace for a pod of another node and an outside host.

    Each has an address of each family in `versions`. Connections use `version`.
    """

    def __init__(self, versions, version, stack):
        self.versions, self.version = versions, version
        self.family = socket.AF_INET if version == 4 else socket.AF_INET6
        self.libc, self.stack = ctypes.CDLL(None), stack
        self.home = self.current()
        self.spaces = {name: self.create() for name in ("node", "web", "db", "job", "new", "far")}
        self.spaces["out"] = self.spaces["far"]
        self.ip("node", "link add cni0 up type bridge")
        for name in ("web", "db", "job", "new", "far"):
            peer = f"peer name eth0 netns /proc/{os.getpid()}/fd/{self.spaces[name]}"
            self.ip("node", f"link add veth{name} up type veth {peer}")
            self.ip(name, "link set eth0 up")
            if name != "far":
                self.ip("node", f"link set veth{name} master cni0", f"link set veth{name} type bridge_slave hairpin on")
        self.ip("db", "address add fe80::3/64 dev eth0")
        for family in versions:
            self.add_addresses(family)

    def add_addresses(self, version):
        length, ip = subnet(1, version).prefixlen, "ip" if version == 4 else "ip6"
        for name in ("web", "db", "job", "new", "far"):
            gateway = PREFIXES[version].format(ADDRESSES[name][0], 1)
            self.ip(name, f"address add {address(name, version)}/{length} dev eth0", f"route add default via {gateway}")
        self.ip(
            "node",
            f"address add {address('node', version)}/{length} dev cni0",
            f"address add {PREFIXES[version].format(2, 1)}/{length} dev vethfar",
            f"route add default via {address('far', version)}",
        )
        self.ip("out", f"address add {address('out', version)} dev eth0")
        service, db = address("service", version), address("db", version)
        self.load(
            f"table {ip} proxy {{\n"
            f"chain a {{ type nat hook prerouting priority dstnat; {ip} daddr {service} dnat to {db}; }}\n"
            f"chain b {{ type nat hook postrouting priority srcnat; {ip} saddr {db} {ip} daddr {db} masquerade; }}\n"
            "}\n"
        )

    def current(self):
        descriptor = os.open("/proc/thread-self/ns/net", os.O_RDONLY)
        self.stack.callback(os.close, descriptor)
        return descriptor

    def create(self):
        if self.libc.unshare(CLONE_NEWNET):
            pytest.skip("cannot create network namespaces")
        try:
            settings = {"ipv6/conf/default/accept_dad": 0, "ipv4/ip_forward": 1, "ipv6/conf/all/forwarding": 1}
            settings.update({"bridge/bridge-nf-call-iptables": 1, "bridge/bridge-nf-call-ip6tables": 1})
            for name, value in settings.items():
                with open(f"/proc/sys/net/{name}", "w", encoding="ascii") as file:
                    file.write(str(value))
            return self.current()
        except OSError as error:
            pytest.skip(f"needs IPv6 and br_netfilter: {error}")
        finally:
            assert 0 == self.libc.setns(self.home, CLONE_NEWNET)

    @contextmanager
    def inside(self, name):
        assert 0 == self.libc.setns(self.spaces[name], CLONE_NEWNET)
        try:
            yield
        finally:
            assert 0 == self.libc.setns(self.home, CLONE_NEWNET)

    def ip(self, name, *commands):
        with self.inside(name):
            subprocess.run(["ip", "-batch", "-"], input="\n".join([*commands, ""]), text=True, check=True)

    def load(self, rules):
        with self.inside("node"):
            subprocess.run(["nft", "--file", "-"], input=rules, text=True, check=True)

    def connects(self, probe, seconds):
        """Return whether `CLIENT SERVER PORT [udp|sctp]` gets through. TCP also needs the reply."""
        client, server, port, protocol = [*probe.split(), "tcp"][:4]
        kinds = {"tcp": (socket.SOCK_STREAM,), "udp": (socket.SOCK_DGRAM,), "sctp": (socket.SOCK_RAW, SCTP)}
        family = socket.AF_INET6 if server == "link-local" else self.family
        with ExitStack() as stack:
            with self.inside(server if server in self.spaces else "db"):
                listener = stack.enter_context(socket.socket(family, *kinds[protocol]))
                listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
                listener.bind(("", int(port)))
            with self.inside(client):
                sender = stack.enter_context(socket.socket(family, *kinds[protocol]))
                sender.setblocking(False)
                if server == "link-local":
                    target = ("fe80::3", int(port), 0, socket.if_nametoindex("eth0"))
                else:
                    sender.bind((address(client, self.version), 0))
                    target = (address(server, self.version), 0 if protocol == "sctp" else int(port))
            if protocol == "tcp":
                listener.listen()
                with suppress(BlockingIOError):
                    sender.connect(target)
            else:
                sender.sendto(struct.pack("!HH8x", 1, int(port)), target)
            return bool(select.select([listener], [], [], seconds)[0])


# The families of the node, and that of the connections.
NETWORKS = {
    "IPv4": ((4,), 4),
    "IPv6": ((6,), 6),
    "IPv4 first": ((4, 6), 4),
    "IPv6 second": ((4, 6), 6),
    "IPv6 first": ((6, 4), 6),
    "IPv4 second": ((6, 4), 4),
}


@pytest.fixture(scope="module", params=NETWORKS.values(), ids=NETWORKS)
def network(request):
    if os.geteuid() or not (shutil.which("nft") and shutil.which("ip")):
        pytest.skip("needs root, nft and ip")
    with ExitStack() as stack:
        yield Network(*request.param, stack)


def to_db(*peers, ports=None):
    return [policy("db", ingress=[{"from": list(peers), "ports": ports}])]


def block(cidr, *exceptions):
    return [
        {"ipBlock": {"cidr": cidr[version], "except": [str(subnet(number, version)) for number in exceptions]}}
        for version in PREFIXES
    ]


ANYWHERE = {4: "0.0.0.0/0", 6: "::/0"}
NOT_TEAM_A = {"matchExpressions": [{"key": "team", "operator": "NotIn", "values": ["a"]}]}
PORTS = [{"port": 80, "endPort": 82}, {"port": 81}, {"protocol": "UDP"}, {"protocol": "SCTP", "port": 9}]
CLOSED = [policy("db", ingress=[], egress=[])]
NO_SANDBOX = {"conditions": [{"type": "PodReadyToStartContainers", "status": "False"}]}
ATTACK = '" accept; } flush ruleset #\n' + 200 * "x"
ODD = [
    policy("db", ATTACK, ingress=[{"from": [{"ipBlock": {"cidr": ATTACK}}, {}]}, {"ports": [{"port": ATTACK}]}]),
    policy("db", "ports", ingress=[{"ports": [{"port": 80, "endPort": 1}, {"port": 1 << 20}, {"protocol": ATTACK}]}]),
    policy("db", "selector", ingress=[{"from": [{"podSelector": {"matchExpressions": [{"operator": ATTACK}]}}]}]),
]
# The policies, further pods, the allowed connections and the denied ones.
CASES = {
    "no policy": ([], [], "web db 80, new db 80, db new 80, out db 80, web link-local 80", ""),
    "deny ingress": (
        [policy("db", ingress=[])],
        [],
        "node db 80, db web 80, db far 80, web job 80, db service 80",
        "web db 80, far db 80, out db 80 udp, web service 80, far service 80, web link-local 80",
    ),
    "deny egress": (
        [policy("db", egress=[])],
        [],
        "node db 80, web db 80, far db 80, web node 80, db service 80",
        "db web 80, db far 80, db out 80 udp, db node 80",
    ),
    "pods of the same namespace": (to_db({"podSelector": {}}), [], "web db 80, far service 80", "job db 80, out db 80"),
    "namespaces": (to_db({"namespaceSelector": NOT_TEAM_A}), [], "job db 80", "web db 80, out db 80"),
    "namespace and pod": (
        to_db({"namespaceSelector": {}, "podSelector": app("job")}, {"podSelector": app("far")}),
        [],
        "job db 80, far db 80",
        "web db 80",
    ),
    "no pod matches": (to_db({"podSelector": app("job")}), [], "", "job db 80, web db 80"),
    "ipBlock": (to_db(*block(ANYWHERE, 2), *block(ANYWHERE, 1, 2)), [], "out db 80, web db 80", "far db 80"),
    "ports": (
        to_db(ports=PORTS),
        [],
        "out db 80, web db 82, web db 7 udp, far db 9 sctp",
        "web db 79, web db 83, web db 9, far db 80 sctp",
    ),
    "named port": (to_db(ports=[{"port": "main"}]), [], "web db 81", "web db 80, web db 81 udp"),
    "named port of egress": (
        [policy("web", egress=[{"to": [{"podSelector": {}}], "ports": [{"port": "main"}]}])],
        [],
        "web db 81, web far 82, web service 81",
        "web db 80, web far 81, web job 80, web out 80",
    ),
    "policies add up": (
        [*CLOSED, policy("", "open", ingress=[{"ports": [{"port": 80}]}])],
        [],
        "far db 80, far job 81",
        "far db 81, far web 81",
    ),
    "both ends must allow": (
        [
            policy("web", "a", egress=[{"ports": PORTS}]),
            policy("db", "b", ingress=[{"ports": [{"port": 80}, {"port": 90}]}]),
        ],
        [],
        "web db 80",
        "web db 81, web db 90",
    ),
    "host network and finished pods": (
        to_db({"podSelector": app("web")}),
        [
            pod("web", at="out", spec={"hostNetwork": True}),
            pod("web", at="job", created="2", status={"phase": "Failed"}),
        ],
        "web db 80",
        "out db 80, job db 80",
    ),
    "reused address": (
        to_db({"podSelector": app("web")}),
        [pod("other", at="web", created="2"), pod("other", at="db", created="2", status=NO_SANDBOX)],
        "",
        "web db 80, far db 80",
    ),
    "another node claims an address": (
        CLOSED,
        [pod("web", at=""), pod("other", at="db", node="there", created="2")],
        "",
        "web db 80",
    ),
    "unknown address": (CLOSED, [], "node new 80", "web new 80, new far 80"),
    "a starting pod opens no address": (
        CLOSED,
        [pod("web", at="")],
        "",
        "web new 80, new far 80, new db 80, web link-local 80",
    ),
    "an isolated pod starts, too": (CLOSED, [pod("web", at=""), pod("db", at="")], "", "web new 80, new far 80"),
    "an isolated pod restarts": (CLOSED, [pod("web", at=""), pod("db", status=NO_SANDBOX)], "", "web new 80"),
    "odd objects": (ODD, [], "web job 80", "web db 80, out db 80"),
}


@pytest.mark.parametrize(("policies", "pods", "allowed", "denied"), CASES.values(), ids=CASES)
def test_the_kernel_allows_and_denies_connections_as_the_policies_say(network, policies, pods, allowed, denied):
    expected = {probe: text is allowed for text in (allowed, denied) for probe in filter(None, text.split(", "))}
    network.load(NO_TABLE)
    assert [] == [probe for probe in expected if not network.connects(probe, 5)], "the test network is broken"
    for name in network.spaces:
        network.ip(name, "neighbor flush all")

    network.load(table(policies, [*PODS, *pods], network.versions))

    assert expected == {probe: network.connects(probe, 5 if passes else 0.03) for probe, passes in expected.items()}


@pytest.mark.parametrize("block_version", PREFIXES)
def test_an_ip_block_allows_only_its_own_family(network, block_version):
    anywhere = [{"ipBlock": {"cidr": ANYWHERE[block_version]}}]
    policies = [policy("db", ingress=[{"from": anywhere}], egress=[{"to": anywhere}])]
    passes = block_version == network.version

    network.load(table(policies, versions=network.versions))

    assert [passes] * 2 == [network.connects(probe, 5 if passes else 0.03) for probe in ("out db 80", "db out 80")]


def test_an_address_that_the_status_of_a_pod_lacks_is_closed(network):
    others = [{"ip": address("new", version)} for version in PREFIXES if version != network.version]

    network.load(table(CLOSED, [*PODS, pod("new", status={"podIPs": others})], network.versions))

    assert [False, False] == [network.connects(probe, 0.03) for probe in ("web new 80", "new far 80")]


def test_the_rules_for_a_boot_isolate_every_pod(network):
    network.load(table(CLOSED, (), network.versions))

    assert network.connects("node web 80", 5)
    assert [] == [probe for probe in ("web job 80", "far web 80", "web out 80") if network.connects(probe, 0.03)]


@pytest.mark.parametrize("tags", [[0x8100], [0x88A8], [0x8100, 0x8100]], ids=["802.1Q", "802.1ad", "two tags"])
def test_a_vlan_tag_bypasses_no_policy(network, tags):
    def arrives(rules, seconds):
        network.load(rules)
        with ExitStack() as stack:
            with network.inside("db"):
                listener = stack.enter_context(socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(0x88B5)))
            with network.inside("web"):
                sender = stack.enter_context(socket.socket(socket.AF_PACKET, socket.SOCK_RAW))
                header = b"\xff" * 6 + b"\x02" * 6 + b"".join(struct.pack("!HH", tag, 0) for tag in tags)
                sender.sendto(header + b"\x88\xb5" + bytes(46), ("eth0", 0))
            return bool(select.select([listener], [], [], seconds)[0])

    assert (True, False) == (arrives(NO_TABLE, 5), arrives(table(CLOSED, versions=network.versions), 0.1))


def test_a_pod_cannot_forge_a_source_that_an_ip_block_allows(network):
    def arrives(rules, seconds):
        network.load(rules)
        with ExitStack() as stack:
            with network.inside("db"):
                listener = stack.enter_context(socket.socket(network.family, socket.SOCK_DGRAM))
                listener.bind(("", 53))
            with network.inside("web"):
                sender = stack.enter_context(socket.socket(network.family, socket.SOCK_DGRAM))
            sender.setsockopt(socket.SOL_IP, socket.IP_TRANSPARENT, 1)
            sender.bind((address("out", network.version), 0))
            sender.sendto(b"x", (address("db", network.version), 53))
            return bool(select.select([listener], [], [], seconds)[0])

    rules = table(to_db(*block(ANYWHERE, 1)), versions=network.versions)

    assert (True, False) == (arrives(NO_TABLE, 5), arrives(rules, 0.1))


def test_no_packet_passes_while_the_table_is_replaced(network):
    network.load(rules := table(CLOSED, versions=network.versions))
    with ExitStack() as stack:
        with network.inside("db"):
            listener = stack.enter_context(socket.socket(network.family, socket.SOCK_DGRAM))
            listener.bind(("", 53))
        with network.inside("web"):
            sender = stack.enter_context(socket.socket(network.family, socket.SOCK_DGRAM))
        with network.inside("node"):
            script = 'for run in $(seq 10); do echo "$0" | nft --file - || exit; done'
            loader = stack.enter_context(subprocess.Popen(["sh", "-c", script, rules]))
        while loader.poll() is None:
            sender.sendto(b"x", (address("db", network.version), 53))
        time.sleep(0.03)

        assert (0, []) == (loader.returncode, select.select([listener], [], [], 0)[0])
