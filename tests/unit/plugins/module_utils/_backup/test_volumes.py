# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A node's side of the backup of volumes. tests/kubernetes/test_volumes.py has the real restic."""

from __future__ import annotations

import json
import os
import posixpath

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._backup.host import restore, volume_files, volume_upload
from ansible_collections.quorum.kube.plugins.module_utils._backup.host.upload_state import (
    CLUSTER,
    VOLUMES,
    upload_health,
    write_state,
)
from ansible_collections.quorum.kube.plugins.module_utils._backup.repository import UploadState
from ansible_collections.quorum.kube.plugins.module_utils._backup.volumes import (
    DEFAULT_PARENT,
    STAGING,
    Download,
    Volume,
    bound_volumes,
    other_claims,
)
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import CA_CERT
from ansible_collections.quorum.kube.plugins.module_utils._linux.host import TIMED_OUT, CommandResult, Host
from ansible_collections.quorum.kube.plugins.module_utils._metrics.host import collector
from ansible_collections.quorum.kube.plugins.module_utils._metrics.metrics import exposition
from ansible_collections.quorum.kube.plugins.modules.internal import backup_repository, volume_restore, volumes_info
from ansible_collections.quorum.kube.tests.unit.plugins.certificates import shared_keys
from ansible_collections.quorum.kube.tests.unit.plugins.volumes import (
    DB,
    FILES,
    directory,
    hand_made,
    persistent_volume,
)

REPOSITORY = {"url": "/repository/volumes-n1", "password": "derived", "env": {}}
OPTIONS = {
    "keep": {"last": 2},
    "cluster": {"cluster_name": "example"},
    "volumes": {"data_dir": "", "exclude": []},
    "volume_repository": REPOSITORY,
}
DOWNLOAD = Download("shop/db", DB, "a" * 64, DB)
CA = shared_keys()["ca.crt"]


@pytest.fixture
def node(host):
    """A worker with the timer."""
    host.add_script("systemd-analyze")
    host.add_script("systemctl", "echo ActiveState=active")
    host.add_real_binary("du")
    host.add_script("restic", '[ "$3" != snapshots ] || cat snapshots.json')
    host.write("/snapshots.json", "[]")
    host.write(CA_CERT, CA)
    host.run_module(backup_repository, **OPTIONS)
    host.remove("/calls")
    return host


def backups(node):
    return [call for call in node.calls if call.startswith("restic --quiet backup")]


def test_a_worker_gets_only_the_timer_for_its_volumes(node):
    assert (0o600, False) == (node.file(VOLUMES.settings).stat().st_mode & 0o777, node.exists(CLUSTER.settings))
    assert [f"{VOLUMES.unit}.service", f"{VOLUMES.unit}.timer"] == sorted(node.files("/etc/systemd/system"))


def test_without_a_repository_neither_the_timer_nor_its_password_stays(node):
    node.write(f"{volume_upload.CACHE}/index", "")

    assert node.run_module(backup_repository)["changed"]

    assert [CA_CERT.removeprefix("/etc/")] == list(node.files("/etc"))
    assert not node.exists(volume_upload.CACHE)


def test_a_node_without_volumes_sends_nothing_and_has_no_problem(node):
    assert ("", []) == (volume_upload.run(node), node.calls)
    assert "" == upload_health(node, VOLUMES).problem


@pytest.mark.parametrize("marker", [restore.STAGED, f"{DEFAULT_PARENT}/{STAGING}/half"])
def test_a_node_neither_sends_nor_prunes_during_a_restore(node, marker):
    node.write(f"{DB}/rows", "")
    node.write(marker, "")

    assert "a restore is incomplete" in volume_upload.run(node)
    assert [] == node.calls


def test_a_link_in_place_of_a_volume_is_not_sent_as_if_it_were_the_data(node):
    node.write(f"{DB}/rows", "")
    node.write("/other-disk/rows", "")
    node.file(FILES).symlink_to(node.path("/other-disk"))

    volume_upload.run(node)

    assert [(True, False)] == [(DB in call, FILES in call) for call in backups(node)]


