# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Encryption keys against snapshots of a real etcd, with Secrets that the real API server has encrypted."""

from __future__ import annotations

import base64
import io
import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._backup.backup import Backup, SavedFile
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.backup.archive import Content
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.backup.checks import check_secrets
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.backup.secret_keys import key_problems
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must

SCRIPT = Path(__file__).resolve().parents[2] / "roles/etcd/files/etcd_backup.py"
SECRETS = "/api/v1/namespaces/default/secrets"
KEY_FILE = "/etc/kubernetes/pki/encryption.yaml"


def encryption_config(provider, name="key1"):
    keys = [{"name": name, "secret": base64.b64encode(os.urandom(32)).decode()}]
    resources = [{"resources": ["secrets"], "providers": [{provider: {"keys": keys}}, {"identity": {}}]}]
    kind = {"apiVersion": "apiserver.config.k8s.io/v1", "kind": "EncryptionConfiguration"}
    return json.dumps({**kind, "resources": resources}).encode()


def secret_samples(plane, directory):
    etcdctl = [plane.binaries.etcd.with_name("etcdctl"), f"--endpoints={plane.etcd_address}"]
    subprocess.run([*etcdctl, "snapshot", "save", directory / "etcd.db"], check=True, capture_output=True)
    check = [sys.executable, "-B", SCRIPT, "check", directory / "etcd.db", "--settings=/dev/stdin"]
    report = subprocess.check_output(check, input=json.dumps({"directory": "", "cluster": ""}), text=True)
    return json.loads(report)["secret_samples"]


def verify(config, snapshot):
    """Check the Secrets as the playbook backup_verify does."""
    cluster = {"apiServer": {"extraArgs": [{"name": "encryption-provider-config", "value": KEY_FILE}]}}
    backup = Backup("20270101T000000Z", {"cluster_name": "example"}, "", cluster, {}, [], {}, "", 1, len(snapshot))
    content = Content(backup, [SavedFile(KEY_FILE, 0o600, base64.b64encode(config).decode())], {})
    return check_secrets(content, io.BytesIO(snapshot))


@pytest.mark.parametrize("provider", ["secretbox", "aescbc", "aesgcm"])
def test_only_the_keys_of_the_api_server_fit_its_snapshot(binaries, tmp_path, provider):
    config = encryption_config(provider)
    (tmp_path / "encryption.yaml").write_bytes(config)
    with ControlPlane(binaries, scheduler=False, encryption_config=tmp_path / "encryption.yaml") as plane:
        must(plane.client.request("POST", SECRETS, {"metadata": {"name": "a"}, "stringData": {"a": "x" * 300}}))
        samples = secret_samples(plane, tmp_path)
        snapshot = (tmp_path / "etcd.db").read_bytes()
        must(plane.client.request("DELETE", f"{SECRETS}/a"))
        after_deletion = secret_samples(plane, tmp_path)

    configs = [config, encryption_config(provider), encryption_config(provider, "key2"), b""]
    other, missing = [f"another key named {provider}:key1"], [f"no key named {provider}:key1"]
    assert [[], other, missing, missing] == [
        [problem.found for problem in key_problems("", each, samples, "")] for each in configs
    ]
    assert {} == after_deletion
    assert "its keys decrypt its Secrets" == verify(config, snapshot)
    with pytest.raises(InputError, match=other[0]):
        verify(configs[1], snapshot)
