# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The statuses are as a snapshot keeps them."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import prune_object
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import parse_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.kubelet.statuses import explain_status

LOW = "The node was low on resource: {}. Threshold quantity: 100Mi, available: 81920Ki. "
USING = "Container app was using 921000Ki, request is 64Mi, has larger consumption of memory. "
KILLED = {"terminated": {"reason": "OOMKilled", "exitCode": 137, "message": "hunter2"}}


def explained(status, resources=None, **spec):
    spec = {"nodeName": "n1", "containers": [{"name": "app", "resources": resources or {}}], **spec}
    pod = prune_object({"kind": "Pod", "metadata": {"name": "web"}, "spec": spec, "status": status})

    assert "hunter2" not in str(pod)

    return [(found.state, found.summary, found.fix) for found in explain_status(pod, parse_feature_gates(None, None))]


def container(**status):
    return {"phase": "Running", "containerStatuses": [{"name": "app", **status}]}


@pytest.mark.parametrize(
    ("message", "summary", "fix"),
    [
        (
            LOW.format("memory") + USING,
            "the kubelet evicted it, because n1 was low on memory: 80Mi available, below the threshold of 100Mi",
            (
                "request at least 900Mi memory for container app (an estimate: the usage at the eviction), "
                "and set a memory limit, or a leak fills any node"
            ),
        ),
        (
            "The node was low on resource: ephemeral-storage. ",
            "the kubelet evicted it, because n1 was low on ephemeral-storage",
            "free space on the disk of n1, or enlarge it",
        ),
        (
            'Usage of EmptyDir volume "cache" exceeds the limit "1Gi". ',
            "the kubelet evicted it for exceeding the sizeLimit of its volume cache (1Gi)",
            "raise that limit, or write less to the node's disk",
        ),
        (
            "Pod ephemeral local storage usage exceeds the total limit of containers 1Gi. ",
            "the kubelet evicted it for exceeding its total ephemeral-storage limit (1Gi)",
            "raise that limit, or write less to the node's disk",
        ),
        (
            "Pod was rejected: The node had condition: [DiskPressure]. ",
            "the kubelet of n1 did not admit it, because the node had DiskPressure",
            "free space on the disk of n1, or enlarge it",
        ),
        ("", "the kubelet of n1 evicted it", ""),
    ],
)
def test_an_eviction_names_its_threshold_or_limit(message, summary, fix):
    assert [("Evicted", summary, fix)] == explained({"phase": "Failed", "reason": "Evicted", "message": message})


def test_an_oom_kill_names_the_limit_or_the_node():
    status, limits = container(lastState=KILLED, restartCount=2), {"limits": {"memory": "64Mi"}}

    assert [
        "the kernel killed container app at its memory limit of 64Mi (2 restarts)",
        "the kernel killed container app at the pod's memory limit of 64Mi (2 restarts)",
        "the kernel killed container app because n1 ran out of memory (2 restarts)",
    ] == [
        explained(status, limits)[0][1],
        explain_status({"spec": {"resources": limits}, "status": status}, parse_feature_gates(None, None))[0].summary,
        explained(status)[0][1],
    ]


def test_other_failures_are_no_oom_kill():
    ended = {"terminated": {"reason": "Error", "exitCode": 137}}
    crashing = container(state={"waiting": {"reason": "CrashLoopBackOff", "message": "hunter2"}}, lastState=ended)

    assert [("Failing", "container app exited with code 137", "")] == explained(crashing)
    assert "Restarted" == explained(container(state={"running": {}}, lastState=ended))[0][0]
    assert [] == explained(container(state={"waiting": {"reason": "ContainerCreating"}}))


@pytest.mark.parametrize(("policy", "states"), [("Always", ["Failing"]), ("OnFailure", [])])
def test_a_container_that_ends_without_an_error_fails_only_if_it_has_to_keep_running(policy, states):
    status = container(state={"terminated": {"reason": "Completed", "exitCode": 0}}, restartCount=2)

    assert states == [state for state, _summary, _fix in explained(status, restartPolicy=policy)]


def test_a_storage_limit_of_a_sidecar_is_named():
    sidecar = {"name": "proxy", "resources": {"limits": {"ephemeral-storage": "1Gi"}}}
    message = "Pod ephemeral local storage usage exceeds the total limit of containers 1Gi."
    pod = {"spec": {"containers": [{"name": "web"}, sidecar]}, "status": {"reason": "Evicted", "message": message}}

    (explanation,) = explain_status(pod, parse_feature_gates(None, None))

    assert "Only proxy has such a limit, but it also counts for web." in explanation.details


def test_a_pod_that_the_kubelet_has_not_admitted_can_be_deleted():
    (explanation,) = explain_status(
        {"status": {"phase": "Failed", "reason": "NodeAffinity"}}, parse_feature_gates(None, None)
    )

    assert explanation.fix.startswith("delete this pod")
