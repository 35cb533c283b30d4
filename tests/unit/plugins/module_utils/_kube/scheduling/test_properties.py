# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What holds of every cluster and every pod, on generated ones."""

from __future__ import annotations

import copy
import random

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.workloads import pod_templates
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.node_set import node_names
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.simulation.sequence import Simulation
from ansible_collections.quorum.kube.tests.kubernetes.worlds import NAMESPACES, World
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kube.scheduling.clusters import (
    new_scheduler,
    predict_pod,
    predictions,
)

SEEDS = range(1, 31)
SPACES = [{"kind": "Namespace", "metadata": {"name": name, "labels": labels}} for name, labels in NAMESPACES.items()]


def world(seed):
    """A cluster with its pods marked as the API server would, and pods to check."""
    generated = World(seed)
    objects = [*SPACES, *generated.cluster()]
    return objects, [generated.pod() for _number in range(8)]


@pytest.mark.parametrize("seed", SEEDS)
def test_the_order_of_objects_does_not_matter(seed):
    objects, incoming = world(seed)
    nodes = [entry for entry in objects if entry["kind"] == "Node"]
    others = [entry for entry in objects if entry["kind"] != "Node"]
    random.Random(seed).shuffle(others)

    assert predictions(new_scheduler([*others, *nodes]), incoming) == predictions(new_scheduler(objects), incoming)


@pytest.mark.parametrize("seed", SEEDS)
def test_pods_that_came_and_went_leave_nothing_behind(seed):
    objects, incoming = world(seed)
    before = new_scheduler(objects)
    expected = predictions(before, incoming)
    cluster = before.cluster
    chosen = random.Random(seed)

    with cluster.dry_run():
        for number, pods in enumerate(cluster.pods.by_node):
            for pod in list(pods):
                if chosen.random() < 0.5:
                    cluster.remove(pod, number)
        simulation = Simulation(before)
        for pod in incoming:
            list(simulation.schedule_workload(*pod_templates(pod)))

    assert predictions(before, incoming) == expected


@pytest.mark.parametrize("seed", SEEDS)
def test_a_run_places_pods_on_feasible_nodes_and_counts_as_a_new_cluster_does(seed):
    objects, incoming = world(seed)
    scheduler = new_scheduler(objects)
    placed = copy.deepcopy(objects)

    for pod in incoming[:4]:
        for ref in pod_templates(pod):
            for each in Simulation(scheduler).schedule_workload(ref):
                names = scheduler.cluster.names
                if each.number is not None:
                    assert names[each.number] in node_names(each.fit.feasible, names)
                    spec = {**dict(each.cycle.pod_info.spec), "nodeName": names[each.number]}
                    metadata = {**pod["metadata"], "namespace": each.replica.pod.namespace}
                    placed.append({**pod, "metadata": metadata, "spec": spec})

    if not any(entry["spec"].get("volumes") for entry in incoming[:4]):
        assert predictions(scheduler, incoming[4:]) == predictions(new_scheduler(placed), incoming[4:])


@pytest.mark.parametrize("seed", SEEDS)
def test_a_toleration_or_a_smaller_request_never_loses_a_node(seed):
    objects, incoming = world(seed)
    for pod in incoming:
        feasible = set(predict_pod(pod, objects)["feasible"])
        tolerant, small = copy.deepcopy(pod), copy.deepcopy(pod)
        tolerant["spec"].setdefault("tolerations", []).append({"operator": "Exists"})
        for container in (*small["spec"]["containers"], *small["spec"].get("initContainers", ())):
            container["resources"] = {}
        small["spec"].pop("resources", None)

        honors_taints = "nodeTaintsPolicy" in str(pod["spec"].get("topologySpreadConstraints"))
        assert honors_taints or feasible <= set(predict_pod(tolerant, objects)["feasible"])
        assert feasible <= set(predict_pod(small, objects)["feasible"])


@pytest.mark.parametrize("version", ["1.28", "1.30", "1.33", "1.35", "1.36", "1.37"])
def test_every_version_answers(version):
    for seed in SEEDS:
        objects, incoming = world(seed)
        for pod in incoming:
            found = predict_pod(pod, objects, version=version)

            assert (found["schedulable"] == "yes") == bool(found["feasible"])
            assert bool(found["message"]) == (found["schedulable"] == "no")
