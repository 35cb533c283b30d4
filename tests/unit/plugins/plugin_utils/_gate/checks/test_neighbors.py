# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a release does to the workloads beside it."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import prune_object
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.apply import ObjectResult
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.apply.rollout import awaited
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.checks.test_ending_pods import (
    DEAD,
    job,
    message,
    problems,
    terminating,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.checks.test_past import (
    N1,
    N2,
    N3,
    check,
    errors,
    rule,
    running,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.checks.test_quota_shares import (
    bare,
    limit_range,
    with_default,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.updates import (
    app,
    old,
    pod_of,
    quota,
    resource,
)

ON_N1 = {"nodeSelector": N1["metadata"]["labels"]}
URGENT = app(1, "3", pod={"priorityClassName": "high", **ON_N1})
BLOG = running(app(1, "3", "blog"), "n1")


def ranked(name, priority):
    *stored, pod = running(app(1, "3", name, pod={"priorityClassName": name}), "n1")
    pod["spec"]["priority"] = priority
    return [resource("scheduling.k8s.io/v1", "PriorityClass", name, value=priority), *stored, pod]


@pytest.mark.parametrize(
    ("others", "severity", "fate"),
    [
        (BLOG, "error", "its replacement stays Pending"),
        ([N2, *BLOG], "warning", "its replacement runs on n2"),
        (ranked("spare", -10), "warning", "its replacement stays Pending"),
        ([N2, bare("tool", "3", "n1")], "error", "no controller recreates it"),
        ([N2, *job(backoffLimit=0)], "error", "the Job fails for good"),
        (job(backoffLimit=6), "warning", "its replacement stays Pending"),
        (
            [N2, *ranked("db", 5), *running(app(1, "3", "blog"), "n2")],
            "error",
            "its replacement preempts default/blog-0h on n2, which does not return",
        ),
    ],
    ids=["service", "returns", "placeholder", "bare pod", "job fails", "job waits", "victim of the victim"],
)
def test_a_victim_that_cannot_return_is_an_error(others, severity, fate):
    result = check([URGENT], N1, *others)

    assert [f"{severity} web preempts"] == problems(result)
    assert fate in message(result, "preempts")


@pytest.mark.parametrize("priority", [0, 1000], ids=["its own old pod", "another pod"])
def test_the_victim_of_a_later_rollout_is_no_error(priority):
    small = app(1, "2", pod={"priorityClassName": "high"})
    *stored, pod = running(small, "n1")
    pod["spec"]["priority"] = priority

    result = check([small], N1, *stored, pod, *running(app(1, "2", "blog"), "n1"))

    assert ["warning web preempts"] == problems(result)


def test_a_victim_returns_after_a_job_of_the_release():
    assert ["warning report preempts"] == problems(check(job(pod={"priorityClassName": "high"})[:1], N1, *BLOG))


def test_an_autoscaler_may_add_a_node_for_a_victim():
    pool = resource("karpenter.sh/v1", "NodePool", "default", spec={"template": {"spec": {}}})

    result = check([URGENT], N1, pool, *BLOG)

    assert ["warning web preempts"] == problems(result)
    assert message(result, "preempts").endswith("unless the autoscaler adds a node")


CACHE = app(1, "2", "cache", pod=rule("podAffinity", "shop"))
APART = rule("podAntiAffinity", "shop")


@pytest.mark.parametrize("beside", [[], [CACHE]], ids=["outside", "in the release"])
def test_a_rollout_that_leaves_a_partner_behind_names_the_restart(beside):
    cluster = [N1, N2, *running(old(name="shop", pod=APART), "n1"), *running(CACHE, "n1")]

    (found,) = (
        each
        for each in check([app(name="shop", pod=APART), *beside], *cluster).findings
        if each.rule == "separates-pods"
    )

    assert ("warning", "shop") == (found.severity, found.object.name)
    assert found.message.endswith(
        "Deployment default/cache, whose pod affinity requires them: the pod cache-0h stays on n1"
    )
    assert "after the rollout, run: kubectl rollout restart deployment/cache -n default" == found.fix


def test_a_partner_without_room_must_not_restart():
    cluster = [N1, N2, *running(old(name="shop", pod=APART), "n1"), *running(CACHE, "n1")]

    result = check([app(1, "3", "shop", pod=APART)], *cluster)

    assert ["do not restart it"] == [each.fix[-17:] for each in result.findings if each.rule == "separates-pods"]


@pytest.mark.parametrize(("shop", "cache"), [(ON_N1, "n1"), (APART, "n3")], ids=["together", "apart before"])
def test_a_rollout_that_separates_nothing_gets_no_warning(shop, cache):
    cordoned = {**N3, "spec": {"unschedulable": True}}
    cluster = [N1, N2, cordoned, *running(old(name="shop", pod=shop), "n1"), *running(CACHE, cache)]

    assert "warning shop separates-pods" not in problems(check([app(name="shop", pod=shop)], *cluster))


def autoscaler(minimum, maximum):
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}
    spec = {"scaleTargetRef": target, "minReplicas": minimum, "maxReplicas": maximum}
    return resource("autoscaling/v2", "HorizontalPodAutoscaler", "scaler", spec=spec)


@pytest.mark.parametrize(
    ("bounds", "quotas", "found"),
    [
        ((5, 6), [quota(cpu="3")], ["error scaler quota-exceeded"]),
        ((9, 10), [], ["error scaler unschedulable"]),
        ((2, 9), [], ["warning scaler autoscaler-exceeds-capacity"]),
        ((2, 5), [quota(cpu="3")], ["warning scaler quota-exceeded"]),
        ((1, 3), [quota(cpu="3")], []),
    ],
)
def test_the_target_of_an_autoscaler_is_simulated_outside_the_release(bounds, quotas, found):
    assert found == problems(check([autoscaler(*bounds)], N1, N2, *quotas, *running(app(2), "n1", "n2")))


def test_an_autoscaler_is_not_blamed_for_a_pod_that_is_pending_today():
    assert [] == errors(check([autoscaler(2, 2)], N1, *running(app(2, "3"), "n1", "")))


def test_a_raised_minimum_competes_with_the_release():
    assert 1 == len(errors(check([autoscaler(3, 3), app(1, "2", "new")], N1, *running(app(), "n1"))))


@pytest.mark.parametrize(
    ("default", "quotas", "cause"),
    [
        ("500m", [quota(cpu="900m")], "limits cpu to 900m"),
        ("5", [], "Insufficient cpu"),
        ("500m", [quota(cpu="1")], ""),
    ],
)
def test_a_new_default_is_simulated_for_the_pods_that_run(default, quotas, cause):
    result = check([limit_range(default)], N1, N2, limit_range("100m"), *quotas, *with_default("100m", "n1", "n2"))

    assert (["warning limits blocks-running-workloads"] if cause else []) == problems(result)
    assert all(cause in each.message for each in result.findings)


def test_a_new_default_is_not_blamed_for_a_pod_that_has_no_node_anyway():
    cordoned = {**N1, "spec": {"unschedulable": True}}

    assert [] == problems(check([limit_range("200m")], cordoned, *with_default("100m", "n1")))


AGENT = app(name="agent", kind="DaemonSet")


@pytest.mark.parametrize("known", [slice(None), slice(1), slice(1, None)], ids=["all", "template", "pod"])
@pytest.mark.parametrize(("cpu", "found"), [("3500m", ["web unschedulable"]), ("3", [])])
def test_a_planned_node_gets_the_daemon_sets(cpu, found, known):
    assert found == errors(check([app(1, cpu)], N1, N2, *running(AGENT, "n1")[known], *BLOG))


def test_a_planned_node_gets_no_daemon_set_that_does_not_select_it_and_none_twice():
    picky = app(name="agent", kind="DaemonSet", pod=ON_N1)

    assert [] == errors(check([app(1, "4")], N1, N2, *running(picky, "n1")))
    assert [] == errors(check([AGENT, app(1, "3")], N1, N2, *running(AGENT, "n1"), *BLOG))


def test_a_daemon_set_without_a_template_may_omit_a_planned_node_like_another_one():
    assert [] == errors(check([app(1, "4")], N1, N2, N3, *running(AGENT, "n3")[1:], *BLOG))


def stateful_set(replicas=1, **spec):
    stored = app(replicas, name="db", kind="StatefulSet", pod={"nodeSelector": N2["metadata"]["labels"]})
    return {**stored, "spec": {**stored["spec"], **spec}}


def as_saved(objects):
    return [prune_object(each) for each in objects]


def test_an_unchanged_stateful_set_on_a_dead_node_blocks_no_hotfix():
    cluster = as_saved([N1, DEAD, *terminating(stateful_set(), "n2"), *running(old(), "n1")])

    result = check([stateful_set(), app()], *cluster)

    assert ["warning db rollout-stuck"] == problems(result)
    assert "its pod db-0 cannot stop on the unreachable node n2" in message(result, "rollout-stuck")
    for is_changed, names in ((False, ["web"]), (True, ["db", "web"])):
        applied = [ObjectResult(each.subject, {}, is_changed) for each in result.workloads]
        assert names == [each.subject.name for each in awaited(result, applied)]


@pytest.mark.parametrize("changed", [stateful_set(2), old(name="db", kind="StatefulSet")], ids=["replicas", "template"])
def test_a_changed_stateful_set_on_a_dead_node_stays_an_error(changed):
    assert 1 == len(errors(check([changed], *as_saved([N1, DEAD, *terminating(stateful_set(), "n2")]))))


def test_a_pod_that_tolerates_its_dead_node_forever_gets_a_warning():
    patient = app(pod={"tolerations": [{"key": "node.kubernetes.io/unreachable", "operator": "Exists"}]})

    result = check([patient], N1, DEAD, *running(patient, "n2"))

    assert "its pod web-0h stays on the unreachable node n2, which it tolerates forever" == message(
        result, "rollout-stuck"
    )
    assert [] == errors(result)


@pytest.mark.parametrize(("replicas", "found"), [(2, ["warning db rollout-stuck"]), (1, [])])
def test_an_unready_pod_keeps_a_stateful_set_with_on_delete_from_scaling(replicas, found):
    stored = stateful_set(updateStrategy={"type": "OnDelete"})
    release = {**stored, "spec": {**stored["spec"], "replicas": replicas}}

    assert found == problems(check([release], N2, stored, pod_of(stored, 0, "n2", "CrashLoopBackOff")))
