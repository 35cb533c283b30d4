# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module kubeadm_info, with a TLS server on the loopback interface as the API server."""

from __future__ import annotations

import base64
import fcntl
import http.server
import json
import socket
import ssl
import threading
import time
from collections.abc import Iterator
from typing import Any, NamedTuple

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host import cluster_state
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import API_MANIFEST, STAGING
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.versions import FIX, SUPPORTED
from ansible_collections.quorum.kube.plugins.modules.internal import kubeadm_info
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeHost
from ansible_collections.quorum.kube.tests.unit.plugins.modules.cluster_pki import add_certificate

RECORD = "/var/lib/quorum.kube/kubeadm.json"
ADOPTED = '{"action": "adopt", "done": true}'
CONTROL_PLANE = [{"name": f"master-{number}", "address": f"127.0.0.{number}"} for number in (1, 2, 3)]
CLUSTER_INFO = "/api/v1/namespaces/kube-public/configmaps/cluster-info"
BINARIES = ("kubeadm", "kubelet", "kubectl")


class Cluster(NamedTuple):
    port: int
    ca_hash: str


class ApiServer(http.server.BaseHTTPRequestHandler):
    """Serves the paths that an anonymous client can read."""

    def do_GET(self) -> None:
        body = self.server.bodies.get(self.path)
        self.send_response(404 if body is None else 200)
        self.end_headers()
        self.wfile.write(body or b"")

    def log_message(self, *_: Any) -> None:
        pass


def run(host: FakeHost, name: str = "master-1", port: int = 1, **options: Any) -> dict[str, Any]:
    options = {"hostname": name, "control_plane": CONTROL_PLANE, "endpoint": "127.0.0.9", **options}
    return host.run_module(kubeadm_info, bin_dir="/usr/sbin", api_port=port, endpoint_port=port, **options)


def next_step(host: FakeHost, name: str = "master-1", **options: Any) -> tuple[str, str, str]:
    result = run(host, name, **options)
    return result["next_step"], result["state"], result["control_plane_host"]


@pytest.fixture
def cluster(host: FakeHost) -> Iterator[Cluster]:
    """Run an API server on master-2."""
    ca_hash = add_certificate(host, "/cluster/ca")
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(host.file("/cluster/ca.crt"), host.file("/cluster/ca.key"))
    cluster_info = b'{"data": {"kubeconfig": "clusters:\\n- cluster:\\n    certificate-authority-data: %s\\n"}}'
    server = http.server.ThreadingHTTPServer(("127.0.0.2", 0), ApiServer)
    server.bodies = {
        "/readyz": b"ok",
        "/version": b'{"gitVersion": "v1.37.2"}',
        CLUSTER_INFO: cluster_info % base64.b64encode(host.file("/cluster/ca.crt").read_bytes()),
    }
    server.socket = context.wrap_socket(server.socket, server_side=True)
    threading.Thread(target=server.serve_forever, kwargs={"poll_interval": 0.01}, daemon=True).start()
    yield Cluster(server.server_address[1], ca_hash)
    server.shutdown()
    server.server_close()


def test_the_first_clean_host_initializes_and_the_others_wait(host: FakeHost) -> None:
    names = ["master-1", "master-2", "node-1"]
    expected = [("init", "clean", ""), ("wait", "clean", ""), ("wait", "clean", "")]

    assert expected == [next_step(host, name) for name in names]


def test_a_clean_host_joins_through_a_ready_server(host: FakeHost, cluster: Cluster) -> None:
    result = run(host, "node-1", port=cluster.port)

    assert ("join", "clean", "master-2") == (result["next_step"], result["state"], result["control_plane_host"])
    assert [{"name": "master-2", "version": "v1.37.2", "ca_cert_hash": cluster.ca_hash}] == result["api_servers"]


def test_a_reinstalled_first_node_joins(host: FakeHost, cluster: Cluster) -> None:
    assert ("join", "clean", "master-2") == next_step(host, "master-1", port=cluster.port)


