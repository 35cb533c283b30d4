# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Drains, losses and releases charge the same quotas."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import FeatureGates
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.snapshot import Snapshot
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.results.scheduler import Scheduler
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.simulation.drains import rehearse_drains
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.checks.test_past import (
    N1,
    N2,
    N3,
    check,
    errors,
    running,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.updates import (
    app,
    node,
    old,
    quota,
    resource,
)


def limit_range(cpu):
    return resource(
        "v1", "LimitRange", "limits", spec={"limits": [{"type": "Container", "defaultRequest": {"cpu": cpu}}]}
    )


def with_default(cpu, *nodes):
    """Return a Deployment without requests, whose pods have got the default of their time."""
    _stored, *rest = running(app(len(nodes), cpu), *nodes)
    return [app(len(nodes), container={"resources": {}}), *rest]


def bare(name, cpu="1", on=""):
    spec = app(cpu=cpu)["spec"]["template"]["spec"]
    return resource("v1", "Pod", name, spec={**spec, "nodeName": on} if on else spec)


def fates(result):
    return {loss.lost[0]: [pod.reason.value for pod in loss.unplaced] for loss in result.survival}


@pytest.mark.parametrize(("limit", "reasons"), [("500m", ["rejected"]), ("600m", [])])
def test_a_successor_gets_the_default_of_today(limit, reasons):
    result = check([], N1, N2, limit_range("500m"), quota(cpu=limit), *with_default("100m", "n1", "n2"), survive=1)

    assert {"n1": reasons, "n2": reasons} == fates(result)


def test_a_default_replaces_no_amount_that_the_template_or_a_webhook_has_set():
    declared = [limit_range("500m"), quota(cpu="200m"), *running(app(2, "100m"), "n1", "n2")]
    raised = [limit_range("500m"), *with_default("3", "n1", "n2")]

    assert {"n1": [], "n2": []} == fates(check([], N1, N2, *declared, survive=1))
    assert {"n1": ["unschedulable"], "n2": ["unschedulable"]} == fates(check([], N1, N2, *raised, survive=1))


def test_a_limit_range_of_the_release_replaces_that_of_the_cluster():
    web = app(container={"resources": {}})

    assert ["web unschedulable"] == errors(check([limit_range("5"), web], N1, limit_range("1")))


def test_a_drain_loses_a_pod_whose_newer_template_exceeds_the_quota():
    stored, *pods = running(app(3, kind="StatefulSet"), "n1", "n2", "n3", updateRevision="new")
    stored["spec"] = {**app(3, "2", kind="StatefulSet")["spec"], "updateStrategy": {"type": "OnDelete"}}

    result = check([], N1, N2, N3, quota(cpu="3500m"), stored, *pods, drain=["n1"])

    assert ["web drain-loses-pod"] == errors(result)
    assert "cpu to 3500m, the pods that exist use 2, and a new one needs 2" in result.findings[0].message


@pytest.mark.parametrize(("limit", "found"), [("1500m", []), ("1400m", ["web drain-loses-pod"])])
def test_the_drains_of_one_run_add_up(limit, found):
    cluster = [N1, N2, N3, node("n4"), limit_range("500m"), quota(cpu=limit), *with_default("100m", "n1", "n2", "n3")]

    assert found == errors(check([], *cluster, drain=["n1", "n2", "n3"]))


def test_an_exceeded_quota_rejects_only_the_pods_beyond_it():
    result = check([], N1, N2, quota(pods="2"), *running(app(3), "n1", "n1", "n2"), survive=1)

    assert {"n1": ["rejected"], "n2": ["rejected"]} == fates(result)


@pytest.mark.parametrize(("limit", "reasons"), [("1", ["rejected"]), ("2", [])])
def test_a_pending_pod_keeps_its_share_in_each_loss(limit, reasons):
    result = check([], N1, N2, quota(pods=limit), bare("large", "9"), *running(app(), "n1"), survive=1)

    assert reasons == fates(result)["n1"]


def test_a_pending_pod_that_gets_a_node_counts_once():
    result = check([], N1, N2, quota(pods="2"), bare("small"), *running(app(), "n1"), survive=1)

    assert {"n1": [], "n2": []} == fates(result)


def test_the_pod_of_a_daemon_set_keeps_its_share_on_a_lost_node_until_it_is_released():
    agent = app(name="agent", kind="DaemonSet", pod={"tolerations": [{"operator": "Exists"}]})

    result = check([], N1, N2, quota(pods="2"), *running(agent, "n1", "n2"), *running(app(), "n1"), survive=1)

    assert ["waits-for-node-deletion"] == [pod.reason.value for pod in result.survival[0].fates]


@pytest.mark.parametrize(("used", "found"), [("1", []), ("2", ["web rollout-exceeds-quota"])])
def test_the_status_counts_the_pods_that_the_snapshot_lacks(used, found):
    stored = {**quota(**{"count/pods": "2"}), "status": {"used": {"count/pods": used}}}

    assert found == errors(check([app()], N1, stored, *running(old(), "n1")))


def test_the_last_surge_pod_decides_about_a_rollout_that_grows():
    release = [app(2, "1", rolling={"maxSurge": 1, "maxUnavailable": 0}), app(2, "250m", "db")]
    cluster = [*running(old(2, "500m"), "n1", "n1"), *running(old(2, "250m", "db"), "n1", "n1")]

    assert [] == errors(check(release, N1, N2, quota(cpu="3"), *cluster))
    assert ["web rollout-exceeds-quota"] == errors(check(release, N1, N2, quota(cpu="2900m"), *cluster))


def test_the_next_rollout_of_an_unchanged_workload_gets_one_warning():
    result = check([app()], N1, quota(pods="1"), *running(app(), "n1"))

    assert [("warning", "rollout-exceeds-quota")] == [(each.severity, each.rule) for each in result.findings]
    assert result.findings[0].message == (
        "if this or a later release changes the pods, a rollout with maxUnavailable 0 hangs:"
        " ResourceQuota team limits pods to 1, the pods that exist use 1, and a new one needs 1"
    )


@pytest.mark.parametrize(("limit", "found"), [("2", ["tool quota-exceeded"]), ("3", [])])
def test_a_bare_pod_does_not_wait_for_the_share_of_an_old_pod(limit, found):
    release = [{**app(1), "spec": {**app(1)["spec"], "strategy": {"type": "Recreate"}}}, bare("tool")]

    assert found == errors(check(release, N1, quota(cpu=limit), *running(app(2), "n1", "n1")))


@pytest.mark.parametrize(("name", "found"), [("limits", []), ("requests", ["web quota-exceeded"])])
def test_a_quota_counts_only_the_requests_of_a_device(name, found):
    gpus = {**N1, "status": {"allocatable": {"cpu": "4", "pods": "110", "nvidia.com/gpu": "4"}}}
    web = app(container={"resources": {"limits": {"nvidia.com/gpu": "2"}}})

    assert found == errors(check([web], gpus, quota(**{f"{name}.nvidia.com/gpu": "1"})))


def test_a_rehearsal_leaves_the_shares_as_they_were():
    """The Pending pod gets a node in each rehearsal, and must have its share again before the next one."""
    pending = running(app(name="db"), "")
    scheduler = Scheduler(Snapshot([N1, N2, quota(pods="0"), *pending], complete=True), (), FeatureGates())

    rehearsals = [rehearse_drains(scheduler, [["n1", "n2"]]) for _time in range(2)]

    assert [[1], [1]] == [[drain.evicted for drain in drains] for drains in rehearsals]
