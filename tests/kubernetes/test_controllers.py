# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The real kube-controller-manager finishes the updates and binds the claims that the gate accepts, and no others.

All cases run at once, each update with its own namespace and node. In place of kubelets, the test marks pods as ready.
"""

from __future__ import annotations

import copy
import time
from collections.abc import Callable, Iterator

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import prune_object
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.apply.rollout_status import rollout_status
from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.client import Client, object_path
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import must
from ansible_collections.quorum.kube.tests.kubernetes.shared_plane import blank_plane
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import run_default
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.updates import (
    BINDINGS,
    DEFAULT_CLASS,
    HOSTNAME,
    UPDATES,
    Manifest,
    node,
    resource,
)

MERGE = "application/merge-patch+json"
QUIET_SECONDS, TIMEOUT_SECONDS = 3, 90


@pytest.fixture(scope="module")
def api(binaries: Binaries) -> Iterator[Client]:
    with blank_plane(binaries) as plane:
        plane.start_controllers(
            "daemonset", "deployment", "persistentvolume-binder", "replicaset", "resourcequota", "statefulset"
        )
        client = plane.new_client()
        yield client
        client.close()


def isolated(name: str, manifests: list[Manifest]) -> list[Manifest]:
    manifests = copy.deepcopy(manifests)
    for manifest in manifests:
        manifest["metadata"]["namespace"] = name
        if "template" in manifest["spec"]:
            manifest["spec"]["template"]["spec"]["nodeSelector"] = {HOSTNAME: name}
    return manifests


def apply(api: Client, manifests: list[Manifest]) -> None:
    for manifest in manifests:
        response = api.request("PATCH", object_path(manifest), manifest, MERGE)
        must(api.create(manifest) if response.status == 404 else response)


def workloads(api: Client) -> list[Manifest]:
    return [each for kind in ("DaemonSet", "Deployment", "StatefulSet") for each in api.list(kind, "apps/v1")]


def unfinished(api: Client) -> set[str]:
    return {each["metadata"]["namespace"] for each in workloads(api) if not rollout_status(each).done}


def settle(
    api: Client, is_done: Callable[[], bool], quiet_seconds: float = QUIET_SECONDS, dead_node: str = "none"
) -> None:
    """Start and stop the pods of live nodes until the condition has held, without such an event, for some time."""
    started = changed = time.monotonic()
    ready = {"status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}
    while time.monotonic() - started < TIMEOUT_SECONDS:
        for pod in api.list("Pod", fieldSelector=f"spec.nodeName!=,spec.nodeName!={dead_node}"):
            if pod["metadata"].get("deletionTimestamp"):
                api.delete(pod)
            elif pod["status"]["phase"] == "Pending":
                api.request("PATCH", f"{object_path(pod)}/status", ready, MERGE)
            else:
                continue
            changed = time.monotonic()
        if not is_done():
            changed = time.monotonic()
        elif time.monotonic() - changed >= quiet_seconds:
            return
        time.sleep(0.2)
    pytest.fail(f"the cluster has not settled within {TIMEOUT_SECONDS} s; unfinished: {sorted(unfinished(api))}")


def test_updates_finish_unless_the_gate_rejects_them(api: Client) -> None:
    for name, update in UPDATES.items():
        quotas = [each for each in update.before if each["kind"] == "ResourceQuota"]
        apply(api, [resource("v1", "Namespace", name), node(name), *isolated(name, quotas)])
    settle(api, lambda: all(each["status"] for each in api.list("ResourceQuota")), 0)
    for name, update in UPDATES.items():
        apply(api, isolated(name, update.before))
    settle(api, lambda: not unfinished(api), 1)
    live = [each for kind in ("Node", "Pod", "ResourceQuota") for each in api.list(kind)] + workloads(api)
    releases = {name: isolated(name, update.release) for name, update in UPDATES.items()}

    rejected, with_snapshot = (
        {name for name, each in releases.items() if run_default(definition=each, cluster_objects=cluster).has_errors}
        for cluster in (live, list(map(prune_object, live)))
    )
    for release in releases.values():
        apply(api, release)
    settle(api, lambda: unfinished(api) <= rejected)

    assert unfinished(api) == rejected == with_snapshot


def test_claims_bind_unless_the_gate_reports_them(api: Client) -> None:
    objects = [each for manifests, _cause in BINDINGS for each in manifests]
    result = run_default(definition=objects, cluster_objects=[node("n1"), DEFAULT_CLASS], snapshot_complete=True)
    reported = {each.object.name: each.message for each in result.findings if each.rule == "claim-never-binds"}

    def pending() -> set[str]:
        claims = api.list("PersistentVolumeClaim")
        return {each["metadata"]["name"] for each in claims if each["status"]["phase"] != "Bound"}

    apply(api, [DEFAULT_CLASS, *sorted(objects, key=lambda each: each["kind"] == "PersistentVolumeClaim")])
    settle(api, lambda: pending() <= reported.keys())

    assert pending() == set(reported)
    events = api.list("Event", fieldSelector="reason=VolumeMismatch")
    assert {True} == {each["message"] in reported[each["involvedObject"]["name"]] for each in events}
