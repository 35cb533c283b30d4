# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans that change a pod template or lift a cordon, and the scripts of all plans."""

from __future__ import annotations

import subprocess

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.plans import edits
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_why import (
    WEB,
    A,
    B,
    container,
    entries,
    node,
    plans,
    workload,
)

HOSTNAME = "kubernetes.io/hostname"


def rejected(why, objects, name="new-0"):
    (entry,) = entries(why, objects, name)
    return [detail.partition(", because ")[2] for detail in entry["details"] if detail.startswith("Not confirmed")]


def changed(objects, **spec):
    objects[0]["spec"].update(spec)
    return objects


def daemon_set(nodes, cpu="1", **spec):
    stored, *pods = workload("new", nodes, cpu, "DaemonSet")
    for pod, name in zip(pods, "abc", strict=False):
        term = {"matchFields": [{"key": "metadata.name", "operator": "In", "values": [name]}]}
        required = {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [term]}}
        pod["spec"]["affinity"] = {"nodeAffinity": required}
    return changed([stored, *pods], **spec)


@pytest.mark.parametrize("policy", ["OrderedReady", "Parallel"])
def test_another_pending_pod_may_take_the_room_of_a_replaced_pod(why, policy):
    stateful = changed(workload("new", ["a", ""], "500m", "StatefulSet"), podManagementPolicy=policy)
    objects = [node("a", "800m"), node("b", "300m"), *stateful]

    assert [] == rejected(why, objects, "new-1")
    assert ["default/db-0 may take the room."] == rejected(why, [*objects, *workload("db", [""], "700m")], "new-1")


def test_a_new_pod_may_preempt_while_an_old_one_terminates(why):
    strategy = {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}
    urgent = changed(workload("new", ["", "a"], priority=9, nodeSelector={"disk": "ssd"}), strategy=strategy)
    nodes = [node("a", "1500m", disk="ssd"), node("b", "1", "gpu", disk="ssd")]
    objects = [*nodes, *urgent, *workload("db", "a", "400m")]
    two = [node("a", "1", disk="ssd"), node("b", "2", "gpu", disk="ssd"), *urgent, *workload("db", "b")]

    assert "toleration" in plans(why, objects)
    assert "it may preempt default/db-0." in rejected(why, two)


def test_a_plan_says_so_if_it_could_not_try_all_orders(why, monkeypatch):
    monkeypatch.setattr(edits, "MAX_CYCLES", 0)
    objects = [node("a", taint="gpu"), B, *workload("db", "b", "2")]

    assert "Only one of too" not in str(plans(why, [*objects, *workload("new", [""])])["toleration"])
    assert "Only one of too" in str(
        plans(
            why,
            [*objects, *workload("new", [""], "2", priority=9, preemptionPolicy="Never"), *workload("x", [""], "0")],
        )["toleration"]
    )


def test_a_lifted_cordon_must_give_the_room_to_this_pod(why):
    objects = [{**A, "spec": {"unschedulable": True}}, *workload("new", [""])]

    assert ["kubectl uncordon node/a"] == plans(why, [*objects, *workload("db", [""])])["uncordon"]["commands"]
    assert ["default/db-0 may take the room."] == rejected(why, [*objects, *workload("db", [""], "2")])


def test_a_new_pod_gets_its_sidecar_again(why):
    stored, pod = workload("new", [""], "500m")
    pod["spec"]["containers"] = [container("500m"), container("1", name="proxy")]
    objects = [node("a", "1", "gpu"), node("b", "2", "gpu"), *workload("db", "b", "500m"), stored, pod]

    assert ["b"] == plans(why, objects)["toleration"]["nodes"]


def test_a_daemon_set_gets_a_class_only_if_no_pod_can_take_the_room_of_its_running_pods(why):
    others = [node("a", "1"), node("b", "3"), *workload("web", "ab", "500m")]
    eager = daemon_set(["", "b"], updateStrategy={"rollingUpdate": {"maxUnavailable": 2}})

    assert "priority" in plans(why, [*others, *daemon_set(["", "b"])])
    assert "priority" not in plans(why, [*others, *daemon_set(["", "b"]), *workload("db", [""], "2")])
    assert "priority" not in plans(why, [*others, *eager])


def test_a_daemon_set_is_replaced_node_by_node(why):
    objects = [node("a", "900m"), node("b", "1"), *daemon_set(["", "b"])]

    assert ["a"] == plans(why, objects)["weakening"]["nodes"]
    assert ["default/db-0 may take the room."] == rejected(why, [*objects, *workload("db", [""])])


def test_the_script_of_a_daemon_set_waits_before_it_lifts_the_cordon(why):
    stored, pod = daemon_set([""])
    pod["spec"]["tolerations"] = [{"key": "node.kubernetes.io/unschedulable", "operator": "Exists"}]
    rival = workload("db", [""], nodeSelector={HOSTNAME: "a"})

    commands = plans(why, [node("a", "1"), B, *WEB, stored, pod, *rival])["moves"]["commands"]

    assert "wait pod/new-0 --for=condition=PodScheduled" in commands[-3]


@pytest.mark.parametrize("failing", ["nothing", "drain", "wait", "uncordon"])
def test_the_script_lifts_its_cordon_and_fails_if_a_command_has_failed(why, failing):
    commands = plans(why, [A, B, *WEB, *workload("new", [""], "2")])["moves"]["commands"]
    kubectl = f'kubectl() {{ echo "$*"; case " $* " in *" {failing} "*) return 1;; esac; }}'

    done = subprocess.run(["sh", "-ec", "\n".join([kubectl, *commands])], capture_output=True, text=True, check=False)

    assert (failing != "nothing", "uncordon node/a") == (done.returncode, done.stdout.splitlines()[-1])
