# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plans of remove_node and maintenance."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.data import as_data
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._drain.replacements import DryRuns, Replacement
from ansible_collections.quorum.kube.plugins.module_utils._drain.snapshot import drain_snapshot
from ansible_collections.quorum.kube.plugins.module_utils._nodes.membership import Membership, MemberState, NodeState
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.hostvars import (
    REMOVED_GROUP,
    read_inventory,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.topology import parse_topology
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.maintenance.plan import HostUpdates, plan_maintenance
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.nodes.removal import RemovalPlan, plan_removal
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.nodes.setting_drains import plan_drains
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.topology_fact import topology
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kube.scheduling import clusters

CONTROL_PLANE = ("m1", "m2", "m3")
ADDRESSES = {name: f"10.0.0.{number}" for number, name in enumerate([*CONTROL_PLANE, "n1", "n2"], 1)}
GROUPS = {"all": list(ADDRESSES), "kube_control_plane": CONTROL_PLANE, "kube_node": ["n1", "n2"]}
SETTINGS = {"kube_ha_address": "10.0.0.100", "kube_ha_name": "api.lan", "kube_domain": "lan"}
REBOOT = HostUpdates(reboot_required=True)
WORKERS = {"n1": REBOOT, "n2": REBOOT}
UNREADY = {"phase": "Running", "conditions": [{"type": "Ready", "status": "False"}]}
NO_ROOM = (
    "0/5 nodes are available: 1 Insufficient cpu, 1 node(s) were unschedulable, 3 node(s) had untolerated taint(s)."
)


def node(name, **options):
    return clusters.node(name, taints=["control-plane:NoSchedule"] * (name in CONTROL_PLANE), cpu="2", **options)


def pod(name, on, cpu="1", kind="ReplicaSet", status=None):
    """A pod of the workload that its name starts with."""
    app = name.partition("-")[0]
    value = clusters.pod(name, on=on, labels={"app": app}, requests={"cpu": cpu})
    value["metadata"]["ownerReferences"] = [{"kind": kind, "name": app, "uid": app, "controller": True}]
    return {**value, "status": status or {"phase": "Running"}}


def budget(app):
    spec = {"selector": {"matchLabels": {"app": app}}, "minAvailable": 1}
    return {"kind": "PodDisruptionBudget", "metadata": {"name": app, "namespace": "default"}, "spec": spec}


BLOCKED = [pod("db-0", "n1"), budget("db")]
HANGS = (
    "ReplicaSet default/db: draining n1 hangs at db-0: the PodDisruptionBudget db requires 1 of 1 pods, with 1 healthy"
)


def hostvars(**variables):
    return {name: {**SETTINGS, **variables, "ansible_host": address} for name, address in ADDRESSES.items()}


def parsed(groups, variables):
    return parse_topology(read_inventory(hostvars(**variables), {**GROUPS, **groups}))[0]


def probes(dead=(), no_ssh=(), gone=(), stopped=(), nodes=None, objects=()):
    """Return the results of membership_info. The cluster lacks the hosts in `gone`; `stopped` ones run only etcd."""
    down = {*dead, *gone, *stopped}
    states = (NodeState(name, [ip], name not in down, name not in down, pod_count=2) for name, ip in ADDRESSES.items())
    cluster = Membership(
        tuple(node._replace(**(nodes or {}).get(node.name, {})) for node in states if node.name not in gone),
        tuple(
            MemberState(
                f"id-{name}", name, [f"https://{ADDRESSES[name]}:2380"], "down" * (name in dead), name not in dead
            )
            for name in CONTROL_PLANE
            if name not in gone
        ),
        {name: "down" * (name in down) for name in CONTROL_PLANE},
    )
    by_name = {each["metadata"]["name"]: each for each in (*(node(each.name) for each in cluster.nodes), *objects)}
    snapshot = json.dumps(drain_snapshot(list(by_name.values())))
    results = {name: {"can_hold_vip": False} for name in ADDRESSES}
    for name in set(CONTROL_PLANE) - down:
        results[name] = {"can_hold_vip": True, "cluster": as_data(cluster), "etcd_tls": ["ca", "crt", "key"]}
        results[name]["snapshot"] = snapshot
    results.update({name: {"msg": "no route"} for name in (*dead, *no_ssh)})
    return [{"item": name, **result} for name, result in results.items()]


def removal(names, results, groups=None, **variables):
    variables["kube_remove_node"] = names
    after = parsed({**(groups or {}), REMOVED_GROUP: names.split(",")}, variables)
    return plan_removal(parsed(groups or {}, variables), after, results)


def problems(plan, *args, **options):
    with pytest.raises(InputError) as raised:
        plan(*args, **options)
    return [f"{problem.place}: {problem.found}" for problem in raised.value.problems]


def test_site_rehearses_only_the_drains_of_its_plan():
    cluster, results = parsed({}, {}), probes(objects=BLOCKED)

    assert [HANGS] == problems(plan_drains, cluster, results, ["n1"])
    assert ["n2"] == plan_drains(cluster, results, ["n2"]).hosts


def test_site_rehearses_no_drain_of_a_worker_that_is_not_ready():
    plan = plan_drains(parsed({}, {}), probes(stopped=["n1"], objects=BLOCKED), ["n1"])

    assert ["n1 is not drained while it is NotReady."] == plan.lines


def test_site_can_repair_a_cluster_whose_drains_it_cannot_rehearse():
    assert "not rehearsed" in plan_drains(parsed({}, {}), probes(dead=CONTROL_PLANE), ["n1"]).lines[0]


def test_O18_O19_another_node_removes_the_dead_first_one():
    assert RemovalPlan(
        lines=[
            "m1 (dead): release 2 pods and volumes, remove the etcd member, delete the Node, update the other hosts",
            "n1: evict 2 pods, reset the host, delete the Node, update the other hosts",
            "2 etcd members stay: add another host, or set kube_preflight_ignore: [even-members]",
        ],
        coordinator="m2",
        hosts=["m1", "n1"],
        reset_hosts=["n1"],
        dead_nodes=["m1"],
        drained_nodes=["n1"],
        deleted_nodes=["m1", "n1"],
        members=[{"id": "id-m1", "name": "m1"}],
        etcd_tls=["ca", "crt", "key"],
        removed_sans=["10.0.0.1", "10.0.0.4", "m1", "m1.lan", "n1", "n1.lan"],
        staying_api_servers=["m2", "m3"],
        staying_members=["m2", "m3"],
        staying_nodes=["m2", "m3", "n2"],
    ) == removal("m1,n1", probes(dead=["m1"]), kube_remove_node_dead=True)


def test_O20_a_dead_host_need_not_be_in_the_inventory():
    plan = removal("m1", probes(dead=["m1"])[1:], {"kube_control_plane": ["m2", "m3"]}, kube_remove_node_dead=True)

    assert ([], ["m1"], [{"id": "id-m1", "name": "m1"}]) == (plan.hosts, plan.deleted_nodes, plan.members)
    assert ["10.0.0.1", "m1", "m1.lan"] == plan.removed_sans


@pytest.mark.parametrize("variable", ["kube_remove_node", "kube_etcd_remove"])
def test_O21_only_a_removal_accepts_an_even_number_of_members(variable):
    groups = {**GROUPS, "kube_control_plane": ["m2", "m3"]}

    assert ["m2", "m3"] == topology(hostvars(**{variable: "m2"}), groups)["etcd"]
    assert ["inventory: kube_control_plane: 2 members"] == problems(topology, hostvars(), groups)


def test_dead_members_leave_first_to_keep_the_quorum():
    plan = removal("m1,m2", probes(dead=["m2"]), kube_remove_node_dead=True)

    assert ["m2", "m1"] == [member["name"] for member in plan.members]


@pytest.mark.parametrize(
    ("state", "steps"),
    [
        ("stopped", "release 2 pods and volumes, remove the etcd member, reset the host, delete the Node"),
        ("gone", "reset the host"),
    ],
)
def test_an_interrupted_removal_continues(state, steps):
    assert f"m1: {steps}, update the other hosts" == removal("m1", probes(**{state: ["m1"]})).lines[0]


@pytest.mark.parametrize(
    ("names", "state", "options", "expected"),
    [
        ("", {}, {}, ["kube_remove_node: not set"]),
        ("n1", {}, {"kube_bootstrap": "none"}, ["kube_bootstrap: none"]),
        ("m1,m2,m3", {}, {}, ["kube_control_plane: no node would stay"]),
        ("m1", {"dead": ["m2", "m3"]}, {}, ["m2: no route", "m3: no route"]),
        (
            "n1,n2,n3",
            {"dead": ["n2"], "objects": BLOCKED},
            {},
            [
                "n2: unreachable: no route",
                "n3: neither in the inventory nor in the cluster",
                HANGS,
            ],
        ),
        (
            "m1",
            {"no_ssh": ["m1"]},
            {"kube_remove_node_dead": True},
            ["m1: its kubelet sends heartbeats and its etcd member responds, but it is unreachable: no route"],
        ),
        (
            "m1",
            {"dead": ["m2"]},
            {},
            [
                (
                    "remove the etcd member m1: quorum would be lost: now 2 of 3 voting members healthy, quorum 2; "
                    "then 1 of 2 voting members healthy, quorum 2"
                )
            ],
        ),
        (
            "m1",
            {},
            {"groups": {"kube_load_balancer": ["m1", "n1"]}},
            ["m1: no other load balancer can take the VIP", "kube_ha_port: its default would change from 8443 to 6443"],
        ),
    ],
)
def test_an_unsafe_removal_is_rejected(names, state, options, expected):
    assert expected == problems(removal, names, probes(**state), **options)


def test_force_overrides_a_budget():
    plan = removal("n1", probes(objects=BLOCKED), kube_drain_force=True)

    assert ["n1"] == plan.drained_nodes
    fix = "relax the budget, for example to maxUnavailable: 1 in place of minAvailable"
    assert [f"warning: {HANGS} (fix: {fix})"] == plan.lines[1:]


def test_a_pod_without_room_elsewhere_waits_in_maintenance_and_prevents_a_removal():
    results = probes(objects=[pod("big-a", "n1", cpu="2"), pod("web-a", "n2")])

    lines = plan_maintenance(parsed({}, {}), results, {"n1": REBOOT}).lines

    assert ["ReplicaSet default/big: big-a is down during the drain of n1, because no other node fits"] == lines[1:]
    assert [f"ReplicaSet default/big: draining n1 leaves big-a Pending for good: {NO_ROOM}"] == [
        line.partition(" preemption")[0] for line in problems(removal, "n1", results)
    ]


@pytest.mark.parametrize(("kind", "is_safe"), [("ReplicaSet", False), ("DaemonSet", True)])
def test_the_pods_of_a_dead_node_take_the_room_of_the_drained_ones(kind, is_safe):
    results = probes(dead=["m1"], objects=[pod("big-a", "m1", cpu="2", kind=kind), pod("web-a", "n1")])

    plan = removal("m1,n1", results, kube_remove_node_dead=True, kube_drain_force=True)

    assert is_safe == (not any("Pending for good" in line for line in plan.lines))


def test_maintenance_rehearses_its_batches():
    results = probes(objects=[pod("web-a", "n1"), pod("web-b", "n2"), budget("web")])

    assert ["largest safe kube_batch: 1 of 2 worker nodes"] == plan_maintenance(parsed({}, {}), results, WORKERS).lines[
        2:
    ]
    assert [
        (
            "ReplicaSet default/web: draining n1, n2 hangs at web-b: "
            "the PodDisruptionBudget web requires 1 of 2 pods, with 1 healthy"
        )
    ] == problems(plan_maintenance, parsed({}, {"kube_batch": "100%"}), results, WORKERS)


@pytest.mark.parametrize("is_resumed", [True, False])
def test_only_the_traces_of_an_interrupted_run_do_not_count(is_resumed):
    """n1 has been drained and is still off, and the replacement of its pod is starting on n2."""
    drained = clusters.node("n1", cordoned=True, taints=["node.kubernetes.io/unreachable:NoExecute"], cpu="2")
    if is_resumed:
        drained["metadata"]["annotations"] = {
            "quorum.kube/cordoned": "true",
            "quorum.kube/evicted": '{"default/web": 2}',
        }
    results = probes(objects=[drained, pod("web-a", "n2", status=UNREADY), pod("web-b", "n2"), budget("web")])

    plan = plan_maintenance(parsed({}, {"kube_drain_force": True}), results, WORKERS)

    assert (is_resumed, is_resumed) == (len(plan.lines) == 3, "kube_batch: 1 of 2" in plan.lines[-1])


@pytest.mark.parametrize(
    ("reboot", "updates", "expected"),
    [
        ("if_required", HostUpdates(), "nothing to do"),
        ("if_required", REBOOT, "evict 2 pods, reboot, uncordon"),
        ("if_required", HostUpdates(["libc6"]), "evict 2 pods, update libc6, reboot if required, uncordon"),
        ("always", HostUpdates(), "evict 2 pods, reboot, uncordon"),
        ("never", REBOOT, "nothing to do"),
        ("never", HostUpdates(containerd=True), "evict 2 pods, update containerd, uncordon"),
    ],
)
def test_O18_a_worker_gets_what_is_due_although_the_first_host_is_dead(reboot, updates, expected):
    plan = plan_maintenance(parsed({}, {"kube_maintenance_reboot": reboot}), probes(dead=["m1"]), {"n1": updates})

    assert ([f"n1: {expected}"], "m2", expected != "nothing to do") == (plan.lines, plan.coordinator, bool(plan.hosts))


def test_maintenance_completes_an_interrupted_host_first():
    results = probes(stopped=["m2"], nodes={"m2": {"has_managed_cordon": True}})

    assert ["m2", "m1"] == plan_maintenance(parsed({}, {}), results, {"m1": REBOOT, "m2": HostUpdates()}).hosts


def test_unsafe_maintenance_is_rejected():
    updates = {"m1": HostUpdates(error="no route"), "m2": REBOOT, "n1": REBOOT, "n2": REBOOT}
    site = parsed({"kube_load_balancer": ["m1", "m2"]}, {})

    assert [
        "m1: no route",
        "n2: the node is not Ready",
        "control plane: kube-apiserver on m1: down; etcd member m1: down",
        "m2: no other load balancer can take the VIP",
        HANGS,
    ] == problems(plan_maintenance, site, probes(dead=["m1"], stopped=["n2"], objects=BLOCKED), updates)


def test_maintenance_announces_unavoidable_downtime():
    plan = plan_maintenance(parsed({"kube_load_balancer": ["n1"]}, {}), probes(), {"m1": REBOOT, "n1": REBOOT})

    assert "the cluster lacks redundancy, so the API is down during a reboot of n1" == plan.lines[-1]


def rejected(name="web-a", on="n1"):
    """Return dry runs in which the API server rejects the replacement of a pod."""
    return DryRuns([Replacement(("Deployment", "shop", "web"), name, on, True, "rejected", "no", {}, {})]).to_json()


def test_no_node_is_removed_whose_pods_could_not_be_created_again():
    results = probes()
    results[0]["cluster"]["dry_runs"] = rejected()
    loss = "Deployment shop/web: draining n1 loses web-a, because the API server would reject a new pod: no"

    assert [loss] == problems(removal, "n1", results)
    assert f"warning: {loss}" in removal("n1", results, kube_drain_force=True).lines[-1]
    assert ["n2"] == removal("n2", results).drained_nodes


def test_a_worker_cannot_forge_dry_runs():
    results = probes()
    results[3]["cluster"] = {"dry_runs": rejected()}

    assert ["n1"] == removal("n1", results).drained_nodes


def test_a_pod_that_is_broken_already_does_not_block():
    def results(status):
        return probes(objects=[pod("web-a", "n1", status=status), pod("big-a", "n2", cpu="2")])

    assert "leaves web-a Pending for good" in problems(removal, "n1", results(None))[0]
    assert "(not ready even now)" in removal("n1", results(UNREADY)).lines[-1]


def test_a_pending_replica_that_takes_the_place_of_the_evicted_one_does_not_block():
    waiting = pod("web-c", "", cpu="2", status={"phase": "Pending"})
    results = probes(objects=[pod("web-a", "n1", cpu="2"), pod("web-b", "n2", cpu="2"), waiting])

    assert "so as many run as before" in plan_maintenance(parsed({}, {}), results, WORKERS).lines[2]


def test_the_rehearsal_uses_the_rules_of_the_running_version():
    """Only older schedulers name the taint."""
    results = probes(objects=[pod("web-a", "n1"), pod("big-a", "n2", cpu="2")])
    results[0]["snapshot"] = results[0]["snapshot"].replace('"release": ""', '"release": "1.33.4"')

    assert "untolerated taint {control-plane: }" in problems(removal, "n1", results)[0]


def test_a_limited_force_lifts_only_the_errors_of_its_workloads():
    results = probes(objects=BLOCKED)

    assert [HANGS] == problems(removal, "n1", results, kube_drain_force="shop,default/rs/web")
    assert f"warning: {HANGS}" in removal("n1", results, kube_drain_force="default/rs/db").lines[-1]


def test_the_plan_names_each_entry_of_a_force_that_covers_no_pod():
    lines = removal("n1", probes(objects=BLOCKED), kube_drain_force="ture,default,default/rs/db,default/rs/bd").lines

    assert ["default/ReplicaSet/bd", "ture"] == [line.split()[2] for line in lines if "forces nothing" in line]


def test_the_names_of_a_tenant_reach_no_terminal_unescaped():
    hostile = pod("web-a", "n1", kind="\x1b[2J")
    hostile["metadata"]["ownerReferences"][0]["name"] = "a\n::error::b"

    lines = removal("n1", probes(objects=[hostile, pod("big-a", "n2", cpu="2")]), kube_drain_force=True).lines

    assert lines[-1].startswith(r"warning: \x1b[2J default/a\n::error::b: draining n1")


def test_the_loss_of_a_pod_that_is_not_ready_only_warns_and_a_refusal_names_the_way_out():
    results = probes()
    results[0]["cluster"]["dry_runs"] = rejected()
    with pytest.raises(InputError, match="kube_drain_force"):
        removal("n1", results)

    results[0]["cluster"]["dry_runs"] = rejected().replace("true", "false")
    assert "not ready even now" in removal("n1", results).lines[-1]


def test_the_host_that_is_the_endpoint_is_not_removed():
    settings = {"kube_ha_mode": "none", "kube_ha_name": "m1"}

    assert ["m1: it is the API endpoint m1"] == problems(removal, "m1", probes(), **settings)
    assert ["m2"] == removal("m2", probes(), **settings).hosts


def test_maintenance_does_not_drain_a_host_that_it_cannot_reboot():
    cluster = parsed({}, {"ansible_connection": "local"})

    assert ["n1: it may need a reboot, but Ansible runs on it"] == problems(
        plan_maintenance, cluster, probes(), {"n1": REBOOT}
    )
