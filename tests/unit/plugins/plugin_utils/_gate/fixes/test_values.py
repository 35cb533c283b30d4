# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A user who copies the value of a fix is rid of its finding.

This file has the fixes that are computed. The others are tried at run time: see test_advice.py, the edits in
lint/test_tables.py, and why/test_demand.py.
"""

from __future__ import annotations

import re

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.edits import with_changes
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.fixes.test_advice import (
    workers,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import run_default
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.updates import (
    HOSTNAME,
    app,
    pod_of,
    resource,
)

CONTAINER = "spec.template.spec.containers[0]"
GUARANTEED = {"rules": [{"name": "guaranteed", "require": {"qos": "Guaranteed"}}]}


def fixes(rule, release, cluster=(), **params):
    result = run_default(definition=release, cluster_objects=list(cluster), **params)
    return [finding.fix for finding in result.findings if finding.rule == rule]


def sized(requests, limits, replicas=2, **more):
    return app(replicas, container={"resources": {"requests": requests, "limits": limits}}, **more)


def test_guaranteed_has_a_price_and_an_alternative():
    web = sized({"cpu": "100m", "memory": "256Mi"}, {"cpu": "3", "memory": "256Mi"})

    assert (
        f"set {CONTAINER}.resources.requests.cpu to 3, which reserves 5800m more cpu for its 2 pods; "
        f"or set {CONTAINER}.resources.limits.cpu to 100m, which throttles the CPU at that limit"
    ) == fixes("policy/guaranteed", [web], policy=GUARANTEED)[0]


@pytest.mark.parametrize(
    ("web", "price", "risk"),
    [
        (
            sized({"cpu": "1", "memory": "256Mi"}, {"memory": "1Gi"}, 3),
            "reserves 2304Mi more memory for its 3 pods",
            "kills a container that needs more memory",
        ),
        (
            sized({"cpu": "1", "memory": "1Gi"}, {"cpu": "2", "memory": "2Gi"}, kind="DaemonSet"),
            "reserves 1 more cpu and 1Gi more memory for each pod",
            "throttles the CPU at that limit, and kills a container that needs more memory",
        ),
        (
            app(pod={"resources": {"requests": {"cpu": "1"}, "limits": {"cpu": "4", "memory": "1Gi"}}}),
            "reserves 3 more cpu",
            "throttles the CPU at that limit",
        ),
    ],
)
def test_both_ways_to_guaranteed_work(web, price, risk):
    (fix,) = fixes("policy/guaranteed", [web], policy=GUARANTEED)

    assert [price, risk] == [way.partition(", which ")[2] for way in fix.split("; or ")]
    for way in fix.split("; or "):
        changed = with_changes(web, dict(re.findall(r"set (\S+) to (\w+)", way)))
        assert [] == fixes("policy/guaranteed", [changed], policy=GUARANTEED)


def test_limits_that_equal_the_requests_are_free():
    (fix,) = fixes("policy/guaranteed", [sized({"cpu": "1", "memory": "1Gi"}, {})], policy=GUARANTEED)

    assert f"set {CONTAINER}.resources.limits.cpu to 1 and set {CONTAINER}.resources.limits.memory to 1Gi" == fix


def test_the_maximum_of_an_autoscaler_fits():
    def release(maximum):
        spec = {
            "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"},
            "maxReplicas": maximum,
        }
        return [app(None), resource("autoscaling/v2", "HorizontalPodAutoscaler", "web", spec=spec)]

    assert ["lower maxReplicas to 4, or add nodes"] == fixes("autoscaler-exceeds-capacity", release(9), workers(1))
    assert [] == fixes("autoscaler-exceeds-capacity", release(4), workers(1))


def test_both_sizes_for_a_heap_fit():
    def java(heap, limit):
        variable = {"name": "JAVA_TOOL_OPTIONS", "value": f"-Xmx{heap}"}
        return [app(container={"env": [variable], "resources": {"limits": {"memory": limit}}})]

    (fix,) = fixes("heap-exceeds-limit", java("2g", "1Gi"))
    heap, limit = re.findall(r"to (\d+)Mi", fix)

    assert [] == fixes("heap-exceeds-limit", java(f"{heap}m", "1Gi"))
    assert [] == fixes("heap-exceeds-limit", java("2g", f"{limit}Mi"))


@pytest.mark.parametrize(("kind", "length"), [("StatefulSet", 60), ("StatefulSet", 63)])
def test_a_name_of_the_advised_length_is_valid(kind, length):
    def named(count):
        return [with_changes(app(kind=kind), {"metadata.name": "a" * count})]

    limits = re.findall(r"at most (\d+)", " ".join(fixes("generated-name-invalid", named(length))))

    assert [] == fixes("generated-name-invalid", named(min(map(int, limits))))


@pytest.mark.parametrize(("prefers_two", "fix"), [(False, "run at least 3 replicas"), (True, "")])
def test_more_replicas_are_advised_only_if_they_outlast_the_loss(prefers_two, fix):
    term = {"key": HOSTNAME, "operator": "In", "values": ["n1", "n2"]}
    preferred = [{"weight": 100, "preference": {"matchExpressions": [term]}}] if prefers_two else []
    web = app(2, pod={"affinity": {"nodeAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": preferred}}})

    assert [fix] == fixes("replicas-not-spread", [web], workers(3), survive=2)


def drain_fix(web, waiting, **spec):
    budget = resource(
        "policy/v1", "PodDisruptionBudget", "web", spec={"selector": {"matchLabels": {"app": "web"}}, **spec}
    )
    pods = [pod_of(web, number, f"n{number + 1}", reason) for number, reason in enumerate(waiting)]
    return "".join(fixes("drain-blocked", None, [*workers(2), web, *pods, budget], drain=["n1"]))


@pytest.mark.parametrize(
    ("kind", "waiting", "before", "after"),
    [
        ("StatefulSet", ["Error", "Error"], {"minAvailable": 1}, {"unhealthyPodEvictionPolicy": "AlwaysAllow"}),
        ("StatefulSet", ["Error", ""], {"minAvailable": 2}, {"unhealthyPodEvictionPolicy": "AlwaysAllow"}),
        ("StatefulSet", ["", ""], {"maxUnavailable": 0}, {"maxUnavailable": 1}),
        ("Job", ["", ""], {"minAvailable": 2}, {"minAvailable": 1}),
    ],
)
def test_the_advised_budget_lets_the_drain_finish(kind, waiting, before, after):
    web, ((name, value),) = app(2, kind=kind), after.items()

    assert f"{name}: {value}" in drain_fix(web, waiting, **before)
    assert "" == drain_fix(web, waiting, **{**before, **after})


def test_no_value_is_advised_for_a_budget_that_an_unready_pod_would_use_up():
    web = app(2, kind="StatefulSet")

    assert drain_fix(web, ["", "Error"], maxUnavailable=0).endswith("are Pending, and relax the budget")
    assert drain_fix(web, ["", "Error"], maxUnavailable=1).startswith("repair the pods that are not ready")
