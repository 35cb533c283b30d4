# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The nodes that the table offers, with the pods in random orders. `python test_luck.py FIRST LAST` runs more."""

from __future__ import annotations

import json
import random
import re
import sys
from collections import Counter, defaultdict

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.simulation.queue import Queue
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.simulation.successors import Owners
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.simulation.survival import without_nodes
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kube.scheduling.clusters import new_scheduler
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.test_capacity import ZONE
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.test_services import check
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_misplaced import rule
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_why import node, workload

ORDERS = 6


def half_full_cluster(rng):
    """Return the nodes, and the workloads with their pods."""
    free = {f"n{number}": rng.choice((4000, 4000, 8000)) for number in range(rng.randint(7, 10))}
    ssd = rng.sample(sorted(free), 5)
    nodes = [
        node(name, f"{cpu}m", **{ZONE: rng.choice("xy")}, disk="ssd" if name in ssd else "hdd")
        for name, cpu in free.items()
    ]
    objects, left = [], sum(free.values()) * rng.uniform(0.35, 0.55)
    while left > 0:
        app, size = f"w{rng.randrange(10**6)}", rng.choice((250, 500, 500, 1000, 1000, 1500, 2000, 3000))
        fields = rng.choice(({}, {}, {}, {"nodeSelector": {"disk": "ssd"}}, rule("podAntiAffinity", app)))
        names = [name for name in (ssd if "nodeSelector" in fields else free) if free[name] >= size]
        on = rng.sample(names, min(len(names), rng.randint(1, 3)))
        for name in on:
            free[name] -= size
        objects += workload(app, on, f"{size}m", **fields) if on else []
        left -= size * max(len(on), 1)
    for each in nodes:
        each["status"]["allocatable"]["memory"] = "32Gi"
    return nodes, objects


def losses_after_the_offer(seed):
    """Count the losses that go well today, and those of them that strand a pod without the offered nodes."""
    rng, counts = random.Random(seed), Counter()
    nodes, objects = half_full_cluster(rng)
    table = check([*nodes, *objects], survive=1).capacity
    safe = [
        row.name for row in table.nodes if row.survives == "yes" and not row.tight and row.name not in table.removable
    ]
    for _attempt in range(ORDERS if table.removable else 0):
        scheduler = new_scheduler([*rng.sample(nodes, len(nodes)), *objects])  # Their order breaks the ties.
        cluster, owners = scheduler.cluster, Owners(scheduler.cluster)

        def queue(scheduler=scheduler, owners=owners):
            return Queue(scheduler, owners, order=defaultdict(rng.random).__getitem__)

        with without_nodes(queue(), cluster.with_names(table.removable), deleted=True) as removal:
            for name in safe:
                with without_nodes(queue(), cluster.with_names([name])) as loss:
                    counts.update(losses=1, stranding=bool(removal.pending or loss.pending))
    counts.update(offered=len(table.removable))
    return counts


def test_the_offered_nodes_strand_a_pod_in_at_most_one_loss_of_a_hundred():
    counts = sum(map(losses_after_the_offer, range(15)), Counter())

    assert counts["losses"] > 200
    assert counts["stranding"] <= counts["losses"] / 100


@pytest.mark.parametrize("seed", [0, 9, 14, 82])
def test_other_names_of_the_workloads_change_no_result_of_a_loss(seed):
    rng = random.Random(seed)
    nodes, objects = half_full_cluster(rng)
    used = Counter()
    for spec in (each["spec"] for each in objects if each["kind"] == "Pod"):
        used[spec["nodeName"]] += int(spec["containers"][0]["resources"]["requests"]["cpu"].removesuffix("m"))
    for each in nodes:
        free = rng.choice((250, 500, 1000, 1500, 2000, 3000))
        each["status"]["allocatable"]["cpu"] = f"{used[each['metadata']['name']] + free}m"
    renamed = json.loads(re.sub(r'(?<="w)\d+', lambda digits: digits[0][::-1], json.dumps(objects)))

    first, second = (check([*nodes, *each], survive=1).capacity.nodes for each in (objects, renamed))

    assert [(row.survives, row.tight) for row in first] == [(row.survives, row.tight) for row in second]


if __name__ == "__main__":
    print(sum(map(losses_after_the_offer, range(int(sys.argv[1]), int(sys.argv[2]) + 1)), Counter()))
