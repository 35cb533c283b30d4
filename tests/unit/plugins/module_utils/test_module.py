# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The shell around every module, with the real AnsibleModule."""

from __future__ import annotations

import json
import syslog

import pytest
from ansible.module_utils import basic
from ansible.module_utils.common.parameters import PASS_VARS
from ansible.module_utils.testing import patch_module_args
from ansible_collections.quorum.kube.plugins.module_utils._linux import config_files
from ansible_collections.quorum.kube.plugins.module_utils._module import run, run_in_check_mode
from ansible_collections.quorum.kube.plugins.modules import node_labels, schedule_info, snapshot
from ansible_collections.quorum.kube.plugins.modules.internal import survey


def test_a_new_host_gets_its_temporary_directory_without_a_warning(tmp_path, capfd):
    remote_tmp = tmp_path / ".ansible/tmp"
    arguments = {"_ansible_remote_tmp": str(remote_tmp), "_ansible_keep_remote_files": True}

    with patch_module_args(arguments), pytest.raises(SystemExit):
        run(lambda host, _params: {"path": host.tmpdir()}, {})

    output, errors = capfd.readouterr()
    assert json.loads(output)["path"].startswith(f"{remote_tmp}/")
    assert "did not exist" not in output + errors
    assert 0o700 == remote_tmp.stat().st_mode & 0o777


@pytest.mark.parametrize(("verbosity", "expected"), [(2, False), (3, True)])
def test_a_result_repeats_the_options_only_if_ansible_shows_them(capfd, verbosity, expected):
    arguments = {"_ansible_verbosity": verbosity, "hosts": "all of them"}
    if "inject_invocation" in PASS_VARS:  # Newer versions of ansible-core return them only on request.
        arguments["_ansible_inject_invocation"] = True

    with patch_module_args(arguments), pytest.raises(SystemExit):
        run(lambda _host, _params: {}, {"hosts": {"type": "str"}})

    assert expected == ("all of them" in capfd.readouterr().out)


@pytest.mark.parametrize("outcome", [{}, {"failed": True, "msg": "refused"}, "a wrong option"])
@pytest.mark.parametrize(
    ("module", "options"),
    [(node_labels, {"owner": "shown"}), (schedule_info, {"definition": "shown"}), (snapshot, {"path": "shown"})],
)
def test_a_result_never_repeats_the_options_for_access(capfd, monkeypatch, module, options, outcome):
    login = {"command": "login", "args": ["--token=s3cr3t"], "env": [{"name": "KEY", "value": "s3cr3t"}]}
    access = {"kubeconfig": {"users": [{"user": {"exec": login}}]}, "proxy": "http://a:s3cr3t@127.0.0.1"}
    arguments = {"_ansible_verbosity": 3, **options, **access, "key_file": "s3cr3t"}
    if "inject_invocation" in PASS_VARS:
        arguments["_ansible_inject_invocation"] = True
    if outcome == "a wrong option":
        arguments["other"] = 1
    monkeypatch.setattr(module, "work", lambda _host, _params: dict(outcome))

    with patch_module_args(arguments), pytest.raises(SystemExit):
        module.main()

    output = capfd.readouterr().out
    assert options.items() <= json.loads(output)["invocation"]["module_args"].items()
    assert "s3cr3t" not in output


def test_a_dry_run_keeps_the_options_out_of_the_log_and_the_result(capfd, monkeypatch):
    logged = []
    monkeypatch.setattr(basic, "has_journal", False)
    monkeypatch.setattr(syslog, "syslog", lambda _priority, text: logged.append(text))
    monkeypatch.setattr(config_files, "work", lambda _host, params: {"size": len(params["content"])})
    call = {"module": "write", "spec": {"content": {"type": "str"}}, "options": {"content": "s3cr3t"}}
    arguments = {"_ansible_no_log": False, "_ansible_verbosity": 3, "calls": [call]}

    with patch_module_args(arguments), pytest.raises(SystemExit):
        run_in_check_mode({"write": "_linux.config_files"}, {"calls": {"type": "list"}})

    output = capfd.readouterr().out
    assert 6 == json.loads(output)["results"][0]["size"]
    assert "s3cr3t" not in "".join([output, *logged])


def test_the_survey_packs_the_work_of_each_of_its_modules():
    packed = {module.work.__module__.partition(".module_utils.")[2] for module in survey.packed_files().values()}

    assert set(survey.WORK.values()) == packed
