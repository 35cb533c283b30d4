# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether a run may start, and whether it has made things worse."""

from __future__ import annotations

import multiprocessing
import os
import subprocess
import sys
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.identity import (
    Expected,
    cluster_ca,
    parse_identity,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._run.lock import holder
from ansible_collections.quorum.kube.plugins.plugin_utils._run.reset import PARTS, Reset, selected_parts

MEMBERS = ["m1", "m2", "m3"]
CA, OTHER_CA = "sha256:" + "a" * 64, "sha256:" + "b" * 64
OWN, OTHER = {"name": "prod", "ca_cert_hash": CA}, {"name": "prod", "ca_cert_hash": OTHER_CA}


@pytest.mark.parametrize(
    ("hosts", "expected"),
    [
        pytest.param({"m1": OWN, "m2": {}, "n1": {"ca_cert_hash": CA}}, {}, id="blank, or without a record"),
        pytest.param({"m1": {}, "n1": OTHER}, {}, id="a worker that awaits a restore"),
        pytest.param({"n1": {"name": "test"}}, {"n1": "test"}, id="another name"),
        pytest.param({"m1": OTHER, "m2": OWN, "m3": OWN}, {"m1": "prod with CA sha256:bbbbbbbbbbbb"}, id="another CA"),
        pytest.param(
            {"n1": OTHER, "n2": OTHER, "m1": OWN},
            dict.fromkeys(["n1", "n2"], "prod with CA sha256:bbbbbbbbbbbb"),
            id="workers have no vote",
        ),
        pytest.param({"n1": {"name": "{{ x }}\n"}, "n2": []}, {"n1": "(invalid)"}, id="a lie"),
    ],
)
def test_a_host_of_another_cluster_is_reported(hosts, expected):
    identities = {name: parse_identity(data) for name, data in hosts.items()}

    findings = Expected("prod", cluster_ca("prod", MEMBERS, identities)).findings(identities, MEMBERS, ())

    assert expected == {each.host: each.found.removeprefix("the host belongs to the cluster ") for each in findings}


def test_a_pending_rollback_is_an_error():
    identities = {"m1": parse_identity({"pending_rollback": True}), "m2": parse_identity(OWN)}

    findings = Expected("prod", "").findings(identities, MEMBERS, ())

    assert [("m1", "error")] == [(finding.host, finding.severity) for finding in findings]


def reset(hosts, running="m1 m2 m3", kind="external", tags=("all",)):
    results = {name: {"etcd": kind, "has_keys": True} for name in running.split()}
    return Reset("prod", hosts.split(), selected_parts(tags, ()), MEMBERS, MEMBERS, results)


@pytest.mark.parametrize(
    ("confirm", "count"),
    [("reset:prod", 0), (None, 0), ("", 1), ("True", 1), ("prod", 1), ("reset:test", 1), ("restore:prod", 1)],
)
def test_a_reset_needs_the_confirmation_for_this_playbook_and_cluster(confirm, count):
    assert ["kube_confirm"] * count == [problem.place for problem in reset("n1").problems(confirm)]


@pytest.mark.parametrize(
    ("plan", "expected"),
    [
        pytest.param(reset("m1 n1"), [], id="one of three"),
        pytest.param(reset("m1 m2"), ["m1, m2"], id="two of three"),
        pytest.param(reset("m1", "m1 m2"), ["m1"], id="one, and another is down"),
        pytest.param(reset("m1", "m1"), [], id="the quorum is lost already"),
        pytest.param(reset("m1 m2 m3", "m1 m2"), [], id="all"),
        pytest.param(reset("m1 m2", tags=["haproxy"]), [], id="another part"),
        pytest.param(reset("m1 m2", kind="stacked"), [], id="stacked members leave"),
        pytest.param(reset("m1", "m1 m2", "stacked"), ["m1"], id="a stacked member leaves a dead one behind"),
    ],
)
def test_a_partial_reset_keeps_the_quorum(plan, expected):
    assert expected == [problem.place for problem in plan.problems("reset:prod")]


def test_a_reset_saves_the_keys_unless_a_host_that_stays_has_them():
    plans = [reset("m1 m2 m3"), reset("m1", "m1"), reset("m1 m2"), reset("m1 m2 m3", tags=["hosts"])]

    assert [MEMBERS, ["m1"], [], []] == [plan.last_keys for plan in plans]


def test_the_tag_of_an_import_selects_all_parts():
    assert list(PARTS[:-1]) == selected_parts(["teardown"], ["hosts"])


def test_only_its_own_controller_knows_that_a_run_was_killed():
    current = holder.this_run("site")
    with subprocess.Popen([sys.executable, "-c", "input()"], stdin=subprocess.PIPE) as process:
        other = {**current, "pid": process.pid, "process": holder._process(process.pid)}
        assert not holder.has_ended(other, current)
        assert holder.has_ended({**other, "process": "an earlier one with this ID"}, current)
        process.kill()

    assert holder.has_ended(other, current)
    assert not holder.has_ended({**other, "controller": "another"}, current)


@pytest.mark.parametrize("reader", ["os.readlink", "pathlib.Path.read_text"], ids=["PID namespace", "boot ID"])
def test_a_controller_with_the_same_hostname_but_other_processes_leaves_the_lock_alone(monkeypatch, reader):
    with monkeypatch.context() as patch:
        patch.setattr(reader, lambda *_arguments, **_options: "another")
        other = holder.this_run("site")

    assert not holder.has_ended(other, holder.this_run("site"))


@pytest.mark.parametrize(
    ("variables", "hours"),
    [
        ({}, 1),
        ({"kube_drain_timeout_seconds": 30, "kube_timeout_factor": "slow"}, 1),
        ({"kube_timeout_factor": 3}, 3),
        ({"kube_drain_timeout_seconds": 1800}, 3),
        ({"kube_drain_timeout_seconds": "3600", "kube_timeout_factor": "1.5"}, 9),
    ],
)
def test_the_lock_outlasts_the_turn_of_the_slowest_host(variables, hours):
    assert hours * 3600 == holder.lease_seconds([{}, variables])


def test_blank_hosts_and_those_of_another_name_have_no_vote_on_the_ca():
    reports = {"a": {}, "b": {}, "c": {**OTHER, "name": "test"}, "d": {**OTHER, "name": "test"}, "e": OWN}

    assert CA == cluster_ca("prod", reports, {name: parse_identity(data) for name, data in reports.items()})


@pytest.mark.parametrize(
    ("allows_rollback", "checks"), [(False, ["other-cluster", "rollback"]), (True, ["other-cluster"])]
)
def test_a_host_that_responds_late_gets_the_same_checks(allows_rollback, checks):
    identities = {"m1": parse_identity({**OTHER, "pending_rollback": True})}

    assert checks == [finding.check for finding in Expected("prod", CA, allows_rollback).findings(identities, [], [])]


def test_a_name_of_another_type_is_invalid():
    assert "(invalid)" == parse_identity({"name": ["prod"]}).name


def test_a_tag_selects_only_its_part():
    assert [["etcd"], []] == [selected_parts(["etcd"], ()), selected_parts([], ())]


def test_stacked_members_that_only_stop_keep_their_votes():
    plan = reset("m1 m2", kind="stacked", tags=["container_runtime"])

    assert ["m1, m2"] == [problem.place for problem in plan.problems("reset:prod")]


@pytest.mark.parametrize("pid", [None, "1", 0, -1, 2**31])
def test_a_run_with_an_invalid_process_has_not_ended(pid):
    current = holder.this_run("site")

    assert not holder.has_ended({**current, "pid": pid, "process": "other"}, current)


def test_an_earlier_playbook_of_the_same_process_has_ended_and_so_has_a_zombie():
    current = holder.this_run("site")
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as process:
        other = {**current, "pid": process.pid, "process": holder._process(process.pid)}
        process.kill()
        os.waitid(os.P_PID, process.pid, os.WEXITED | os.WNOWAIT)

        assert holder.has_ended(other, current)
    assert holder.has_ended({**current, "playbook": "upgrade"}, current)


def test_the_holder_is_the_playbook_and_not_the_fork_that_ends_with_its_task(monkeypatch):
    monkeypatch.setattr(multiprocessing, "parent_process", lambda: SimpleNamespace(pid=os.getppid()))

    assert os.getppid() == holder.this_run("site")["pid"]


def test_without_proc_a_run_has_ended_only_if_its_process_is_gone(monkeypatch):
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as process, monkeypatch.context() as patch:
        patch.setattr(os.path, "exists", lambda _path: False)
        current = holder.this_run("site")
        other = {**current, "pid": process.pid, "process": "running"}
        assert not holder.has_ended(other, current)
        process.communicate()
        assert holder.has_ended(other, current)
