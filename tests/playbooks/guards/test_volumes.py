# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbooks that send and restore volumes, on a control plane node and a worker that have one each."""

from __future__ import annotations

import json
import re
from typing import NamedTuple

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._backup.repository import Repository
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.backup import archive
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.volume_repositories import node_repository
from ansible_collections.quorum.kube.tests.playbooks.guards.test_guards import write_cluster
from ansible_collections.quorum.kube.tests.playbooks.guards.test_secrets import readings
from ansible_collections.quorum.kube.tests.playbooks.lying_host.answers import PASSWORD, ROOT, SECRET, VOLUMES
from ansible_collections.quorum.kube.tests.playbooks.lying_host.controller import (
    REPOSITORIES,
    errors,
    new_project,
    run,
)

PASSWORDS = {
    name: node_repository(Repository("", REPOSITORIES["kube_backup_repository_password"], {}), name).password
    for name in ("master-1", "node-1")
}
# The add-on itself needs an API server.
SITE = "site --skip-tags=addons"
RESTORE = "restore -ekube_restore_from=saved.vault -ekube_confirm=restore:example"
BACKUP = "backup -ekube_volume_backup_exclude=shop/uploads"
REPLACE = "volume_restore -ekube_restore_claims=shop/files -ekube_restore_from=repository:abababab"
CONFIRMED = f"{REPLACE} -ekube_confirm=volume_restore:example"
ANSWERS = {
    ".* cluster_backup_info": {
        "snapshot_command": ["save", "--drill"],
        "cluster": {"volumes": VOLUMES, "other_claims": ["shop/uploads"]},
    },
    ".* (survey )?backup_repository": {"due": False, "volumes_due": True},
}


class Run(NamedTuple):
    code: int
    output: str
    errors: str
    calls: list

    def hosts(self, module, option=None):
        """Return the host of each call of a module, or of those with an option."""
        calls = (call for call in self.calls if call["module"] == module)
        return [call["host"] for call in calls if option is None or call["options"].get(option)]

    def position(self, module):
        return [call["module"] for call in self.calls].index(module)


def play(project, arguments, answers=()):
    faults = {"answers": {**dict(answers), **ANSWERS}, "each_step_fails": False}
    process = run(project, *f"quorum.kube.{arguments}".split(), FAULTS=json.dumps(faults))[0]
    calls = json.loads((project / "calls.json").read_text())
    return Run(process.returncode, process.stdout + process.stderr, errors(process), calls)


def set_variables(project, **variables):
    inventory = json.loads((project / "hosts.yml").read_text())
    inventory["all"]["vars"].update(variables)
    (project / "hosts.yml").write_text(json.dumps(inventory))


@pytest.fixture(scope="module")
def saved(prepared):
    """The file of a backup that knows both volumes."""
    project = new_project(prepared)
    write_cluster(project, 1, 0)
    backup = play(project, "backup")
    assert 0 == backup.code, backup.errors
    return next(project.rglob("*Z.vault")).read_bytes()


@pytest.fixture
def project(saved, controller):
    write_cluster(controller, 1, 0)
    (controller / "saved.vault").write_bytes(saved)
    set_variables(controller, **REPOSITORIES)
    return controller


@pytest.mark.parametrize("arguments", [SITE, "add_node -ekube_add_node=node-1", RESTORE, CONFIRMED])
def test_a_worker_gets_only_its_own_password_and_no_output_has_one(project, arguments):
    result = play(project, f"{arguments} -vvv")

    def found(secrets, text):
        return [secret for secret in secrets if any(secret in reading for reading in readings(text))]

    of_worker = json.dumps([call for call in result.calls if call["host"] == "node-1"])
    assert 0 == result.code, result.errors
    assert [PASSWORDS["node-1"]] == found([SECRET, *PASSWORDS.values()], of_worker)
    assert [] == found([SECRET, "login-of-the-nodes", *PASSWORDS.values()], result.output)


