# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run fails for the problems that it has caused, and for no others."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.data import as_data
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.effects import STATUS_GROUPS
from ansible_collections.quorum.kube.plugins.module_utils._status.health import ClusterHealth, HostHealth
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.cluster import CHECKS
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.comparison import (
    compare,
    failure,
    is_working,
    new_problems,
    without_new_nodes,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.context import StatusContext, host_status
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.status.test_checks import NODE

PODS = "kubernetes.system_pods"


@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        pytest.param({"a": ["m1 is 91% full"]}, {"a": ["m1 is 92% full"]}, {}, id="an old problem"),
        pytest.param({"a": ["m1"]}, {"a": ["m1", "m2"], "b": ["down"]}, {"a": ["m2"], "b": ["down"]}, id="new ones"),
        pytest.param({"a": ["n1 is down"]}, {"a": ["n10 is down"]}, {"a": ["n10 is down"]}, id="a removed host"),
        pytest.param({"a": ["m1 is down"]}, {"a": ["m2 is down"]}, {"a": ["m2 is down"]}, id="a repair and a fault"),
        pytest.param({"a": ["m1, m2: down"]}, {"a": ["m2: down"]}, {}, id="a partial repair"),
        pytest.param({"a": ["no VIP"]}, {"a": ["m1 is in FAULT"]}, {}, id="the same fault in other words"),
        pytest.param({PODS: ["x on m1"]}, {PODS: ["y on m2"]}, {}, id="a broken pod after a drain"),
        pytest.param({}, {"hosts.resources": ["full"], "kubernetes.sandboxes": ["no"]}, {}, id="what tenants cause"),
    ],
)
def test_the_new_problems(before, after, expected):
    assert expected == new_problems(before, after, ["m1", "m2", "n10"], ["n1"])


def message(ignored):
    errors = [{"check": "dns", "error": "no\nanswer", "is_new": True}, {"check": "apis", "error": "", "is_new": False}]
    context = StatusContext({"verify_ignore": ignored}, [host_status("m1", {"effects": {"errors": errors}})])
    return failure(context, {"next_start.files": ["lost"], "effects.token": ["rejected"]}, "upgrade")


def test_the_failure_names_each_check_and_the_way_out():
    lines = message([]).splitlines()

    assert ["  next-start: lost", "  token: rejected", "  dns: m1: no\\nanswer"] == lines[1:4]
    assert "Kubernetes has no downgrade" in lines[4]
    assert lines[-1].endswith("-e kube_verify_ignore=next-start,token,dns")


def test_a_run_can_ignore_checks_by_these_names():
    assert ("  token: rejected", "") == (
        message(["next-start", "dns"]).splitlines()[1],
        message(["next-start", "token", "dns"]),
    )


def test_each_check_of_status_has_such_a_name():
    groups = {check.__module__.rpartition(".")[2].replace("_", "-") for check in CHECKS}

    assert {*STATUS_GROUPS, "effects"} == groups


def test_a_check_that_could_not_run_fails_the_run():
    context = StatusContext({"verify_ignore": []}, [host_status("m1", {"effects": {"msg": "no space left"}})])

    assert "  hosts: m1: the effects were not checked: no space left" in failure(context, {}, "site")


def test_an_accepted_problem_is_not_saved_for_the_next_run():
    context = StatusContext({"verify_ignore": ["hosts"]}, [])

    assert {"etcd.members": ["b"]} == compare(context, {}, {"hosts.units": ["a"], "etcd.members": ["b"]}, ())


@pytest.mark.parametrize(
    ("check", "expected"),
    [("etcd.backups", True), ("kubernetes.pressure", True), (PODS, False), ("endpoint.vip", False)],
)
def test_only_some_problems_excuse_a_node(check, expected):
    assert expected == is_working({check: ["a problem"]})


def test_a_blank_host_excuses_no_problem_of_a_working_cluster():
    hosts = [{"name": name, "node_name": name, "address": ""} for name in ("m1", "n1")]
    topology = {"bootstrap": "kubeadm", "control_plane": ["m1"], "nodes": ["n1"], "hosts": hosts}
    health = {"m1": HostHealth(cluster=ClusterHealth(nodes=(NODE,))), "n1": HostHealth()}
    context = StatusContext(
        topology, [host_status(name, {"host": {"health": as_data(health[name])}}) for name in health]
    )
    blank = {"hosts.units": ["a timer fails on m1", "n1 has no kubelet"], "kubernetes.nodes": ["n1 has not joined"]}
    without_network = {**blank, "kubernetes.nodes": ["m1 is not ready", "n1 has not joined"]}

    assert {"hosts.units": ["a timer fails on m1"]} == without_new_nodes(context, blank)
    assert without_network == without_new_nodes(context, without_network)


def test_a_line_that_names_no_host_is_not_new_if_there_are_no_more_than_before():
    assert {} == new_problems({"a": ["m1 is down"]}, {"a": ["a member is down"]}, ["m1"])


@pytest.mark.parametrize(("has_baseline", "expected"), [(True, {"a.b": ["m1 is down"]}), (False, {})])
def test_the_problem_of_a_removed_host_excuses_no_other_one(has_baseline, expected):
    baseline = {"a.b": ["n1 is down"]} if has_baseline else None

    assert expected == compare(StatusContext({"verify_ignore": []}, []), baseline, {"a.b": ["m1 is down"]}, ["n1"])
