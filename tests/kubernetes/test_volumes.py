# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Volumes from a node to its repository and back, with the real restic. Each start of that takes half a second."""

from __future__ import annotations

import fcntl
import json
import os
import re
import shutil
import signal
import subprocess
import time
from contextlib import contextmanager
from pathlib import Path

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._backup.host import upload, volume_files, volume_upload
from ansible_collections.quorum.kube.plugins.module_utils._backup.host.no_symlinks import UNPROTECTED
from ansible_collections.quorum.kube.plugins.module_utils._backup.host.upload_state import VOLUMES, read_state
from ansible_collections.quorum.kube.plugins.module_utils._backup.repository import Repository
from ansible_collections.quorum.kube.plugins.module_utils._backup.volumes import (
    DEFAULT_PARENT,
    STAGING,
    Download,
    Volume,
    bound_volumes,
    claim_of,
    directories_in,
    size_in,
    volume_name,
)
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._identity.host.identity import IDENTITY
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import CA_CERT
from ansible_collections.quorum.kube.plugins.module_utils._linux.services import Service
from ansible_collections.quorum.kube.plugins.modules.internal import backup_upload, volume_restore
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons import named
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.backup import prune
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.backup import repository as reader
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.backup.uploads import Uploads, report
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.backup.volume_storage import VolumeStorage
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.volume_repositories import node_repository
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import must
from ansible_collections.quorum.kube.tests.kubernetes.test_repository import KEYS, PASSWORD, RESTORED, SITE
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeHost
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils.volume_cluster import cluster
from ansible_collections.quorum.kube.tests.unit.plugins.volumes import DB, FILES, directory, persistent_volume

RESTIC = shutil.which("restic")
pytestmark = pytest.mark.skipif(not RESTIC, reason="restic is not installed")
IS_ROOT = os.geteuid() == 0
OBEYS_MODES = f"{shutil.which('setpriv')} --bounding-set=-dac_override,-dac_read_search" if IS_ROOT else ""
OWNER = (999, 998) if IS_ROOT else (os.getuid(), os.getgid())
EXCLUDED = directory("monitoring/data", 3)
VOLUMES_API = "/api/v1/persistentvolumes"


def of_node(storage, name="n1", password=PASSWORD):
    return node_repository(Repository(str(storage), password, {}), name)


def new_node(root, repository, prefix=""):
    """Return a node whose restic runs behind `prefix`, and logs its exit codes."""
    node = FakeHost(root)
    node.clock = time
    node.add_script("restic", f'{prefix} {RESTIC} "$@"', "code=$?; echo $code >>codes; exit $code")
    for name in ("du", "rm", "sync"):
        node.add_real_binary(name)
    node.write(CA_CERT, KEYS["ca.crt"])
    settings = {"cluster_name": "example", "data_dir": "", "exclude": ["monitoring/*"], "keep": {"last": 1}}
    node.write(VOLUMES.settings, json.dumps({**settings, "repository": repository._asdict()}))
    return node


def listing(repository):
    return reader.listing(repository, "cluster=example")


def claims(snapshot):
    return sorted(map(claim_of, snapshot.paths))


@pytest.fixture(scope="module")
def original(tmp_path_factory):
    """The storage after the first backup of n1, and that snapshot."""
    top = tmp_path_factory.mktemp("original")
    node = new_node(top / "n1", of_node(top / "storage"))
    for path in (DB, FILES, EXCLUDED, f"{DEFAULT_PARENT}/before-20270101T000000Z/{Path(DB).name}"):
        node.write(f"{path}/data/rows", f"saved of {claim_of(path)}", 0o640)
    node.file(f"{DB}/link").symlink_to("/etc/shadow")
    for path, mode in ((DB, 0o2777), (f"{DB}/data", 0o700), (f"{DB}/data/rows", 0o640)):
        os.chown(node.path(path), *OWNER)
        node.file(path).chmod(mode)
    assert "" == volume_upload.run(node)
    return top / "storage", *listing(of_node(top / "storage"))


@pytest.fixture
def storage(original, tmp_path):
    return shutil.copytree(original[0], tmp_path / "storage")


@pytest.fixture
def node(storage, tmp_path):
    """n1 after it was installed again."""
    return new_node(tmp_path / "n1", of_node(storage))