def test_a_worker_without_its_own_variable_gets_no_repository(project):
    set_variables(project, kube_volume_repository="")

    result = play(project, "site --tags=backup_repository")

    assert ["master-1"] == result.hosts("backup_repository", "upload_volumes"), result.errors
    assert SECRET not in json.dumps([call for call in result.calls if call["host"] == "node-1"])


@pytest.mark.parametrize("arguments", [SITE, "volume_restore"], ids=["preflight", "a playbook without preflight"])
def test_a_worker_does_not_get_the_login_of_the_cluster(project, arguments):
    set_variables(project, kube_volume_repository=f"rest:https://user:{SECRET}@backup.example.com/nodes")

    result = play(project, arguments)

    assert 0 != result.code
    assert re.search(r"kube_volume_repository\W+(found: +)?the login of kube_backup_repository", result.output)
    assert SECRET not in json.dumps([call for call in result.calls if call["host"] == "node-1"]) + result.output
    assert arguments != SITE or [] == result.hosts("survey") + result.hosts("backup_repository")


def test_backup_repository_now_also_sends_the_volumes(project):
    answers = {".* backup_repository": {"due": False, "volumes_due": False}}

    result = play(project, "site --tags=backup_repository -ebackup_repository_now=true", answers)

    assert ["master-1"] == result.hosts("backup_repository", "upload"), result.errors
    assert ["master-1", "node-1"] == result.hosts("backup_repository", "upload_volumes")


def test_a_restore_has_the_volumes_back_before_a_kubelet_or_a_timer_starts(project):
    result = play(project, RESTORE)

    assert ["master-1", "node-1"] == result.hosts("volume_restore"), result.errors
    assert result.position("volume_restore") < min(map(result.position, ("kubeadm_info", "backup_repository")))
    assert ["master-1", "node-1"] == result.hosts("backup_repository", "upload_volumes")


def test_a_node_with_a_data_disk_sends_the_volumes_there(project):
    set_variables(project, kube_data_dir="/data")

    result = play(project, "site --tags=backup_repository")

    calls = [call for call in result.calls if call["module"] == "backup_repository"]
    assert {"/data"} == {call["options"]["volumes"]["data_dir"] for call in calls}, result.errors


def test_a_restore_finds_the_volume_of_a_node_whose_host_has_another_name(project):
    inventory = json.loads((project / "hosts.yml").read_text())
    workers = inventory["all"]["children"]["kube_node"]["hosts"]
    workers["node-2"] = {**workers.pop("node-1"), "kube_node_name": "node-1"}
    (project / "hosts.yml").write_text(json.dumps(inventory))

    result = play(project, f"{RESTORE} --check")

    assert "shop/files on node-2, from repository:abababab" in result.output, result.errors


def test_the_plan_and_the_result_of_a_restore_name_a_hand_made_volume(project):
    heading = "volumes that are in no backup, so that their pods may start on an empty directory:"

    result = play(project, RESTORE)

    assert 0 == result.code, result.errors
    assert 2 == len(re.findall(rf"{heading}\s+shop/uploads: ", result.output))


def test_a_restore_gives_the_patterns_of_the_inventory_to_the_node_and_names_no_excluded_volume(project):
    set_variables(project, kube_volume_backup_exclude=["shop/up*"])

    result = play(project, RESTORE)

    calls = [call for call in result.calls if call["module"] == "volume_restore"]
    assert [["shop/up*"]] * 2 == [call["options"]["exclude"] for call in calls], result.errors
    assert "shop/uploads" not in result.output


def test_a_lost_volume_fails_a_restore_after_all_its_work(project):
    set_variables(project, kube_volume_repository="")
    volumes = [{**VOLUMES[1], "created": 0}]
    answers = {"master-1 health_info": {"health": {"cluster": {"volumes": volumes}}}}

    result = play(project, RESTORE, answers)

    assert (True, True) == (0 != result.code, "1 volume left behind: shop/files." in result.errors), result.errors
    assert "absent" == [call for call in result.calls if call["module"] == "cluster_lock"][-1]["options"]["state"]
    assert ["master-1"] == result.hosts("backup_repository", "upload_volumes")
    assert 2 == result.output.count("shop/files: node-1 has no kube_volume_repository")  # the plan, and the result
    assert "the volume of shop/files" in result.output.rpartition("problems (")[2]
    assert [["shop/files"]] == [
        call["options"]["lost_claims"] for call in result.calls if "lost_claims" in call["options"]
    ]


