# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The next step for each state of a host."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.next_step import ApiServer, HostState, next_step

CONTROL_PLANE = ["m1", "m2", "m3"]
CLUSTER_CA = "sha256:aa"
OTHER_CA = "sha256:bb"
FILES = ["/etc/kubernetes/kubelet.conf"]


def clean():
    return HostState([], "", None)


def incomplete(action):
    return HostState(FILES, CLUSTER_CA, {"action": action, "done": False})


def done():
    return HostState(FILES, CLUSTER_CA, {"action": "join", "done": True})


def unrecorded(ca=CLUSTER_CA):
    return HostState(FILES, ca, None)


def ready(*names, ca=CLUSTER_CA):
    return [ApiServer(name, "v1.37.2", ca) for name in names]


@pytest.mark.parametrize(
    ("name", "state", "servers", "expected"),
    [
        pytest.param("m1", clean(), [], ("init", "clean", ""), id="the first control plane node initializes"),
        pytest.param("m2", clean(), [], ("wait", "clean", ""), id="another one waits, even with --limit"),
        pytest.param("n1", clean(), [], ("wait", "clean", ""), id="a worker waits"),
        pytest.param("n1", clean(), ready("m2", "m3", ""), ("join", "clean", "m2"), id="a worker uses a ready server"),
        pytest.param("m1", clean(), ready("m2", ""), ("join", "clean", "m2"), id="a reinstalled first node joins"),
        pytest.param("m1", clean(), ready(""), ("wait", "clean", ""), id="no second cluster behind the endpoint"),
        pytest.param("m1", incomplete("init"), [], ("init", "incomplete", ""), id="an incomplete init is repeated"),
        pytest.param(
            "m1", incomplete("init"), ready("m1", ""), ("init", "incomplete", ""), id="even if its API server is ready"
        ),
        pytest.param(
            "m2",
            incomplete("join"),
            ready("m1", "m2"),
            ("join", "incomplete", "m1"),
            id="an incomplete join is repeated",
        ),
        pytest.param("m1", incomplete("join"), [], ("wait", "incomplete", ""), id="a join never becomes an init"),
        pytest.param("m1", done(), ready("m1", "m2"), ("none", "joined", "m2"), id="a joined node is unchanged"),
        pytest.param("m1", done(), [], ("none", "joined", "m1"), id="even without an API server"),
        pytest.param("n1", unrecorded(), ready("m1"), ("none", "joined", "m1"), id="unmanaged node of this cluster"),
        pytest.param("n1", unrecorded(OTHER_CA), ready("m1"), ("fail", "foreign", ""), id="node of another cluster"),
        pytest.param("m1", unrecorded(), [], ("fail", "foreign", ""), id="node of an unknown cluster"),
        pytest.param(
            "m1", done(), ready("m2", ca=OTHER_CA), ("fail", "joined", ""), id="two clusters in one inventory"
        ),
        pytest.param("m1", done(), ready("m2", ca=""), ("none", "joined", "m2"), id="the CA is not published"),
    ],
)
def test_the_next_step_of_a_host(name, state, servers, expected):
    step = next_step(name, CONTROL_PLANE, state, servers)

    assert expected == (step.next_step, step.state, step.control_plane_host)


def test_the_reason_lists_the_files_of_a_foreign_host():
    reason = "has /etc/kubernetes/kubelet.conf of an unknown cluster"

    assert reason == next_step("n1", CONTROL_PLANE, unrecorded(OTHER_CA), ready("m1")).reason
