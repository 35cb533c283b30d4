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
