# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The answers after a first correction, after a reboot, and during a rollout."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_audit import (
    UNREADY,
    deleted,
    problems,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_causes import (
    CLOCK,
    CRASHING,
    DEAD,
    created,
    first,
    new_revision,
    restarted,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_misplaced import rule
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_why import (
    LONG_AGO,
    NOW,
    READY,
    A,
    B,
    container,
    entries,
    event,
    node,
    workload,
)

AN_HOUR_AGO, PENDING = "2027-01-09T11:00:00Z", {"phase": "Pending"}
BOTH = pytest.mark.parametrize("arguments", [[], ["deploy/web"]], ids=["audit", "workload"])


def ended(pod, reason):
    return {**pod, "metadata": {**pod["metadata"], "name": "ended"}, "status": {"phase": "Failed", "reason": reason}}


@BOTH
def test_the_newest_pending_pod_is_explained(why, arguments):
    stored, old = workload("web", [""], nodeSelector={"disk": "sdd"})
    new = {**new_revision(old, "", PENDING), "spec": {"containers": [container("64")]}}
    new["metadata"]["name"] = "web-z"

    found = entries(why, [A, CLOCK, stored, *created([old], LONG_AGO), *created([new], AN_HOUR_AGO)], *arguments)

    assert "because it requests 64 cpu" in found[0]["summary"]


@BOTH
def test_a_pod_that_no_scheduler_has_seen_yet_hides_no_other(why, arguments):
    stored, old = workload("web", [""], "64")
    new = {**new_revision(old, "", PENDING), "spec": {"containers": [container()]}}

    found = entries(why, [A, CLOCK, stored, *created([old], LONG_AGO), *created([new], NOW)], *arguments)

    assert "because it requests 64 cpu" in found[0]["summary"]


@BOTH
def test_the_newest_failing_pod_is_explained(why, arguments):
    stored, old = workload("web", "a", status=CRASHING)
    status = {**UNREADY, "containerStatuses": [{"name": "app", "state": {"terminated": {"exitCode": 7}}}]}
    new = new_revision(old, "a", status)
    new["metadata"]["name"] = "web-z"

    found = entries(why, [A, stored, *created([old], LONG_AGO), *created([new], AN_HOUR_AGO)], *arguments)

    assert "exited with code 7" in found[0]["summary"]


@BOTH
@pytest.mark.parametrize("reason", ["Terminated", "NodeAffinity"])
@pytest.mark.parametrize(("status", "is_problem"), [(READY, False), (UNREADY, True)])
def test_a_pod_that_the_kubelet_has_ended_is_a_hint_once_it_is_replaced(why, arguments, reason, status, is_problem):
    stored, pod = workload("web", "a", status=status)

    found = entries(why, [A, stored, pod, ended(pod, reason)], *arguments)

    assert [is_problem] == [entry["problem"] for entry in found if "the kubelet of a ended it" in entry["summary"]]


@pytest.mark.parametrize(
    ("rebooted", "exit_time", "topics"),
    [("a", "11:38", []), ("a", "11:50", ["restarted"]), ("a", "11:10", ["restarted"]), ("b", "11:38", ["restarted"])],
    ids=["at the shutdown", "after the reboot", "long before it", "another node"],
)
def test_an_exit_at_a_reboot_is_no_crash(why, rebooted, exit_time, topics):
    reboot = event(f"Node/{rebooted}", "Rebooted", lastTimestamp="2027-01-09T11:40:00Z")
    pods = workload("web", "a", status=restarted(3, f"2027-01-09T{exit_time}:00Z"))

    assert topics == problems(why, [A, B, CLOCK, reboot, *pods])


def test_the_two_pods_of_a_rollout_may_share_a_node(why):
    stored, old = workload("web", "a")

    assert [] == problems(why, [A, B, stored, old, new_revision(old, "a", READY)])


@BOTH
@pytest.mark.parametrize("nodes", ["a", "aa"], ids=["between two attempts", "during one"])
def test_a_template_with_a_node_name_is_the_cause_of_rejections(why, arguments, nodes):
    stored, *pods = workload("web", nodes, nodeName="a")
    stored["spec"]["replicas"] = 2
    pods[1:] = [{**pod, "status": PENDING} for pod in created(pods[1:], NOW)]

    found = entries(why, [A, B, CLOCK, stored, *pods, ended(pods[0], "OutOfcpu")], *arguments)

    assert ["replace nodeName in its template with a nodeSelector"] == [
        entry["fix"].partition(":")[0] for entry in found if entry["fix"]
    ]


def test_replicas_that_avoid_each_other_learn_what_their_rollout_needs(why):
    entry = first(why, [A, B, *workload("web", ["a", "b", ""], **rule("podAntiAffinity", "web"))], "deploy/web")

    assert entry["fix"] == (
        "run 2 replicas; or make the anti-affinity preferred instead of required, and set "
        "spec.strategy.rollingUpdate.maxUnavailable to 2"
    )


@pytest.mark.parametrize(("unavailable", "plans"), [(0, 1), (1, 1), (2, 0)])
def test_missing_pods_count_against_max_unavailable(why, unavailable, plans):
    _old, *pods = workload("web", "ab", "100m", **rule("podAntiAffinity", "web"))
    stored, new, *_others = workload("web", ["", "", ""], "100m")
    stored["spec"]["strategy"] = {"rollingUpdate": {"maxUnavailable": unavailable}}

    entry = first(why, [A, B, stored, *pods, new_revision(new, "", PENDING)], "new")

    texts = [plan["text"].partition(". ")[0] for plan in entry["plans"] if plan["kind"] == "rollout"]
    assert ["Set spec.strategy.rollingUpdate.maxUnavailable to 2"] * plans == texts


def test_a_workload_counts_the_replicas_that_it_wants(why):
    stored, lost, *others = workload("web", "abc", kind="StatefulSet")

    found = entries(why, [DEAD, B, node("c"), stored, deleted(lost), *others], "sts/web")

    assert "2 of 3 pods ready, on b (1) and c (1)" == found[-1]["summary"]


def test_the_audit_counts_the_replicas_that_wait_behind_a_pending_one(why):
    stored, pod, *_uncreated = workload("web", ["", "", ""], "64", kind="StatefulSet")

    assert entries(why, [A, stored, pod])[0]["summary"].startswith("1 of 3 pods Pending")
