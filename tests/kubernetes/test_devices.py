# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The real kube-scheduler gives devices to as many pods as the gate predicts, and has its message for the others."""

from __future__ import annotations

from contextlib import suppress

import pytest
from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.client import Client
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import must
from ansible_collections.quorum.kube.tests.kubernetes.shared_plane import blank_plane
from ansible_collections.quorum.kube.tests.kubernetes.test_controllers import isolated, settle
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.devices import (
    ALLOCATIONS,
    API,
    GPU_CLASS,
    device_slice,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import run_default
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.updates import Manifest, app, node, resource


def create(client: Client, manifest: Manifest) -> None:
    if manifest["apiVersion"] != API:
        must(client.create(manifest))
        return
    scope = f"/namespaces/{namespace}" if (namespace := manifest["metadata"].get("namespace")) else ""
    resources = "deviceclasses" if manifest["kind"] == "DeviceClass" else f"{manifest['kind'].lower()}s"
    must(client.request("POST", f"/apis/{API}{scope}/{resources}", manifest))


def test_pods_get_devices_unless_the_gate_rejects_them(binaries: Binaries) -> None:
    cluster, release = [GPU_CLASS], []
    for name, case in ALLOCATIONS.items():
        cluster += [resource("v1", "Namespace", name), node(name), device_slice(name, *case.models)]
        release += isolated(name, [*case.claims, app(3, "10m", pod=case.pod)])
    with blank_plane(binaries) as plane:
        if plane.client.request("GET", f"/apis/{API}").status == 404:
            pytest.skip(f"Kubernetes {plane.version} does not serve {API}")
        result = run_default(definition=release, cluster_objects=cluster, kubernetes_version=plane.version)
        predicted = sorted(
            (each.subject.namespace, pod.message) for each in result.workloads for pod in each.placements
        )
        plane.start_controllers("deployment", "replicaset", "resourceclaim-controller")
        for manifest in (*cluster, *release):
            create(plane.client, manifest)

        def decisions() -> list[tuple[str, str]]:
            return sorted(
                (pod["metadata"]["namespace"], "" if pod["spec"].get("nodeName") else condition.get("message", "?"))
                for pod in plane.client.list("Pod")
                for condition in (pod["status"].get("conditions") or [{}])[:1]
            )

        with suppress(pytest.fail.Exception):  # The assertion shows the difference.
            settle(plane.client, lambda: predicted == decisions())

        assert predicted == decisions()
