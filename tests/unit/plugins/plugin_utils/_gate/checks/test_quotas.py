# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Quotas admit the pods of a release one by one. `UPDATES` has the cases that the real controllers run."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.applied_fields import LAST_APPLIED
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.checks.test_past import (
    HIGH,
    N1,
    N2,
    check,
    errors,
    nodes,
    running,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import run_default
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.updates import (
    ONE_DOWN,
    app,
    old,
    pod_of,
    quota,
    resource,
)

URGENT = {"priorityClassName": "high"}
LIMITED = {"resources": {"requests": {"cpu": "3"}, "limits": {"cpu": "3"}}}
NAMES = ("a", "b", "c")
SHRINKING = [app(1, "500m", name) for name in NAMES]
LARGE = [each for name in NAMES for each in running(old(1, "1", name), "n1")]


def messages(result, rule):
    return [each.message for each in result.findings if each.rule == rule]


def test_rollouts_that_wait_for_each_other_get_one_error():
    result = check(SHRINKING, N1, quota(cpu="3"), *LARGE)

    assert ["a rollout-exceeds-quota"] == errors(result)
    assert messages(result, "rollout-exceeds-quota")[0] == (
        "the rollout hangs, because its next pod is rejected: ResourceQuota team limits cpu to 3, the pods that exist"
        " use 3, and a new one needs 500m. It also stops Deployment b and 1 more"
    )


def test_a_quota_of_the_release_replaces_that_of_the_cluster():
    assert [] == errors(check([quota(cpu="3500m"), *SHRINKING], N1, quota(cpu="3"), *LARGE))


@pytest.mark.parametrize(
    "other",
    [
        {"spec": {"hard": {"cpu": "3"}, "scopes": ["Terminating"]}},
        {"metadata": {"name": "team", "namespace": "other"}},
        {"spec": {"hard": {"cpu": "3500m", "requests.memory": "none"}}},
    ],
    ids=["scope", "namespace", "malformed"],
)
def test_a_quota_that_does_not_apply_rejects_nothing(other):
    assert [] == errors(check(SHRINKING, N1, {**quota(cpu="3"), **other}, *LARGE))


def test_a_pod_that_terminates_anyway_frees_its_share():
    leaving = pod_of(app(1, "500m", "other"), 0)
    leaving["metadata"]["deletionTimestamp"] = "2027-01-01T00:00:00Z"

    assert [] == errors(check(SHRINKING, N1, quota(cpu="3500m"), leaving, *LARGE))


@pytest.mark.parametrize(
    ("limit", "rule"), [({"limits.cpu": "9"}, "quota-needs-amounts"), ({"cpu": "3"}, "quota-exceeded")]
)
def test_a_rejected_pod_moves_no_neighbor_but_names_its_victim(limit, rule):
    neighbor = app(1, "3", "db", container=LIMITED)

    result = check([neighbor, app(1, "2", pod=URGENT)], N1, quota(**limit), *running(neighbor, "n1"))

    assert [f"web {rule}"] == errors(result)
    assert {"db": ["n1"], "web": ["n1"]} == nodes(result)
    assert "evicts default/db-0h" in messages(result, "preempts")[0]
    assert [] == messages(result, "rollout-stuck")


@pytest.mark.parametrize("survive", [None, 1])
@pytest.mark.parametrize(("limit", "fate"), [("9", "its replacement runs on n2"), ("1", "would reject a new pod")])
def test_admission_decides_about_a_victim_outside_the_release(limit, fate, survive):
    victim = [quota(cpu=limit), *running(app(1, "3", "db"), "n1")]
    other = [{**each, "metadata": {**each["metadata"], "namespace": "other"}} for each in victim]
    urgent = app(1, "3", pod={**URGENT, "nodeSelector": N1["metadata"]["labels"]})

    assert fate in messages(check([urgent], N1, N2, *other, survive=survive), "preempts")[0]


@pytest.mark.parametrize(
    ("job_event", "quota_event", "found"),
    [("pre-upgrade", "", ["hook quota-exceeded"]), ("pre-upgrade", "pre-upgrade", []), ("pre-install", "", [])],
)
def test_a_hook_meets_the_quota_of_its_time(job_event, quota_event, found):
    job = resource(
        "batch/v1", "Job", "hook", spec={"template": app(pod={"restartPolicy": "Never"})["spec"]["template"]}
    )
    job["metadata"]["annotations"], raised = {"helm.sh/hook": job_event}, quota(cpu="3")
    raised["metadata"]["annotations"] = {"helm.sh/hook": quota_event} if quota_event else {}
    stored = {**quota(cpu="1"), "status": {"used": {"cpu": "1"}}}

    assert found == errors(check([job, raised], N1, stored, *running(app(name="db"), "n1")))
    assert [] == errors(check([job, raised], N1))


@pytest.mark.parametrize(("had_it", "found"), [(True, ["web rollout-exceeds-quota"]), (False, [])])
@pytest.mark.parametrize(
    "field", [{"pod": URGENT}, {"container": {"resources": {"requests": {"cpu": "1"}, "limits": {"cpu": "1"}}}}]
)
def test_a_removed_field_starts_a_rollout_in_an_export_without_managers(field, had_it, found):
    stored, *rest = running(app(**field), "n1", observedGeneration=1, updatedReplicas=1)
    applied = json.dumps(app(**field) if had_it else app())
    stored["metadata"] = {**stored["metadata"], "annotations": {LAST_APPLIED: applied}}

    assert found == errors(check([app()], N1, quota(pods="1"), stored, *rest))


def test_an_unknown_limit_range_may_let_a_pod_in():
    neighbor = app(1, "3", "db", container=LIMITED)
    cluster = [HIGH, N1, quota(**{"limits.cpu": "9"}), *running(neighbor, "n1")]

    result = run_default(definition=[neighbor, app(1, "2", pod=URGENT)], cluster_objects=cluster)

    assert ["db unschedulable"] == errors(result)


def test_a_victim_whose_successor_the_quota_rejects_is_an_error():
    victim, limited = (
        app(1, "3", "db"),
        app(1, "3", container=LIMITED, pod={**URGENT, "nodeSelector": N1["metadata"]["labels"]}),
    )

    result = check([victim, limited], N1, N2, quota(**{"limits.cpu": "9"}), *running(victim, "n1"))

    assert ["db rollout-exceeds-quota"] == errors(result)
    assert "ResourceQuota team requires limits.cpu for c" in messages(result, "rollout-exceeds-quota")[0]


def test_a_pending_pod_is_admitted_already():
    web = app(2)
    cluster = running(web, "n1", "")

    assert [] == errors(check([web], N1, quota(pods="1"), *cluster))


def test_only_as_many_pods_as_are_pending_are_admitted_already():
    web, neighbor = app(2, "3", pod=URGENT), app(1, "3", "db")

    result = check([neighbor, web], N1, N2, quota(pods="2"), *running(web, ""), *running(neighbor, "n1"))

    assert ["web quota-exceeded"] == errors(result)


def test_a_pod_that_has_waited_for_its_share_preempts():
    release = [app(1, "2", "db"), app(1, "2500m", pod=URGENT), app(1, "100m", "cache", rolling=ONE_DOWN)]
    cluster = [*running(release[0], "n1"), *running(old(1, "2", "cache"), "n1")]

    assert ["db unschedulable"] == errors(check(release, N1, quota(cpu="5"), *cluster))


def autoscaler(name):
    spec = {"scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": name}, "maxReplicas": 4}
    return resource("autoscaling/v2", "HorizontalPodAutoscaler", name, spec=spec)


