# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The example manifests show each class."""

from __future__ import annotations

from pathlib import Path

from ansible_collections.quorum.kube.plugins.module_utils._input.manifests import load
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import parse_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.workloads import is_workload
from ansible_collections.quorum.kube.plugins.module_utils._kube.kubelet.cgroups import NodeMemory
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.qos import qos_report

EXAMPLES = Path(__file__).resolve().parents[5] / "examples" / "manifests"


def test_the_classes_of_the_examples():
    found = qos_report(
        load([str(EXAMPLES)], include=is_workload), parse_feature_gates("1.37", None), {}, "default", NodeMemory()
    ).as_dict()

    assert {
        "cache": "Guaranteed",
        "db": "Guaranteed",
        "nightly-report": "BestEffort",
        "node-exporter": "Burstable",
        "training": "Burstable",
        "web": "Burstable",
    } == {pod["name"]: pod["qos_class"] for pod in found["pods"]}
    assert ({"Service": 1}, []) == (found["skipped_kinds"], found["unreadable"])
