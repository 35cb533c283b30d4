# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The scheduled backup with bad input. tests/kubernetes/test_repository.py has the real etcd and restic."""

from __future__ import annotations

import base64
import hashlib
import json
import os
import shutil
import time
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._backup.host import (
    restore,
    snapshot,
    source,
    upload,
    upload_state,
)
from ansible_collections.quorum.kube.plugins.module_utils._backup.repository import Repository, UploadState
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import API_MANIFEST
from ansible_collections.quorum.kube.plugins.modules.internal import backup_repository

DATA = [b"first", b"second"]
GOOD = [*DATA, hashlib.sha256(b"".join(DATA)).digest()]
FLAGS = "--etcd-servers=https://a:2379,https://b:2379 --etcd-cafile=/ca --etcd-certfile=/crt --etcd-keyfile=/key"
OPTIONS = {"url": "/repository", "password": "password", "keep": {"last": 2}, "cluster": {"cluster_name": "example"}}
KEY = "/etc/kubernetes/pki/encryption.yaml"


def listed(host, **ages):
    """Set the backups in the repository, by their ages in hours. The node's new one has the ID abc."""
    dates = {name: time.gmtime(host.clock.time() - 3600 * age) for name, age in ages.items()}
    entries = [
        {"id": name, "time": time.strftime("%Y-%m-%dT%H:%M:%SZ", date), "tags": ["ca=a"]}
        for name, date in dates.items()
    ]
    host.write("/snapshots.json", json.dumps(entries))


def add_restic(host, first_line=""):
    host.write("/backup.json", '{"snapshot_id":"abc"}')
    host.add_script("restic", first_line, '[ ! -e "$3.json" ] || cat "$3.json"')


def status(revision, **fields):
    return {"header": {"revision": str(revision)}, "leader": "1", "dbSize": "1000", "version": "3.6.5", **fields}


@pytest.fixture
def etcd(host, monkeypatch):
    """The members a and b. A test changes their `statuses`, or the `blobs` of the snapshot."""
    members = SimpleNamespace(statuses={"a": status(9), "b": status(10)}, blobs=GOOD, meanwhile=lambda: None)

    def client(address, _port, _context):
        def request(*_arguments):
            if address not in members.statuses:
                raise ConnectionRefusedError("refused")
            return 200, json.dumps(members.statuses[address])

        def lines(*_arguments):
            members.meanwhile()
            for blob in members.blobs:
                line = {"result": {"blob": base64.b64encode(blob).decode()}} if blob else {"error": {}}
                yield json.dumps(line).encode()

        return SimpleNamespace(address=address, request=request, lines=lines)

    monkeypatch.setattr(snapshot, "HttpClient", client)
    monkeypatch.setattr(snapshot, "tls_context", lambda *_files: None)
    command = "".join(f"- {flag}\n" for flag in FLAGS.split()) + "# - --etcd-servers=https://old:2379\n"
    host.write(API_MANIFEST, f"kube-apiserver.advertise-address.endpoint: 10.0.0.1:6443\n{command}")
    return members


@pytest.fixture
def node(host, etcd, monkeypatch):
    """A control plane node with the timer's settings."""

    def read_control_plane(_host, _address):
        return {"files": [list(source.saved_file(host, KEY))], "cluster": {"ca_cert_hash": "sha256:" + "ab" * 32}}

    monkeypatch.setattr(upload, "read_control_plane", read_control_plane)
    host.write(KEY, "the key")
    add_restic(host)
    listed(host, old=9, kept=6, abc=0)
    repository = {"url": "/repository", "password": "password", "env": {}}
    host.write(upload_state.CLUSTER.settings, json.dumps({**OPTIONS, "repository": repository, "schedule": "daily"}))
    return host


def restic_verbs(host):
    return [call.split()[3] for call in host.calls if call.startswith("restic")]


@pytest.mark.parametrize(
    ("statuses", "revision"),
    [
        pytest.param({"a": status(9), "b": status(10)}, 10, id="the newest"),
        pytest.param({"a": status(11), "b": status(10)}, 11, id="the newest is the first"),
        pytest.param({"b": status(10)}, 10, id="one is down"),
        pytest.param({"a": status(9), "b": status(10, leader="")}, 9, id="one has no leader"),
        pytest.param({"a": status(9), "b": status(10, errors=["NOSPACE", "CORRUPT"])}, 9, id="one is corrupt"),
        pytest.param({"a": status(9), "b": status(10, errors=["alarm:NOSPACE"])}, 10, id="a full one still serves"),
    ],
)
def test_the_snapshot_comes_from_the_best_member(host, etcd, statuses, revision):
    etcd.statuses = statuses

    saved = snapshot.save_snapshot(host, "/tmp/etcd.db")

    assert {"etcd_version": "3.6.5", "revision": revision, "snapshot_bytes": 43} == saved
    file = host.file("/tmp/etcd.db")
    assert (b"".join(GOOD), 0o600) == (file.read_bytes(), file.stat().st_mode & 0o777)


