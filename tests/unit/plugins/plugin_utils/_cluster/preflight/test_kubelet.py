# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Preflight refuses the settings of the kubelet whose harm shows only after a run."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.engine import check_inventory
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.preflight.test_hosts import inventory

KUBELET, CLUSTER = "kubeadm_kubelet_configuration", "kubeadm_cluster_configuration"


def errors(kubelet, *periods, bootstrap="kubeadm"):
    """The errors for the kubelet of m2 and these values of the flag."""
    args = [{"name": "node-monitor-grace-period", "value": period} for period in periods]
    variables = {"kube_bootstrap": bootstrap, CLUSTER: {"controllerManager": {"extraArgs": args}}}
    site = inventory({"m2": {KUBELET: kubelet}}, **variables)
    return [finding for finding in check_inventory(site)[1] if finding.severity == "error"]


@pytest.mark.parametrize(
    ("lease", "periods", "variables"),
    [
        pytest.param(None, [], [], id="the defaults"),
        pytest.param(40, [], [], id="exactly two heartbeats"),
        pytest.param(41, [], [KUBELET], id="less than two"),
        pytest.param(300, ["2m30s"], [], id="a long lease with a long period"),
        pytest.param(300, ["5m", "1m"], [KUBELET], id="the last flag counts"),
        pytest.param(None, ["9s"], [CLUSTER], id="too short for the default lease"),
        pytest.param(0, ["15s"], [KUBELET], id="zero means 40 to the kubelet"),
        pytest.param("long", [], [], id="kubeadm reports a wrong type"),
        pytest.param(300, ["soon"], [], id="the component reports an invalid period"),
    ],
)
def test_two_heartbeats_must_fit_into_the_grace_period(lease, periods, variables):
    assert variables == [finding.variable for finding in errors({"nodeLeaseDurationSeconds": lease}, *periods)]


@pytest.mark.parametrize(
    ("kubelet", "found"),
    [
        ({"containerLogMaxSize": "100"}, "containerLogMaxSize: 100, which is 100 bytes"),
        ({"containerLogMaxSize": "0"}, "containerLogMaxSize: 0, which is 0 bytes"),
        ({"kubeReserved": {"memory": "500m"}}, "kubeReserved.memory: 500m, which is 0.5 bytes"),
        ({"systemReserved": {"ephemeral-storage": 10}}, "systemReserved.ephemeral-storage: 10, which is 10 bytes"),
        ({"evictionSoft": {"nodefs.available": "10"}}, "evictionSoft.nodefs.available: 10, which is 10 bytes"),
        ({"containerLogMaxSize": "1Mi", "kubeReserved": {"cpu": "100m", "pid": "1000", "memory": "0"}}, ""),
        ({"evictionHard": {"memory.available": "5%", "nodefs.inodesFree": "1000", "imagefs.available": None}}, ""),
    ],
)
def test_a_size_needs_its_unit(kubelet, found):
    assert found == "".join(finding.found for finding in errors(kubelet))


def test_the_kubelets_of_another_tool_are_not_checked():
    assert [] == errors({"nodeLeaseDurationSeconds": 300, "containerLogMaxSize": "1"}, bootstrap="none")


@pytest.mark.parametrize(
    ("configuration", "is_known"),
    [
        ("text", False),
        ({"controllerManager": {"extraArgs": {"v": "2"}}}, False),
        ({"controllerManager": {"extraArgs": [{"name": "other", "value": "1h"}]}}, True),
    ],
)
def test_a_lease_is_judged_only_by_a_grace_period_that_is_known(configuration, is_known):
    site = inventory(kube_bootstrap="kubeadm", **{KUBELET: {"nodeLeaseDurationSeconds": 300}, CLUSTER: configuration})

    assert is_known == any("two heartbeats" in finding.expected for finding in check_inventory(site)[1])
