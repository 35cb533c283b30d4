# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A removal leaves room for the replicas that an autoscaler may add."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.test_capacity import nodes
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.test_services import check, removal
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_misplaced import rule
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_why import workload


def autoscaler(target, most, kind="Deployment"):
    spec = {"scaleTargetRef": {"kind": kind, "name": target}, "minReplicas": 1, "maxReplicas": most}
    return {"kind": "HorizontalPodAutoscaler", "metadata": {"name": f"{target}-load"}, "spec": spec}


def quota(pods):
    return {"kind": "ResourceQuota", "metadata": {"name": "pods"}, "spec": {"hard": {"pods": str(pods)}}}


WEB = workload("web", "bc")
REACHES = "no: the autoscaler default/web-load could reach only {} of its {} replicas"
CASES = {
    "the maximum still fits": ([*WEB, autoscaler("web", 12)], "yes"),
    "one replica too many": ([*WEB, autoscaler("web", 13)], REACHES.format(12, 13)),
    "it does not fit today": ([*WEB, autoscaler("web", 17)], "yes"),
    "a quota stops it today": ([*WEB, autoscaler("web", 13), quota(12)], "yes"),
    "a quota allows it": ([*WEB, autoscaler("web", 13), quota(13)], REACHES.format(12, 13)),
    "the moved pods take room": ([*WEB, *workload("api", "a"), autoscaler("web", 12)], REACHES.format(11, 12)),
    "each maximum counts alone": ([*WEB, *workload("api", "d"), autoscaler("web", 11), autoscaler("api", 10)], "yes"),
    "one replica for each node": (
        [*workload("web", "bc", **rule("podAntiAffinity", "web")), autoscaler("web", 4)],
        REACHES.format(3, 4),
    ),
    "a StatefulSet": (
        [*workload("web", "bc", kind="StatefulSet"), autoscaler("web", 13, "StatefulSet")],
        REACHES.format(12, 13),
    ),
    "a target with zero replicas": ([*workload("web", ""), autoscaler("web", 13)], "yes"),
    "a missing target": ([autoscaler("web", 13)], "yes"),
}


@pytest.mark.parametrize(("objects", "answer"), CASES.values(), ids=CASES)
def test_each_maximum_that_fits_today_must_still_fit(objects, answer):
    assert answer == removal([*nodes("abcd"), *objects])


def test_the_nodes_that_are_offered_together_leave_the_maximum():
    table = check([*nodes("abcde"), *WEB, autoscaler("web", 14)], survive=1).capacity

    assert (["yes"] * 5, ["a"]) == ([each.can_go for each in table.nodes], table.removable)
    assert "d: the autoscaler default/web-load could reach only 12 of its 14 replicas" == table.refusal


def test_the_check_of_a_removal_names_the_autoscaler():
    (finding,) = check([*nodes("abcd"), *WEB, autoscaler("web", 13)], drain=["a"], drain_remove=True).findings

    assert ("warning", "web-load") == (finding.severity, finding.object.name)
    assert (
        "after the removal of a, only 12 of its maximum of 13 replicas would get a node; today all do"
        == finding.message
    )
