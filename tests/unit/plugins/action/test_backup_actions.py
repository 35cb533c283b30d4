# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The actions of backup and restore: what they refuse, and which host gets which part of a backup."""

from __future__ import annotations

import base64
import json
from types import SimpleNamespace

import pytest
from ansible.errors import AnsibleError
from ansible.parsing.vault import PromptVaultSecret, VaultSecret
from ansible.utils.display import Display
from ansible_collections.quorum.kube.plugins.action.internal import backup_file, encryption_keys_info
from ansible_collections.quorum.kube.plugins.module_utils._backup.backup import SavedFile, pack, unpack
from ansible_collections.quorum.kube.plugins.module_utils._backup.retention import Listed
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError, Problem
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.backup import archive, prune, repository
from ansible_collections.quorum.kube.tests.unit.plugins.certificates import shared_keys
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.backup import test_backup_plans as plans
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import error
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import manifest


def encoded(text):
    return base64.b64encode(text.encode()).decode()


PASSWORD, NAME = b"correct horse", plans.TOPOLOGY["cluster_name"]
KEY_PATH, KMS = "/etc/kubernetes/pki/encryption.yaml", encoded("resources: [{providers: [{kms: {name: vault}}]}]")
FILES = [SavedFile("/etc/kubernetes/pki/ca.key", 0o600, encoded("[key")), SavedFile(KEY_PATH, 0o600, KMS)]
API_SERVER = {"extraArgs": [{"name": "encryption-provider-config", "value": KEY_PATH}]}
CLUSTER = {"ca_cert_hash": "same", "kubelet_configuration": {}, "nodes": ["m1"], "api_servers": {}}
INFO = {
    "cluster": {**CLUSTER, "cluster_configuration": {**plans.CLUSTER, "apiServer": API_SERVER}},
    "files": [list(file) for file in FILES],
    "snapshot_command": [],
    "etcd_ca_cert": "",
}
SNAPSHOT = {"path": "/etcd.db", "version": "3.6.14", "revision": 7, "size": 4, "secret_samples": {"kms:vault": ""}}
CONTENT = archive.Content(plans.BACKUP._replace(time="20270115T080000Z", snapshot_bytes=4), FILES, {"ca.key": "etcd"})
BACKUP_PLAN = {"control_plane_host": "m1", "member": "m1", "vault_id": "default"}
RESTORE_PLAN = {"snapshot_hosts": ["m1", "n1"], "rejoining": {}, "deleted": []}


@pytest.fixture
def secrets(monkeypatch):
    context = SimpleNamespace(secrets=[("default", VaultSecret(PASSWORD))])
    monkeypatch.setattr(backup_file, "VaultSecretsContext", SimpleNamespace(current=lambda: context))
    return context.secrets


@pytest.fixture
def step(controller, secrets, tmp_path):
    def run(name, results=(), settings=(), host="m1", variables=(), **options):
        hostvars = {name: {"info": dict(results).get(name, INFO), **dict(variables)} for name in plans.HOSTS}
        topology = {**plans.TOPOLOGY, "backup_dir": str(tmp_path / "backups"), **dict(settings)}
        task_vars = {"hostvars": hostvars, "inventory_hostname": host}
        return controller.run(backup_file, task_vars, step=name, topology=topology, registered="info", **options)

    return run


@pytest.fixture
def saved(tmp_path):
    return {"restore_from": str(archive.write(tmp_path / "backups", CONTENT, [b"data"], ("default", PASSWORD)))}


def test_a_backup_uses_neither_a_failed_nor_an_excluded_host(controller, step):
    result = step("plan_backup", {"m1": {"msg": "down"}, "m2": {}})

    assert {"control_plane_host": "m3", "member": "m3", "vault_id": "default"} == result["plan"]
    assert ["m1 cannot provide the keys: down"] == controller.warnings
    assert "etcd: no member runs on the hosts that respond" == error(
        step("plan_backup", {name: {"cluster": {}} for name in plans.HOSTS})
    )


def test_a_backup_installs_its_script_only_if_no_member_has_it(controller, step):
    lacking = {**INFO, "missing_snapshot_files": ["/etcd_backup.py"]}

    assert "m2" == step("plan_backup", {"m1": lacking})["plan"]["member"]
    assert "m1" == step("plan_backup", dict.fromkeys(plans.HOSTS, lacking))["plan"]["member"]
    assert "  an etcd snapshot from m1, which first gets the script for it" in controller.lines


