# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which workers block only themselves, and how a run ends with them."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.action.internal import status
from ansible_collections.quorum.kube.plugins.module_utils._base.data import as_data
from ansible_collections.quorum.kube.plugins.module_utils._status.health import ClusterHealth, HostHealth, UnitHealth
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