def test_no_second_cluster_while_the_endpoint_responds(host: FakeHost, cluster: Cluster) -> None:
    away = [{**node, "address": "127.0.0.8"} for node in CONTROL_PLANE]

    result = run(host, "master-1", control_plane=away, endpoint="127.0.0.2", port=cluster.port)

    assert ("wait", [""]) == (result["next_step"], [one["name"] for one in result["api_servers"]])


def test_an_interrupted_command_is_repeated(host: FakeHost, cluster: Cluster) -> None:
    steps = {}
    for action in ("init", "join"):
        host.write(RECORD, json.dumps({"action": action, "done": False}))
        steps[action] = next_step(host, port=cluster.port)

    assert {"init": ("init", "incomplete", ""), "join": ("join", "incomplete", "master-2")} == steps


def test_the_module_waits_for_a_running_kubeadm(host: FakeHost, cluster: Cluster) -> None:
    host.write(RECORD, '{"action": "join", "done": false}')

    def end() -> None:
        host.write(RECORD, '{"action": "join", "done": true}')
        work.close()

    host.clock = time
    host.write(cluster_state.LOCK, "")
    with host.file(cluster_state.LOCK).open("w") as work:
        fcntl.flock(work, fcntl.LOCK_EX)
        threading.Timer(0.2, end).start()
        assert ("none", "joined", "master-2") == next_step(host, "node-1", port=cluster.port)


def test_the_ca_identifies_a_node_without_a_record(host: FakeHost, cluster: Cluster) -> None:
    host.write("/etc/kubernetes/kubelet.conf", "")
    host.write("/etc/kubernetes/pki/ca.crt", host.read("/cluster/ca.crt"))

    assert ("none", "joined", "master-2") == next_step(host, port=cluster.port)


def test_a_node_of_another_cluster_fails(host: FakeHost, cluster: Cluster) -> None:
    host.write("/etc/kubernetes/kubelet.conf", "")
    add_certificate(host, "/etc/kubernetes/pki/ca")

    result = run(host, port=cluster.port)

    traces = "/etc/kubernetes/kubelet.conf, /etc/kubernetes/pki/ca.key"
    expected = f"has {traces} of an unknown cluster"
    assert ("fail", "foreign", expected) == (result["next_step"], result["state"], result["reason"])


def test_an_unreadable_ca_proves_nothing(host: FakeHost, cluster: Cluster) -> None:
    host.write("/etc/kubernetes/kubelet.conf", "")
    host.write("/etc/kubernetes/pki/ca.crt", "-----BEGIN PRIVATE KEY-----\n")

    assert ("fail", "foreign", "") == next_step(host, port=cluster.port)


def test_a_server_that_never_responds_is_not_ready(host: FakeHost) -> None:
    with socket.create_server(("127.0.0.2", 0)) as silent:
        assert [] == run(host, port=silent.getsockname()[1])["api_servers"]


def test_waiting_times_out(host: FakeHost) -> None:
    assert ("wait", "clean", "") == next_step(host, "node-1", wait=1)


def test_the_version_of_each_binary_is_parsed(host: FakeHost) -> None:
    host.add_script("kubeadm", "echo v1.37.2")
    host.add_script("kubelet", "echo Kubernetes v1.36.3-rc.0")
    host.add_script("kubectl", "echo cannot execute >&2; exit 126")

    assert {"kubeadm": "1.37.2", "kubelet": "1.36.3-rc.0", "kubectl": ""} == run(host)["binaries"]


def test_a_clean_host_has_no_binaries_and_no_certificate(host: FakeHost) -> None:
    result = run(host)

    assert (dict.fromkeys(BINARIES, ""), [], []) == (result["binaries"], result["cert_sans"], result["problems"])


def test_the_sans_of_the_local_api_server_are_returned(host: FakeHost) -> None:
    add_certificate(
        host, "/etc/kubernetes/pki/apiserver", "DNS:api.k8s.example.com", "IP:172.19.170.100", "IP:fd77::183"
    )

    assert ["api.k8s.example.com", "172.19.170.100", "fd77::183"] == run(host)["cert_sans"]