@pytest.mark.parametrize(("is_new", "is_refused"), [(False, True), (True, False)])
def test_a_backup_keeps_the_password_of_the_newest_one(step, secrets, saved, tmp_path, is_new, is_refused):
    older = CONTENT._replace(backup=CONTENT.backup._replace(time="20260115T080000Z"))
    archive.write(tmp_path / "backups", older, [b"data"], ("default", b"correct house"))
    secrets[0] = ("default", VaultSecret(b"correct house"))

    assert is_refused == (saved["restore_from"] in error(step("plan_backup", settings={"backup_new_password": is_new})))


@pytest.mark.parametrize(
    ("retyped", "expected"),
    [(PASSWORD, ""), (b"correct house", "vault password: not confirmed"), (None, "vault password: not confirmed")],
)
def test_a_typed_password_is_typed_twice(step, secrets, monkeypatch, retyped, expected):
    def prompt(*_arguments, **_options):
        if retyped is None:
            raise AnsibleError("no terminal")
        return retyped

    secrets[:] = [("default", PromptVaultSecret(PASSWORD)), ("other", VaultSecret(b"from a file"))]
    monkeypatch.setattr(Display, "prompt_until", prompt)

    assert expected == error(step("plan_backup", settings={"backup_vault_id": "default"}))


@pytest.mark.parametrize(
    ("snapshot", "reply", "check_mode", "expected"),
    [
        pytest.param({}, {}, True, "", id="check mode"),
        pytest.param({"revision": "../x"}, {}, False, "m1: revision of the snapshot: '../x'", id="a member lies"),
        pytest.param(
            {"secret_samples": {"kms:other": ""}}, {}, False, f"m1:{KEY_PATH}: no key named kms:other", id="other keys"
        ),
        pytest.param({}, {"failed": True, "msg": "gone"}, False, "m1: gone", id="the snapshot is gone"),
        pytest.param({"size": 5}, {}, False, "etcd.db: 4 bytes", id="the snapshot is short"),
    ],
)
def test_no_backup_is_written(controller, step, tmp_path, snapshot, reply, check_mode, expected):
    controller.replies = [{"chunk": pack(b"data"), **reply}]

    result = step("save", plan=BACKUP_PLAN, snapshot={**SNAPSHOT, **snapshot}, check_mode=check_mode)

    assert (expected, []) == (error(result), list(tmp_path.glob("backups/*")))


@pytest.mark.parametrize(("etcd_ca", "is_complete"), [(None, True), ({"key": "", "key_location": "here"}, False)])
def test_a_backup_without_its_etcd_ca_is_saved_but_incomplete(controller, step, tmp_path, etcd_ca, is_complete):
    controller.replies = [{"chunk": pack(b"data")}]

    result = step("save", plan=BACKUP_PLAN, snapshot=SNAPSHOT, etcd_ca=etcd_ca)

    content, snapshot = archive.read(next(tmp_path.glob("backups/*")), [PASSWORD])
    assert (is_complete, FILES, b"data", []) == (
        result["complete"],
        content.files,
        snapshot.read(),
        controller.warnings,
    )
    assert 0o700 == (tmp_path / "backups").stat().st_mode & 0o777


def test_a_file_whose_snapshot_is_no_database_fails_the_check_of_its_secrets(step, saved):
    assert f"{CONTENT.backup.name}: a corrupt etcd snapshot" == error(step("read", settings=saved, check_secrets=True))


def test_a_restore_refuses_the_claims_of_volume_restore(step):
    result = step("plan_restore", settings={"restore_claims": ["shop/db"]}, backup=plans.BACKUP._asdict())

    assert "kube_restore_claims: set" in error(result)


def test_a_snapshot_without_samples_is_saved_with_a_warning(controller, step):
    controller.replies = [{"chunk": pack(b"data")}]
    snapshot = {key: value for key, value in SNAPSHOT.items() if key != "secret_samples"}

    assert (True, 1) == (step("save", plan=BACKUP_PLAN, snapshot=snapshot)["complete"], len(controller.warnings))


def test_a_password_that_a_file_has_too_is_not_typed_again(step, secrets):
    secrets.append(("default", PromptVaultSecret(PASSWORD)))

    assert "" == error(step("plan_backup"))


def test_only_the_etcd_ca_comes_from_the_newest_backup_without_a_name(step, saved):
    assert "kube_restore_from: ''" == error(step("read"))
    assert {"ca.key": "etcd"} == step("read_etcd_ca", newest=True)["etcd_ca"]
    assert "kube_restore_from: '/nope'" == error(step("read", settings={"restore_from": "/nope"}, newest=True))


