# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The second address and the router advertisements of a node, with the real kernel in a network namespace."""

from __future__ import annotations

import ctypes
import os
import shutil
import socket
import struct
import subprocess
import time
from pathlib import Path

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.config import join_config
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.node_ip import inspect_families, is_lost
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import KUBELET_FLAGS
from ansible_collections.quorum.kube.plugins.module_utils._net.host.endpoint import is_local
from ansible_collections.quorum.kube.plugins.module_utils._pod_network.host.pod_network import fit_to_host
from ansible_collections.quorum.kube.plugins.module_utils._pod_network.pod_network import Node, PodNetwork
from ansible_collections.quorum.kube.plugins.modules.internal import kernel_settings
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kubeadm.test_config import SETTINGS
from ansible_collections.quorum.kube.tests.unit.plugins.modules.test_kubeadm_info import run as kubeadm_info

CLONE_NEWNET = 0x40000000
UPLINK = "eth0.7"  # The name of a sysctl needs another form for this dot.
FORWARDING = {"net.ipv6.conf.all.forwarding": 1, "net.ipv6.conf.default.forwarding": 1}
NODE = {
    "address": "10.77.0.11",
    "declared": "",
    "pod_subnet": "10.244.0.0/16,fd00:244::/56",
    "service_subnet": "10.96.0.0/16,fd00:96::/112",
}
CONF = Path("/proc/sys/net/ipv6/conf")
SYSTEMD_SYSCTL = "/usr/lib/systemd/systemd-sysctl"


def batch(*commands):
    return subprocess.run(
        ["ip", "-batch", "-"], input="\n".join(commands), capture_output=True, text=True, check=True
    ).stdout


def ip(*commands):
    """Even without duplicate address detection, a new IPv6 address is tentative until a kernel thread has run."""
    output, deadline = batch(*commands), time.monotonic() + 30
    while "inet6" in batch("address show scope global tentative"):
        assert time.monotonic() < deadline, batch("address show")
        time.sleep(0.01)
    return output


def add_link(name, *addresses):
    ip(f"link add {name} up type veth peer name r{name}", f"link set r{name} up")
    (CONF / f"r{name}/accept_ra").write_text("0")
    ip(*(f"address add {address} dev {name}" for address in addresses))


def boot():
    """Enter a new network namespace."""
    if not shutil.which("ip") or ctypes.CDLL(None).unshare(CLONE_NEWNET) or not CONF.exists():
        pytest.skip("needs ip, IPv6, and the right to create a network namespace")
    (CONF / "default/accept_dad").write_text("0")
    add_link(UPLINK, "10.77.0.11/24")


@pytest.fixture(autouse=True)
def namespace(host):
    host.file("/proc").symlink_to("/proc")
    with open("/proc/thread-self/ns/net", "rb") as original:
        try:
            boot()
            yield
        finally:
            ctypes.CDLL(None).setns(original.fileno(), CLONE_NEWNET)


def has_default_route():
    return "default via fe80::1" in ip("route show ::/0 table all")


def advertise():
    """Send router advertisements (RFC 4861, 4.2) for fd77::/64. Return whether the default route exists after them."""
    message = struct.pack("!BBHBBHII", 134, 0, 0, 64, 0, 1800, 0, 0)
    message += struct.pack("!BBBBIII", 3, 4, 64, 0xC0, 3600, 3600, 0) + socket.inet_pton(socket.AF_INET6, "fd77::")
    ip(f"address replace fe80::1/64 dev r{UPLINK} nodad")
    index = socket.if_nametoindex(f"r{UPLINK}")
    with socket.socket(socket.AF_INET6, socket.SOCK_RAW, socket.IPPROTO_ICMPV6) as router:
        router.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_HOPS, 255)
        router.bind(("fe80::1", 0, 0, index))
        deadline = time.monotonic() + 2
        while not has_default_route() and time.monotonic() < deadline:
            router.sendto(message, ("ff02::1", 0, 0, index))
            time.sleep(0.05)
    return has_default_route()


def forward(host, **options):
    return host.run_module(kernel_settings, name="90-test", sysctls=FORWARDING, **options)


def problems(host, is_joined=False, **node):
    return "\n".join(map(str, inspect_families(host, {**NODE, **node}, is_joined)["problems"]))


def second(host, **node):
    return kubeadm_info(host, node={**NODE, **node})["second_address"]