def test_a_backup_is_uploaded_before_the_retention_of_only_its_own_cluster(node):
    node.write(f"{upload.SCRATCH}/left-over", "")
    add_restic(node, '[ "$3" != backup ] || stat -c %a var/lib/quorum.kube/backup-upload* >modes')

    assert "" == upload.run(node)

    own = "--tag=cluster=example,ca=abababababab"
    assert [
        "cat config --no-lock",
        "backup --json --quiet=false --tag=cluster=example --tag=ca=abababababab backup.json etcd.db",
        f"snapshots --json {own}",
        "forget --prune old",
    ] == [call.removeprefix("restic --no-cache --quiet ") for call in node.calls]
    assert (UploadState(node.clock.time()), "700\n") == (upload_state.read_state(node), node.read("/modes"))
    assert not node.exists(upload.SCRATCH)


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({"blobs": DATA}, "truncated or damaged"),
        ({"blobs": [b"fiRst", *GOOD[1:]]}, "truncated or damaged"),
        ({"blobs": []}, "truncated or damaged"),
        ({"blobs": [*GOOD, None]}, "has ended early"),
        ({"statuses": {"a": status(1, leader="")}}, "no healthy member: a:2379: no leader; b:2379: refused"),
    ],
)
def test_a_bad_snapshot_is_not_uploaded(node, etcd, changes, expected):
    vars(etcd).update(changes)
    upload_state.write_state(node, UploadState(1.0))

    error = upload.run(node)

    assert expected in error
    assert (["cat"], UploadState(1.0, error)) == (restic_verbs(node), upload_state.read_state(node))
    assert not node.exists(upload.SCRATCH)


@pytest.mark.parametrize(("missing", "verbs"), [(1, ["cat"]), (0, ["cat", "backup", "snapshots", "forget"])])
def test_a_snapshot_leaves_room_for_etcd(node, monkeypatch, missing, verbs):
    monkeypatch.setattr(shutil, "disk_usage", lambda _path: SimpleNamespace(free=2000 + (256 << 20) - missing))

    assert (bool(missing), verbs) == ("MiB free" in upload.run(node), restic_verbs(node))


def test_keys_that_rotate_during_the_snapshot_make_no_backup(node, etcd):
    etcd.meanwhile = lambda: node.write(KEY, "the next key")

    assert (f"{KEY}: changed during the backup", ["cat"]) == (upload.run(node), restic_verbs(node))


@pytest.mark.parametrize(
    ("path", "text", "expected"),
    [
        (restore.STAGED, "{}", "a restore is incomplete"),
        (API_MANIFEST, "", "missing"),
        (API_MANIFEST, "kube-apiserver.advertise-address.endpoint: 10.0.0.1:6443", "no servers and client"),
    ],
)
def test_an_incomplete_node_uploads_nothing(node, path, text, expected):
    node.write(path, text)

    assert expected in upload.run(node)
    assert "backup" not in restic_verbs(node)


@pytest.mark.parametrize(("verb", "count"), [("cat", 1), ("backup", 2), ("snapshots", 3), ("forget", 4)])
def test_nothing_follows_a_failure_of_restic(node, verb, count):
    add_restic(node, f'[ "$3" != {verb} ] || {{ echo "Fatal: no space" >&2; exit 1; }}')

    assert upload.run(node).endswith(": no space")

    assert ["cat", "backup", "snapshots", "forget"][:count] == restic_verbs(node)
    assert (verb == "forget") == bool(upload_state.read_state(node).last_good)


@pytest.mark.parametrize(
    ("ages", "expected", "is_good"),
    [
        pytest.param({"old": 9, "abc": 0, "a": -1, "b": -2}, "dated in the future: 2", True, id="future dates"),
        pytest.param({"old": 9, "a": 6, "b": 3}, "does not list the new backup", False, id="the new one is missing"),
        pytest.param({"abc": 5, "a": 0, "b": 0}, "", True, id="others arrive during a slow upload"),
        pytest.param({"a": 0.5, "b": 0.2, "abc": 0}, "", True, id="the others are just made"),
    ],
)
def test_a_node_deletes_no_backup(node, ages, expected, is_good):
    listed(node, **ages)

    error = upload.run(node)

    assert (True, bool(expected), False) == (expected in error, bool(error), "forget" in restic_verbs(node))
    assert is_good == bool(upload_state.read_state(node).last_good)


def test_an_append_only_node_deletes_no_expired_backup(node):
    settings = json.loads(node.read(upload_state.CLUSTER.settings))
    node.write(upload_state.CLUSTER.settings, json.dumps({**settings, "append_only": True}))

    assert ("", ["cat", "backup", "snapshots"]) == (upload.run(node), restic_verbs(node))


def test_a_locked_repository_loses_only_its_stale_locks(node):
    locked = "echo repository is already locked >&2; touch waited; exit 1"
    add_restic(node, f'[ "$3" != backup ] || [ -e waited ] || {{ {locked}; }}')

    assert ("", ["cat", "backup", "unlock", "backup", "snapshots", "forget"]) == (upload.run(node), restic_verbs(node))
    assert node.calls[2].endswith(" unlock")


