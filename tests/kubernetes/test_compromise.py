# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands of docs/compromise.md that need no hosts, as the page has them."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.backup import archive
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import must
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.backup.test_backup_file import CONTENT

DOCS = Path(__file__).resolve().parents[2] / "docs"
PAGE = (DOCS / "compromise.md").read_text(encoding="utf-8")


def commands(program):
    return re.findall(rf"(?m)^ *({program} .*)", PAGE)


def run(command, directory, **variables):
    environment = {**os.environ, "HOME": str(directory), "keys": str(directory), **variables}
    result = subprocess.run(
        ["sh", "-c", command], cwd=directory, env=environment, input="", capture_output=True, text=True, check=False
    )
    assert 0 == result.returncode, result.stderr
    return result.stdout


@pytest.fixture(name="directory")
def directory_with_passwords(tmp_path):
    for name in ("old", "new"):
        (tmp_path / f"{name}-password").write_text(f"the {name} password\n")
    return tmp_path


def test_kubectl_shows_the_secrets_and_the_permissions_of_the_pods(binaries, control_plane, tmp_path):
    container = {"name": "c", "image": "web:1", "envFrom": [{"secretRef": {"name": "all"}}]}
    container["env"] = [{"name": "A", "valueFrom": {"secretKeyRef": {"name": "one", "key": "a"}}}]
    volumes = [{"name": "a", "secret": {"secretName": "file"}}]
    volumes += [{"name": "b", "projected": {"sources": [{"secret": {"name": "part"}}]}}]
    spec = {"nodeName": "node-1", "containers": [container], "volumes": volumes, "imagePullSecrets": [{"name": "pull"}]}
    metadata = {"name": "exposed", "namespace": "default"}
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {**spec, "serviceAccountName": "default"}}
    path = f"{binaries.kube_apiserver.parent}:{os.environ['PATH']}"
    variables = {"KUBECONFIG": str(control_plane.kubeconfig), "PATH": path}
    must(control_plane.client.create(pod))
    try:
        pods, permissions = (run(command, tmp_path, **variables) for command in commands("kubectl"))
    finally:
        control_plane.client.request("DELETE", "/api/v1/namespaces/default/pods/exposed", gracePeriodSeconds="0")

    assert "default exposed default file part one all pull" in re.sub(" +", " ", pods).splitlines()
    assert ("selfsubjectreviews" in permissions, "*.*" in permissions) == (True, False)


def test_only_the_new_password_opens_a_backup_file(directory):
    path = archive.write(directory / "inventory/.backup", CONTENT, [b"da", b"ta"], ("default", b"the old password"))

    run(*commands("ansible-vault"), directory)

    assert b"data" == archive.read(path, [b"the new password"])[1].read()
    with pytest.raises(InputError):
        archive.read(path, [b"the old password"])


@pytest.mark.skipif(not shutil.which("restic"), reason="restic is not installed")
@pytest.mark.parametrize(
    "program",
    ["restic --password-file", "restic -r"],
    ids=["of the cluster", "of a node's volumes"],
)
def test_only_the_new_password_opens_the_repository(directory, program):
    def restic(command):
        return run(command, directory, RESTIC_REPOSITORY="repository")

    backups = (DOCS / "volume_backup.md").read_text(encoding="utf-8")
    function = re.search(r"(?ms)^volume_password\(\) \{.*?^\}", backups)[0]
    run("\n".join([function, *commands("volume_password")]), directory)
    add, show, remove = commands(program)
    with_old_password = add.partition(" key add")[0]
    restic(f"{with_old_password} init && {add}")

    restic(remove.replace("ID", re.search(r"\*(\w{8})", restic(show))[1]))

    assert "wrong password" in restic(f"! {with_old_password} snapshots 2>&1")