def set_exclude(node, *patterns):
    return node.run_module(backup_repository, **{**OPTIONS, "volumes": {"data_dir": "", "exclude": list(patterns)}})


@pytest.mark.parametrize(("pattern", "left_out"), [("*/*", (DB, FILES)), ("shop/files", (FILES,)), ("other/*", ())])
def test_a_backup_records_the_directories_that_it_has_left_out(node, pattern, left_out):
    for path in (DB, FILES):
        node.write(f"{path}/rows", "")
    node.write("/sent.json", json.dumps([{"id": "a", "time": "2027-01-01T00:00:00Z", "paths": [DB]}]))
    node.add_script("restic", 'case "$3" in snapshots) cat snapshots.json;; backup) cp sent.json snapshots.json;; esac')
    set_exclude(node, pattern)

    assert "" == volume_upload.run(node)

    assert left_out == volume_files.volume_health(node, "").left_out


@pytest.mark.parametrize(("pattern", "is_due"), [("shop/*", False), ("other/*", True)])
def test_a_backup_is_due_if_the_last_one_has_left_out_too_much(node, pattern, is_due):
    set_exclude(node, pattern)
    write_state(node, UploadState(node.clock.time(), left_out=(DB,)), VOLUMES)

    assert is_due == set_exclude(node, pattern)["volumes_due"]


def test_a_huge_sparse_file_holds_up_a_backup_for_less_than_two_days_and_its_claim_is_named(node, monkeypatch):
    limits = []

    def run(argv, **options):
        if "backup" not in argv:
            return Host.run(node, argv, **options)
        limits.append(options["timeout"])
        return CommandResult(TIMED_OUT, "", "restic: timed out")

    monkeypatch.setattr(node, "run", run)
    node.write(f"{DB}/rows", "")
    node.write(f"{FILES}/sparse", "")
    os.truncate(node.path(f"{FILES}/sparse"), 2**40)

    assert "restic backup: restic: timed out; the largest claim is shop/files" == volume_upload.run(node)
    assert [47 * 3600] == limits
    assert "TimeoutStartSec=2d" in node.read(f"/etc/systemd/system/{VOLUMES.unit}.service").splitlines()


def test_an_incomplete_snapshot_with_an_unknown_reason_is_a_failure(node):
    node.write(f"{DB}/rows", "")
    node.add_script("restic", 'case "$3" in snapshots) echo [];; backup) echo other words >&2; exit 3;; esac')

    assert "restic backup: other words" == volume_upload.run(node)


@pytest.mark.parametrize(("kubectl", "is_missing"), [("echo {}", True), ("exit 1", True), ("", False)])
def test_a_volume_counts_as_missing_unless_the_api_says_that_it_was_deleted(node, kubectl, is_missing):
    node.write(f"{FILES}/rows", "")
    node.write("/snapshots.json", json.dumps([{"id": "a", "time": "2027-01-01T00:00:00Z", "paths": [DB, FILES]}]))
    node.add_script("kubectl", kubectl)

    volume_upload.run(node)

    assert [is_missing] == [f"--tag=missing={posixpath.basename(DB)}" in call for call in backups(node)]


@pytest.mark.parametrize(("waits", "limit"), [(False, 20), (True, 300)])
def test_a_run_does_not_wait_for_large_volumes(node, monkeypatch, waits, limit):
    limits = {}

    def run(argv, **options):
        limits[argv[0]] = options.get("timeout")
        return Host.run(node, argv, **options)

    monkeypatch.setattr(node, "run", run)
    node.add_script("systemctl", "exit 124")

    node.run_module(backup_repository, upload_volumes=True, wait=waits, **OPTIONS)

    assert limit == limits["systemctl"]
    assert [True] == ["it still runs" in warning for warning in node.warnings]


@pytest.mark.parametrize(("state", "problem"), [("activating", ""), ("inactive", "there is no backup yet")])
def test_a_first_backup_that_still_runs_is_no_problem(node, state, problem):
    node.add_script("systemctl", f"echo ActiveState={state}")

    assert problem == upload_health(node, VOLUMES).problem


