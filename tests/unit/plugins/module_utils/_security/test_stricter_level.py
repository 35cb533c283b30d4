# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Only a pod that runs now, and that the new default level alone keeps from returning, stops the change."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import parse_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._security.pod_security import rejected_pods
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import kube_object


@pytest.mark.parametrize(
    ("fields", "is_rejected"),
    [
        ({}, True),
        ({"namespace": "kube-system"}, False),
        ({"annotations": {"kubernetes.io/config.mirror": "1"}}, False),
        ({"deletionTimestamp": "now"}, False),
        ({"status": {"phase": "Succeeded"}}, False),
        ({"spec": {"containers": [{"name": "a"}], "hostPID": True}}, False),
        ({"namespace": "labeled"}, False),
    ],
)
def test_a_pod_stops_a_stricter_level(fields, is_rejected):
    labeled = kube_object("Namespace", "labeled", labels={"pod-security.kubernetes.io/enforce": "baseline"})
    pod = kube_object("Pod", "a", **{"spec": {"containers": [{"name": "a"}]}, **fields})

    assert is_rejected == len(
        rejected_pods([labeled, pod], "baseline", "restricted", parse_feature_gates("1.34", None))
    )
