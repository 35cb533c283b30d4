# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which workers block only themselves, and how a run ends with them."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.action.internal import status
from ansible_collections.quorum.kube.plugins.module_utils._base.data import as_data
from ansible_collections.quorum.kube.plugins.module_utils._status.health import ClusterHealth, HostHealth, UnitHealth
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.causes import Fault
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.context import AddonHealth
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.status.test_checks import NODE, VARIABLES

HOSTS = ["m1", "m2", "member", "n1", "excluded"]
GROUPS = {"all": HOSTS, "kube_control_plane": HOSTS[:2], "etcd": HOSTS[:3], "kube_node": HOSTS[1:]}


def run(controller, unready, stage, playbook="site", has_work=True, **settings):
    """Return the result on a cluster whose `unready` hosts have a stopped kubelet."""
    nodes = tuple(NODE._replace(name=name, not_ready_reason="silent" * (name in unready)) for name in HOSTS)
    hostvars = {}
    for number, name in enumerate(HOSTS, 1):
        hostvars[name] = {**VARIABLES, **settings, "ansible_host": f"10.0.0.{number}"}
        state = "inactive" if name in unready else "active"
        units = (UnitHealth("containerd", "active", "active"), UnitHealth("kubelet", state, state))
        if name != "excluded":
            hostvars[name]["health"] = {"health": as_data(HostHealth(cluster=ClusterHealth(nodes=nodes), units=units))}
    variables = {
        "hostvars": hostvars,
        "groups": GROUPS,
        "__before": {"unready_workers": ["n1"]},
        "__site": {"has_work": has_work, "is_harmless": False},
        "__run": {"holder": {"playbook": playbook}},
        **dict.fromkeys(("ansible_play_hosts", "ansible_play_hosts_all"), HOSTS[:-1]),
    }
    return controller.run(status, variables, host=["health"], stage=stage)


@pytest.mark.parametrize(
    ("unready", "playbook", "expected"),
    [
        pytest.param(HOSTS[1:], "site", ["n1"], id="only a plain worker of the run"),
        pytest.param(HOSTS, "site", [], id="none in a cluster without a pod network"),
        pytest.param(["n1"], "add_node", [], id="none for a repeated add_node"),
    ],
)
def test_a_run_goes_on_without_these_workers(controller, unready, playbook, expected):
    assert expected == run(controller, unready, "before", playbook)["unready_workers"]


def test_the_run_fails_with_the_cause_of_a_worker_that_is_still_not_ready(controller):
    title, cause, _advice = run(controller, ["n1"], "after")["failure"].splitlines()

    assert title.endswith("still are: n1")
    assert "kubelet on n1" in cause


def test_a_run_that_has_repaired_the_worker_succeeds(controller):
    assert "" == run(controller, [], "after")["failure"]


def test_the_user_can_accept_the_worker(controller):
    assert "" == run(controller, ["n1"], "after", kube_verify_ignore=["kubernetes"])["failure"]


@pytest.mark.parametrize("has_work", [True, False])
def test_only_a_run_with_changes_gives_the_worker_time_to_recover(controller, has_work):
    assert has_work == run(controller, ["n1"], "after", has_work=has_work)["may_recover"]


OFF = {"unreachable": True, "msg": "timed out"}
IN_STATUS = "n1 is unreachable: timed out; if it is off, start it; if it is lost, see docs/nodes.md"


def run_without_n1(controller, playbook="site", start=OFF, is_dropped=True, recorded=(), **settings):
    """Return the end of a run. Only after its baseline has m1 tried to log in to n1."""
    nodes = (NODE._replace(name="m1"), NODE._replace(name="n1", not_ready_reason="silent"))
    health = HostHealth(cluster=ClusterHealth(nodes=nodes), regressions=recorded)
    m1 = {**VARIABLES, **settings, "health": {"health": as_data(health)}}
    n1 = {**VARIABLES, **settings, "ansible_host": "10.0.0.2", "__identity": start}
    variables = {
        "hostvars": {"m1": m1, "n1": n1 if is_dropped else {**n1, "health": OFF}},
        "groups": {"all": ["m1", "n1"], "kube_control_plane": ["m1"], "kube_node": ["n1"]},
        "__run": {"holder": {"playbook": playbook}},
        "ansible_play_hosts": ["m1"] if is_dropped else ["m1", "n1"],
        "ansible_play_hosts_all": ["m1", "n1"],
    }
    options = {"host": ["health"], "logins": ["logins"]}
    before = variables["__before"] = controller.run(status, variables, stage="before", **options)
    m1["logins"] = {"logins": {"n1": "timed out"}}
    return controller.run(status, variables, stage="after", baseline=before["baseline"], **options)


@pytest.mark.parametrize("is_dropped", [True, False])
def test_a_host_that_was_down_ends_the_run_with_the_words_of_status(controller, is_dropped):
    assert [
        "only 1 of 2 nodes have the changes of this run; down before it began: n1",
        f"  {IN_STATUS}",
        "What to do: repeat the run when that is repaired.",
    ] == run_without_n1(controller, is_dropped=is_dropped)["failure"].splitlines()


def test_a_host_that_was_down_is_one_problem(controller):
    assert f"  {IN_STATUS}\n    this explains 2 other problems" in run_without_n1(controller)["text"]


def test_nothing_is_checked_again_for_a_host_that_was_down(controller):
    result = run_without_n1(controller)

    assert (False, False, []) == (result["is_worse"], result["may_recover"], result["regressions"])


def test_a_host_that_is_lost_during_the_run_excuses_nothing(controller):
    assert ["hosts.logins"] == run_without_n1(controller, start={"identity": {}})["regressions"]


def test_a_host_that_was_down_does_not_excuse_the_failure_of_an_earlier_run(controller):
    assert ["hosts.logins"] == run_without_n1(controller, recorded=("hosts.logins",))["regressions"]


def test_a_playbook_without_work_on_the_host_succeeds(controller):
    assert "" == run_without_n1(controller, "etcd_maintenance", is_dropped=False)["failure"]


@pytest.mark.parametrize(("playbook", "fails"), [("addons", True), ("etcd_maintenance", False)])
def test_an_addon_that_waits_for_the_host_is_no_new_problem_but_fails_its_playbook(
    controller, monkeypatch, playbook, fails
):
    waits = Fault("the add-on waits", subjects=["DaemonSet a/b"], peers=["n1"])
    states = [AddonHealth(), AddonHealth(problems=[waits], held_up=[waits])]
    monkeypatch.setattr(status.ActionModule, "_addon_health", lambda *_arguments, **_options: states.pop(0))

    result = run_without_n1(controller, playbook, is_dropped=False, kube_addons=[{"name": "a", "state": "absent"}])

    assert ("the add-on waits" * fails, False) == (result["failure"], result["is_worse"])
    assert "this explains 3 other problems" in result["text"]
