# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests of the harness: the control plane works and cleans up."""

from __future__ import annotations

import os
import time

import pytest
from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.client import Client
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, ControlPlaneError, must
from ansible_collections.quorum.kube.tests.kubernetes.shared_plane import blank_plane

POD = {
    "apiVersion": "v1",
    "kind": "Pod",
    "metadata": {"name": "probe"},
    "spec": {"containers": [{"name": "a", "image": "a", "resources": {"limits": {"cpu": "1", "memory": "1Gi"}}}]},
}


def test_a_dry_run_returns_the_qos_class_and_stores_nothing(client: Client) -> None:
    created = must(client.create(POD, dry_run=True))

    assert created["status"]["qosClass"] == "Guaranteed"
    assert client.get(POD).status == 404


def test_the_scheduler_places_a_pod_on_a_node_created_with_allocatable(client: Client) -> None:
    node = {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": "probe-node"},
        "status": {"allocatable": {"cpu": "2", "memory": "4Gi", "pods": "10"}},
    }
    must(client.create(node))
    must(client.create(POD))
    try:
        deadline = time.monotonic() + 20
        while not must(client.get(POD))["spec"].get("nodeName") and time.monotonic() < deadline:
            time.sleep(0.05)

        assert must(client.get(POD))["spec"].get("nodeName") == "probe-node"
    finally:
        client.delete(POD)
        client.delete(node)


def test_stop_leaves_no_processes_or_files(binaries: Binaries) -> None:
    with ControlPlane(binaries, scheduler=False) as running:
        directory = running._directory
        pids = [process.pid for process in running._processes.values()]

    assert len(pids) == 2
    assert [pid for pid in pids if os.path.exists(f"/proc/{pid}")] == []
    assert not directory.exists()


def test_the_kubeconfig_is_replaced_and_not_emptied_for_a_program_that_reads_it(control_plane: ControlPlane) -> None:
    with control_plane.write_kubeconfig().open() as opened:
        replaced = control_plane.write_kubeconfig()

        assert not os.path.samestat(os.fstat(opened.fileno()), replaced.stat())
        assert opened.read() == replaced.read_text()


def test_controllers_that_have_exited_are_an_error_with_their_log(binaries: Binaries) -> None:
    def run_briefly() -> None:
        with ControlPlane(binaries, scheduler=False) as plane:
            plane.start_controllers("unknown")
            plane._processes["kube-controller-manager"].wait(90)

    with pytest.raises(ControlPlaneError, match=r'(?s)kube-controller-manager exited with 1: .*"unknown'):
        run_briefly()


def test_the_next_user_of_the_shared_plane_finds_it_blank(binaries: Binaries) -> None:
    default = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "default"}}
    stuck = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "stuck", "finalizers": ["example.com/a"]}}
    webhooks = "/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations"
    with blank_plane(binaries, scheduler=False) as first:
        blank = first.client.get(default).body["metadata"]["labels"]
        assert first.client.create(stuck).accepted
        assert first.client.replace({**default, "metadata": {"name": "default", "labels": {"a": "b"}}}).accepted

    with blank_plane(binaries, scheduler=False) as second:
        assert second is first
        assert 404 == second.client.get(stuck).status
        assert blank == second.client.get(default).body["metadata"]["labels"]
        assert second.client.request("POST", webhooks, {"metadata": {"name": "lasting"}}).accepted

    assert not second.log("kube-apiserver").exists(), "an API server that has had a webhook is not used again"
