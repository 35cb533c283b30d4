# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run fails for the problems that it has caused, and for no others."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._backup.repository import UploadHealth
from ansible_collections.quorum.kube.plugins.module_utils._base.data import as_data
from ansible_collections.quorum.kube.plugins.module_utils._data_dir.mounts import DataDirProblem
from ansible_collections.quorum.kube.plugins.module_utils._status.health import (
    ClusterHealth,
    FailedConnection,
    FileSystem,
    HostHealth,
    Pod,
)
from ansible_collections.quorum.kube.plugins.module_utils._verification.checks import STATUS_GROUPS
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.causes import Fault
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.cluster import CHECKS, problems_by_check
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.comparison import (
    Problem,
    as_problems,
    compare,
    failure,
    is_working,
    new_problems,
    without_new_nodes,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.context import StatusContext, host_status
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.status.test_causes import (
    CRASHING,
    HOSTS,
    STOPPED,
    TOPOLOGY,
    health,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.status.test_checks import NODE

PODS = "kubernetes.system_pods"
NO_SERVICE = health()._replace(service_error="timed out")
NO_UPLOADS = health()._replace(uploads=UploadHealth(None, "refused"))
DISABLED = {"active": "active", "text": "active", "enabled": False}


def found(pods=(), **states):
    """Return what the real checks find on three hosts, which are healthy unless `states` has them."""
    view = ClusterHealth(nodes=tuple(NODE._replace(name=name) for name in HOSTS), pods=pods)
    results = {name: as_data(states.get(name, health())._replace(cluster=view)) for name in HOSTS}
    hosts = [host_status(name, {"host": {"health": result}}) for name, result in results.items()]
    return problems_by_check(StatusContext(TOPOLOGY, hosts))


def on_m1(**fields):
    return {"m1": health()._replace(**fields)}


def crashing(*nodes):
    return {"pods": tuple(Pod(f"web-{node}", "", node, "Error", False, True) for node in nodes)}


def blocked(*peers):
    return on_m1(failed_connections=tuple(FailedConnection("etcd", "port 2380", peer, "timed out") for peer in peers))


CASES = {
    "more hosts reach no Service": (
        {"m1": NO_SERVICE},
        dict.fromkeys(HOSTS, NO_SERVICE),
        {("m2", "Service kubernetes"), ("m3", "Service kubernetes")},
    ),
    "more backups do not arrive": ({"m1": NO_UPLOADS}, dict.fromkeys(HOSTS, NO_UPLOADS), {("m2", ""), ("m3", "")}),
    "the kernel loses something else": (
        on_m1(kernel_losses=("routes",)),
        on_m1(kernel_losses=("routes", "net.ipv4.ip_forward=1")),
        {("m1", "net.ipv4.ip_forward=1")},
    ),
    "another file is missing": (
        on_m1(missing_files=("/a",)),
        on_m1(missing_files=("/a", "/ca.key")),
        {("m1", "/ca.key")},
    ),
    "a data disk with a problem loses a mount": (
        on_m1(data_dir_problems=(DataDirProblem(("/data",), "not in /etc/fstab"),)),
        on_m1(data_dir_problems=(DataDirProblem(("/data", "/var/lib/etcd"), "no mount"),)),
        {("m1", "/var/lib/etcd")},
    ),
    "one unit is repaired, and another crashes": (
        {"m1": health(haproxy=DISABLED)},
        {"m1": health(keepalived=CRASHING)},
        {("m1", "keepalived")},
    ),
    "a disabled unit also stops": (
        {"m1": health(haproxy=DISABLED)},
        {"m1": health(haproxy=STOPPED)},
        {("m1", "haproxy")},
    ),
    "one host is repaired, and another breaks": ({"m1": NO_UPLOADS}, {"m2": NO_UPLOADS}, {("m2", "")}),
    "another peer is blocked": (blocked("m2"), blocked("m2", "m3"), {("m1", "etcd to port 2380")}),
    "a number changes": (on_m1(etcd_quota_percent=91), on_m1(etcd_quota_percent=92), set()),
    "a partial repair": (dict.fromkeys(HOSTS, NO_SERVICE), {"m2": NO_SERVICE}, set()),
    "the same fault in other words": ({"m1": health(haproxy=STOPPED)}, {"m1": health(haproxy=CRASHING)}, set()),
    "a drain moves a broken pod": (crashing("m1"), crashing("m2"), set()),
    "one more pod breaks": (crashing("m1"), crashing("m1", "m2"), {("m2", "web-m2")}),
    "tenants fill a disk": ({}, on_m1(file_systems=(FileSystem("/", 99, 1, False),)), set()),
}


@pytest.mark.parametrize(("before", "after", "expected"), CASES.values(), ids=CASES)
def test_the_new_problems(before, after, expected):
    new = new_problems(as_problems(found(**before)), as_problems(found(**after)))

    assert expected == {(problem.host, problem.subject) for problem in new}


def message(ignored):
    errors = [{"check": "dns", "error": "no\nanswer", "is_new": True}, {"check": "apis", "error": "", "is_new": False}]
    context = StatusContext({"verify_ignore": ignored}, [host_status("m1", {"effects": {"errors": errors}})])
    return failure(context, {"next_start.files": [Fault("lost")], "effects.token": [Fault("rejected")]}, "upgrade")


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

    assert {"etcd.members": [Fault("b")]} == compare(
        context, set(), {"hosts.units": [Fault("a")], "etcd.members": [Fault("b")]}, ()
    )


@pytest.mark.parametrize(
    ("check", "expected"),
    [("etcd.backups", True), ("kubernetes.pressure", True), (PODS, False), ("endpoint.vip", False)],
)
def test_only_some_problems_excuse_a_node(check, expected):
    assert expected == is_working({Problem(check)})


def test_a_blank_host_excuses_no_problem_of_a_working_cluster():
    hosts = [{"name": name, "node_name": name, "address": ""} for name in ("m1", "n1")]
    topology = {"bootstrap": "kubeadm", "control_plane": ["m1"], "nodes": ["n1"], "hosts": hosts}
    health = {"m1": HostHealth(cluster=ClusterHealth(nodes=(NODE,))), "n1": HostHealth()}
    context = StatusContext(
        topology, [host_status(name, {"host": {"health": as_data(health[name])}}) for name in health]
    )
    old = Problem("hosts.units", "m1", "a timer")
    blank = {old, Problem("kubernetes.nodes", "n1"), Problem("resilience.connections", "m1", peer="n1")}
    without_network = {*blank, Problem("kubernetes.nodes", "m1")}

    assert {old} == without_new_nodes(context, blank)
    assert without_network == without_new_nodes(context, without_network)


@pytest.mark.parametrize(("has_baseline", "expected"), [(True, [PODS]), (False, [])])
def test_the_problem_of_a_removed_host_excuses_no_other_one(has_baseline, expected):
    baseline = as_problems(found(**crashing("n1"))) if has_baseline else None

    assert expected == list(compare(StatusContext(TOPOLOGY, []), baseline, found(**crashing("m1")), ["n1"]))


@pytest.mark.parametrize(
    ("unmanaged", "hosts_before", "is_worse"),
    [(["coredns"], ["m1"], False), (["coredns"], [], True), ([], ["m1"], True)],
    ids=["it has moved", "it is new", "each node has its own CoreDNS"],
)
def test_an_old_problem_may_move_with_an_unmanaged_coredns(unmanaged, hosts_before, is_worse):
    failing = health()._replace(forwarding_error="timed out")
    context = StatusContext({**TOPOLOGY, "unmanaged": unmanaged}, [])
    baseline = as_problems(found(**dict.fromkeys(hosts_before, failing)))

    assert is_worse == bool(compare(context, baseline, found(m2=failing), []))