@pytest.mark.parametrize(
    ("option", "fails"), [("", True), ("-ekube_volume_backup_exclude=shop/fi*", False), ("--limit=master-1", False)]
)
def test_the_check_of_a_restore_fails_for_a_lost_volume_unless_the_user_leaves_it_out(project, option, fails):
    set_variables(project, kube_volume_repository="")

    result = play(project, f"{RESTORE} --check {option}")

    assert (fails, fails) == (0 != result.code, "1 volume left behind: shop/files." in result.errors), result.errors


@pytest.mark.parametrize("arguments", [RESTORE, "volume_restore"])
def test_a_host_that_cannot_log_in_to_its_sftp_server_fails_the_plan(project, arguments):
    set_variables(project, kube_volume_repository="sftp:nodes@backup.example.com:/srv")

    result = play(project, f"{arguments} --check", {"node-1 volumes_info": {"login_error": "Permission denied"}})

    urls = {call["host"]: call["options"]["sftp_url"] for call in result.calls if "sftp_url" in call["options"]}
    assert {"master-1": "", "node-1": "sftp:nodes@backup.example.com:/srv"} == urls
    assert (True, True) == (0 != result.code, "no login to the sftp: repository: Permission denied" in result.errors)


def test_a_host_without_downloads_gets_a_warning_about_its_sftp_login(project):
    set_variables(
        project, kube_backup_repository="sftp:backup.example.com:/srv", kube_volume_backup_exclude=["shop/db"]
    )

    result = play(project, f"{RESTORE} --check", {"master-1 volumes_info": {"login_error": "Permission denied"}})

    assert (0, True) == (result.code, "master-1 will send no backups: Permission denied" in result.output), (
        result.errors
    )


def uploads(result):
    return [(call["host"], call["options"]["job"]) for call in result.calls if call["module"] == "backup_upload"]


def test_a_backup_sends_the_cluster_and_then_the_volumes(project):
    result = play(project, f"{BACKUP} -vvv")

    assert 0 == result.code, result.errors
    assert [("master-1", "cluster"), ("master-1", "volumes"), ("node-1", "volumes")] == uploads(result)
    assert "\n  shop/files on node-1: in a backup of 0 min ago" in result.output
    assert SECRET not in json.dumps([call for call in result.calls if call["host"] == "node-1"]) + result.output


@pytest.mark.parametrize("fault", ["fails", "is down", {"is_sent": False, "error": "no space"}], ids=str)
def test_a_volume_that_is_not_saved_fails_the_backup_after_all_others(project, fault):
    result = play(project, BACKUP, {"node-1 backup_upload": fault})

    assert (True, True) == (0 != result.code, "1 volume not saved: shop/files." in result.errors), result.errors
    assert re.search(r"saved \S+Z\.vault.*\n.*\nvolumes:\n  shop/db on master-1: in a backup", result.output)


def test_a_backup_fails_without_the_upload_of_the_cluster_but_still_sends_the_volumes(project):
    result = play(project, BACKUP, {"master-1 backup_upload": "fails"})

    assert (True, 3) == ("master-1 has not sent the cluster" in result.errors, len(uploads(result))), result.errors


def test_the_check_of_a_backup_names_the_uploads_and_starts_none(project):
    result = play(project, f"{BACKUP} --check")

    assert (0, [], True) == (
        result.code,
        uploads(result),
        "the local-path volumes of master-1, node-1" in result.output,
    )


@pytest.mark.parametrize("fault", ["fails", "is down"])
@pytest.mark.parametrize("arguments", [RESTORE, "volume_restore"])
def test_a_failed_download_fails_the_run_and_no_timer_starts(project, arguments, fault):
    result = play(project, arguments, {"node-1 volume_restore": fault})

    assert "node-1" in result.hosts("volume_restore")
    assert 0 != result.code
    assert "restored volumes:" not in result.output
    assert [] == result.hosts("backup_repository") + result.hosts("kubeadm_info")


