# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook kubeconfig, with the real API server and the signer of kube-controller-manager."""

from __future__ import annotations

import json
import os
import subprocess
import time
from pathlib import Path

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._base.x509 import client_certificate, validity
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.config import kubeconfig
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.tasks import Tasks

REQUESTS = "/apis/certificates.k8s.io/v1/certificatesigningrequests"


@pytest.fixture(scope="module", name="cluster")
def cluster_with_signer(binaries, tmp_path_factory):
    """Yield the control plane, and an admin kubeconfig with its CA."""
    directory = tmp_path_factory.mktemp("users")
    request = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=ca -keyout ca.key"
    subprocess.run([*request.split(), "-out", "ca.crt"], cwd=directory, check=True, capture_output=True)
    with ControlPlane(binaries, scheduler=False, client_ca=directory / "ca.crt") as plane:
        flags = (f"--cluster-signing-cert-file={directory}/ca.crt", f"--cluster-signing-key-file={directory}/ca.key")
        plane.start_controllers("csrsigning", flags=flags)
        ca = (plane.kubeconfig.parent / "apiserver/apiserver.crt").read_text()
        config = kubeconfig("example", plane.client.address, "admin", ca, "", "")
        config["users"][0]["user"] = json.loads(plane.kubeconfig.read_text())["users"][0]["user"]
        (directory / "example.conf").write_text(yaml.safe_dump(config))
        yield plane, directory / "example.conf"


@pytest.fixture(scope="module", name="issue")
def action(cluster):
    defaults = {"kubeconfig": str(cluster[1]), "cluster_name": "example", "user": "bob", "valid_hours": 1}
    with Tasks() as tasks:
        yield lambda check=False, **options: tasks.run(
            "quorum.kube.internal.user_kubeconfig", {**defaults, **options}, check=check
        )


def test_the_playbook_issues_a_private_short_lived_identity_without_permissions(binaries, cluster, tmp_path):
    plane, admin = cluster
    site = {"kube_cluster_name": "example", "kube_ha_address": "10.77.0.100", "kube_ha_name": "api.example.com"}
    site.update(kube_admin_kubeconfig=str(admin), ansible_host="10.77.0.1")
    (tmp_path / "hosts.yml").write_text(yaml.safe_dump({"kube_control_plane": {"hosts": {"m1": site}}}))
    argv = ["ansible-playbook", "-vvv", "-ihosts.yml", "quorum.kube.kubeconfig", "-ekube_user=alice"]
    argv += ["-ekube_user_groups=developers,oncall", "-ekube_user_valid_hours=2"]

    ran = subprocess.run(argv, cwd=tmp_path, input="", capture_output=True, text=True, check=False)

    assert 0 == ran.returncode, ran.stdout[-3000:] + ran.stderr
    path = admin.with_name("example-alice.conf")

    def auth(*args):
        kubectl = [binaries.kube_apiserver.with_name("kubectl"), f"--kubeconfig={path}", f"--cache-dir={tmp_path}"]
        return subprocess.run([*kubectl, "auth", *args], capture_output=True, text=True, check=False).stdout

    seen = json.loads(auth("whoami", "--output=json"))["status"]["userInfo"]
    assert ("alice", ["developers", "oncall", "system:authenticated"]) == (seen["username"], sorted(seen["groups"]))
    assert ("no\n", 0o600) == (auth("can-i", "list", "pods"), path.stat().st_mode & 0o777)
    assert 2 == round((validity(client_certificate(path.read_text()))[1] - time.time()) / 3600)
    assert "/example-alice.conf" in admin.with_name(".gitignore").read_text().split()
    assert [] == must(plane.client.request("GET", REQUESTS))["items"]
    key = yaml.safe_load(path.read_text())["users"][0]["user"]["client-key-data"]
    assert (True, False) == ("cannot be revoked" in ran.stdout, key in ran.stdout or "PRIVATE KEY" in ran.stdout)


def test_check_mode_signs_and_writes_nothing(cluster, issue, tmp_path):
    result = issue(check=True, dest=str(tmp_path / "bob"))

    assert f"would write {tmp_path}/bob: bob, for 1 h" == result["msg"]
    assert ([], []) == (os.listdir(tmp_path), must(cluster[0].client.request("GET", REQUESTS))["items"])


def test_only_a_kubeconfig_of_the_same_user_is_replaced(cluster, issue):
    admin = cluster[1].read_text()
    first, second = (Path(issue()["path"]).read_text() for _run in range(2))

    assert first != second
    assert "has other content" in issue(dest=str(cluster[1]))["msg"]
    assert admin == cluster[1].read_text()


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        *(
            ({"groups": ["a", group]}, f"kube_user_groups: {group}, a group of the cluster itself")
            for group in ("system:masters", "system:nodes", "kubeadm:cluster-admins")
        ),
        ({"groups": [" system:masters"]}, "kube_user_groups: ' system:masters'"),
        *(
            ({"user": user}, f"kube_user: {user}, a name of the cluster itself")
            for user in ("system:node:m1", "kubernetes-admin", "kube-apiserver-kubelet-client")
        ),
        ({"user": "../x"}, "kube_user: '../x'"),
        ({"user": ""}, "kube_user: not set"),
        ({"kubeconfig": "/missing"}, "kube_admin_kubeconfig: /missing: No such file or directory"),
    ],
)
def test_invalid_input_gets_one_error(issue, options, expected):
    result = issue(**options)

    assert (True, expected) == (result["failed"], result["msg"].partition(" (expected")[0])
