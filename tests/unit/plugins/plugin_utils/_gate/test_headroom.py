# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The bound that saves simulations, against a scheduler that picks the worst nodes. Run it with FIRST LAST for more."""

from __future__ import annotations

import random
import sys
from collections import Counter, defaultdict

from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.plans import removals
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.plans.headroom import Headroom
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.simulation.queue import Queue
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.simulation.sequence import Simulation
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.simulation.successors import Owners
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.simulation.survival import without_nodes
from ansible_collections.quorum.kube.tests.bench.mixed_cluster import MixedCluster
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kube.scheduling.clusters import new_scheduler
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.test_capacity import HOSTNAME, ZONE
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.test_services import check
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_why import container, node, workload

REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"


def random_rules(rng, app):
    key, other = rng.choice((HOSTNAME, ZONE)), rng.choice((app, app, "w0"))
    selector = {"topologyKey": key, "labelSelector": {"matchLabels": {"app": other}}}
    spread = {**selector, "maxSkew": rng.choice((1, 1, 2)), "whenUnsatisfiable": "DoNotSchedule"}
    spread.update(rng.choice(({}, {}, {"nodeTaintsPolicy": "Honor"}, {"minDomains": 3})))
    return rng.choice(
        (
            {},
            {"nodeSelector": {"disk": "ssd"}},
            {"priority": rng.choice((0, 0, 10))},
            {"topologySpreadConstraints": [spread]},
            {"affinity": {"podAntiAffinity": {REQUIRED: [selector]}}},
            {"affinity": {"podAffinity": {REQUIRED: [selector]}}},
        )
    )


def random_cluster(rng):
    """Return a scheduler for pods on random nodes. As in a cluster with a past, they may break their own rules."""
    free = {f"n{number}": rng.choice((2000, 4000, 8000)) for number in range(rng.randint(5, 10))}
    objects = [
        node(name, f"{cpu}m", **{ZONE: rng.choice("xyz")}, disk=rng.choice(("ssd", "hdd")))
        for name, cpu in free.items()
    ]
    for number in range(rng.randint(3, 9)):
        app, size, on = f"w{number}", rng.choice((100, 300, 500, 1000, 1500)), []
        for name in rng.choices(sorted(free), k=rng.randint(1, 5)):
            if free[name] >= size:
                free[name] -= size
                on.append(name)
        ports = [{"containerPort": 80, "hostPort": 80}] if rng.random() < 0.15 else []
        requests = {"cpu": f"{size}m", "memory": rng.choice(("100Mi", "100Mi", "1Gi"))}
        containers = [{**container(), "resources": {"requests": requests}, "ports": ports}]
        kind = rng.choice(("Deployment", "Deployment", "StatefulSet"))
        objects += workload(app, on, kind=kind, containers=containers, **random_rules(rng, app))
    return new_scheduler(objects)


class WorstQueue(Queue):
    """Takes the pods in a random order, and puts them on few nodes for as long as they fit there."""

    def __init__(self, scheduler, owners, rng):
        super().__init__(scheduler, owners, order=defaultdict(rng.random).__getitem__)
        self._targets = rng.getrandbits(10) & rng.getrandbits(10)

    def add(self, replica, preferred=0):
        super().add(replica, self._targets)


def compare(seed):
    """Count the workloads that the bound has proven, and those of them that still get no node."""
    rng, counts = random.Random(seed), Counter()
    scheduler = random_cluster(rng)
    cluster, owners = scheduler.cluster, Owners(scheduler.cluster)
    headroom = Headroom(scheduler, owners)
    for _pair in range(6):
        numbers = rng.sample(range(len(cluster.nodes)), 2)
        removed, lost = (1 << number for number in numbers)
        displaced = {owners.workload(pod) for number in numbers for pod in cluster.pods.by_node[number]}
        first, doubtful = headroom.risk(removed).doubtful, headroom.risk_after_removal(removed, lost).doubtful
        if first is None or doubtful is None:
            continue
        counts.update(proven=len(displaced - doubtful.keys()), doubtful=len(doubtful))
        added = rng.choice(list(cluster.pods))[0]
        fits = not first and headroom.fits(owners.successor(added).pod.pod_info, 3, removed)
        for _attempt in range(4):
            with without_nodes(WorstQueue(scheduler, owners, rng), removed, deleted=True) as removal:
                counts["wrong"] += len({pod.workload for pod in removal.pending} - first.keys())
                counts["wrong"] += fits and not takes_three_more(scheduler, owners.successor(added))
                second = Headroom(scheduler, owners, headroom).risk(lost, doubtful).doubtful
                with without_nodes(WorstQueue(scheduler, owners, rng), lost) as loss:
                    if not removal.pending:
                        stranded = {pod.workload for pod in loss.pending}
                        counts["wrong"] += len(stranded - (doubtful if second is None else second).keys())
                        counts["stranded"] += len(stranded)
    return counts


def takes_three_more(scheduler, replica):
    pods = [type(replica.pod)(f"added-{number}", replica.pod.pod_info) for number in range(3)]
    with scheduler.cluster.dry_run():
        return all(Simulation(scheduler).schedule(replica._replace(pod=pod)).number is not None for pod in pods)


def test_no_order_and_no_choice_of_nodes_strands_a_proven_pod():
    counts = sum(map(compare, range(50)), Counter())

    assert 0 == counts["wrong"]
    assert counts["proven"] > 200
    assert counts["stranded"] > 200


def test_a_roomy_zone_takes_only_as_many_replicas_as_the_spread_allows():
    selector = {"matchLabels": {"app": "web"}}
    spread = {"topologyKey": ZONE, "labelSelector": selector, "maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule"}
    nodes = [node("a", "4", **{ZONE: "x"}), node("b", "8", **{ZONE: "x"}), node("c", "500m", **{ZONE: "y"})]

    table = check([*nodes, *workload("web", "aa", topologySpreadConstraints=[spread])], survive=1).capacity

    assert ["default/web-1"] == table.nodes[0].stranded


def test_a_roomy_cluster_with_rules_needs_no_simulation_of_a_later_loss(monkeypatch):
    simulated, simulate = [], removals.simulate_loss
    monkeypatch.setattr(removals, "simulate_loss", lambda *arguments: simulated.append(1) or simulate(*arguments))
    monkeypatch.setattr("ansible_collections.quorum.kube.plugins.plugin_utils._gate.checks.capacity.TOGETHER_EFFORT", 0)

    table = check(MixedCluster(12, seed=1).objects, survive=1).capacity

    assert (["yes"] * 12, []) == ([each.can_go for each in table.nodes], simulated)


if __name__ == "__main__":
    results = {seed: compare(seed) for seed in range(int(sys.argv[1]), int(sys.argv[2]) + 1)}
    print(sum(results.values(), Counter()), [seed for seed, counts in results.items() if counts["wrong"]])
