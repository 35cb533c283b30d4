# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A removal loses no volume in silence."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.nodes.test_node_plans import (
    node,
    pod,
    probes,
    problems,
    removal,
)

HOSTNAME = "kubernetes.io/hostname"
WORKERS = [node(name, labels={HOSTNAME: name}) for name in ("n1", "n2")]
CLAIM, FOUND = "PersistentVolumeClaim default/data", "no node but n1 reaches its volume disk at /opt/disk"
LOSS = f"warning: {CLAIM}: the cluster loses its data, because {FOUND}"
WAY_BACK = "; if it was saved, quorum.kube.volume_restore restores it on a host that joins under that name"
LOCAL_PATH = {"storageClassName": "fast", "local": {"path": "/opt/disk"}}
CSI = {"csi": {"driver": "disk.example.com", "volumeHandle": "1"}}


def stored(*nodes, source=LOCAL_PATH, phase="Bound", **metadata):
    """Return the workers, a claim, and its volume, which these nodes reach, by default all."""
    spec = {**source, "claimRef": {"namespace": "default", "name": "data"}}
    if nodes:
        term = {"matchExpressions": [{"key": HOSTNAME, "operator": "In", "values": list(nodes)}]}
        spec["nodeAffinity"] = {"required": {"nodeSelectorTerms": [term]}}
    metadata.update(namespace="default", name="data", annotations={"pv.kubernetes.io/bind-completed": "yes"})
    provisioner = "rancher.io/local-path" if source is LOCAL_PATH else "example.com/other"
    of_volume = {"name": "disk", "annotations": {"pv.kubernetes.io/provisioned-by": provisioner}}
    return [
        *WORKERS,
        {"kind": "PersistentVolumeClaim", "metadata": metadata, "spec": {"volumeName": "disk"}},
        {"kind": "PersistentVolume", "metadata": of_volume, "spec": spec, "status": {"phase": phase}},
    ]


def user(name="db-0"):
    own = pod(name, "n1", cpu="100m")
    own["spec"]["volumes"] = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]
    return own


@pytest.mark.parametrize(
    "state",
    [{"objects": stored("n1")}, {"objects": [*stored("n1"), user()]}, {"objects": stored("n1"), "stopped": ["n1"]}],
    ids=["without a pod", "with a pod", "not ready"],
)
def test_a_live_node_with_the_only_copy_of_a_volume_gets_one_error(state):
    assert [f"{CLAIM}: {FOUND}"] == problems(removal, "n1", probes(**state))


def test_the_refusal_names_both_ways_on():
    with pytest.raises(InputError, match="delete the claim; or accept that with -e kube_drain_force=default"):
        removal("n1", probes(objects=stored("n1")))


@pytest.mark.parametrize("dead", [[], ["n2"]])
def test_all_nodes_of_a_replicated_volume_cannot_leave_while_one_lives(dead):
    results = probes(dead=dead, objects=stored("n1", "n2", source=CSI))

    assert [f"{CLAIM}: no node but n1, n2 reaches its volume disk"] == problems(
        removal, "n1,n2", results, kube_remove_node_dead=True
    )


@pytest.mark.parametrize(
    "objects",
    [
        pytest.param(stored("n2"), id="on another node"),
        pytest.param(stored("n1", "n2", source=CSI), id="also on a node that stays"),
        pytest.param(stored(source=CSI), id="on every node"),
        pytest.param(stored("n9"), id="lost earlier"),
        pytest.param(stored("n1", phase="Released"), id="of an earlier claim"),
        pytest.param(stored("n1", ownerReferences=[{"kind": "Pod", "name": "a", "controller": True}]), id="ephemeral"),
    ],
)
def test_a_volume_that_the_removal_does_not_lose_is_not_mentioned(objects):
    assert [] == removal("n1", probes(objects=objects)).lines[1:]


@pytest.mark.parametrize("force", [True, "default"])
def test_an_accepted_loss_is_one_line_of_the_plan(force):
    assert [LOSS + WAY_BACK] == removal("n1", probes(objects=stored("n1")), kube_drain_force=force).lines[1:]


def test_the_force_of_a_workload_covers_the_claim_that_only_it_uses():
    plan = removal("n1", probes(objects=[*stored("n1"), user()]), kube_drain_force="default/rs/db")

    assert LOSS + WAY_BACK in plan.lines


@pytest.mark.parametrize("pods", [[], [user(), user("web-0")]], ids=["no pod", "also another workload"])
def test_the_force_of_a_workload_covers_no_other_claim(pods):
    results = probes(objects=[*stored("n1"), *pods])

    assert [f"{CLAIM}: {FOUND}"] == problems(removal, "n1", results, kube_drain_force="shop,default/rs/db")


@pytest.mark.parametrize(
    ("source", "line"),
    [(LOCAL_PATH, LOSS + WAY_BACK), ({"storageClassName": "local-path", "hostPath": {"path": "/opt/disk"}}, LOSS)],
)
def test_the_plan_names_what_is_lost_with_a_dead_node(source, line):
    results = probes(dead=["n1"], objects=stored("n1", source=source))

    assert [line] == removal("n1", results, kube_remove_node_dead=True).lines[1:]
