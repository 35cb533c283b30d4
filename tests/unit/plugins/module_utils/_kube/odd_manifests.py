# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fuzz targets for QoS and eviction: workloads and usage with odd values, derived from a seed."""

from __future__ import annotations

import json
import random

from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._input.manifests import load
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import parse_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.workloads import is_workload
from ansible_collections.quorum.kube.plugins.module_utils._kube.kubelet.cgroups import NodeMemory
from ansible_collections.quorum.kube.plugins.module_utils._kube.kubelet.eviction import SIGNALS, DiskLayout
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.eviction import NodePods
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.qos import qos_report
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kube.odd import ODD, paths, replaced

GATES = [parse_feature_gates(version, None) for version in ("1.28", "1.33", "1.36", "1.37", None)]

SPEC = {
    "priority": 5,
    "priorityClassName": "x",
    "hostNetwork": True,
    "overhead": {"cpu": "1m"},
    "resources": {"requests": {"cpu": "1"}, "limits": {"memory": "1Gi", "hugepages-2Mi": "2Mi"}},
    "volumes": [{"name": "v", "emptyDir": {}}],
    "initContainers": [{"name": "i", "restartPolicy": "Always", "resources": {"limits": {"cpu": "1"}}}],
    "containers": [
        {
            "name": "c",
            "ports": [{"containerPort": 80}],
            "resources": {"requests": {"cpu": "1", "memory": "1Gi"}, "limits": {"cpu": "2", "example.com/x": 1}},
        }
    ],
    "ephemeralContainers": [{"name": "e"}],
}
POD = {
    "kind": "Pod",
    "metadata": {"name": "a", "annotations": {"x": "y"}},
    "spec": SPEC,
    "status": {"phase": "Running"},
}
DEPLOYMENT = {"kind": "Deployment", "metadata": {"name": "d"}, "spec": {"replicas": 2, "template": {"spec": SPEC}}}
CRON_JOB = {"kind": "CronJob", "spec": {"jobTemplate": {"spec": {"parallelism": 2, "template": {"spec": SPEC}}}}}
LIST = {"kind": "List", "items": [POD, DEPLOYMENT]}


def odd_workload(rng):
    """Return a workload or a List with odd values, sometimes as JSON text."""
    document = rng.choice([POD, DEPLOYMENT, CRON_JOB, LIST])
    for dummy in range(rng.choice((1, 1, 2, 3))):
        document = replaced(document, rng.choice(list(paths(document))), rng.choice(ODD))
    if rng.random() < 0.3:
        try:
            return json.dumps(document)
        except (TypeError, ValueError):
            return document
    return document


def fuzz_qos(seed):
    """Return whether the seed's manifest was rejected, and check that each rejection has a message."""
    rng = random.Random(seed)
    document, gates = odd_workload(rng), rng.choice(GATES)

    result = qos_report(
        load(definition=document, include=is_workload), gates, {}, "default", NodeMemory(2**34, 2**30)
    ).as_dict()

    assert all(entry["message"] for entry in result["unreadable"])
    assert result["failed"] is bool(result["unreadable"])
    return result["failed"]


def fuzz_eviction(seed):
    """Return whether the seed's pod or usage was rejected."""
    rng = random.Random(seed)
    pod, odd = replaced(POD, rng.choice(list(paths(POD))), rng.choice(ODD)), rng.choice(ODD)
    node = NodePods(rng.choice(GATES))
    node.add_with_usage([{"pod": pod, "usage": rng.choice([None, odd, {"memory": odd}, {"volumes": odd}])}])
    node.add_with_summary([POD], rng.choice([odd, {"pods": odd}, {"pods": [{"podRef": odd, "volume": odd}]}]))
    try:
        result = node.predict(rng.choice(SIGNALS), [], DiskLayout(), 2**30).as_dict()
    except InputError as error:
        assert error.problems
        return True
    always = {"over_limits", "order", "never_evicted", "threshold_order", "oom_scores"}
    assert set(result) - {"admission", "threshold"} == always
    return False
