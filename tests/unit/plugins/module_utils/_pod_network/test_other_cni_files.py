# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which other file in /etc/cni/net.d takes the pods away from the built-in network."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._pod_network.host.drift import overriding_cni_file
from ansible_collections.quorum.kube.plugins.module_utils._pod_network.pod_network import CONFLIST

BRIDGE = {"type": "bridge", "ipam": {"subnet": "10.244.0.0/24"}}
OTHER = {"plugins": [{"type": "bridge", "ipam": {"subnet": "10.88.0.0/16"}}]}


@pytest.mark.parametrize(
    ("name", "content", "wins"),
    [
        ("05-other.conflist", OTHER, True),
        ("10-flannel.conf", {"type": "flannel"}, True),
        ("00-damaged.json", "[", True),
        ("87-podman.conflist", OTHER, False),
        ("05-other.conflist.bak", OTHER, False),
        ("00-multus.conf", {"type": "multus-shim"}, False),
        ("02-istio-cni.conflist", {"plugins": [BRIDGE, {"type": "istio-cni"}]}, False),
    ],
)
def test_the_first_file_wins_unless_it_builds_on_the_managed_one(server, name, content, wins):
    server.put(CONFLIST, {"plugins": [BRIDGE]})
    server.put(f"/etc/cni/net.d/{name}", content)

    assert (f"/etc/cni/net.d/{name}" if wins else "") == overriding_cni_file(server)


def test_without_the_built_in_network_any_file_is_right(server):
    server.put("/etc/cni/net.d/05-cilium.conflist", OTHER)

    assert "" == overriding_cni_file(server)
