# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sources and targets of a mesh."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._ssh_trust.trust import Peer, Trust, parse_trust

HOSTS = [
    {"name": name, "addresses": [address], "control_plane": name != "n1"}
    for name, address in (("m1", "10.0.0.1"), ("m2", "10.0.0.2"), ("n1", "fd00::3"))
]
PAIRS = [{"source": "n1", "target": "m1"}, {"source": "n1", "target": "n1"}]

MESHES = {
    "a control plane node accepts no worker": ("from_control_plane", "m1", ["m2"], ["m2", "n1"]),
    "a worker logs in nowhere": ("from_control_plane", "n1", ["m1", "m2"], []),
    "everyone to everyone, no one to itself": ("full", "m1", ["m2", "n1"], ["m2", "n1"]),
    "the first to all others": ("from_first", "m1", [], ["m2", "n1"]),
    "the others to none": ("from_first", "n1", ["m1"], []),
    "pairs": ("pairs", "m1", ["n1"], []),
    "a pair of one host is none": ("pairs", "n1", [], ["m1"]),
}


@pytest.mark.parametrize(("mesh", "hostname", "sources", "targets"), MESHES.values(), ids=MESHES)
def test_meshes(mesh: str, hostname: str, sources: list[str], targets: list[str]) -> None:
    trust = parse_trust("example", HOSTS, mesh, PAIRS, hostname)

    assert (sources, targets) == ([peer.name for peer in trust.sources], [peer.name for peer in trust.targets])


def test_a_host_in_full() -> None:
    host = {"name": "m1", "aliases": ["m1.k8s.lan", "m1"], "addresses": ["FD00::1", "fd00:0::1"], "port": 2222}

    expected = Trust("c", (Peer("m1", ("m1.k8s.lan", "m1"), ("fd00::1",), 2222),), "m1", (), ())
    assert expected == parse_trust("c", [host], "full", [], "m1")
    assert ("m1", "m1.k8s.lan") == expected.hosts[0].names
    assert "quorum.kube/c/m1" == expected.comment("m1")


INVALID: dict[str, tuple[dict[str, Any], list[str]]] = {
    "no list": ({"hosts": []}, ["ssh_trust_hosts"]),
    "no cluster": ({"cluster": ""}, ["ssh_trust_cluster_name"]),
    "a cluster that would break a line": ({"cluster": "a b"}, ["ssh_trust_cluster_name"]),
    "a host that is not in the list": ({"hostname": "x"}, ["ssh_trust_hostname"]),
    "no control plane node": (
        {"mesh": "from_control_plane", "hosts": HOSTS[2:], "hostname": "n1"},
        ["ssh_trust_hosts"],
    ),
    "a host twice": ({"hosts": [*HOSTS, HOSTS[0]]}, ["ssh_trust_hosts"]),
    "pairs of unknown hosts": (
        {"mesh": "pairs", "pairs": [{"source": "x", "target": "y"}]},
        ["ssh_trust_pairs[0].source", "ssh_trust_pairs[0].target"],
    ),
    "all problems at once": (
        {"hosts": [{"name": "M_1", "addresses": ["x"], "port": 0}, {"name": "m2", "aliases": ["*"], "addresses": []}]},
        [
            "ssh_trust_hosts[0].name",
            "ssh_trust_hosts[0].addresses",
            "ssh_trust_hosts[0].port",
            "ssh_trust_hosts[1].aliases",
            "ssh_trust_hosts[1].addresses",
            "ssh_trust_hostname",
        ],
    ),
}


@pytest.mark.parametrize(("change", "places"), INVALID.values(), ids=INVALID)
def test_problems_are_reported_at_once(change: dict[str, Any], places: list[str]) -> None:
    options = {"cluster": "c", "hosts": HOSTS, "mesh": "full", "pairs": [], "hostname": "m1", **change}

    with pytest.raises(InputError) as caught:
        parse_trust(**options)

    assert places == [problem.place for problem in caught.value.problems]
