# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""When a new pod has crashed too often. tests/kubernetes/test_addons.py has the wait that this ends."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.documents import Document
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.workload import subject_of
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.crashes import crash_finding

DAEMON_SET = {"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "edge"}}
EDGE = subject_of(Document(DAEMON_SET, "edge.yml", 1, None), "shop")
FAILED = {"terminated": {"exitCode": 1, "message": "starting\nunknown flag\n"}}


def pod(restarts, state, key="containerStatuses", owner="edge"):
    owners = [{"kind": "DaemonSet", "name": owner, "controller": True}]
    container = {"name": "proxy", "restartCount": restarts, "state": state, "lastState": FAILED}
    return {
        "metadata": {"name": "edge-a", "namespace": "shop", "ownerReferences": owners},
        "status": {key: [container]},
    }


CASES = {
    "the third crash": (pod(2, FAILED), True),
    "the pause after it": (pod(2, {"waiting": {"reason": "CrashLoopBackOff"}}), True),
    "an init container": (pod(2, FAILED, "initContainerStatuses"), True),
    "the second crash": (pod(1, FAILED), False),
    "a container that runs again": (pod(5, {"running": {}}), False),
    "an init container that has succeeded": (pod(5, {"terminated": {"exitCode": 0}}, "initContainerStatuses"), False),
    "the pod of another workload": (pod(2, FAILED, owner="other"), False),
}


@pytest.mark.parametrize(("value", "expected"), CASES.values(), ids=CASES)
def test_only_a_container_that_is_down_after_three_crashes_counts(value, expected):
    assert expected == bool(crash_finding(EDGE, [value]))


def test_the_error_quotes_the_last_line_of_the_container():
    expected = "the new pod edge-a has crashed 3 times: exit code 1: unknown flag"

    assert expected == crash_finding(EDGE, [pod(2, FAILED)]).message
