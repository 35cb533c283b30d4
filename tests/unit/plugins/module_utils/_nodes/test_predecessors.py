# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which members of a stacked etcd a joining node replaces."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._nodes.membership import MemberState, predecessors

MEMBERS = [
    MemberState("a1", "m1", ["https://[fd00::1]:2380"], "down", responds=False),
    MemberState("a2", "m2", ["https://[fd00::2]:2380"]),
]


@pytest.mark.parametrize(
    ("name", "address", "expected"),
    [
        pytest.param("m1", "fd00::9", ["a1"], id="the same name"),
        pytest.param("m9", "fd00::1", ["a1"], id="the same address"),
        pytest.param("m2", "fd00::2", [], id="never a running member, nor that of another host"),
    ],
)
def test_O20_a_node_replaces_its_dead_member(name, address, expected):
    assert expected == predecessors(MEMBERS, name, address, ["fd00::1", "fd00::2", address])


def test_O20_the_removal_of_a_member_outside_the_inventory_is_offered():
    with pytest.raises(InputError, match="remove_node -e kube_remove_node=m1 -e kube_remove_node_dead=true"):
        predecessors(MEMBERS, "m9", "fd00::9", ["fd00::2", "fd00::9"])
