# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The modules host_metrics and backup_repository: on, off, damaged and in check mode."""

from __future__ import annotations

import subprocess
import sys

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._backup.host import upload, upload_state
from ansible_collections.quorum.kube.plugins.module_utils._backup.repository import Repository, UploadState
from ansible_collections.quorum.kube.plugins.modules.internal import backup_repository, host_metrics

SECRET = "a secret of twenty letters"
METRICS = {"enabled": True, "address": "10.0.0.1", "token_checksum": SECRET}
REPOSITORY = {"url": "/repository", "password": SECRET, "keep": {"last": 1}, "cluster": {"cluster_name": "example"}}
both = pytest.mark.parametrize(("module", "options"), [(host_metrics, METRICS), (backup_repository, REPOSITORY)])


@pytest.fixture(autouse=True)
def systemd(host):
    host.add_script("systemd-analyze", 'echo "Next elapse: 2027-01-15 09:00:00 UTC"')
    host.add_script(
        "systemctl",
        "case $1 in",
        'show) cat "run/$2.enabled" "run/$2.active" 2>/dev/null ;;',
        'enable) echo UnitFileState=enabled >"run/$2.enabled" ;;',
        'start | restart) echo ActiveState=active >"run/$2.active" ;;',
        'stop) rm -f "run/$2.active" ;;',
        'disable) rm -f "run/$2.enabled" ;;',
        "esac; true",
    )


def files(host):
    paths = (path for top in ("/etc", "/usr/local", "/var", "/run") for path in host.file(top).rglob("*"))
    return {path: path.read_bytes() for path in paths if path.is_file()}


@both
def test_on_and_off_converge_and_check_mode_predicts_both(host, module, options):
    for values, expected in (({}, False), (options, True), (options, False), ({}, True), ({}, False)):
        before = files(host)
        assert (expected, before) == (host.run_module(module, check_mode=True, **values)["changed"], files(host))
        assert expected == host.run_module(module, **values)["changed"]
    assert {} == files(host)


@both
def test_each_damage_is_found_and_repaired(host, module, options):
    host.run_module(module, **options)

    for path, content in files(host).items():
        path.unlink()
        assert host.run_module(module, check_mode=True, **options)["changed"], path
        host.run_module(module, **options)
        assert path.suffix == ".taken" or content == path.read_bytes()
        assert not host.run_module(module, **options)["changed"]


@both
def test_only_root_reads_the_secret_and_each_program_has_its_imports(host, module, options):
    result = host.run_module(module, **options)

    assert SECRET not in f"{result}{host.calls}"
    assert [] == [path for path, text in files(host).items() if SECRET.encode() in text and path.stat().st_mode & 0o77]
    for path in host.file("/usr/local").rglob("*.pyz"):
        code = f"import sys, zipfile; sys.path.insert(0, {str(path)!r}); "
        code += "exec(zipfile.ZipFile(sys.path[0]).read('__main__.py').splitlines()[1])"
        subprocess.run([sys.executable, "-I", "-c", code], check=True)


def test_a_new_token_restarts_the_service(host):
    host.run_module(host_metrics, **METRICS)
    host.run_module(host_metrics, **{**METRICS, "token_checksum": "another"})

    assert ["systemctl restart quorum-kube-metrics.service"] == [call for call in host.calls if "restart" in call]


@pytest.mark.parametrize(
    ("seconds", "error", "options", "expected"),
    [
        pytest.param(60, "", {}, "", id="good"),
        pytest.param(60, "it has failed", {}, "it has failed", id="failed"),
        pytest.param(4 * 3600, "", {}, "a scheduled backup is missing", id="overdue"),
        pytest.param(60, "", {"url": "/other"}, "there is no backup yet", id="another repository"),
    ],
)
def test_a_backup_is_due_while_status_reports_a_problem(host, seconds, error, options, expected):
    host.run_module(backup_repository, **REPOSITORY)
    upload_state.write_state(host, UploadState(host.clock.time(), error))
    host.clock.sleep(seconds)

    due = host.run_module(backup_repository, **{**REPOSITORY, **options})["due"]

    assert (bool(expected), expected) == (due, upload_state.upload_health(host).problem)


def test_no_backup_starts_during_a_restore(host):
    host.write("/var/lib/quorum.kube/restore/staged.json", "{}")

    assert ("a restore is incomplete", []) == (upload.run(host), host.calls)


def test_an_error_of_restic_has_no_credentials():
    repository = Repository("rest:https://a:b@host/", SECRET, {"KEY": "0123456789"})
    output = f"Fatal: https://a:b@host/ rejects 0123456789 and {SECRET}\nIs there a repository?"

    assert "https://host/ rejects ******** and ********" == repository.error(output)
