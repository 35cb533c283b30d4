# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Public reports about autoscalers, volumes and rollouts that were chosen after the rules were written."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.checks.test_volumes_and_devices import (
    EBS,
    MOUNTS,
    WAIT,
    check,
    csi_node,
    problems,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.fixes.test_advice import (
    ZONE,
    spread,
    tainted,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.fixes.test_autoscalers import MEMBER, pool
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.updates import (
    app,
    claim,
    node,
    old,
    pod_of,
    storage_class,
    volume,
)

UNREACHABLE = "node.kubernetes.io/unreachable"


@pytest.mark.parametrize(
    ("rolling", "image", "hangs"),
    [({}, "app:2", True), ({"maxUnavailable": 2}, "app:2", False), ({}, "app:1", False)],
    ids=["the default", "a larger budget", "unchanged"],
)
@pytest.mark.parametrize("tolerations", [[], [{"operator": "Exists"}]], ids=["", "tolerates all"])
def test_nvsentinel_1764_pods_on_unreachable_nodes_use_up_max_unavailable(rolling, image, hangs, tolerations):
    before = old(kind="DaemonSet", pod={"tolerations": tolerations})
    cluster = [node("n1"), node("n2"), tainted("n3", UNREACHABLE), pod_of(before, 1), pod_of(before, 2, "n2")]
    release = [app(kind="DaemonSet", pod={"tolerations": tolerations}, container={"image": image}, rolling=rolling)]

    result = check(release, [*cluster, pod_of(before, 3, "n3", waiting="NodeLost")])

    assert (["error rollout-stuck"] if hangs else []) == problems(result)


@pytest.mark.parametrize("driver", ["k8s.io/minikube-hostpath", "rancher.io/local-path", "efs.csi.aws.com", EBS])
def test_minikube_8295_a_file_system_driver_provisions_no_block_volume(driver):
    result = check([claim(storageClassName="c", volumeMode="Block")], [node("n1"), storage_class("c", driver)])

    assert ([] if driver == EBS else ["warning claim-never-binds"]) == problems(result)


@pytest.mark.parametrize(("selected", "expected"), [("n1", []), ("n2", ["error unschedulable"])])
def test_karpenter_2150_the_node_needs_the_csi_driver(selected, expected):
    cluster = [node("n1"), csi_node("n1", EBS, []), node("n2"), csi_node("n2", "other", [])]
    workload = app(kind="StatefulSet", pod={**MOUNTS, "nodeSelector": {"kubernetes.io/hostname": selected}})

    result = check([claim(storageClassName="c"), workload], [*cluster, storage_class("c", EBS, volumeBindingMode=WAIT)])

    assert expected == problems(result)


def test_karpenter_3397_two_pools_provide_the_domains_of_a_spread_constraint():
    spot, on_demand = pool(("capacity-spread", "In", "2", "3")), pool(("capacity-spread", "In", "1"))
    cluster = [node("n1", **{"capacity-spread": "1"}), spot, {**on_demand, "metadata": {"name": "on-demand"}}]

    assert [] == problems(check([app(9, "2", pod=spread("capacity-spread"))], cluster))


def test_autoscaler_6000_karpenter_adds_a_node_in_a_zone_that_only_has_the_volume():
    term = {"matchExpressions": [{"key": "topology.ebs.csi.aws.com/zone", "operator": "In", "values": ["f"]}]}
    storage = [volume(nodeAffinity={"required": {"nodeSelectorTerms": [term]}}), claim(volumeName="disk")]

    result = check(
        [app(kind="StatefulSet", pod=MOUNTS), storage[1]], [MEMBER, pool(), storage[0]], snapshot_complete=True
    )

    assert [] == problems(result)


def test_a_pool_without_zones_is_assumed_to_have_three():
    constraints = [{**each, "minDomains": 3} for each in spread(ZONE)["topologySpreadConstraints"]]

    assert [] == problems(check([app(3, pod={"topologySpreadConstraints": constraints})], [MEMBER, pool()]))