@pytest.fixture
def restore(original, storage):
    def run(node, path=DB, source=None, replaces=False):
        in_snapshot = directories_in(original[1])[Path(source or path).name]
        download = Download(claim_of(path), path, original[1].id, in_snapshot, replaces=replaces)
        return node.run_module(volume_restore, repository=of_node(storage)._asdict(), downloads=[download._asdict()])

    return run


def entries(node):
    return sorted(path.name for path in node.file(DEFAULT_PARENT).iterdir())


def test_a_snapshot_has_neither_excluded_claims_nor_old_directories(original):
    assert ["shop/db", "shop/files"] == claims(original[1])


def test_a_snapshot_has_the_size_of_each_volume(original):
    assert size_in(original[1], DB) >= len("saved of shop/db")


def test_a_claim_that_is_created_just_before_a_backup_is_in_the_repository(node, storage, monkeypatch):
    """The program of the timer runs in the place of systemd."""
    monkeypatch.setattr(Service, "systemctl", lambda _service, _verbs: volume_upload.run(node))
    new = directory("shop/new", 4)
    node.write(f"{new}/rows", "written just now")
    topology = cluster(kube_volume_repository=str(storage), kube_backup_repository_password=PASSWORD)[0]

    sent = node.run_module(backup_upload, job="volumes", url=of_node(storage).url)
    lines, failures = report(Uploads(topology, "", {}, {"n1": sent}), [Volume("shop/new", "n1", new)], [])

    assert (["volumes:", "  shop/new on n1: in a backup of 0 min ago"], []) == (lines, failures)
    dumped = reader.small_file(of_node(storage), listing(of_node(storage))[-1].id, node.path(f"{new}/rows")[1:])
    assert b"written just now" == dumped


def test_a_restore_keeps_files_owners_and_modes_and_closes_the_parent(node, restore):
    assert [] == restore(node)["old_directories"]

    found = [node.file(path).stat() for path in (DB, f"{DB}/data", f"{DB}/data/rows")]
    assert "saved of shop/db" == node.read(f"{DB}/data/rows")
    assert [0o2777, 0o700, 0o640] == [each.st_mode & 0o7777 for each in found]
    assert {OWNER} == {(each.st_uid, each.st_gid) for each in found}
    assert "/etc/shadow" == os.readlink(node.path(f"{DB}/link"))
    assert 0o700 == node.file(DEFAULT_PARENT).stat().st_mode & 0o777
    assert [Path(DB).name] == entries(node)


def test_a_restore_needs_only_read_access(storage, restore, tmp_path):
    node = new_node(tmp_path / "n1", of_node(storage), OBEYS_MODES)
    subprocess.run(["chmod", "-R", "a-w", storage], check=True)

    result = restore(node, FILES)

    assert "saved of shop/files" == node.read(f"{FILES}/data/rows"), result


def test_a_damaged_repository_leaves_no_directory_that_the_kubelet_would_mount(node, storage, restore):
    for pack in storage.glob("*/data/*/*"):
        pack.chmod(0o600)
        pack.write_bytes(bytes(pack.stat().st_size))

    assert "restic restore" in restore(node)["msg"]
    assert [] == entries(node)


