# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The backup file, compared with Ansible Vault and tarfile."""

from __future__ import annotations

import io
import os
import tarfile
import tracemalloc

import pytest
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible_collections.quorum.kube.plugins.module_utils._backup.backup import Backup, SavedFile
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.backup import archive, vault

ANSIBLE = VaultLib([("default", VaultSecret(b"right"))])
SECRET = ("default", b"right")
BACKUP = Backup("20270115T080000Z", {"cluster_name": "example"}, "sha256:0f", {}, {}, ["m1"], {}, "3.6.14", 7, 4)
FILES = [SavedFile("/etc/kubernetes/pki/ca.key", 0o600, "a2V5")]
CONTENT = archive.Content(BACKUP, FILES, {"ca.key": "etcd"})
MIB = 1 << 20


@pytest.mark.parametrize("vault_id", ["default", "prod"])
@pytest.mark.parametrize("size", [0, 1, 16, 79, 600_000])
def test_a_vault_has_the_same_bytes_as_that_of_ansible(tmp_path, size, vault_id):
    content, path = os.urandom(size), tmp_path / "vault"
    with path.open("wb") as file:
        vault.encrypt(file, [content[:7], b"", content[7:]], b"right", vault_id)
    salt = bytes.fromhex(bytes.fromhex(path.read_text().partition("\n")[2])[:64].decode())

    assert ANSIBLE.encrypt(content, vault_id=vault_id, salt=salt) == path.read_bytes()
    assert content == b"".join(vault.decrypt(path, [b"wrong", b"right"]))


def test_standard_tools_open_a_backup(tmp_path):
    path = archive.write(tmp_path, CONTENT, [b"da", b"ta"], SECRET)

    with tarfile.open(fileobj=io.BytesIO(ANSIBLE.decrypt(path.read_bytes()))) as tar:
        entries = [(entry.name, tar.extractfile(entry).read(4)) for entry in tar]
    keys = [("files/etc/kubernetes/pki/ca.key", b"key"), ("etcd-ca/ca.key", b"etcd")]
    assert [("backup.json", b"{\n  "), *keys, ("etcd.db", b"data")] == entries
    assert (["example-20270115T080000Z.vault"], 0o600) == (os.listdir(tmp_path), path.stat().st_mode & 0o777)


def test_a_backup_needs_less_memory_than_its_size(tmp_path):
    chunk, large = os.urandom(MIB // 8), CONTENT._replace(backup=BACKUP._replace(snapshot_bytes=12 * MIB))
    tracemalloc.start()
    content, snapshot = archive.read(archive.write(tmp_path, large, [chunk] * 96, SECRET), [b"right"])
    same = [part == chunk for part in iter(lambda: snapshot.read(len(chunk)), b"")]
    peak = tracemalloc.get_traced_memory()[1]
    tracemalloc.stop()

    assert (large, [True] * 96) == (content, same)
    assert peak < large.backup.snapshot_bytes


def test_an_incomplete_backup_leaves_no_file(tmp_path):
    (tmp_path / ".example-20260101T000000Z.partial").touch()

    with pytest.raises(InputError, match=r"etcd\.db: 2 bytes \(expected 4"):
        archive.write(tmp_path, CONTENT, [b"da"], SECRET)
    assert [] == os.listdir(tmp_path)


@pytest.mark.parametrize(
    ("damage", "passwords", "message"),
    [
        pytest.param(bytes, [], "no vault password", id="no password"),
        pytest.param(bytes, [b"wrong"], "password is wrong", id="wrong password"),
        pytest.param(lambda text: text[:-100], [b"right"], "damaged", id="truncated"),
        pytest.param(lambda text: text[:40], [b"right"], "damaged", id="only the header"),
        pytest.param(lambda text: text + b"3030", [b"right"], "damaged", id="extended"),
        pytest.param(lambda text: text[:400] + b"\xff" + text[401:], [b"right"], "damaged", id="invalid byte"),
        pytest.param(ANSIBLE.decrypt, [b"right"], "not an Ansible Vault file", id="decrypted"),
        pytest.param(lambda _text: ANSIBLE.encrypt("a: b"), [b"right"], "other content", id="another vault"),
    ],
)
def test_an_unusable_file_is_rejected(tmp_path, damage, passwords, message):
    path = archive.write(tmp_path, CONTENT, [b"data"], SECRET)
    path.write_bytes(damage(path.read_bytes()))

    with pytest.raises(InputError, match=message):
        archive.read(path, passwords)


def test_the_age_comes_from_the_newest_name_of_this_cluster(tmp_path):
    for name in ("example-20270115T070000Z", "example-20260115T070000Z", "example-2-20270115T075900Z", "example-copy"):
        (tmp_path / f"{name}.vault").touch()

    assert 3600 == archive.newest_backup_age(tmp_path, "example", 1_800_000_000)
    assert archive.newest_backup_age(tmp_path / "missing", "example", 1_800_000_000) is None


def test_a_backup_is_on_the_disk_before_it_gets_its_name(tmp_path, monkeypatch):
    synced = []
    monkeypatch.setattr(os, "fsync", lambda _file: synced.extend(path.suffix for path in tmp_path.iterdir()))

    archive.write(tmp_path, CONTENT, [b"data"], SECRET)

    assert [".partial"] == synced