def test_forwarding_alone_ends_the_default_route():
    assert advertise()

    (CONF / "all/forwarding").write_text("1")

    assert not has_default_route()
    assert not advertise()


def test_the_default_route_survives_and_other_interfaces_accept_no_router(host):
    add_link("cni0")
    assert advertise()

    assert forward(host, check_mode=True)["changed"]
    assert ({}, "1\n") == (host.files("/etc/sysctl.d"), (CONF / UPLINK / "accept_ra").read_text())

    forward(host)

    assert has_default_route()
    assert ["1\n", "1\n"] == [(CONF / name).read_text() for name in ("all/forwarding", "cni0/accept_ra")]
    ip("route delete ::/0")
    assert not forward(host)["changed"], "a silent router changes nothing"
    assert advertise()


@pytest.mark.skipif(not os.path.exists(SYSTEMD_SYSCTL), reason="needs systemd-sysctl")
@pytest.mark.parametrize("was_reset", [False, True])
def test_the_default_route_returns_after_a_reboot(host, was_reset):
    assert advertise()
    forward(host)
    if was_reset:
        forward(host, state="absent")
        assert ({}, True) == (host.files("/etc/sysctl.d"), has_default_route())
        forward(host)

    boot()
    subprocess.run([SYSTEMD_SYSCTL, *map(host.path, host.glob("/etc/sysctl.d/*"))], check=True)

    assert "1\n" == (CONF / UPLINK / "forwarding").read_text()
    assert advertise()


def test_an_interface_that_a_network_manager_takes_over_is_left_to_it(host):
    assert advertise()
    forward(host)
    (CONF / UPLINK / "accept_ra").write_text("0")

    assert ["remove /etc/sysctl.d/90-test-accept_ra.conf"] == forward(host)["steps"]


def test_a_node_that_forwards_already_keeps_its_files(host):
    forward(host)
    (CONF / UPLINK / "accept_ra").write_text("2")
    assert advertise()

    assert not forward(host)["changed"]


def test_a_cluster_without_ipv6_changes_no_interface(host):
    assert advertise()

    assert not host.run_module(kernel_settings, name="90-test")["changed"]


@pytest.mark.parametrize(
    ("stanza", "is_reported"),
    [
        (f"iface {UPLINK} inet6 dhcp\n# accept_ra 2\n", True),
        (f"iface {UPLINK} inet6 auto\n  accept_ra 1\n", True),
        (f"iface {UPLINK} inet6 dhcp\n  accept_ra 2\n", False),
        (f"iface {UPLINK} inet6 auto\niface {UPLINK} inet dhcp\niface eth1 inet6 dhcp\n", False),
    ],
)
def test_a_stanza_of_ifupdown_that_undoes_the_setting_is_reported(host, stanza, is_reported):
    host.add_script("ifup")
    host.write("/etc/network/interfaces", "auto lo\nsource interfaces.d/*\n")
    host.write("/etc/network/interfaces.d/50-cloud-init", stanza)
    assert advertise()

    assert is_reported == ("50-cloud-init" in problems(host))


def test_the_kubelet_gets_the_only_lasting_address(host):
    host.write("/etc/keepalived/keepalived.conf", "virtual_ipaddress_excluded {\n fd77::100/128 dev eth0\n}\n")
    add_link("eth1", "fd78::11/64")
    (CONF / UPLINK / "use_tempaddr").write_text("2")
    ip(f"address add fd77::11/64 dev {UPLINK} mngtmpaddr", f"address add fd77::12/64 dev {UPLINK} preferred_lft 0")
    ip(f"address add fd77::100/128 dev {UPLINK}")
    assert "temporary" in ip("address show")

    (config,) = join_config({**SETTINGS, "address": NODE["address"], "second_address": second(host)}, False)

    assert [{"name": "node-ip", "value": "10.77.0.11,fd77::11"}] == config["nodeRegistration"]["kubeletExtraArgs"]


def test_another_interface_counts_unless_it_is_local_to_the_host(host):
    add_link("docker0", "fd79::1/64")
    add_link("tunl0x", "fd00:244::1/64")
    assert "no usable IPv6 address" in problems(host)
    assert "no usable IPv6 address" in kubeadm_info(host, node=NODE)["problems"][0]

    add_link("eth1", "fd78::11/64")

    assert "fd78::11" == second(host)