@pytest.fixture
def from_repository(step, monkeypatch):
    """The repository has the backups `newest` and `damaged`."""

    def chunks(_repository, name, _size):
        yield b"data"
        if name == "damaged":
            raise InputError([Problem(name, "a damaged etcd snapshot", "another backup")])

    monkeypatch.setattr(repository, "find", lambda _repository, _cluster, name: (name or "newest", "why"))
    monkeypatch.setattr(repository, "listing", lambda _repository, _tag: [])
    monkeypatch.setattr(repository, "read", lambda _repository, _name: CONTENT)
    monkeypatch.setattr(repository, "snapshot_chunks", chunks)
    variables = {"kube_backup_repository": "/repository", "kube_backup_repository_password": "a"}
    return lambda name, **options: step("read", settings={"restore_from": name}, variables=variables, **options)


def test_planted_copies_of_the_etcd_ca_do_not_stop_a_restore(controller, from_repository, monkeypatch):
    monkeypatch.setattr(repository, "listing", lambda _repository, _tag: [None] * 51)

    assert not from_repository("repository")["has_etcd_ca"]
    assert [True] == ["51 snapshots with the tag" in warning for warning in controller.warnings]


def test_pruning_warns_about_backdated_backups(controller, step, monkeypatch):
    planted = Listed("planted", 0, "1970-01-01T00:00:00Z", "m1", "ca=a")
    monkeypatch.setattr(prune, "prune", lambda *_arguments, **_options: prune.Pruned([], 2, 1, [planted]))

    step("prune", variables={"kube_backup_repository": "/repository", "kube_backup_repository_password": "a"})

    assert [True] == [f"1, such as {planted}" in warning for warning in controller.warnings]


def test_a_file_with_a_malformed_description_is_refused(step, tmp_path):
    content = CONTENT._replace(backup=CONTENT.backup._replace(nodes=["--all"]))
    path = archive.write(tmp_path, content, [b"data"], ("default", PASSWORD))

    assert f"{path}: nodes[0]: other content" == error(step("read", settings={"restore_from": str(path)}))


def test_a_second_entry_for_a_path_hides_no_mode(from_repository, monkeypatch):
    files = [SavedFile("/etc/kubernetes/sh", mode, "") for mode in (0o4755, 0o600)]
    monkeypatch.setattr(repository, "read", lambda _repository, _name: CONTENT._replace(files=files))

    assert "a mode with special bits" in error(from_repository("repository"))


@pytest.mark.parametrize(
    ("path", "mode", "allowed", "expected"),
    [
        ("/etc/kubernetes/pki/etcd/ca.key", 0o600, [], ""),
        ("/etc/oidc/ca.pem", 0o644, ["/etc/oidc/"], ""),
        ("/etc/oidc2/ca.pem", 0o644, ["/etc/oidc", ""], "an unexpected path"),
        ("/etc/cron.d/x", 0o644, [], "an unexpected path"),
        ("/var/log/x", 0o644, [], "an unexpected path"),
        ("/etc/kubernetes/manifests/x.yaml", 0o600, [], "an unexpected path"),
        ("/etc/kubernetes/admin.conf", 0o600, [], "an unexpected path"),
        ("/etc/kubernetes/bootstrap-kubelet.conf", 0o600, [], "an unexpected path"),
        ("/etc/kubernetes/../cron.d/x", 0o644, [], "not a plain absolute path"),
        ("/etc/kubernetes/sh", 0o4755, [], "a mode with special bits, such as setuid"),
    ],
)
def test_a_restore_writes_only_expected_files(controller, step, tmp_path, path, mode, allowed, expected):
    content = CONTENT._replace(files=[SavedFile(path, mode, "")])
    file = archive.write(tmp_path, content, [b"data"], ("default", PASSWORD))
    settings = {"restore_from": str(file), "restore_paths": allowed}

    errors = [error(step(name, settings=settings, plan=RESTORE_PLAN)) for name in ("read", "upload")]

    assert [expected and f"{content.backup.name}: {path}: {expected}"] * 2 == errors
    assert (not expected, not expected) == (f"  {path}" in controller.lines, bool(controller.sent))
    assert f"chose {file}, because kube_restore_from names it" in controller.lines


@pytest.mark.parametrize(
    "changes",
    [
        {"etcd": {"local": {"dataDir": "/etc/x"}}},
        {"scheduler": {"extraVolumes": [{"name": "", "hostPath": "/etc/x", "mountPath": "", "pathType": "Directory"}]}},
    ],
)
def test_a_restore_creates_only_expected_directories(from_repository, monkeypatch, changes):
    backup = CONTENT.backup._replace(cluster_configuration={**plans.CLUSTER, **changes})
    monkeypatch.setattr(repository, "read", lambda _repository, _name: CONTENT._replace(backup=backup))

    assert f"{backup.name}: /etc/x: an unexpected path" == error(from_repository("repository"))


