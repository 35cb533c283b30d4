# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The result of node_eviction_info for one node."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import default_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.kubelet.eviction import DiskLayout
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.kubelet import KubeletStats
from ansible_collections.quorum.kube.plugins.modules import node_eviction_info
from ansible_collections.quorum.kube.plugins.modules.node_eviction_info import node_result

POD = {
    "apiVersion": "v1",
    "kind": "Pod",
    "metadata": {"name": "web", "namespace": "shop"},
    "spec": {"priority": 0, "containers": [{"name": "c", "image": "i", "resources": {"requests": {"memory": "1Mi"}}}]},
}
USAGE = {"name": "c", "memory": {"workingSetBytes": 3 << 20}}
SUMMARY = {"pods": [{"podRef": {"name": "web", "namespace": "shop"}, "containers": [USAGE], "memory": USAGE["memory"]}]}


def node(**changes):
    return KubeletStats("n", [POD], "4Gi", ("MemoryPressure",), SUMMARY)._replace(**changes)


def test_the_pods_are_ranked_by_kubelet_stats():
    found = node_result(node(), default_feature_gates(), "memory.available", DiskLayout(False, False))

    assert ("n", "", ["MemoryPressure"]) == (found["name"], found["error"], found["pressures"])
    assert [("web", "uses 3Mi and requests 1Mi, 2Mi over; priority 0")] == [
        (each["name"], each["reason"]) for each in found["order"]
    ]
    assert [999] == [each["oom_score_adj"] for each in found["oom_scores"]]


def test_nothing_is_guessed_if_the_kubelet_is_unreachable():
    found = node_result(
        node(summary={}, error="the kubelet does not respond"),
        default_feature_gates(),
        "memory.available",
        DiskLayout(),
    )

    assert ("the kubelet does not respond", [], []) == (found["error"], found["order"], found["oom_scores"])


@pytest.mark.parametrize(("warnings", "version"), [(0, "1.34.3+vendor.1"), (1, "1.99.0")])
def test_any_version_of_the_server_is_accepted(host, monkeypatch, warnings, version):
    monkeypatch.setattr(node_eviction_info, "read_kubelet_stats", lambda *_arguments: ([node()], version))
    params = {name: option.get("default") for name, option in node_eviction_info.ARGUMENT_SPEC.items()}

    result = node_eviction_info.work(host, params)

    assert (version, warnings) == (result["version"], len(host.warnings))