@pytest.mark.parametrize(
    ("name", "version", "expected"),
    [
        pytest.param("node-1", "1.37.2", [], id="the running version"),
        pytest.param("node-1", "1.36.3", [], id="a worker one minor version older"),
        pytest.param(
            "node-1",
            "1.35.1",
            ["1.35.1, but the cluster runs 1.37.2 (expected 1.37.2, or at most one minor version older)"],
            id="a worker two minor versions older",
        ),
        pytest.param(
            "node-1",
            "1.37.3",
            ["1.37.3, but the cluster runs 1.37.2 (expected 1.37.2, or at most one minor version older)"],
            id="a newer worker",
        ),
        pytest.param(
            "master-3",
            "1.36.3",
            ["1.36.3, but the cluster runs 1.37.2 (expected 1.37.2)"],
            id="an older control plane node",
        ),
    ],
)
def test_version_skew_is_reported(
    host: FakeHost, cluster: Cluster, name: str, version: str, expected: list[str]
) -> None:
    assert [f"kube_version: {problem}; {FIX}" for problem in expected] == run(
        host, name, version=version, port=cluster.port
    )["problems"]


@pytest.mark.parametrize(
    ("version", "reason"),
    [
        ("1.32.9", "is past its end of life"),
        ("1.99.0", "is newer than this release of quorum.kube, which does not know its flags and images"),
    ],
)
def test_an_unknown_version_is_rejected_without_the_playbooks(host: FakeHost, version: str, reason: str) -> None:
    expected = [f"kubeadm_version: {version} {reason} (expected a version {SUPPORTED})"]
    assert expected == run(host, version=version)["problems"]


def test_an_installed_kubelet_is_not_replaced(host: FakeHost) -> None:
    host.add_script("kubelet", "echo Kubernetes v1.36.3")

    expected = [f"kube_version: 1.37.2, but kubelet 1.36.3 is installed (expected 1.36.3); {FIX}"]
    assert expected == run(host, version="1.37.2")["problems"]


@pytest.mark.parametrize("installed", ["1.37.1", "1.37.5"])
def test_an_adopted_node_keeps_its_patch_version(host: FakeHost, installed: str) -> None:
    host.write(RECORD, ADOPTED)
    host.add_script("kubelet", f"echo Kubernetes v{installed}")

    result = run(host, version="1.37.2")

    assert [] == result["problems"]
    assert ["kubelet"] == result["kept_binaries"]


@pytest.mark.parametrize(
    ("installed", "files"),
    [
        pytest.param("1.36.3", {}, id="another minor version"),
        pytest.param("1.37.1", {RECORD: '{"action": "join", "done": true}'}, id="a node that is not adopted"),
        pytest.param("1.37.1", {f"{STAGING}/kubernetes-v1.37.2/kubelet": ""}, id="an interrupted upgrade"),
        pytest.param("1.37.1", {API_MANIFEST: "image: api:v1.37.1"}, id="a stopped API server of another version"),
    ],
)
def test_any_other_version_needs_an_upgrade(host: FakeHost, installed: str, files: dict[str, str]) -> None:
    for path, text in {RECORD: ADOPTED, **files}.items():
        host.write(path, text)
    host.add_script("kubelet", f"echo Kubernetes v{installed}")

    expected = [f"kube_version: 1.37.2, but kubelet {installed} is installed (expected {installed}); {FIX}"]
    assert expected == run(host, version="1.37.2")["problems"]


def test_an_empty_control_plane_is_rejected(host: FakeHost) -> None:
    result = run(host, control_plane=[])

    assert (True, "control_plane: empty (expected at least one host)") == (result["failed"], result["msg"])


def test_the_lock_is_private_and_has_a_timeout(host: FakeHost) -> None:
    host.write(RECORD, '{"action": "join", "done": false}')
    lock = host.file(cluster_state.LOCK)

    with cluster_state.host_lock(host):
        assert (0o700, 0o600) == (lock.parent.stat().st_mode & 0o777, lock.stat().st_mode & 0o777)
        assert ["still locked after 900 s"] == [problem["found"] for problem in run(host)["problems"]]
