# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The client reaches a real API server at an IP address, with each kind of kubeconfig.

.ci/oldest runs these tests again, with the oldest libraries in QUORUM_KUBE_PYTHON.
"""

from __future__ import annotations

import base64
import json
import os
import select
import socket
import socketserver
import subprocess
import sys
import threading
from contextlib import contextmanager

import pytest
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.reader import reader_token
from ansible_collections.quorum.kube.tests.kubernetes.test_live import node, pod

PYTHON = os.environ.get("QUORUM_KUBE_PYTHON", sys.executable)
COMMAND = """
import sys
sys.modules.update(dict.fromkeys(["ansible", "jinja2", "kubernetes"]))  # Importing them fails.
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cli.__main__ import main
main()
"""
CA = {"certificate-authority": "ca.crt"}
CERTIFICATE = {"client-certificate": "client.crt", "client-key": "client.key"}
PLUGIN = '#!/bin/sh\necho "$KUBERNETES_EXEC_INFO" >>"$0.log"; cat "${0%/*}/$1.$SUFFIX"'


@pytest.fixture(scope="module")
def directory(tmp_path_factory):
    return tmp_path_factory.mktemp("kubeconfig")


@pytest.fixture(scope="module")
def plane(binaries, directory):
    request = (
        "openssl req -x509 -nodes -newkey rsa:2048 -subj /O=system:masters/CN=a -keyout client.key -out client.crt"
    )
    subprocess.run(request.split(), cwd=directory, check=True, capture_output=True)

    with ControlPlane(binaries, scheduler=False, client_ca=directory / "client.crt") as plane:
        must(plane.client.create(node("small", "1")))
        (directory / "token").write_text(json.loads(plane.write_kubeconfig().read_text())["users"][0]["user"]["token"])
        (directory / "ca.crt").write_bytes((plane.kubeconfig.parent / "apiserver/apiserver.crt").read_bytes())
        yield plane


@pytest.fixture(scope="module")
def gate(plane, directory):
    """Return a function that checks a pod with the context `prod`, whose entries are in two files."""

    def run(cluster, user):
        contexts = [{"name": "prod", "context": {"cluster": "c", "user": "u", "namespace": "kube-public"}}]
        clusters = [{"name": "c", "cluster": {"server": plane.client.address, **cluster}}]
        (directory / "a").write_text(json.dumps({"current-context": "x", "contexts": contexts, "clusters": clusters}))
        (directory / "b").write_text(json.dumps({"users": [{"name": "u", "user": user}], "clusters": [{"name": "c"}]}))
        return subprocess.run(
            [PYTHON, "-c", COMMAND, "-f", "-", "--context", "prod", "-o", "json"],
            input=json.dumps({**pod("", "2"), "metadata": {"name": "large"}}),
            env={**os.environ, "KUBECONFIG": f"{directory}/a:{directory}/missing:{directory}/b"},
            capture_output=True,
            text=True,
            check=False,
        )

    return run


def assert_cluster_was_read(process):
    assert (1, "") == (process.returncode, process.stderr)
    (result,) = json.loads(process.stdout)["results"]
    assert ("kube-public", {"small": ["Insufficient cpu"]}) == (result["namespace"], result["reasons"])


@pytest.mark.parametrize(
    ("cluster", "user"), [(CA, CERTIFICATE), ({"insecure-skip-tls-verify": True}, {"tokenFile": "token"})]
)
def test_files_are_relative_to_the_kubeconfig(gate, cluster, user):
    assert_cluster_was_read(gate(cluster, user))


def test_embedded_certificates(gate, directory):
    def embedded(files):
        return {
            f"{key}-data": base64.b64encode((directory / name).read_bytes()).decode() for key, name in files.items()
        }

    assert_cluster_was_read(gate(embedded(CA), embedded(CERTIFICATE)))


@pytest.mark.parametrize(
    "files", [{"token": "token"}, {"clientCertificateData": "client.crt", "clientKeyData": "client.key"}]
)
def test_a_credential_plugin_runs_once(gate, directory, tmp_path, files):
    status = {key: (directory / name).read_text() for key, name in files.items()}
    (tmp_path / "credential.json").write_text(json.dumps({"status": status}))
    (tmp_path / "login").write_text(PLUGIN)
    (tmp_path / "login").chmod(0o700)
    plugin = {"command": f"{tmp_path}/login", "args": ["credential"], "env": [{"name": "SUFFIX", "value": "json"}]}

    assert_cluster_was_read(gate(CA, {"exec": {**plugin, "provideClusterInfo": True}}))
    assert json.loads((tmp_path / "login.log").read_text())["spec"]["cluster"]["server"].startswith("https://127.")


@contextmanager
def http_proxy():
    """Yield its URL, and the requests for a tunnel."""
    requests = []

    def tunnel(client, _address, _server):
        requests.append(client.recv(4096).decode())
        with socket.create_connection(tuple(requests[-1].split()[1].split(":"))) as server:
            client.sendall(b"HTTP/1.1 200 OK\r\n\r\n")
            while data := (source := select.select([client, server], [], [])[0][0]).recv(65536):
                (server if source is client else client).sendall(data)

    with socketserver.TCPServer(("127.0.0.1", 0), tunnel) as proxy:
        threading.Thread(target=proxy.serve_forever, daemon=True).start()
        yield f"http://a:b@127.0.0.1:{proxy.server_address[1]}", requests
        proxy.shutdown()


def test_proxy_url(gate):
    with http_proxy() as (url, requests):
        process = gate({**CA, "proxy-url": url}, CERTIFICATE)
        wrong_name = gate({**CA, "proxy-url": url, "tls-server-name": "other.example"}, CERTIFICATE)

    assert "hostname 'other.example' doesn't match" in wrong_name.stderr
    assert_cluster_was_read(process)
    assert "proxy-authorization: Basic YTpi" in requests[0]


@pytest.mark.parametrize(
    ("message", "cluster", "user"),
    [
        ("certificate verify failed", {}, {"token": "secret"}),
        ("hostname 'other.example' doesn't match", {**CA, "tls-server-name": "other.example"}, CERTIFICATE),
        ("hostname '127.0.0.2' doesn't match", {**CA, "tls-server-name": "127.0.0.2"}, CERTIFICATE),
        ("Connection refused", {"server": "https://127.0.0.1:1"}, {}),
        ("cannot list nodes: 401 Unauthorized", CA, {"token": "secret"}),
        ("cannot list nodes: 403 Forbidden", CA, {**CERTIFICATE, "as": "nobody"}),
        ("control characters", CA, {"token": "secret\nsecret"}),
        ("plugin false fails with exit code 1", CA, {"exec": {"command": "false", "args": ["secret"]}}),
        ("plugin echo prints no ExecCredential", CA, {"exec": {"command": "echo", "args": ["secret"]}}),
    ],
)
def test_a_failure_is_one_line_without_secrets(gate, message, cluster, user):
    process = gate(cluster, user)

    assert (2, "", 1) == (process.returncode, process.stdout, process.stderr.count("\n"))
    assert message in process.stderr
    assert "secret" not in process.stderr


def test_a_play_applies_a_release_through_a_proxy_and_reads_with_an_auth_provider(plane, directory, tmp_path):
    provider = {"auth-provider": {"name": "oidc", "config": {"id-token": reader_token(plane.client)}}}
    kubeconfig = json.loads(plane.kubeconfig.read_text())
    kubeconfig["users"][0]["user"] = provider
    (tmp_path / "oidc").write_text(json.dumps(kubeconfig))
    release = [{**pod("", "1"), "metadata": {"name": "applied"}}]
    files = {"ca_cert": "ca.crt", "client_cert": "client.crt", "client_key": "client.key"}
    access = {"host": plane.client.address, **{option: str(directory / name) for option, name in files.items()}}
    access.update(impersonate_user="a", impersonate_groups=["first", "system:masters"])

    with http_proxy() as (url, requests):
        tasks = [
            {"quorum.kube.manifest": {"definition": release, "state": "gated", "kubeconfig": str(tmp_path / "oidc")}},
            {
                "quorum.kube.manifest": {
                    "definition": release,
                    "state": "present",
                    "wait": False,
                    "proxy": url,
                    **access,
                }
            },
        ]
        (tmp_path / "play.yml").write_text(json.dumps([{"hosts": "localhost", "gather_facts": False, "tasks": tasks}]))
        play = [PYTHON, "-m", "ansible", "playbook", "play.yml"]
        done = subprocess.run(play, cwd=tmp_path, input="", capture_output=True, text=True, check=False)

    assert 0 == done.returncode, done.stdout + done.stderr
    assert (1, 200) == (len(requests), plane.client.get(release[0]).status)