@pytest.mark.parametrize(
    ("cat", "verbs", "warns"),
    [
        pytest.param("exit 0", ["cat"], False, id="it exists"),
        pytest.param("exit 1", ["cat", "init"], False, id="it is missing"),
        pytest.param("echo wrong password >&2; exit 1", ["cat"], True, id="another password"),
        pytest.param("exit 124", ["cat"], True, id="it hangs"),
    ],
)
def test_only_a_missing_repository_is_created(host, cat, verbs, warns):
    host.add_script("restic", f'[ "$3" != cat ] || {{ {cat}; }}')
    host.add_script("systemctl")

    host.run_module(backup_repository, upload=True, **OPTIONS)

    has_started = any(call.startswith("systemctl start") for call in host.calls)
    assert (verbs, warns, not warns) == (restic_verbs(host), bool(host.warnings), has_started)


@pytest.mark.parametrize(("code", "expected"), [(1, "see journalctl"), (124, "it still runs")])
def test_a_first_backup_that_fails_is_a_warning(host, code, expected):
    host.add_script("restic")
    host.add_script("systemctl", f"exit {code}")

    host.run_module(backup_repository, upload=True, **OPTIONS)

    assert [True] == [expected in warning for warning in host.warnings]


@pytest.mark.parametrize("changes", [{"password": ""}, {"keep": {}}, {"cluster": {}}, {"schedule": "never"}])
def test_an_incomplete_repository_gets_no_timer(host, changes):
    host.add_script("systemd-analyze", '[ "$2" = daily ]')

    result = host.run_module(backup_repository, **{**OPTIONS, **changes})

    assert (1, {}) == (len(result["problems"]), host.files("/etc"))


def test_a_success_with_other_settings_does_not_count(host):
    host.add_script("systemd-analyze")
    host.add_script("systemctl", "echo ActiveState=active")

    def is_due(state, **changes):
        upload_state.write_state(host, state)
        return host.run_module(backup_repository, **{**OPTIONS, **changes})["due"]

    good = UploadState(host.clock.time())
    assert [True, False, True] == [is_due(good), is_due(good), is_due(good._replace(error="failed"))]
    assert (True, UploadState()) == (is_due(good, url="/other"), upload_state.read_state(host))
    assert 0o600 == host.file(upload_state.CLUSTER.settings).stat().st_mode & 0o777


@pytest.mark.parametrize(
    ("state", "late_seconds", "expected"),
    [
        (UploadState(), 0, "there is no backup yet"),
        (UploadState(1.0), 0, ""),
        (UploadState(1.0), 1, "a scheduled backup is missing"),
        (UploadState(1.0, "no space"), 0, "no space"),
    ],
)
def test_a_missing_or_failed_backup_is_a_problem(node, state, late_seconds, expected):
    node.add_script("systemd-analyze", "echo 2027-01-15 08:00:00 UTC")  # the start of the host's clock
    upload_state.write_state(node, state)
    node.clock.sleep(upload_state.SPREAD_SECONDS + upload_state.GRACE_SECONDS + late_seconds)

    assert expected == upload_state.upload_health(node).problem


def test_without_a_repository_neither_its_password_nor_a_copy_of_the_keys_stays(node):
    node.add_script("systemctl")
    node.write(f"{upload.SCRATCH}/backup.json", "the keys")

    assert node.run_module(backup_repository)["changed"]

    assert (None, False) == (upload_state.upload_health(node), node.exists(upload.SCRATCH))


def test_a_host_without_an_api_server_or_a_running_member_offers_nothing_for_a_backup(host):
    host.write(source.BACKUP_SCRIPT, "")
    host.write("/proc/net/tcp", "")

    assert {"msg": f"{API_MANIFEST} is missing"} == source.work(host, {"snapshot": ""})


def test_no_error_shows_the_credentials_of_a_repository():
    repository = Repository("rest:https://user:in-url@host/", "the password", {"KEY": "the access key"})

    text = repository.error("Fatal: https://user:in-url@host/: the password, the access key\nIs there a repository?")

    assert ("https://host/: ********, ********", "Repository(...)") == (text, repr(repository))


def test_the_description_in_the_repository_has_the_keys_and_its_format(node):
    node.add_script("restic", '[ "$3" != backup ] || cp var/lib/quorum.kube/backup-upload*/backup.json sent')

    upload.run(node)

    sent = json.loads(node.read("/sent"))
    assert (1, 10, [KEY]) == (sent["format"], sent["backup"]["revision"], [file[0] for file in sent["files"]])


@pytest.mark.parametrize(("flush_bytes", "expected"), [(11, [43]), (5, [11, 43]), (43, [])])
def test_a_snapshot_reaches_the_disk_in_small_parts(host, etcd, monkeypatch, flush_bytes, expected):
    sizes = []
    monkeypatch.setattr(snapshot, "_FLUSH_BYTES", flush_bytes)
    monkeypatch.setattr(
        snapshot, "os", SimpleNamespace(path=os.path, fsync=lambda file: sizes.append(os.fstat(file).st_size))
    )

    snapshot.save_snapshot(host, "/tmp/etcd.db")

    assert expected == sizes
