# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A removal or a maintenance finds a host under each of its names, and counts only what really has a vote."""

from __future__ import annotations

from contextlib import nullcontext

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.hostvars import read_inventory
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.topology import parse_topology
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.maintenance.plan import HostUpdates, plan_maintenance
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.nodes.test_node_plans import (
    ADDRESSES,
    BLOCKED,
    GROUPS,
    HANGS,
    REBOOT,
    SETTINGS,
    parsed,
    probes,
    problems,
    rejected,
    removal,
)

WITHOUT_M1 = {"kube_control_plane": ["m2", "m3"]}


def edited(results, edit):
    for result in results:
        if "cluster" in result:
            result["cluster"] = {
                key: list(value) if isinstance(value, tuple) else value for key, value in result["cluster"].items()
            }
            edit(result["cluster"])
    return results


def member(index, **fields):
    return lambda cluster: cluster["members"][index].update(fields)


def without(key):
    return lambda cluster: cluster[key].pop(0)


@pytest.mark.parametrize(
    ("names", "results", "variables", "expected"),
    [
        pytest.param("", probes, {}, ["kube_remove_node: not set"], id="no names"),
        pytest.param("n1", probes, {"kube_bootstrap": "none"}, ["kube_bootstrap: none"], id="another bootstrap tool"),
        pytest.param(
            "typo",
            probes,
            {"kube_remove_node_dead": True},
            ["typo: neither in the inventory nor in the cluster"],
            id="an unknown name",
        ),
        pytest.param(
            "m1",
            lambda: edited(probes(dead=["m2"]), member(2, learner=True)),
            {},
            ["remove the etcd member m1: quorum is lost: 1 of 2 voting members healthy, quorum 2"],
            id="a learner has no vote",
        ),
    ],
)
def test_no_host_is_removed(names, results, variables, expected):
    assert expected == problems(removal, names, results(), **variables)


def test_a_learner_may_leave_although_a_voter_could_not():
    results = edited(edited(probes(), member(0, learner=True)), member(1, learner=True))

    assert [{"id": "id-m1", "name": "m1"}] == removal("m1", results).members


def test_a_member_with_another_name_is_found_by_its_address():
    assert [{"id": "id-m1", "name": "old"}] == removal("m1", edited(probes(), member(0, name="old"))).members


@pytest.mark.parametrize(("lost", "nodes", "members"), [("nodes", 0, 1), ("members", 1, 0)])
def test_a_repeated_removal_finds_what_is_left_of_an_unlisted_host(lost, nodes, members):
    plan = removal("m1", edited(probes(dead=["m1"])[1:], without(lost)), WITHOUT_M1, kube_remove_node_dead=True)

    assert (nodes, members) == (len(plan.deleted_nodes), len(plan.members))


def test_a_listed_host_that_has_never_joined_can_be_removed():
    assert ["n1"] == removal("n1", probes(gone=["n1"], no_ssh=["n1"]), kube_remove_node_dead=True).hosts


def test_a_worker_node_can_leave_while_no_host_could_take_the_vip_and_a_dead_server_is_not_updated():
    results = [{**result, "can_hold_vip": False} for result in probes(stopped=["m3"])]

    assert ["m1", "m2"] == removal("n1", results).staying_api_servers


def test_one_other_load_balancer_is_enough():
    results = probes()
    results[2]["can_hold_vip"] = False

    assert ["m1"] == removal("m1", results).hosts


@pytest.mark.parametrize(("updates", "is_refused"), [({"n2": REBOOT}, False), ({"n1": REBOOT}, True)])
def test_a_rejected_pod_stops_only_a_maintenance_that_evicts_it(updates, is_refused):
    results = edited(probes(), lambda cluster: cluster.update(dry_runs=rejected(on="n1")))

    with pytest.raises(InputError, match="would reject a new pod") if is_refused else nullcontext():
        plan_maintenance(parsed({}, {}), results, updates)