@pytest.mark.parametrize("arguments", [RESTORE, "volume_restore", REPLACE])
def test_check_mode_stops_at_the_plan(project, arguments):
    result = play(project, f"{arguments} --check")

    assert 0 == result.code, result.errors
    assert "shop/files on node-1, from repository:abababab of 2026-01-02 03:04:05 UTC" in result.output
    assert [] == result.hosts("volume_restore") + result.hosts("packages")


def test_the_plan_of_a_restore_names_each_repository_that_the_cluster_will_write_to(project):
    plan = play(project, f"{RESTORE} --check").output

    paths = ["cluster", "cluster/volumes-master-1", "nodes/volumes-node-1"]
    assert paths == re.findall(r"(?m)^ +rest:https://backup\.example\.com/(.*)", plan)


def test_a_replacement_needs_its_confirmation_and_frees_the_lock(project):
    result = play(project, REPLACE)

    assert "volume_restore:example" in result.errors
    assert [] == result.hosts("volume_restore")
    assert "absent" == [call for call in result.calls if call["module"] == "cluster_lock"][-1]["options"]["state"]


def test_a_replacement_names_the_old_directory(project):
    result = play(project, CONFIRMED, {"node-1 volume_restore": {"old_directories": ["/opt/before-T/old"]}})

    assert "\n  /opt/before-T/old\n" in result.output, result.errors


def test_a_node_that_is_down_does_not_keep_the_others_from_their_volumes(project):
    result = play(project, "volume_restore", {"node-1 ": "is down"})

    assert ["master-1"] == result.hosts("volume_restore"), result.errors
    assert "shop/files: node-1 is unreachable" in result.output
    assert (True, True) == (0 != result.code, "1 volume left behind: shop/files." in result.errors)


def test_a_volume_in_no_backup_fails_the_run_after_the_others_are_back_and_frees_the_lock(project):
    set_variables(project, kube_volume_repository="")

    result = play(project, "volume_restore")

    assert ["master-1"] == result.hosts("volume_restore"), result.errors
    assert (True, True) == (0 != result.code, "1 volume left behind: shop/files." in result.errors)
    assert "absent" == [call for call in result.calls if call["module"] == "cluster_lock"][-1]["options"]["state"]


@pytest.mark.parametrize("option", ["-ekube_volume_backup_exclude=shop/fi*", "--limit=master-1"])
def test_a_volume_that_the_user_leaves_out_fails_no_run(project, option):
    result = play(project, f"volume_restore {option}", {"node-1 ": "is down"})

    assert (0, ["master-1"]) == (result.code, result.hosts("volume_restore")), result.errors


@pytest.mark.parametrize(
    "arguments",
    ["reset -ekube_confirm=reset:example", "unmanage -ekube_unmanaged=coredns -ekube_confirm=unmanage:example"],
)
def test_a_worker_loses_its_timer_and_its_secrets(project, arguments):
    result = play(project, arguments)

    calls = [call for call in result.calls if (call["host"], call["module"]) == ("node-1", "backup_repository")]
    assert [None] == [call["options"].get("volumes") for call in calls], result.errors


def test_backup_verify_opens_the_repository_of_each_node(project):
    set_variables(project, kube_backup_repository="")
    password = PASSWORD.encode()
    database = archive.read(ROOT / "tests/unit/stored/backup-1.vault", [b"the password of the samples"])[1].read()
    content = archive.read(project / "saved.vault", [password])[0]
    content = content._replace(backup=content.backup._replace(snapshot_bytes=len(database)))
    path = archive.write(project, content, [database], ("default", password))

    result = play(project, f"backup_verify -ekube_restore_from={path}")

    assert "; it has no encrypted Secret" in result.output, result.errors
    assert ["master-1", "node-1"] == re.findall("volumes-(.*): 1 snapshot", result.output), result.errors
