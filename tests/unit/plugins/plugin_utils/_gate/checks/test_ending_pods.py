# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pod that terminates frees its resources, and that of a Job does so later."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.checks.test_past import (
    N1,
    N2,
    check,
    errors,
    rule,
    running,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.checks.test_quota_shares import (
    bare,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.updates import (
    app,
    node,
    old,
    pod_of,
    quota,
    resource,
)

DEAD = {**N2, "spec": {"taints": [{"key": "node.kubernetes.io/unreachable", "effect": "NoExecute"}]}}


def terminating(workload, on="n1"):
    *stored, pod = running(workload, on)
    pod["metadata"]["deletionTimestamp"] = "2027-01-01T00:00:00Z"
    return [*stored, pod]


def job(name="report", cpu="3", on="n1", pod=None, **spec):
    template = app(1, cpu, name, pod={"restartPolicy": "Never", **(pod or {})})["spec"]["template"]
    stored = resource("batch/v1", "Job", name, spec={"template": template, **spec})
    return [stored, pod_of(stored, 0, on)]


def problems(result):
    return [f"{each.severity} {each.object.name} {each.rule}" for each in result.findings if each.severity != "note"]


def message(result, rule_id):
    (found,) = (each.message for each in result.findings if each.rule == rule_id)
    return found


@pytest.mark.parametrize("mode", ["each", "sequence"])
def test_a_release_gets_the_room_of_a_terminating_pod(mode):
    assert [] == problems(check([app(1, "3")], N1, *terminating(app(1, "3", "gone")), mode=mode))


def test_a_hook_gets_the_room_of_a_terminating_pod():
    hook = job("hook")[0]
    hook["metadata"]["annotations"] = {"helm.sh/hook": "pre-install"}

    assert [] == errors(check([hook], N1, *terminating(app(1, "3", "gone"))))


def test_a_drain_and_a_loss_get_the_room_of_a_terminating_pod():
    cluster = [N1, N2, *terminating(app(1, "3", "gone")), *running(app(1, "3"), "n2")]

    assert [] == problems(check([], *cluster, drain=["n2"], drain_remove=True))
    assert [True, True] == [loss.survives for loss in check([], *cluster, survive=1).survival]


@pytest.mark.parametrize(
    ("kind", "replicas", "found"),
    [("StatefulSet", 1, ["web unschedulable"]), ("DaemonSet", 1, ["web unschedulable"]), ("StatefulSet", 0, [])],
)
def test_a_successor_that_waits_for_the_end_of_a_pod_needs_its_room(kind, replicas, found):
    assert found == errors(check([app(1, "3")], N1, *terminating(app(replicas, "3", "db", kind))))


def test_a_pod_on_a_dead_node_does_not_end():
    apart = rule("podAntiAffinity", "gone")
    apart["affinity"]["podAntiAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"][0]["topologyKey"] = "zone"
    zone = [node("n1", zone="a"), {**DEAD, "metadata": node("n2", zone="a")["metadata"]}]

    assert ["web unschedulable"] == errors(check([app(pod=apart)], *zone, *terminating(app(name="gone"), "n2")))


def test_a_new_workload_gets_the_share_of_a_terminating_pod():
    full = {**quota(pods="1"), "status": {"used": {"pods": "1"}}}

    assert [] == errors(check([app()], N1, full, *terminating(app(name="gone"))))


def test_a_release_that_needs_the_room_of_a_job_gets_a_warning_with_its_name():
    far = {**N2, "spec": {"unschedulable": True}}

    result = check([app(1, "3")], N1, far, *job(), *job("elsewhere", on="n2"))

    assert ["warning web waits-for-job"] == problems(result)
    assert message(result, "waits-for-job").startswith("it waits until the Job default/report ends. Until then: 0/2")


@pytest.mark.parametrize("release", [[app(2)], [app(1, "1", "new")]], ids=["rollout", "new workload"])
def test_a_release_that_needs_the_share_of_a_job_gets_a_warning(release):
    full = {**quota(cpu="3"), "status": {"used": {"cpu": "3"}}}
    cluster = [N1, N2, full, *running(old(2), "n1", "n1")]

    result = check(release, *cluster, *job(cpu="1"))

    assert [] == errors(result)
    assert "the Job default/report ends" in message(result, "waits-for-job")
    assert 1 == len(errors(check(release, *cluster, *running(app(name="db"), "n1"))))


def test_a_job_excuses_no_pod_that_would_not_fit_anyway():
    assert ["web unschedulable"] == errors(check([app(1, "5")], N1, *job()))


def test_a_bare_pod_does_not_wait_for_the_share_of_a_job():
    assert ["tool quota-exceeded"] == errors(check([bare("tool")], N1, quota(pods="1"), *job(cpu="1")))