def test_a_host_with_an_api_server_or_a_member_is_critical():
    results = edited(probes(), member(0, name="n1", peer_urls=[]))

    assert ["m1", "n1"] == plan_maintenance(parsed({}, {}), results, dict.fromkeys(["m1", "n1", "n2"], REBOOT)).critical


def test_a_host_without_a_node_gets_its_maintenance_without_a_drain():
    plan = plan_maintenance(parsed({}, {}), probes(gone=["n1"]), {"n1": REBOOT, "n2": HostUpdates()})

    assert (["n1"], ["n2"]) == (plan.hosts, plan.nodes)


def test_a_node_is_found_by_its_own_name_and_resumes_once():
    hostvars = {name: {**SETTINGS, "ansible_host": address} for name, address in ADDRESSES.items()}
    hostvars["n1"]["kube_node_name"], hostvars["n2"]["kube_node_name"] = "n2", "n1"
    topology = parse_topology(read_inventory(hostvars, GROUPS))[0]

    plan = plan_maintenance(topology, probes(nodes={"n1": {"has_managed_cordon": True}}), {"n1": REBOOT, "n2": REBOOT})

    assert (["n2"], ["n2", "n1"]) == (plan.resumed, plan.hosts)


def test_behind_an_external_load_balancer_no_host_needs_the_vip_but_the_user_must_edit_the_backends():
    results = [{**result, "can_hold_vip": False} for result in probes()]

    plan = removal("m1", results, kube_ha_mode="external", kube_preflight_ignore=["even-members"])

    assert ["you must remove m1 from the backends of the external load balancer"] == plan.lines[1:]


def test_a_removal_names_the_api_server_that_it_cannot_update():
    assert (
        "the API server on m3 is down: repeat this run when it is back" in removal("n1", probes(stopped=["m3"])).lines
    )
    assert [] == [line for line in removal("n1", probes(gone=["m3"])).lines if "is down" in line]


@pytest.mark.parametrize(("resumed", "is_refused"), [("n1", True), ("m2", False)])
def test_a_load_balancer_that_is_resumed_first_can_take_the_vip(resumed, is_refused):
    results = [{**result, "can_hold_vip": False} for result in probes(nodes={resumed: {"has_managed_cordon": True}})]

    with pytest.raises(InputError, match="no other load balancer") if is_refused else nullcontext():
        plan_maintenance(parsed({}, {}), results, {"m1": REBOOT, resumed: REBOOT})


@pytest.mark.parametrize(("reboot", "expected"), [("if_required", ["m1"]), ("never", [])])
def test_the_reboot_of_a_member_without_a_spare_one_is_announced(reboot, expected):
    results = edited(probes(), lambda cluster: cluster["members"].pop())
    updates = dict.fromkeys(["m1", "n1"], HostUpdates(["linux"], reboot_required=True))

    lines = plan_maintenance(parsed({}, {"kube_maintenance_reboot": reboot}), results, updates).lines

    assert expected == [line.partition("a reboot of ")[2] for line in lines if "lacks redundancy" in line]
    assert f"n1: evict 2 pods, update linux, {'reboot, ' * len(expected)}uncordon" in lines


def test_the_drain_of_a_node_with_another_name_is_rehearsed_beside_a_host_without_a_node():
    hostvars = {name: {**SETTINGS, "ansible_host": address} for name, address in ADDRESSES.items()}
    hostvars["n1"]["kube_node_name"], hostvars["n2"]["kube_node_name"] = "other", "n1"
    topology = parse_topology(read_inventory(hostvars, GROUPS))[0]

    assert [HANGS] == problems(plan_maintenance, topology, probes(objects=BLOCKED), {"n2": REBOOT})
    assert ["n1", "m1"] == plan_maintenance(topology, probes(objects=BLOCKED), {"n1": REBOOT, "m1": REBOOT}).hosts