def test_a_snapshot_of_the_repository_is_verified_first_and_later_steps_get_the_same(step, from_repository):
    assert "damaged: a damaged etcd snapshot" == error(from_repository("repository:damaged"))
    assert "repository:newest" == from_repository("repository")["source"]
    assert "repository:earlier" == from_repository("repository", source="repository:earlier")["source"]
    assert "kube_backup_repository: not set" == error(step("read", settings={"restore_from": "repository"}))


@pytest.mark.parametrize(
    ("confirm", "check_mode", "variables", "expected"),
    [
        (f"restore:{NAME}", False, {}, ""),
        ("", True, {}, ""),
        ("", False, {}, "kube_confirm: not set"),
        (NAME, False, {}, f"kube_confirm: {NAME}"),
        (f"etcd_restore:{NAME}", False, {}, f"kube_confirm: etcd_restore:{NAME}"),
        ("restore:other", False, {}, "kube_confirm: restore:other"),
        (f"restore:{NAME}", False, {"etcd_version": "3.5.33"}, "etcd_version: 3.5.33"),
    ],
)
def test_a_restore_shows_its_plan_and_needs_the_name_of_the_cluster(
    controller, step, confirm, check_mode, variables, expected
):
    results = {name: {"state": plans.BLANK._asdict()} for name in plans.CONTROL_PLANE}
    options = {"variables": {"etcd_version": "3.6.1", **variables}, "backup": plans.BACKUP._asdict()}

    assert expected == error(step("plan_restore", results, {"confirm": confirm}, check_mode=check_mode, **options))
    assert (not variables) == ("restore will:" in controller.lines)


@pytest.mark.parametrize(("host", "chunks", "files"), [("m1", [b"data"], 2), ("m2", [], 2), ("n1", [b"data"], 0)])
def test_only_members_get_the_snapshot_and_only_control_plane_nodes_the_keys(
    controller, step, saved, host, chunks, files
):
    step("upload", settings=saved, host=host, plan=RESTORE_PLAN)

    *uploaded, staged = (unpack(options["content"]) for options in controller.sent)
    assert (chunks, files, False) == (uploaded, len(json.loads(staged)["files"]), b'"etcd"}' in staged)


@pytest.mark.parametrize(("check_mode", "expected", "steps"), [(False, "m1: disk full", ["upload"]), (True, "", [])])
def test_nothing_is_staged_after_a_failed_upload_or_in_check_mode(controller, step, saved, check_mode, expected, steps):
    controller.replies = [{"failed": True, "msg": "disk full"}]

    result = step("upload", settings=saved, plan=RESTORE_PLAN, check_mode=check_mode)

    assert (expected, steps) == (error(result), [options["step"] for options in controller.sent])


ENCRYPTING = encoded(manifest("kube-apiserver", f"--encryption-provider-config={KEY_PATH}"))


@pytest.mark.parametrize(
    ("contents", "expected", "warnings"),
    [
        pytest.param([ENCRYPTING, KMS], [], 0, id="the key fits"),
        pytest.param(["", ENCRYPTING, KMS], [], 0, id="the API server is stopped"),
        pytest.param([ENCRYPTING, ""], ["no key named kms:vault"], 0, id="no file with keys"),
        pytest.param([encoded(manifest("kube-apiserver")), KMS], ["no key named kms:vault"], 0, id="no encryption"),
        pytest.param([encoded("a: b")], ["other content"], 0, id="no Pod"),
        pytest.param([], [], 1, id="no manifest"),
    ],
)
def test_the_restore_of_etcd_needs_the_keys_of_the_snapshot(controller, contents, expected, warnings):
    controller.replies = [{"content": content} for content in contents]

    problems = controller.run(encryption_keys_info, secret_samples={"kms:vault": ""})["problems"]

    assert expected == [problem.partition(": ")[2].partition(" (expected")[0] for problem in problems]
    assert warnings == len(controller.warnings)


@pytest.mark.parametrize("name", ["", "ca.key", "sa.key", "encryption.yaml"])
def test_a_backup_with_an_unusable_key_is_neither_verified_nor_restored(step, tmp_path, name):
    texts = shared_keys() | ({name: "{"} if name else {})
    files = [SavedFile(f"/etc/kubernetes/pki/{path}", 0o600, encoded(text)) for path, text in texts.items()]
    backup = CONTENT.backup._replace(cluster_configuration=INFO["cluster"]["cluster_configuration"])
    path = archive.write(tmp_path / "backups", archive.Content(backup, files, {}), [b"data"], ("default", PASSWORD))

    found = error(step("read", settings={"restore_from": str(path)}))

    assert (name and f"{backup.name}: /etc/kubernetes/pki/{name}") == found.partition(": not ")[0]
