# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A simulated cluster can take a hundred megabytes, so the gate builds few of them, and frees them."""

from __future__ import annotations

import gc
import weakref

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.cache import Cluster
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import run_default
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.updates import app, node, pod_of, resource

RUNNING = [node("n1"), node("n2"), pod_of(app(name="db"), 0)]


@pytest.fixture(name="in_memory")
def fixture_in_memory(monkeypatch):
    """Record how many clusters are in memory after each new one, with the gate's rare garbage collection."""
    counts, alive, build = [], weakref.WeakSet(), Cluster.__init__

    def record(self, *arguments):
        build(self, *arguments)
        alive.add(self)
        counts.append(len(alive))

    monkeypatch.setattr(Cluster, "__init__", record)
    thresholds = gc.get_threshold()
    gc.set_threshold(2_000_000)
    yield counts
    gc.set_threshold(*thresholds)


def test_the_clusters_of_tried_fixes_do_not_pile_up(in_memory):
    run_default(definition=[app(23, "1500m"), app(9, name="api")], cluster_objects=RUNNING)

    assert len(in_memory) >= 15
    assert max(in_memory) <= 5


def test_a_limit_range_needs_further_clusters_only_if_its_namespace_has_pods(in_memory):
    def clusters(namespace):
        limits = [{"type": "Container", "defaultRequest": {"memory": "1Mi"}}]
        limit_range = resource("v1", "LimitRange", "defaults", spec={"limits": limits})
        limit_range["metadata"]["namespace"] = namespace
        in_memory.clear()
        run_default(definition=[limit_range], cluster_objects=RUNNING)
        return len(in_memory)

    assert clusters("default") - 2 == clusters("new")
