# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module metrics_server with a real API server. No pod runs, so it never registers the API."""

from __future__ import annotations

import base64
import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.x509 import alternative_names
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import KUBELET_CONFIG
from ansible_collections.quorum.kube.plugins.module_utils._system_pods.host.metrics_server import label, send
from ansible_collections.quorum.kube.plugins.module_utils._system_pods.metrics_server import objects
from ansible_collections.quorum.kube.plugins.modules.internal import metrics_server
from ansible_collections.quorum.kube.tests.kubernetes.shared_plane import blank_plane
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeHost

WORKLOAD = objects({}, {})[:-1]
LABELS = list(map(label, WORKLOAD))


@pytest.fixture(scope="module")
def plane(binaries):
    with blank_plane(binaries, scheduler=False) as running:
        yield running


@pytest.fixture
def host(tmp_path, plane):
    node, binary = FakeHost(tmp_path), plane.binaries.kube_apiserver.with_name("kubectl")
    node.add_script("kubectl", f'shift 2; exec {binary} --kubeconfig={plane.write_kubeconfig()} --cache-dir=cache "$@"')
    node.add_script("kubeadm", f'exec {binary.with_name("kubeadm")} "$@"')
    node.write(KUBELET_CONFIG, "serverTLSBootstrap: true\n")
    yield node
    send(node, WORKLOAD, "delete", "--ignore-not-found")


def stored(host):
    found = json.loads(send(host, WORKLOAD, "get", "--ignore-not-found", "--output=json") or "{}")
    return list(map(label, found.get("items", [])))


def stored_tls(host):
    found = json.loads(send(host, WORKLOAD, "get", "--output=json"))["items"]
    return next(item["data"] for item in found if item["kind"] == "Secret")


def apply_another_manifest(host, items):
    others = [
        {**item, "metadata": {key: value for key, value in item["metadata"].items() if key in ("name", "namespace")}}
        for item in items
    ]
    send(host, others, "apply", "--validate=false")


def test_the_api_server_verifies_a_certificate_that_outlives_the_run(host):
    host.run_module(metrics_server)
    tls = stored_tls(host)
    api = json.loads(send(host, objects({}, tls)[-1:], "create", "--dry-run=server", "--output=json"))["spec"]

    assert (tls["ca.crt"], False) == (api.get("caBundle"), api.get("insecureSkipTLSVerify", False))
    assert "metrics-server.kube-system.svc" in alternative_names(base64.b64decode(tls["tls.crt"]).decode())
    assert (False, tls) == (host.run_module(metrics_server)["changed"], stored_tls(host))


def test_disabling_removes_what_was_installed(host):
    assert LABELS == host.run_module(metrics_server)["objects"] == stored(host)

    assert host.run_module(metrics_server, enabled=False, check_mode=True)["changed"]
    assert LABELS == stored(host)
    assert [True, False] == [host.run_module(metrics_server, enabled=False)["changed"] for _run in range(2)]
    assert [] == stored(host)


def test_a_manifest_that_the_user_applies_on_top_is_not_removed(host):
    host.run_module(metrics_server)
    apply_another_manifest(host, objects({}, stored_tls(host))[:-1])

    assert not host.run_module(metrics_server, enabled=False)["changed"]
    assert LABELS == stored(host)


def test_a_leftover_of_another_installation_is_named(host):
    apply_another_manifest(host, WORKLOAD[2:3])

    assert not host.run_module(metrics_server)["changed"]
    assert ["ClusterRole/system:aggregated-metrics-reader"] == stored(host)
    assert "another installation has left ClusterRole/system:aggregated-metrics-reader;" in host.warnings[0]
