# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""New labels and taints of the node a, beside the node b, which has room for one pod."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import FeatureGates
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.snapshot import Snapshot
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.simulation.node_changes import (
    rehearse_node_changes,
)
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kube.scheduling import clusters

SSD = {"disk": "ssd"}
NO_SCHEDULE, NO_EXECUTE = {"labels": SSD, "taints": ["db:NoSchedule"]}, {"labels": SSD, "taints": ["db=x:NoExecute"]}
EVICTED = "would be evicted, because of the taint db=x:NoExecute"
STAYS = "would keep running, but a DaemonSet starts no new pod on a node that does not accept it"
ONLY_A = {"nodeSelectorTerms": [{"matchFields": [{"key": "metadata.name", "operator": "In", "values": ["a"]}]}]}


def pod(name="web", kind="ReplicaSet", **spec):
    if kind == "DaemonSet":
        spec["affinity"] = {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": ONLY_A}}
    value = clusters.pod(name, on="a", requests={"cpu": "1"}, **spec)
    value["metadata"]["ownerReferences"] = [{"kind": kind, "name": "owner", "controller": True}]
    return value


CASES = {
    "a pod can start elsewhere": (NO_SCHEDULE, [pod()], []),
    "but not two": (NO_SCHEDULE, [pod("one"), pod("two")], ["default/two could not start again"]),
    "that of a DaemonSet stays": (NO_SCHEDULE, [pod(kind="DaemonSet")], [f"default/web {STAYS}"]),
    "a taint evicts": (NO_EXECUTE, [pod()], [f"default/web {EVICTED}"]),
    "and leaves no node": (
        NO_EXECUTE,
        [pod(nodeSelector=SSD)],
        ["default/web could not start again", f"default/web {EVICTED}"],
    ),
    "a toleration": (NO_EXECUTE, [pod(tolerations=[{"operator": "Exists"}])], []),
    "one that ends": (
        NO_EXECUTE,
        [pod(tolerations=[{"operator": "Exists", "tolerationSeconds": 60}])],
        [f"default/web {EVICTED}"],
    ),
    "a static pod": (NO_EXECUTE, [pod(kind="Node")], []),
    "an unused label": ({}, [pod("one"), pod("two")], []),
    "a selected label": ({}, [pod(nodeSelector=SSD)], ["default/web could not start again"]),
    "that of a DaemonSet": (
        {},
        [pod(kind="DaemonSet", nodeSelector=SSD)],
        ["default/web would be evicted, because the DaemonSet would no longer select the node"],
    ),
    "a pod that had no node before": ({}, [pod(nodeSelector={"disk": "tape"})], []),
}


@pytest.mark.parametrize(("change", "pods", "expected"), CASES.values(), ids=CASES)
def test_the_harm_of_a_change(change, pods, expected):
    snapshot = Snapshot([clusters.node("a", labels=SSD, cpu="2"), clusters.node("b", cpu="1"), *pods], complete=True)
    changed = [clusters.node("a", cpu="2", **change)]

    found = rehearse_node_changes(snapshot, changed, FeatureGates())

    assert expected == [
        f"{', '.join(each.pods)} {each.harm.partition(': 0/2 nodes are available')[0]}" for each in found
    ]
    assert [STAYS not in line for line in expected] == [each.blocks for each in found]
    assert [] == rehearse_node_changes(snapshot, changed, FeatureGates(), exempt=["a"])


def harms(pods, others):
    snapshot = Snapshot([clusters.node("a", labels=SSD, cpu="2"), *others, *pods], complete=True)
    found = rehearse_node_changes(snapshot, [clusters.node("a", cpu="2", **NO_SCHEDULE)], FeatureGates())
    return [(each.harm, each.blocks) for each in found]


def test_a_pod_is_tried_again_after_the_one_that_it_needs():
    term = {"topologyKey": clusters.HOSTNAME, "labelSelector": {"matchLabels": {"app": "cache"}}}
    near = {"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}
    others = [clusters.node(name, labels={clusters.HOSTNAME: name}, cpu="2") for name in "ab"]
    snapshot = Snapshot([*others, pod("app", affinity=near), pod("cache", labels={"app": "cache"})], complete=True)
    tainted = clusters.node("a", labels={clusters.HOSTNAME: "a"}, cpu="2", taints=["db:NoSchedule"])

    assert [] == rehearse_node_changes(snapshot, [tainted], FeatureGates())


@pytest.mark.parametrize(
    ("spare", "outcome", "blocks"),
    [("1", "its replacement runs on c", False), ("0", "its replacement stays Pending", True)],
)
def test_a_change_names_the_pods_that_a_restart_would_preempt(spare, outcome, blocks):
    low = pod("low")
    low["spec"]["nodeName"] = "b"
    others = [clusters.node("b", labels=SSD, cpu="1"), clusters.node("c", cpu=spare)]

    found = harms([pod(priority=1, nodeSelector=SSD), low], others)

    assert [(f"could start again only by preempting default/low; {outcome}", blocks)] == found
