# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What earlier versions have stored still opens. If a test fails, change the code, and never a file in stored/."""

from __future__ import annotations

import base64
import hashlib
import io
import json
import os
import re
import shutil
import subprocess
import sys
import tarfile
from pathlib import Path

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._backup.backup import RestoreState
from ansible_collections.quorum.kube.plugins.module_utils._backup.host import upload_state
from ansible_collections.quorum.kube.plugins.module_utils._backup.host.restore import read_staged
from ansible_collections.quorum.kube.plugins.module_utils._backup.repository import Repository
from ansible_collections.quorum.kube.plugins.module_utils._backup.retention import parse_listing
from ansible_collections.quorum.kube.plugins.module_utils._backup.volumes import DEFAULT_PARENT
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._bundle.bundle import parse_index
from ansible_collections.quorum.kube.plugins.module_utils._endpoint_change.host.record import read_change_record
from ansible_collections.quorum.kube.plugins.module_utils._etc_hosts.hosts_text import without_block
from ansible_collections.quorum.kube.plugins.module_utils._identity.host.identity import read_identity
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.apply_methods import MANIFEST
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.managers import managers_of
from ansible_collections.quorum.kube.plugins.module_utils._kube.nodes.declarations import (
    EMPTY_DECLARATION,
    RECORD_PREFIX,
)
from ansible_collections.quorum.kube.plugins.module_utils._kube.nodes.ownership import plan_patch
from ansible_collections.quorum.kube.plugins.module_utils._linux.binaries import is_altered, is_recorded
from ansible_collections.quorum.kube.plugins.module_utils._packages.host.packages import removable_packages
from ansible_collections.quorum.kube.plugins.module_utils._preflight.host import role_checks
from ansible_collections.quorum.kube.plugins.module_utils._settings.host import state as settings
from ansible_collections.quorum.kube.plugins.modules.internal import originals
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons import records
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.cluster import FIELD_MANAGER
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.backup import (
    archive,
    checks,
    etcd_ca,
    form,
    plan,
    prune,
    repository,
    vault,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.backup.volume_plan import plan_missing
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.backup.volume_storage import VolumeStorage
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cli import command
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeHost
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils.volume_cluster import cluster
from ansible_collections.quorum.kube.tests.unit.roles.test_etcd_backup import backup as etcd_backup

PASSWORD = "the password of the samples"
REPOSITORY = Repository("/storage", PASSWORD, {})
STATE = "0.9.0/host/var/lib/quorum.kube"
BLANK = RestoreState(False, False, "", "", 1 << 40, [])
TOPOLOGY, HOSTVARS = cluster(
    kube_ha_address="10.0.0.100",
    kube_ha_name="api.example.com",
    kube_version="1.37.2",
    kube_volume_repository=REPOSITORY.url,
    kube_backup_repository_password=PASSWORD,
)
GATE = ["-R", "-f", ".", "--policy", "policy.yml"]


@pytest.fixture(autouse=True)
def samples(tmp_path, monkeypatch):
    """Work in a copy. restic's own format is not ours, so its place is taken by what it has printed."""
    monkeypatch.chdir(shutil.copytree(Path(__file__).with_name("stored"), tmp_path / "stored"))

    def listing(source, tag):
        name = "volumes-n1" if source.url.endswith("/volumes-n1") else "snapshots"
        return [each for each in parse_listing(text(f"0.9.0/repository/{name}.json")) if tag in each.tags]

    monkeypatch.setattr(repository, "listing", listing)
    monkeypatch.setattr(repository, "small_file", lambda _source, _id, name: text(f"0.9.0/repository/{name}").encode())


def text(path):
    return Path(path).read_text(encoding="utf-8")


def host():
    return FakeHost(Path("0.9.0/host").resolve())


def decrypted(path):
    return b"".join(vault.decrypt(Path(path), [PASSWORD.encode()]))


def from_file(path):
    return archive.read(Path(path), [PASSWORD.encode()])[0]


def from_repository():
    return repository.read(REPOSITORY, repository.find(REPOSITORY, "example", "")[0])


def restore_plan(content):
    form.check_form("the sample", content)
    paths = checks.checked_paths(content, [])
    return len(paths), *plan.plan_restore(content.backup, TOPOLOGY, {"m1": BLANK, "n1": BLANK}, "3.6.14")


def saved_etcd_ca():
    return etcd_ca.load(REPOSITORY, from_repository().backup, [PASSWORD.encode()])["ca.key"]


def etcd_snapshot():
    Path("0.9.0/etcd.db").write_bytes(archive.read(Path("backup-1.vault"), [PASSWORD.encode()])[1].read())
    found = etcd_backup.check(Path("0.9.0/etcd.db"))
    return found["cluster"], found["revision"], found["keys"]


def new_to_prune():
    return prune.prune(REPOSITORY, "example", {"last": 1}, Path("0.9.0/repository/example-repository.json"), True).new


def identity():
    found = read_identity(host())
    return found.name, found.inventory_name, found.unmanaged, found.restored


def staged_restore():
    staged = read_staged(host())
    return staged.backup.name, len(staged.files), staged.rejoining


def addon_record():
    record = records._parse(json.loads(text("0.9.0/cluster/addon-secret.json")))
    return [each.title for each in record.objects], record.digest[:8]


def removal_of_labels():
    patch = plan_patch(json.loads(text("0.9.0/cluster/node.json")), EMPTY_DECLARATION, f"{RECORD_PREFIX}database").patch
    return patch["metadata"]["labels"], patch["spec"]["taints"]


REJOINING = {"m1": "10.0.0.1", "n1": "10.0.0.2"}
PLAN = (7, ["m1"], ["m1"], REJOINING, [])
READERS = {
    "backup-1.vault": (lambda: restore_plan(from_file("backup-1.vault")), PLAN),
    "0.9.0/backup-2.vault": (lambda: restore_plan(from_file("0.9.0/backup-2.vault")), PLAN),
    "0.9.0/repository/backup.json": (lambda: restore_plan(from_repository()), PLAN),
    "0.9.0/repository/etcd-ca.vault": (saved_etcd_ca, "no real key\n"),
    "0.9.0/repository/example-repository.json": (new_to_prune, 0),
    "0.9.0/etcd.db.json": (etcd_snapshot, ("example", 2, 1)),
    "0.9.0/bundle.json": (lambda: parse_index(text("0.9.0/bundle.json"))[:3], ("amd64", "debian 12", ["haproxy"])),
    f"{STATE}/cluster.json": (identity, ("example", "m1", ("coredns",), "")),
    f"{STATE}/kubeadm.json": (identity, ("example", "m1", ("coredns",), "")),
    f"{STATE}/endpoint.json": (lambda: read_change_record(host()), ("10.0.0.100", False, ["10.0.0.99"], ["kubelet"])),
    f"{STATE}/restore/staged.json": (staged_restore, ("example-20270105T050839Z", 7, REJOINING)),
    "0.9.0/cluster/addon-secret.json": (addon_record, (["Namespace default", "ConfigMap default/app"], "4eb1cdc3")),
    "0.9.0/cluster/node.json": (removal_of_labels, ({"example.com/disk": None}, [])),
}


def add_fields(path, **fields):
    """Add fields to the JSON in a sample, as a later version could."""

    def extended(document):
        old = json.loads(document)
        inner = {"backup": {**old["backup"], "later": 1}} if "backup" in old else {}
        return json.dumps({**old, **inner, **fields}).encode()

    if path.endswith("etcd-ca.vault"):
        content = extended(decrypted(path))
    elif path.endswith(".vault"):
        buffer = io.BytesIO()
        with tarfile.open(fileobj=io.BytesIO(decrypted(path))) as old, tarfile.open(None, "w:gz", buffer) as new:
            for entry in old:
                data = old.extractfile(entry).read()
                data = extended(data) if entry.name == "backup.json" else data
                entry.size = len(data)
                new.addfile(entry, io.BytesIO(data))
        content = buffer.getvalue()
    elif "/cluster/" in path:
        stored = json.loads(text(path))
        if stored["kind"] == "Secret":
            stored["data"]["record"] = base64.b64encode(extended(base64.b64decode(stored["data"]["record"]))).decode()
        for key, value in stored["metadata"].get("annotations", {}).items():
            stored["metadata"]["annotations"][key] = extended(value).decode()
        content = json.dumps(stored).encode()
    else:
        content = extended(text(path))
    with Path(path).open("wb") as file:
        if path.endswith(".vault"):
            vault.encrypt(file, [content], PASSWORD.encode(), "default")
        else:
            file.write(content)


@pytest.mark.parametrize("path", READERS)
def test_a_sample_opens(path):
    read, expected = READERS[path]

    assert expected == read()


@pytest.mark.parametrize("path", READERS)
def test_an_unknown_key_is_ignored(path):
    read, expected = READERS[path]
    add_fields(path, later=1)

    assert expected == read()


@pytest.mark.parametrize("path", READERS)
def test_an_unknown_version_is_refused(path):
    add_fields(path, format=9)

    with pytest.raises(
        (InputError, etcd_backup.BackupError), match=r"the format version 9 \(expected 1.* update yours"
    ):
        READERS[path][0]()


@pytest.mark.parametrize("path", list(READERS)[:3])
def test_a_backup_outlives_a_new_fixed_setting(path, monkeypatch):
    monkeypatch.setitem(plan.FIXED_SETTINGS, "network", "kube_network")

    assert PLAN == READERS[path][0]()


@pytest.mark.parametrize(("path", "ca_files"), [("backup-1.vault", []), ("0.9.0/backup-2.vault", ["ca.crt", "ca.key"])])
def test_a_backup_file_has_its_whole_snapshot_and_its_etcd_ca(path, ca_files):
    content, stream = archive.read(Path(path), [PASSWORD.encode()])
    snapshot = stream.read()

    assert (28704, snapshot[-32:]) == (len(snapshot), hashlib.sha256(snapshot[:-32]).digest())
    assert ca_files == sorted(content.etcd_ca)


def test_the_recipe_opens_a_backup_file_by_hand_and_leaves_no_key_in_the_project(tmp_path):
    block = re.search(
        r"(?s)### Open the file by hand\s+```sh\n(.*?)```", text(Path(__file__).parents[2] / "docs/backup.md")
    )
    (tmp_path / ".vault-password").write_text(PASSWORD)
    env = {
        **os.environ,
        "HOME": str(tmp_path),
        "TMPDIR": str(tmp_path),
        "PATH": f"{Path(sys.executable).parent}:{os.defpath}",
    }
    script, before = re.sub(r"inventory/\S+", "0.9.0/backup-2.vault", block[1]), set(Path().rglob("*"))

    subprocess.run(["bash", "-ec", script], env=env, input=b"", capture_output=True, check=True)

    assert (1, before) == (len(list(tmp_path.glob("tmp.*/etcd-ca/ca.key"))), set(Path().rglob("*")))


def test_a_volume_comes_back_from_its_snapshot():
    backup, state = from_repository().backup, {"paths": [], "free_bytes": {DEFAULT_PARENT: 1 << 40}}
    storage = VolumeStorage(TOPOLOGY, {**HOSTVARS, "n1": {**HOSTVARS["n1"], "state": state}}, backup.restored)

    [download] = plan_missing(storage.context(backup.volumes, "state")).downloads["n1"]

    assert ("feab604f", backup.volumes[0]["path"]) == (download.snapshot[:8], download.path)
    assert text("0.9.0/repository/volumes-n1.password").strip() == storage.repository("n1").password


@pytest.mark.parametrize("fields", [{}, {"later": 1}], ids=str)
def test_the_state_of_the_uploads_opens(fields):
    add_fields(f"{STATE}/backup-volumes.json", **fields)

    state = upload_state.read_state(host(), upload_state.VOLUMES)

    assert (1799125715, ("pvc-00000001-0000-4000-8000-000000000000_shop_db",)) == (int(state.last_good), state.saved)


def test_a_host_still_knows_what_the_roles_have_installed():
    node, crictl = host(), "/usr/local/bin/crictl"
    node.write(crictl, "a binary\n")
    node.add_script("apt-get", "echo 'Remv haproxy [2.6]'", "echo 'Remv liblua5.3-0 [5.3]'")

    assert (True, False) == (is_recorded(node, crictl), is_altered(node, crictl))
    assert ["haproxy", "liblua5.3-0"] == removable_packages(node, "/var/lib/quorum.kube/haproxy.installed")


@pytest.mark.parametrize("fields", [{}, {"later": 1}], ids=str)
def test_a_host_gets_its_original_file_and_its_service_back(fields):
    add_fields("0.10.0/host/var/lib/quorum.kube/haproxy.originals", **fields)
    node, path = FakeHost(Path("0.10.0/host").resolve()), "/etc/haproxy/haproxy.cfg"
    node.write(path, "of the role\n")
    node.add_script("systemctl", "echo LoadState=loaded", 'echo "$1" >>verbs')

    node.run_module(originals, role="haproxy", state="restored")

    assert "# The configuration of the host's owner.\n" == node.read(path)
    assert ["enable", "start"] == node.read("/verbs").split()[-2:]


def test_a_managed_block_gives_way_to_the_original_lines():
    assert "127.0.0.1 localhost\n127.0.1.1 m1\n" == without_block(text("0.9.0/host/etc/hosts"), "hosts")


def test_an_etcd_member_keeps_its_token():
    node = host()
    node.write("/var/lib/etcd/member/snap/db", "")
    node.file("/proc").mkdir()
    values = {"version": "3.6.14", "data_dir": "/var/lib/etcd", "wal_dir": "", "upgrade_allowed": False}

    found = role_checks._etcd(node, {**values, "source": "urls", "bin_dir": "/usr/local/bin", "ca_cert": ""})

    assert "example" == found["running"]["etcd_cluster_token"]


def test_the_cluster_still_knows_our_settings_and_fields(monkeypatch):
    monkeypatch.setattr(
        settings, "kubectl", lambda *_arguments: f'{{"items": [{text("0.9.0/cluster/settings.json")}]}}'
    )
    objects = [json.loads(text(f"0.9.0/cluster/{owner}-object.json")) for owner in ("manifest", "addon")]

    assert {("apiServer", "extraArgs", "event-ttl")} == settings.Comparison(host(), "m1", None).owned(
        settings.CLUSTER_KEY
    )
    assert [MANIFEST.manager, f"{FIELD_MANAGER}/app"] == [managers_of(each)[0].name for each in objects]


@pytest.fixture(params=["0.9.0", "0.10.0"])
def gate(request, monkeypatch, capsys):
    """Return a function that replaces a text in one sample, runs the command, and returns its exit code and output."""
    monkeypatch.chdir(f"{request.param}/gate")

    def run(*arguments, edit=None):
        if edit:
            path, old, new = edit
            assert old in text(path)
            Path(path).write_text(text(path).replace(old, new), encoding="utf-8")
        return command.run([*GATE, *arguments]), "".join(capsys.readouterr())

    return run


def test_the_gate_finds_the_same_with_a_snapshot_a_policy_and_a_configuration(gate):
    code, _output = gate("--report", "new.json")

    old, new = (json.loads(text(path))["findings"] for path in ("report.json", "new.json"))
    assert (1, [each["rule"] for each in old]) == (code, [each["rule"] for each in new if each["severity"] == "error"])


@pytest.mark.parametrize(
    "edit",
    [
        pytest.param(None, id="as written"),
        pytest.param(("report.json", '"message": "', '"message": "in other words: '), id="reworded"),
        pytest.param(("report.json", '"status":', '"later": 1, "status":'), id="a new key in the report"),
        pytest.param(("snapshot.json", '"kinds":', '"later":1,"kinds":'), id="a new key in the snapshot"),
    ],
)
def test_a_baseline_still_accepts_its_release(gate, edit):
    code, output = gate("--baseline", "report.json", edit=edit)

    assert (0, True) == (code, "2 more in the baseline" in output), output


@pytest.mark.parametrize(
    ("edit", "expected"),
    [
        (("report.json", '"version": 1', '"version": 9'), "report.json: the format version 9 (expected 1;"),
        (("snapshot.json", "quorum.kube/v1", "quorum.kube/v9"), "the format version quorum.kube/v9 (expected"),
        (("policy.yml", "version: 1", "version: 9"), "version: 9 (expected 1"),
        ((".kubectl-gate.yaml", "---", "version: 9"), "version: 9 (expected 1"),
        (("policy.yml", "---", "later: 1"), "later"),
        ((".kubectl-gate.yaml", "---", "later: 1"), "later"),
    ],
    ids=str,
)
def test_the_gate_refuses_an_unknown_version_and_a_key_that_a_user_has_mistyped(gate, edit, expected):
    code, output = gate("--baseline", "report.json", edit=edit)

    assert (2, True) == (code, expected in output), output
