# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks after a change of settings, with a real API server that starts well and breaks its clients."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._verification.host import checks as effects
from ansible_collections.quorum.kube.plugins.module_utils._verification.host import cluster_dns
from ansible_collections.quorum.kube.plugins.module_utils._verification.host.checks import Effects
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeHost

SYSTEM = "/api/v1/namespaces/kube-system"
LIKE_KUBEADM = ("--authorization-mode=Node,RBAC", "--disable-admission-plugins=")
NEED_A_NODE = ("logs", "new-service", "workload")
ISSUER = "--service-account-issuer=https://oidc.example.com"


@pytest.fixture(scope="module")
def server(binaries):
    with ControlPlane(binaries, scheduler=False) as running:
        must(running.client.request("POST", f"{SYSTEM}/serviceaccounts", {"metadata": {"name": "default"}}))
        yield running


@pytest.fixture
def host(binaries, server, tmp_path, monkeypatch):
    monkeypatch.setattr(effects, "_API_SECONDS", 0)
    monkeypatch.setattr(effects, "_NETWORK_SECONDS", 20)
    node = FakeHost(tmp_path)
    access = f"--kubeconfig={server.write_kubeconfig()} --cache-dir=cache"
    node.add_script("kubectl", f'exec {binaries.kube_apiserver.with_name("kubectl")} "$@" {access}')
    return node


def error_of(checks):
    try:
        checks.verify()
    except InputError as error:
        return str(error)
    return ""


def test_each_setting_that_breaks_clients_fails_its_check(server, host):
    """One test, because each start of the server takes seconds."""
    server.restart_apiserver(*LIKE_KUBEADM)
    checks = Effects(host, "kube-apiserver", "n", NEED_A_NODE)
    without_token = Effects(host, "kube-apiserver", "n", [*NEED_A_NODE, "token"])
    assert ([], "") == (host.warnings, error_of(checks))

    for flag, name, found in (
        ("--authorization-mode=AlwaysAllow", "permissions", "system:anonymous may list secrets"),
        ("--authorization-mode=RBAC", "permissions", "system:node:NAME may not get nodes"),
        ("--runtime-config=batch/v1=false", "apis", "the API server does not serve batch/v1"),
        ("--disable-admission-plugins=ServiceAccount", "new-pod", "a new pod gets no token"),
        (ISSUER, "token", "the API rejects the tokens of the running pods: invalid bearer token"),
    ):
        kept = [other for other in LIKE_KUBEADM if other.partition("=")[0] != flag.partition("=")[0]]
        server.restart_apiserver(*kept, flag)

        expected = f"the same as before the change; if you intend this, add {name} to kube_verify_ignore"
        assert f"kube-apiserver on n: {found} (expected {expected})" == error_of(checks)
    assert "" == error_of(without_token)


def test_a_check_that_fails_before_the_change_warns_and_leaves_no_service(server, host):
    checks = Effects(host, "kube-proxy", "n", ["node-port"])

    assert "" == error_of(checks)
    assert ["kube-proxy on n: the check new-service already fails"] == [text.split(",")[0] for text in host.warnings]
    assert [] == must(server.client.request("GET", f"{SYSTEM}/services"))["items"]


def test_a_service_that_no_longer_gets_its_rules_fails_the_check(host, monkeypatch):
    """No kube-proxy runs here. The scenario operate has the real one."""
    host.write("/var/lib/kubelet/config.yaml", "clusterDomain: cluster.local\n")
    asked = []
    monkeypatch.setattr(cluster_dns, "look_up", lambda name, address, **_options: asked.append((name, address[:7])))
    checks = Effects(host, "kube-controller-manager", "n", ["workload"])

    def refuse(*_arguments, **_options):
        raise ConnectionRefusedError(111, "Connection refused")

    monkeypatch.setattr(cluster_dns, "look_up", refuse)

    assert [("kubernetes.default.svc.cluster.local", "10.0.0.")] == asked
    assert "a new Service does not work within 20 s: DNS at 10.0.0." in error_of(checks)


def test_the_new_service_has_each_family_of_the_cluster(server, host, monkeypatch):
    server.restart_apiserver("--service-cluster-ip-range=10.0.0.0/24,fd96::/112")
    asked = []
    monkeypatch.setattr(cluster_dns, "look_up", lambda _name, address, **_options: asked.append(address[:5]))

    Effects(host, "kube-proxy", "n", ["node-port"])

    assert ([], ["10.0.", "fd96:"]) == (host.warnings, asked)