def test_ipv4_can_be_the_second_family(host):
    assert "10.77.0.11" == second(host, address="fd77::11", pod_subnet="fd00:244::/56,10.244.0.0/16")


def test_among_several_addresses_the_inventory_or_the_kubelet_decides(host):
    ip(f"address add fd77::11/64 dev {UPLINK}", f"address add fd77::12/64 dev {UPLINK}")
    assert "as in kube_node_ip: 10.77.0.11,fd77::1" in problems(host)
    assert ["fd77::11", ""] == [second(host, declared="fd77::11"), second(host, pod_subnet="10.244.0.0/16")]

    host.write(KUBELET_FLAGS, 'KUBELET_KUBEADM_ARGS="--node-ip=10.77.0.11,fd77::12"')

    assert ("fd77::12", "") == (second(host), problems(host, is_joined=True))
    assert "fd77::12 as the second address" in problems(host, is_joined=True, declared="fd77::11")
    ip(f"address delete fd77::12/64 dev {UPLINK}")
    assert "has fd77::12, but no interface does" in problems(host, is_joined=True)
    assert "docs/pod_network.md#change-the-second-address" in problems(host, is_joined=True)


def test_a_secondary_or_deprecated_address_is_not_lost():
    ip(f"address add 10.77.0.12/24 dev {UPLINK}", f"address add fd77::12/64 dev {UPLINK} preferred_lft 0")

    assert ["10.77.0.13"] == list(filter(is_lost, ["10.77.0.12", "FD77:0::12", "10.77.0.13"]))


def test_disabled_ipv6_matters_only_with_an_ipv6_subnet(host):
    (CONF / "all/disable_ipv6").write_text("1")

    assert "disable_ipv6 is 1" in problems(host)
    assert "" == problems(host, pod_subnet="10.244.0.0/16", service_subnet="10.96.0.0/16")


def test_a_missing_route_to_the_second_service_subnet_is_found(host):
    node = {**NODE, "declared": "fd77::11"}
    assert inspect_families(host, node, False)["lacks_route"]
    assert advertise()

    assert not inspect_families(host, node, False)["lacks_route"]


@pytest.mark.parametrize("kind", ["blackhole", "prohibit", "unreachable"])
def test_a_route_that_rejects_the_second_service_subnet_does_not_count(host, kind):
    assert advertise()
    ip(f"route add {kind} fd00::/16")

    assert inspect_families(host, NODE, False)["lacks_route"]


@pytest.mark.parametrize(
    ("claimed", "subnets", "kept"),
    [
        pytest.param("fd77::11", "10.244.3.0/24", "", id="of this host"),
        pytest.param("fd77::12", "10.244.3.0/24", "fd77::12", id="of a peer"),
        pytest.param("2001:db8::53", "", "", id="of a server, by a Node without pods"),
    ],
)
def test_a_false_second_address_costs_no_other_node_its_own(host, claimed, subnets, kept):
    host.add_script("ip", f'exec {shutil.which("ip")} "$@"')
    ip("link set lo up")
    ip(f"address add fd77::11/64 dev {UPLINK} nodad")
    nodes = [
        Node("local", "10.77.0.11", "10.244.1.0/24", second_address="fd77::11"),
        Node("peer", "10.77.0.12", "10.244.2.0/24", second_address="fd77::12"),
        Node("liar", "10.77.0.13", subnets, second_address=claimed),
    ]

    network = fit_to_host(host, PodNetwork("local", nodes, NODE["pod_subnet"], NODE["service_subnet"], 0, 0))

    assert ["fd77::11", "fd77::12", kept] == [node.second_address for node in network.nodes]


@pytest.mark.parametrize("nonlocal_bind", ["0", "1"])
def test_each_address_of_an_interface_is_local_and_no_other(nonlocal_bind):
    own = ["10.77.0.12/24", "10.77.0.100/32", "fd77::11/64", "fd77::12/64", "fd77::100/128 preferred_lft 0"]
    ip(*(f"address add {address} dev {UPLINK}{' nodad' * (':' in address)}" for address in own), "link set lo up")
    for family in ("ipv4", "ipv6"):
        Path(f"/proc/sys/net/{family}/ip_nonlocal_bind").write_text(nonlocal_bind, encoding="ascii")

    assert [] == [address for address in own if not is_local(address.partition("/")[0])]
    assert [] == list(filter(is_local, ["10.77.0.13", "10.77.0.255", "192.0.2.1", "fd77::13"]))
