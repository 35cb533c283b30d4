# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The upgrade of CoreDNS and kube-proxy."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._upgrade.host.test_steps import (
    node_object,
    run,
    set_up,
)
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import USUAL, Fail, error
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import items


def addon(image, **status):
    return {
        "spec": {"template": {"spec": {"containers": [{"image": image}]}}},
        "status": {"desiredNumberScheduled": 3, **status},
    }


@pytest.mark.parametrize(
    ("dns", "proxy", "upgraded"),
    [
        (addon("r/coredns:1"), addon("r/kube-proxy:2"), ["coredns"]),
        ("", addon("r/kube-proxy:1"), ["kube-proxy"]),
        ("", "", []),
    ],
)
def test_only_an_outdated_addon_that_exists_is_upgraded(node, dns, proxy, upgraded):
    node.on("get .*coredns", dns)
    node.on("get .*kube-proxy", proxy)

    assert bool(upgraded) == run(set_up(node), "addons")["changed"]
    assert upgraded == [call.argv[-2] for call in node.asked("phase addon")]
    assert bool(proxy) == bool(node.asked("rollout status .*kube-proxy"))


@pytest.mark.parametrize(
    ("updated", "available", "is_ready", "attempts", "expected"),
    [
        pytest.param([1], 2, True, 2, "coredns: its pods are not ready after 120 s, so it was rolled back", id="stuck"),
        pytest.param(
            [3], 0, True, 2, "coredns: its pods are not ready after 120 s, so it was rolled back", id="no pod works"
        ),
        pytest.param([3], 2, True, 2, "coredns: its pods are not ready after 120 s", id="one pod of all is late"),
        pytest.param([1], 2, False, 1, "", id="a node is down"),
        pytest.param([1, 1, 2, 3], 2, True, 4, "", id="slow"),
    ],
)
def test_only_a_rollout_without_progress_is_undone(node, updated, available, is_ready, attempts, expected):
    node.on(
        "get .*daemonset/coredns",
        *(addon("", updatedNumberScheduled=count, numberAvailable=available) for count in updated),
    )
    node.on("get .* nodes", items(node_object(), node_object(ready=is_ready)))
    node.on("rollout status", Fail(), Fail(), Fail(), USUAL)

    result = run(node, "dns")

    assert expected == error(result)
    assert (attempts, "rolled back" in error(result)) == (
        len(node.asked("rollout status")),
        bool(node.asked("rollout undo")),
    )


@pytest.mark.parametrize("is_disabled", [False, True])
def test_only_the_coredns_of_kubeadm_is_awaited(node, is_disabled):
    configuration = f"kind: ClusterConfiguration\ndns:\n  disabled: {str(is_disabled).lower()}\n"
    node.config_maps["kubeadm-config"]["ClusterConfiguration"] = configuration
    node.on("get .*daemonset/coredns", "")
    node.on("get .*deployment/coredns", {"spec": {"replicas": 2}})

    assert "" == error(run(node, "dns"))
    assert is_disabled != bool(node.asked("rollout status .*deployment/coredns"))
