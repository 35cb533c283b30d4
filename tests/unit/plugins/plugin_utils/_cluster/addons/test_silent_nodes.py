# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An add-on waits for all pods but those of a node that is down."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons import health, install
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.checks import (
    AddonError,
    gate_findings,
    gate_options,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.cluster import Cluster
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.records import Record, Reference
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.silent_nodes import hold
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.variables.addons import Addon
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.apply import rollout
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.request.request import read_request
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeClock
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.addons.test_addon_steps import (
    OLD,
    SimulatedCluster,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate import updates

METADATA = {"name": "agent", "namespace": "default", "annotations": {"deprecated.daemonset.template.generation": "2"}}
STALLED = "0 of 5 nodes have its current pod"


def workload(kind, spec, **status):
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": METADATA, "spec": spec, "status": status}


def daemon_set(updated, available, limit=1, desired=5, **status):
    spec = {"updateStrategy": {"rollingUpdate": {"maxUnavailable": limit, "maxSurge": 0}}}
    counts = {"desiredNumberScheduled": desired, "updatedNumberScheduled": updated, "numberAvailable": available}
    return workload("DaemonSet", spec, **counts, **status)


def replicas(kind, updated, ready):
    return workload(kind, {"replicas": 3}, replicas=3, updatedReplicas=updated, readyReplicas=ready)


def pod(kind="DaemonSet", generation="1", node="n1", name="agent"):
    owners = [{"kind": kind, "name": name, "controller": True}]
    metadata = {"name": "agent-a", "ownerReferences": owners, "labels": {"pod-template-generation": generation}}
    return {"metadata": metadata, "spec": {"nodeName": node}}


CASES = {
    "the lost pod uses up the limit": (daemon_set(0, 4), pod(), STALLED),
    "the same without a toleration": (daemon_set(0, 4, desired=4, numberMisscheduled=1), pod(), STALLED),
    "the others can go on": (daemon_set(3, 4, "25%"), pod(), None),
    "the others are done": (daemon_set(4, 4, 2), pod(), "4 of 5 nodes have its current pod"),
    "a new pod that cannot start does not count": (daemon_set(4, 4, 2), pod(generation="2"), None),
    "an installation": (daemon_set(5, 4), pod(generation="2"), "4 of 5 nodes have its current pod"),
    "another pod is not ready": (daemon_set(5, 3), pod(generation="2"), None),
    "the same on a node outside the desired ones": (daemon_set(4, 3, desired=4, numberMisscheduled=1), pod(), None),
    "the node reports": (daemon_set(0, 4), pod(node="n2"), None),
    "the pod of another workload": (daemon_set(0, 4), pod(name="other"), None),
    "the status is old": ({**daemon_set(5, 4), "metadata": {**METADATA, "generation": 2}}, pod(), None),
    "a StatefulSet": (replicas("StatefulSet", 0, 2), pod("StatefulSet"), "0 of 3 pods are updated, and 2 ready"),
    "a second pod of it is not ready": (replicas("StatefulSet", 1, 1), pod("StatefulSet"), None),
    "a Deployment replaces its old pod": (replicas("Deployment", 2, 2), pod("Deployment"), None),
    "but not a current one": (replicas("Deployment", 3, 2), pod("Deployment"), "3 of 3 pods are updated, and 2 ready"),
}


@pytest.mark.parametrize(("value", "lost_pod", "expected"), CASES.values(), ids=CASES)
def test_a_rollout_is_held_up_only_if_nothing_else_is_left_to_wait_for(value, lost_pod, expected):
    assert (expected and (["n1"], expected)) == hold(value, [lost_pod], {"n1"})


def listing(ready):
    node = {"metadata": {"name": "n1"}, "status": {"conditions": [{"type": "Ready", "status": ready}]}}
    objects = {"Node": [node], "Pod": [pod()], "DaemonSet": [daemon_set(0, 4)]}
    return lambda _client, _version, kind, *_arguments, **_options: objects.get(kind, [])


def update(monkeypatch, cluster, ready):
    for module in (install, rollout):
        monkeypatch.setattr(module, "list_objects", listing(ready))
    monkeypatch.setattr(install, "read_records", lambda _client: {"app": Record((OLD,), "digest")})
    monkeypatch.setattr(install, "cluster_version", lambda _client: "1.34.3")
    monkeypatch.setattr(install, "gate_findings", lambda *_arguments: [])
    monkeypatch.setattr(rollout, "time", FakeClock())
    monkeypatch.setattr(cluster, "params", Cluster(None, "", 10).params)
    monkeypatch.setattr(
        install, "gate_request", lambda _documents, params, _client: SimpleNamespace(options=gate_options(**params))
    )
    return cluster.run(Addon("app", definition=[daemon_set(0, 4)]))


def test_an_update_says_how_far_it_has_come(monkeypatch):
    outcome = update(monkeypatch, SimulatedCluster(), "Unknown")

    assert [f"DaemonSet default/agent: {STALLED}; the rest waits for n1"] == outcome.held_up


def test_such_an_update_keeps_the_old_objects_and_stays_incomplete(monkeypatch):
    cluster = SimulatedCluster()

    update(monkeypatch, cluster, "Unknown")

    assert ["record old agent", "apply agent"] == cluster.events


def test_a_node_that_reports_not_ready_is_awaited(monkeypatch):
    with pytest.raises(AddonError, match="is not ready"):
        update(monkeypatch, SimulatedCluster(), "False")


@pytest.mark.parametrize(("digest", "peers", "held_up"), [("digest", [["n1"]], 0), ("", [["n1"], ["n1"]], 1)])
def test_status_names_the_node_for_which_an_addon_waits(monkeypatch, digest, peers, held_up):
    record = Record((Reference("apps/v1", "DaemonSet", "default", "agent"),), digest)
    monkeypatch.setattr(health, "read_records", lambda _client: {"app": record})
    monkeypatch.setattr(health, "list_objects", listing("Unknown"))

    found = health._health(None, [{"name": "app", "state": "present"}])

    assert (peers, held_up) == ([fault.peers for fault in found.problems], len(found.held_up))


@pytest.mark.parametrize(
    ("kind", "strategy", "severity"),
    [("DaemonSet", {}, "warning"), ("Deployment", {"strategy": {"type": "Recreate"}}, "error")],
)
def test_the_gate_stops_an_update_beside_a_dead_node_only_if_that_would_stop_all_pods(kind, strategy, severity):
    before, after = updates.old(2, kind=kind), updates.app(2, kind=kind)
    after["spec"].update(strategy)
    dead = {
        **updates.node("n2"),
        "spec": {"taints": [{"key": "node.kubernetes.io/unreachable", "effect": "NoSchedule"}]},
    }
    cluster = [updates.node("n1"), dead, updates.pod_of(before, 0), updates.pod_of(before, 1, "n2", waiting="NodeLost")]

    found = gate_findings(Addon("app"), read_request(gate_options(definition=[after], cluster_objects=cluster)))

    assert [severity] == [each.severity for each in found if each.rule == "rollout-stuck"]