def test_an_autoscaler_may_remove_what_the_quota_rejects():
    assert [] == errors(check([app(4), autoscaler("web")], N1, quota(pods="2"), *running(app(), "n1")))


def test_keda_decides_how_many_pods_a_new_workload_needs():
    scaler = resource("keda.sh/v1alpha1", "ScaledObject", "web", spec={"scaleTargetRef": {"name": "web"}})

    assert "web rollout-exceeds-quota" not in errors(check([app(4), scaler], N1, quota(pods="2")))


def test_an_autoscaler_does_not_free_a_rollout():
    result = check([*SHRINKING, *map(autoscaler, NAMES)], N1, quota(cpu="3"), *LARGE)

    assert ["a rollout-exceeds-quota"] == errors(result)


def test_workloads_that_grow_and_shrink_also_wait_for_each_other():
    result = check([app(2, "250m", name) for name in NAMES], N1, N2, quota(cpu="3"), *LARGE)

    assert ["a rollout-exceeds-quota"] == errors(result)


def test_a_bare_pod_that_exists_counts_once():
    bare = {**pod_of(app(), 0), "metadata": {"name": "tool"}}
    cluster = [N1, quota(pods="2"), bare, *running(old(name="db"), "n1")]

    assert [] == errors(check([bare, app(name="db", rolling=ONE_DOWN)], *cluster))


def test_the_old_pods_of_an_operator_free_their_share():
    before, after = ({**each, "apiVersion": "argoproj.io/v1alpha1", "kind": "Rollout"} for each in (old(), app()))

    assert [] == errors(check([after], N1, quota(pods="1"), *running(before, "n1")))


def test_a_pod_on_a_dead_node_frees_its_share_for_its_successor():
    dead = {**N2, "spec": {"taints": [{"key": "node.kubernetes.io/unreachable", "effect": "NoExecute"}]}}

    assert [] == errors(check([app(2)], N1, dead, quota(pods="2"), *running(app(2), "n1", "n2")))


def test_a_namespace_without_a_quota_rolls_out_beside_a_full_one():
    elsewhere = {**app(), "metadata": {"name": "web", "namespace": "other"}}
    cluster = [resource("v1", "Namespace", "other"), N1, N2, quota(cpu="3"), *LARGE]

    assert ["a rollout-exceeds-quota"] == errors(check([elsewhere, *SHRINKING], *cluster))