def flip_a_bit(storage):
    """Damage the middle of the largest data file of n1."""
    pack = max(storage.glob("volumes-n1/data/*/*"), key=lambda path: path.stat().st_size)
    content = bytearray(pack.read_bytes())
    content[len(content) // 2] ^= 1
    pack.chmod(0o600)
    pack.write_bytes(content)


def send_a_large_file(storage, tmp_path):
    """Return the downloads of a new snapshot, in which DB has the largest data file."""
    sender = new_node(tmp_path / "sender", of_node(storage))
    sender.write(f"{DB}/large", os.urandom(100_000).hex())
    sender.write(f"{FILES}/small", "intact")
    assert "" == volume_upload.run(sender)
    newest = listing(of_node(storage))[-1]
    sources = directories_in(newest)
    return [Download(claim_of(path), path, newest.id, sources[Path(path).name]) for path in (DB, FILES)]


def test_a_damaged_volume_is_named_and_the_others_come_back(node, storage, tmp_path):
    downloads = [download._asdict() for download in send_a_large_file(storage, tmp_path)]
    flip_a_bit(storage)

    result = node.run_module(
        volume_restore, repository=of_node(storage)._asdict(), downloads=downloads, exclude=["monitoring/*"]
    )

    error, restored, advice = result["msg"].splitlines()
    assert re.fullmatch(r"cannot restore shop/db: restic restore: .*/large: .*ciphertext verification failed.*", error)
    assert "restored shop/files" == restored
    assert advice.endswith("add -e 'kube_volume_backup_exclude=monitoring/*,shop/db', and then run site without it")
    assert {f"{Path(FILES).name}/small": "intact"} == node.files(DEFAULT_PARENT)


def test_a_replacement_that_fails_in_part_names_the_previous_files(node, storage, tmp_path):
    downloads = [download._replace(replaces=True)._asdict() for download in send_a_large_file(storage, tmp_path)]
    flip_a_bit(storage)
    for path in (DB, FILES):
        node.write(f"{path}/newer", "newer")

    result = node.run_module(volume_restore, repository=of_node(storage)._asdict(), downloads=downloads)

    assert [
        f"the previous files are in {result['old_directories'][0]}",
        "repeat the run with -e kube_restore_claims=shop/db, perhaps with another snapshot",
    ] == result["msg"].splitlines()[2:]
    assert {"newer": "newer"} == node.files(DB)


def test_the_error_of_a_very_long_path_keeps_its_cause(node, storage, tmp_path):
    """The path fits into PATH_MAX, but not below the directory for downloads."""
    sender = new_node(tmp_path / "sender", of_node(storage))
    path = f"{DB}/d"
    while len(sender.path(path)) < 4050:
        path += f"/{'d' * 20}"
    sender.write(f"{path}/f", "")
    assert "" == volume_upload.run(sender)
    newest = listing(of_node(storage))[-1]
    download = Download("shop/db", DB, newest.id, newest.paths[0])

    result = node.run_module(volume_restore, repository=of_node(storage)._asdict(), downloads=[download._asdict()])

    assert re.fullmatch("cannot restore shop/db: .{,350}file name too long", result["msg"].splitlines()[0])


def test_a_download_of_a_terabyte_gets_a_limit_that_python_accepts(node, original, storage):
    download = Download("shop/db", DB, original[1].id, directories_in(original[1])[Path(DB).name], size=2**40)

    result = node.run_module(volume_restore, repository=of_node(storage)._asdict(), downloads=[download._asdict()])

    assert {"changed": True, "old_directories": []} == result


def test_a_download_with_errors_fails_even_if_restic_exits_with_0(node, storage, restore):
    node.add_script("restic", f'{RESTIC} "$@"', "echo 'ignoring error for /data/rows: damaged' >&2")

    assert "ignoring error for /data/rows" in restore(node)["msg"]
    assert [] == entries(node)


def test_an_interrupted_restore_holds_back_the_timer_and_can_be_repeated(node, original, restore):
    source = directories_in(original[1])[Path(DB).name]
    node.write(f"{DEFAULT_PARENT}/{STAGING}{source}/half-written", "")
    node.write(f"{FILES}/new", "")

    assert "a restore is incomplete" in volume_upload.run(node)
    assert [] == node.calls

    restore(node)

    assert ["data", "link"] == sorted(os.listdir(node.path(DB)))
    assert [Path(DB).name, Path(FILES).name] == entries(node)


def test_a_symlink_in_place_of_a_volume_is_refused(node, storage, tmp_path):
    link, repository = tmp_path / Path(DB).name, of_node(storage)
    link.symlink_to(tmp_path)
    reader.run_locked(repository, "backup", "--tag=cluster=example", str(link))
    download = Download("shop/db", DB, listing(repository)[-1].id, str(link))

    result = node.run_module(volume_restore, repository=repository._asdict(), downloads=[download._asdict()])

    assert "has no directory" in result["msg"]
    assert [] == entries(node)


def test_a_directory_that_appears_during_the_download_stays(storage, restore, tmp_path):
    node = new_node(tmp_path / "n1", of_node(storage), f"{shutil.which('mkdir')} .{DB};")

    assert "exists now, and stays" in restore(node)["msg"]
    assert {} == node.files(DEFAULT_PARENT)


@pytest.mark.parametrize(
    "path", [DB, directory("shop/db", 9)], ids=["the same claim", "a claim that was created again"]
)
def test_a_replacement_keeps_the_old_directory(node, restore, path):
    node.write(f"{path}/newer", "newer")

    (old,) = restore(node, path, source=DB, replaces=True)["old_directories"]

    assert ["data", "link"] == sorted(os.listdir(node.path(path)))
    assert {"newer": "newer"} == node.files(old)
    assert [path] == volume_files.volume_paths(node, "")


@contextmanager
def once_opened(path, action):
    """Run `action` when restic opens a file. It has then listed the file's directory, and a lease stops it there."""
    with path.open("rb") as file:

        def act(*_arguments):
            action()
            fcntl.fcntl(file, fcntl.F_SETLEASE, fcntl.F_UNLCK)

        previous = signal.signal(signal.SIGIO, act)
        try:
            fcntl.fcntl(file, fcntl.F_SETLEASE, fcntl.F_WRLCK)
            yield
        finally:
            signal.signal(signal.SIGIO, previous)


@pytest.fixture
def confined(node):
    """n1 with the programs and the mounts of this machine."""
    probe = "mount --rbind . . && mount -o remount,bind,nosymfollow $PWD && ! test -e $PWD/usr/sbin/du"
    if subprocess.run(["unshare", "--mount", "sh", "-c", probe], cwd=node.root, check=False).returncode:
        pytest.skip("needs root, and the mount option nosymfollow")
    node.add_real_binary("unshare")
    node.file("/proc").symlink_to("/proc")
    return node


def newest_files(storage, tmp_path):
    """Return the directory of DB, as the newest snapshot has it."""
    repository = of_node(storage)
    newest = listing(repository)[-1]
    reader.run_locked(repository, "restore", newest.id, f"--target={tmp_path}/restored")
    return Path(f"{tmp_path}/restored{directories_in(newest)[Path(DB).name]}")


@pytest.mark.parametrize("layout", ["plain", "the parent is a link", "the volume is a mount point"])
def test_a_pod_that_swaps_a_directory_for_a_link_gets_no_file_of_the_host(confined, storage, tmp_path, layout, request):
    node, data = confined, confined.file(f"{DB}/data")
    if layout == "the parent is a link":
        node.file("/other disk").mkdir()
        node.file("/opt").mkdir()
        node.file(DEFAULT_PARENT).symlink_to(node.path("/other disk"))
    if layout == "the volume is a mount point":
        node.file(DB).mkdir(parents=True)
        subprocess.run(["mount", "--types=tmpfs", "volume", node.path(DB)], check=True)
        request.addfinalizer(lambda: subprocess.run(["umount", node.path(DB)], check=True))
    node.write("/etc/kubernetes/pki/ca.key", "the key of the cluster")
    for name in ("rows", "data/a", "data/ca.key"):
        node.write(f"{DB}/{name}", "of the pod")

    def swap():
        data.rename(data.with_name("aside"))
        data.symlink_to(node.path("/etc/kubernetes/pki"))

    with once_opened(data / "a", swap):
        error = volume_upload.run(node)

    assert {"of the pod"} == {path.read_text() for path in newest_files(storage, tmp_path).rglob("*") if path.is_file()}
    assert "too many levels of symbolic links" in error


def test_a_confined_backup_saves_a_link_as_a_link_and_leaves_no_mount(confined, storage, tmp_path):
    confined.write(f"{DB}/rows", "")
    confined.file(f"{DB}/link").symlink_to("rows")

    assert "" == volume_upload.run(confined)

    assert "rows" == os.readlink(newest_files(storage, tmp_path) / "link")
    assert [] == confined.warnings
    assert confined.root not in Path("/proc/self/mountinfo").read_text()


def test_a_system_that_ignores_nosymfollow_gets_one_line_and_its_backup(confined):
    """Linux 5.4 and an old mount accept the option, and drop it."""
    confined.write(f"{DB}/rows", "")
    confined.add_script("/old/mount", f'case "$*" in *remount*) ;; *) exec {shutil.which("mount")} "$@";; esac')
    confined.remove("/usr/sbin/unshare")
    confined.add_script("unshare", f'PATH={confined.path("/old")}:$PATH exec {shutil.which("unshare")} "$@"')

    assert "" == volume_upload.run(confined)

    assert [True] == [warning.startswith(UNPROTECTED) for warning in confined.warnings]
    assert (Path(DB).name,) == read_state(confined, VOLUMES).saved


def test_a_file_that_vanishes_during_the_copy_is_no_failure(node):
    node.write(f"{DB}/first", "a")
    node.write(f"{DB}/second", "b")

    with once_opened(node.file(f"{DB}/first"), lambda: node.remove(f"{DB}/second")):
        error = volume_upload.run(node)

    assert not node.exists(f"{DB}/second")
    if "restic 0.14" in subprocess.check_output([RESTIC, "version"], text=True):  # 0.18 ignores the file itself.
        assert "3" in node.read("/codes").split()
    assert "" == error
    assert (Path(DB).name,) == read_state(node, VOLUMES).saved


def test_a_file_that_cannot_be_read_is_a_failure(storage, tmp_path):
    node = new_node(tmp_path / "n1", of_node(storage), OBEYS_MODES)
    node.write(f"{DB}/unreadable", "a", 0o000)

    assert "unreadable: permission denied" in volume_upload.run(node)
    assert read_state(node, VOLUMES).last_good is None
    assert [False, True] == ["incomplete" in snapshot.tags for snapshot in listing(of_node(storage))]


def test_the_last_copy_of_a_missing_volume_stays_until_that_is_deleted(
    binaries, control_plane, node, original, storage, monkeypatch
):
    monkeypatch.setattr(upload, "FRESH_SECONDS", 0)
    client, repository, record = control_plane.client, of_node(storage), storage / "record.json"
    kubelet = f"--kubeconfig={control_plane.write_kubeconfig()} --as=system:node:n1 --as-group=system:nodes"
    node.add_script("kubectl", f'exec {binaries.kube_apiserver.parent}/kubectl "$@" {kubelet}')
    node.write(f"{FILES}/new", "")
    must(client.request("POST", VOLUMES_API, persistent_volume(DB)))
    for item in named._volume_readers():
        must(client.request("POST", f"/apis/{item['apiVersion']}/{item['kind'].lower()}s", item))

    def prune_after_a_month():
        record.write_text(json.dumps({snapshot.id: time.time() - 30 * 86400 for snapshot in listing(repository)}))
        return prune.prune(repository, "example", {"last": 1}, record, check_mode=True).deleted

    assert "" == volume_upload.run(node)
    first, second = listing(repository)
    assert original[1] == first
    assert [f"missing={Path(DB).name}"] == [tag for tag in second.tags if tag.startswith("missing=")]
    assert [] == prune_after_a_month()

    path = f"{VOLUMES_API}/{volume_name(DB)}"
    must(client.request("DELETE", path))
    if (deleted := client.request("GET", path)).accepted:  # No controller removes the finalizer.
        must(client.request("PUT", path, {**deleted.body, "metadata": {**deleted.body["metadata"], "finalizers": []}}))

    assert "" == volume_upload.run(node)
    assert [["shop/files"]] == list(map(claims, listing(repository)))


def test_the_volumes_of_a_real_api_server_are_those_that_are_bound(binaries, control_plane, tmp_path):
    path, host = directory("shop/real", 7), FakeHost(tmp_path)
    access = f"--kubeconfig={control_plane.write_kubeconfig()}"
    host.add_script("kubectl", f'exec {binaries.kube_apiserver.parent}/kubectl "$@" {access}')
    created = must(control_plane.client.create(persistent_volume(path)))

    def volumes():
        return [volume._replace(created=0) for volume in bound_volumes(volume_files.persistent_volumes(host))]

    assert path not in [volume.path for volume in volumes()]

    bound = {**created, "status": {"phase": "Bound"}}
    must(control_plane.client.request("PUT", f"{VOLUMES_API}/{volume_name(path)}/status", bound))

    assert Volume("shop/real", "n1", path) in volumes()


def reader_of(storage, password=PASSWORD):
    variables = {"kube_volume_repository": str(storage), "kube_backup_repository_password": password}
    return VolumeStorage(*cluster(m1=variables, n1=variables))


def test_a_new_password_opens_the_volumes_once_its_derived_key_is_added(original, storage, tmp_path):
    old, new = of_node(storage), of_node(storage, password="another long password")
    (old_key,) = storage.glob("volumes-n1/keys/*")
    (tmp_path / "new-password").write_text(f"{new.password}\n")
    with pytest.raises(InputError, match="wrong password"):
        reader_of(storage, "another long password").snapshots("n1")

    reader.run_locked(old, "key", "add", f"--new-password-file={tmp_path}/new-password")
    reader.run_locked(new, "key", "remove", old_key.name)

    assert [original[1]] == reader_of(storage, "another long password").snapshots("n1")
    with pytest.raises(InputError, match="wrong password"):
        reader_of(storage).snapshots("n1")


def test_the_volumes_of_a_copy_and_of_its_original_stay_apart(storage, tmp_path, monkeypatch):
    monkeypatch.setattr(upload, "FRESH_SECONDS", 0)
    original, copy = (new_node(tmp_path / name, of_node(storage)) for name in ("original", "copy"))
    copy.write(IDENTITY, json.dumps({"restored": RESTORED}))
    for node in (original, copy):
        node.write(f"{DB}/rows", "")
        node.write(f"{FILES}/rows", "")

    assert [""] * 3 == [volume_upload.run(node) for node in (copy, original, copy)]

    assert [RESTORED, "", RESTORED] == [snapshot.restored for snapshot in listing(of_node(storage))]


def test_the_volumes_on_a_data_disk_are_saved(storage, tmp_path):
    node, path = new_node(tmp_path / "n2", of_node(storage, "n2")), f"/data/local-path/{Path(DB).name}"
    node.write(VOLUMES.settings, json.dumps({**json.loads(node.read(VOLUMES.settings)), "data_dir": "/data"}))
    node.write(f"{path}/rows", "on the data disk")

    assert "" == volume_upload.run(node)

    assert [(node.path(path),)] == [snapshot.paths for snapshot in listing(of_node(storage, "n2"))]


def test_a_repository_that_no_run_has_created_has_no_snapshots(storage):
    assert [] == reader_of(storage).snapshots("m1")


def test_verify_opens_each_repository(original, storage):
    with pytest.raises(InputError) as error:
        reader_of(storage).verify(print)
    assert ["volumes-m1"] == [problem.place for problem in error.value.problems]

    reader.run_locked(of_node(storage, "m1"), "init")

    newest = f"volumes-n1: 1 snapshot; the newest is {original[1].id[:8]} ({original[1].date}), with 2 volumes"
    assert ["volumes-m1: 0 snapshots", newest] == reader_of(storage).verify(print)


def test_verify_reads_the_data(storage, tmp_path):
    reader.run_locked(of_node(storage, "m1"), "init")
    send_a_large_file(storage, tmp_path)
    flip_a_bit(storage)

    with pytest.raises(InputError) as error:
        reader_of(storage).verify(print)

    (problem,) = error.value.problems
    assert ("volumes-n1", "repository contains errors") == problem[:2]
    assert "repeat the run once, in case n1 was pruning" in problem.expected


def test_a_check_of_the_data_takes_no_lock_and_may_be_silent_for_long(storage, monkeypatch):
    monkeypatch.setattr(reader, "SILENCE_SECONDS", 0)
    locks = storage / "volumes-n1/locks"
    locks.mkdir(exist_ok=True)
    os.utime(locks, (0, 0))

    reader.check_data(of_node(storage))

    assert 0 == locks.stat().st_mtime


def test_backup_prune_names_what_it_cannot_prune_and_goes_on_with_one_login_for_all(storage, tmp_path):
    login = {"AWS_SECRET_ACCESS_KEY": "one login for all"}
    variables = {**SITE, "kube_addons": ["local-path"], "kube_backup_repository_password": PASSWORD}
    variables.update(kube_backup_repository=str(storage), kube_backup_repository_env=login)
    variables.update(kube_volume_repository=str(storage), kube_volume_repository_env=login)
    groups = {
        "kube_control_plane": {"hosts": {"m1": {"ansible_host": "10.77.0.1"}}},
        "kube_node": {"hosts": {"n1": {"ansible_host": "10.77.0.2"}}},
    }
    (tmp_path / "hosts.yml").write_text(yaml.safe_dump({"all": {"vars": variables, "children": groups}}))
    argv = ["ansible-playbook", "-ihosts.yml", "quorum.kube.backup_prune"]

    process = subprocess.run(argv, cwd=tmp_path, input="", capture_output=True, text=True, check=False)

    assert "volumes-n1: expired backups: 0, others: 1" in process.stdout, process.stdout + process.stderr
    assert re.search("volumes-m1: .*unable to open config file", process.stdout)
    assert 2 == process.returncode


def test_the_documented_function_derives_the_password_of_a_node():
    page = (Path(__file__).resolve().parents[2] / "docs/volume_backup.md").read_text(encoding="utf-8")
    function = re.search(r"^volume_password\(\) \{.*?^\}", page, re.DOTALL | re.MULTILINE)[0]

    output = subprocess.check_output(["sh", "-c", f"{function}; volume_password n1"], input=f"{PASSWORD}\n", text=True)

    assert of_node("/storage").password == output.strip()
