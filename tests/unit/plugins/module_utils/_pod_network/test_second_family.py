# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the Services of the second IP family need in the kernel, in a network namespace."""

from __future__ import annotations

import ctypes
import os
import shutil
import subprocess
from concurrent.futures import ThreadPoolExecutor

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import KUBELET_CONF
from ansible_collections.quorum.kube.plugins.module_utils._pod_network.host import services
from ansible_collections.quorum.kube.plugins.module_utils._pod_network.host.services import second_family_error

CLONE_NEWNET = 0x40000000
FAMILIES = {"ip6": ("fd96::/112", "fd00::1/64"), "ip": ("10.96.0.0/12", "192.0.2.1/24")}


@pytest.mark.parametrize(("first", "second"), [("ip", "ip6"), ("ip6", "ip")])
def test_a_missing_route_and_flushed_rules_of_the_second_family_are_found(host, first, second):
    def error_after(script):
        subprocess.run(["sh", "-ec", script], check=True)
        return second_family_error(host, f"{FAMILIES[first][0]},{subnet}").partition(";")[0]

    def errors():
        if ctypes.CDLL(None).unshare(CLONE_NEWNET):  # This applies to the thread and its children.
            pytest.skip("cannot create network namespaces")
        link = "ip link add eth0 up type veth peer name other; ip link set other up"
        table = f"table {second} kube-proxy"
        return [
            error_after(f"{link}; ip address add {address} dev eth0{' nodad' * (second == 'ip6')}"),
            error_after(f"ip route add {subnet} dev eth0"),
            error_after(f"nft '{table} {{ chain services {{ {second} daddr vmap {{ {subnet} : accept }}; }}; }}'"),
            error_after(f"nft flush {table}"),
        ]

    if os.geteuid() or not (shutil.which("nft") and shutil.which("ip")):
        pytest.skip("needs root, nft and ip")
    subnet, address = FAMILIES[second]
    host.write(KUBELET_CONF, "")
    host.add_script("nft", f'exec {shutil.which("nft")} "$@"')

    with ThreadPoolExecutor(max_workers=1) as pool:
        found = pool.submit(errors).result()

    assert [f"the host has no route to {subnet}", "", "", f"the table {second} kube-proxy has lost its rules"] == found


DEFAULTS = "mode: nftables\nnodePortAddresses: null\noomScoreAdj: null\n"


@pytest.mark.parametrize(
    ("family", "prefix", "kind"), [("ip", "192.0.2.", "ipv4_addr"), ("ip6", "fd00::", "ipv6_addr")]
)
@pytest.mark.parametrize(
    ("elements", "config", "error", "expected"),
    [
        pytest.param("2", DEFAULTS, "", "2", id="a former address"),
        pytest.param("234", "mode: nftables\nnodePortAddresses:\n- primary\n", "", "234", id="primary"),
        pytest.param("1", DEFAULTS, "", "", id="the current address"),
        pytest.param("12", DEFAULTS, "", "", id="one of two"),
        pytest.param("", DEFAULTS, "", "", id="an empty set"),
        pytest.param(None, DEFAULTS, "", "", id="no set"),
        pytest.param("2", "mode: nftables\nnodePortAddresses:\n- fd00::2/128\n", "", "", id="a VIP that has moved"),
        pytest.param("2", "mode: ipvs\n", "", "", id="another mode"),
        pytest.param("2", "", "", "", id="no kube-proxy"),
        pytest.param("2", DEFAULTS, "no rules since its start", "", id="kube-proxy starts"),
    ],
)
def test_node_ports_on_only_former_addresses_are_found(
    host, monkeypatch, family, prefix, kind, elements, config, error, expected
):
    def stale():
        if ctypes.CDLL(None).unshare(CLONE_NEWNET):
            pytest.skip("cannot create network namespaces")
        script = f"ip link set lo up; ip address add {address} dev lo"
        if elements is not None:
            script += f"; nft 'table {family} kube-proxy {{ set nodeport-ips {{ type {kind}; }}; }}'"
            for digit in elements:
                script += f"; nft 'add element {family} kube-proxy nodeport-ips {{ {prefix}{digit} }}'"
        subprocess.run(["sh", "-ec", script], check=True)
        return services.stale_node_port_addresses(host, subnet)

    if os.geteuid() or not (shutil.which("nft") and shutil.which("ip")):
        pytest.skip("needs root, nft and ip")
    subnet, address = FAMILIES[family]
    host.add_script("nft", f'exec {shutil.which("nft")} "$@"')
    monkeypatch.setattr(services, "proxy_config", lambda _host: config)
    monkeypatch.setattr(services, "proxy_error", lambda _host: error)

    with ThreadPoolExecutor(max_workers=1) as pool:
        assert [prefix + digit for digit in expected] == sorted(pool.submit(stale).result())