def test_the_metrics_have_a_backup_of_the_volumes_that_fails(node):
    write_state(node, UploadState(node.clock.time(), "no space"), VOLUMES)

    assert "quorum_kube_volume_backup_failing 1" in exposition(collector.gauges(node)).splitlines()


@pytest.mark.parametrize(
    "changes",
    [
        {"path": "/etc/cron.d"},
        {"path": directory("shop/db", 1, "/etc")},
        {"path": directory("shop/db", 1, f"{DEFAULT_PARENT}/../../etc")},
        {"source": "/*"},
        {"source": directory("shop/db", 1, "/..")},
        {"snapshot": "--help"},
    ],
    ids=str,
)
def test_a_restore_writes_only_into_the_directories_of_volumes(node, changes):
    result = node.run_module(volume_restore, repository=REPOSITORY, downloads=[{**DOWNLOAD._asdict(), **changes}])

    assert (1, []) == (len(result["problems"]), node.calls)


@pytest.mark.parametrize(("replaces", "expected"), [(False, "exists now, and stays"), (True, "a pod has mounted it")])
def test_a_directory_in_use_is_not_touched(node, replaces, expected):
    node.write(f"{DB}/rows", "live")
    node.write("/proc/self/mountinfo", f"2 1 8:1 {DB} /var/lib/kubelet/pods/a/volumes/b rw - ext4 /dev/sda1 rw\n")
    download = DOWNLOAD._replace(replaces=replaces)._asdict()

    assert expected in node.run_module(volume_restore, repository=REPOSITORY, downloads=[download])["msg"]
    assert [] == node.calls


@pytest.mark.parametrize(("version", "expected"), [("0.14.0", False), ("0.17.3", False), ("0.18.0", True)])
def test_a_restore_leaves_the_selinux_label_alone_if_restic_can(node, version, expected):
    node.add_script("restic", f"echo restic {version} compiled with go1.26.4 on linux/amd64")
    node.add_script("rm")

    node.run_module(volume_restore, repository=REPOSITORY, downloads=[DOWNLOAD._asdict()])

    assert [expected] == ["--exclude-xattr=security.selinux" in call for call in node.calls if " restore " in call]


def test_a_node_reports_the_volumes_in_both_of_its_directories(node):
    moved = directory("shop/new", 3, "/data/local-path")
    for path in (DB, moved, f"{DEFAULT_PARENT}/pvc-of-another-tool"):
        node.write(f"{path}/rows", "")

    assert [moved, DB] == node.run_module(volumes_info, data_dir="/data")["paths"]


def test_only_the_bound_volumes_of_the_add_on_count():
    own, released, foreign = (persistent_volume(path) for path in (DB, FILES, FILES))
    released["status"]["phase"], foreign["metadata"]["annotations"] = "Released", {}

    assert [Volume("shop/db", "n1", DB, 1798761600)] == bound_volumes([own, released, foreign, hand_made()])


def test_each_other_bound_directory_is_known_by_its_claim():
    released, disk, local, shared = hand_made("a/released"), hand_made("a/disk"), *map(persistent_volume, (DB, FILES))
    released["status"]["phase"], disk["spec"]["csi"] = "Released", disk["spec"].pop("hostPath")
    del local["metadata"]["annotations"], shared["spec"]["nodeAffinity"]
    own = persistent_volume(directory("shop/own", 3))

    assert ["shop/db", "shop/files", "shop/uploads"] == other_claims([own, released, disk, local, shared, hand_made()])


@pytest.mark.parametrize(
    ("url", "target"),
    [
        ("sftp:backup@backup.example.com:/srv/a:b", "-l backup -- backup.example.com"),
        ("sftp:me@corp@storage:backups", "-l me@corp -- storage"),
        ("sftp:storage:/srv", "-- storage"),
        ("sftp://backup@[::1]:2222//srv", "-p 2222 -l backup -- ::1"),
    ],
)
def test_the_login_is_tested_at_the_server_that_restic_would_use(host, url, target):
    host.add_script("ssh", "echo Permission denied >&2; exit 255")

    assert "Permission denied" == host.run_module(volumes_info, sftp_url=url)["login_error"]
    assert [f"{target} sftp"] == [call.partition(" -s ")[2] for call in host.calls]
