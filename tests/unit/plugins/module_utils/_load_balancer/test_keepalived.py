# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The VRRP settings of a host, and which host holds the VIP."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._load_balancer.keepalived import (
    VipState,
    active_routers,
    vip_problems,
    vrrp_instance,
)
from ansible_collections.quorum.kube.plugins.module_utils._net.vrrp import Advertisement

HELD_TWICE = "10.0.0.100 is held here and also by 10.0.0.2: "
HELD_BY_NONE = "no host advertises 10.0.0.100: haproxy's /healthz fails on all, "


def advertisement(source, vrid=16, priority=254):
    return Advertisement(source, vrid, 3, priority, ("10.0.0.100",))


def test_active_routers_are_listed_once_and_those_that_stopped_are_not():
    active = [advertisement("10.0.0.3"), advertisement("10.0.0.2"), advertisement("10.0.0.3")]
    received = [*active, advertisement("10.0.0.4", vrid=17), advertisement("10.0.0.5", priority=0)]

    assert ["10.0.0.2", "10.0.0.3"] == active_routers(received, 16)


@pytest.mark.parametrize(
    ("state", "expected"),
    [
        pytest.param(VipState("active", True, []), [], id="this host holds it and hears no other"),
        pytest.param(VipState("active", False, ["10.0.0.2"]), [], id="another one holds it"),
        pytest.param(
            VipState("active", True, ["10.0.0.2"]),
            [
                f"{HELD_TWICE}is IP protocol 112 blocked between them?",
            ],
            id="two holders, this one among them K11",
        ),
        pytest.param(
            VipState("active", False, ["10.0.0.2", "10.0.0.3"]),
            ["10.0.0.100 is held by 10.0.0.2 and 10.0.0.3 at once: is IP protocol 112 blocked between them?"],
            id="two other holders K11",
        ),
        pytest.param(
            VipState("inactive", False, []),
            [
                "keepalived is inactive (expected active)",
                f"{HELD_BY_NONE}or IP protocol 112 blocked on the way here",
            ],
            id="a keepalived whose start was skipped K23",
        ),
    ],
)
def test_anything_but_one_active_host_is_reported_with_its_likely_reason(state, expected):
    assert expected == vip_problems("10.0.0.100", state)


M1, M2 = {"name": "m1", "address": "172.19.170.1"}, {"name": "m2", "address": "172.19.170.2"}
SETTINGS = {"hosts": [M2, M1], "hostname": "m2", "vip": "172.19.170.100", "vrid": "", "cluster": "example"}


def test_router_id_and_priority_are_derived():
    assert {"vrid": 44, "priority": 248, "source": M2["address"], "peers": [M1["address"]]} == vrrp_instance(**SETTINGS)


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        pytest.param({"hostname": "m3"}, ["hosts"], id="this host is missing"),
        pytest.param({"hosts": [M2, {**M1, "name": "m2"}]}, ["hosts"], id="a duplicate name"),
        pytest.param({"hosts": [M2, {**M2, "name": "m1"}]}, ["hosts"], id="a duplicate address"),
        pytest.param({"vip": "fd77::100"}, ["hosts"], id="another family"),
        pytest.param({"vip": M1["address"]}, ["hosts"], id="the address of a host"),
        pytest.param({"vrid": "256"}, ["vrid"], id="a router ID out of range"),
        pytest.param({"vip": "", "vrid": "0"}, ["virtual_address", "vrid"], id="all at once"),
    ],
)
def test_invalid_settings_are_rejected(changes, expected):
    with pytest.raises(InputError) as caught:
        vrrp_instance(**{**SETTINGS, **changes})

    assert expected == [problem.place.removeprefix("keepalived_") for problem in caught.value.problems]
