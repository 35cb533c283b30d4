# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The real controllers wait for unready pods exactly where the gate warns that a rollout does not start."""

from __future__ import annotations

from collections import Counter

from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.client import object_path
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import must
from ansible_collections.quorum.kube.tests.kubernetes.shared_plane import blank_plane
from ansible_collections.quorum.kube.tests.kubernetes.test_controllers import (
    MERGE,
    apply,
    settle,
    unfinished,
    workloads,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import run_default
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.updates import HOSTNAME, Manifest, app, node

UNREADY = {"status": {"conditions": [{"type": "Ready", "status": "False"}]}}
UNREACHABLE = {"spec": {"taints": [{"key": "node.kubernetes.io/unreachable", "effect": "NoSchedule"}]}}


def release(image: str) -> list[Manifest]:
    container, alive = {"image": image}, {"nodeSelector": {HOSTNAME: "alive"}}
    ordered, parallel = (app(2, "10m", name, "StatefulSet", container=container, pod=alive) for name in ("a", "b"))
    parallel["spec"]["podManagementPolicy"] = "Parallel"
    daemon_sets = (
        app(None, "10m", name, "DaemonSet", container=container, rolling={"maxUnavailable": budget})
        for name, budget in (("c", 1), ("d", 2))
    )
    return [ordered, parallel, *daemon_sets]


def test_a_rollout_starts_unless_the_gate_warns(binaries: Binaries) -> None:
    with blank_plane(binaries) as plane:
        api = plane.client
        plane.start_controllers("daemonset", "statefulset")
        apply(api, [node("alive"), node("dead"), *release("app:1")])
        settle(api, lambda: len(api.list("Pod")) == 8 and not unfinished(api), 1)
        must(api.request("PATCH", object_path(node("dead")), UNREACHABLE, MERGE))
        for pod in api.list("Pod"):
            if pod["spec"]["nodeName"] == "dead" or pod["metadata"]["name"] in ("a-1", "b-1"):
                must(api.request("PATCH", f"{object_path(pod)}/status", UNREADY, MERGE))
        cluster = [*api.list("Node"), *api.list("Pod"), *workloads(api)]
        result = run_default(definition=release("app:2"), cluster_objects=cluster, kubernetes_version=plane.version)
        warned = {each.object.name for each in result.findings if each.rule == "rollout-stuck"}

        def outdated() -> set[str]:
            pods = api.list("Pod", fieldSelector="spec.nodeName=alive")
            return {
                pod["metadata"]["labels"]["app"] for pod in pods if pod["spec"]["containers"][0]["image"] == "app:1"
            }

        settle(api, lambda: True, dead_node="dead")  # The controllers must see the unready pods first.
        apply(api, release("app:2"))
        settle(api, lambda: outdated() <= warned, dead_node="dead")

        assert {"a", "c"} == outdated() == warned


def test_a_stateful_set_scales_unless_the_gate_warns(binaries: Binaries) -> None:
    """Each has three pods, of which the second is unready."""
    wanted = {"up": 4, "down": 2, "below": 1, "same": 3}
    scaled = [app(replicas, "10m", name, "StatefulSet") for name, replicas in wanted.items()]
    with blank_plane(binaries) as plane:
        api = plane.client
        plane.start_controllers("statefulset")
        apply(api, [node("n1"), *(app(3, "10m", name, "StatefulSet") for name in wanted)])
        settle(api, lambda: len(api.list("Pod")) == 12 and not unfinished(api), 1)
        for pod in api.list("Pod"):
            if pod["metadata"]["name"].endswith("-1"):
                must(api.request("PATCH", f"{object_path(pod)}/status", UNREADY, MERGE))
        settle(api, lambda: all(each["status"]["readyReplicas"] == 2 for each in workloads(api)), 0)
        cluster = [*api.list("Node"), *api.list("Pod"), *workloads(api)]
        result = run_default(definition=scaled, cluster_objects=cluster, kubernetes_version=plane.version)
        warned = {each.object.name for each in result.findings if each.rule == "rollout-stuck"}

        def unscaled() -> set[str]:
            counts = Counter(pod["metadata"]["labels"]["app"] for pod in api.list("Pod"))
            return {name for name, replicas in wanted.items() if counts[name] != replicas}

        apply(api, scaled)
        settle(api, lambda: unscaled() <= warned)

        assert {"up", "down"} == unscaled() == warned
