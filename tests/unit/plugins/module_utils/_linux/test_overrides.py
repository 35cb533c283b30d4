# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run fails before any change if a file that no role has written would defeat its settings."""

from __future__ import annotations

import os

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.overrides import containerd_overrides
from ansible_collections.quorum.kube.plugins.module_utils._linux.overrides import (
    CONTAINERD_CONFIG,
    CONTAINERD_IMPORTS,
    override_problems,
)
from ansible_collections.quorum.kube.plugins.modules.internal import service_config
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import error

UNITS = "/etc/systemd/system"


def converge(host, name, content="oom_score = 1\n", **options):
    config = [{"path": CONTAINERD_CONFIG, "content": content}]
    return host.run_module(service_config, name=name, config=config, files=[CONTAINERD_CONFIG], **options)


def run_process(host, name, *argv):
    host.start_units(name)
    converge(host, name)
    host.put(f"/proc/{host.units[name]}/cmdline", "\0".join([name, *argv]))
    host.put(f"/proc/{host.units[name]}/stat", f"1 ({name}) " + "0 " * 20)
    host.put("/proc/uptime", "100")


@pytest.mark.parametrize("check_mode", [False, True])
@pytest.mark.parametrize(
    ("name", "path", "text", "found"),
    [
        ("containerd", f"{CONTAINERD_IMPORTS}/own.toml", "oom_score = 2", "oom_score"),
        ("containerd", f"{UNITS}/containerd.service.d/own.conf", "ExecStart=containerd --config /a", "--config /a"),
        ("haproxy", f"{UNITS}/haproxy.service.d/own.conf", "Environment=CONFIG=/a", "CONFIG /a"),
        ("keepalived", f"{UNITS}/keepalived.service.d/own.conf", "ExecStart=keepalived -f /a", "-f /a"),
    ],
)
def test_an_override_stops_the_change(server, name, path, text, found, check_mode):
    server.start_units(name)
    server.put(path, text)

    result = converge(server, name, check_mode=check_mode)

    assert (f"{path}: overrides the settings of {name} with {found}", []) == (error(result), server.changes)
    assert result["refuses"]


def test_an_import_may_add_settings_and_repeat_the_new_value(server):
    run_process(server, "containerd")
    server.put(f"{CONTAINERD_IMPORTS}/own.toml", "oom_score = 2\n[runtimes.nvidia]\ntype = 'a'")

    assert "" == error(converge(server, "containerd", "oom_score = 2\n"))


def test_a_process_that_still_has_a_removed_override_fails(server):
    run_process(server, "haproxy", "-f", "/a")

    result = converge(server, "haproxy")

    assert "haproxy: runs with -f /a" == error(result)
    assert "refuses" not in result


@pytest.mark.parametrize(("age", "steps"), [(50, ["restart"]), (200, [])])
def test_containerd_restarts_if_an_import_has_gone_since_its_start(server, age, steps):
    run_process(server, "containerd")
    os.makedirs(server.path(CONTAINERD_IMPORTS))
    os.utime(server.path(CONTAINERD_IMPORTS), (server.clock.time() - age,) * 2)

    assert steps == converge(server, "containerd", apply="restart")["steps"]


def test_an_import_is_compared_with_the_file_on_disk_unless_a_new_one_is_planned(server):
    server.put(CONTAINERD_CONFIG, "oom_score = 1")
    server.put(path := f"{CONTAINERD_IMPORTS}/own.toml", "oom_score = 2")

    assert [path] == [problem.place for problem in override_problems(server, "containerd", {})]
    assert [] == override_problems(server, "containerd", {path: ""})
    assert [] == override_problems(server, "haproxy", {})


def test_the_imports_of_containerd_restart_no_other_service(server):
    run_process(server, "haproxy")
    os.makedirs(server.path(CONTAINERD_IMPORTS))
    os.utime(server.path(CONTAINERD_IMPORTS), (server.clock.time(),) * 2)

    assert [] == converge(server, "haproxy")["steps"]


@pytest.mark.parametrize(
    ("text", "expected"),
    [("[a]\nb = 2", ["b"]), ("[other]\nb = 2", []), ("[a]\nb = [\n1\n]", []), ("[a]\nb", [])],
)
def test_an_import_overrides_only_a_value_of_the_same_table(text, expected):
    assert expected == containerd_overrides(text, "[a]\nb = 1")


def test_a_comment_overrides_nothing(server):
    server.put(f"{UNITS}/haproxy.service.d/own.conf", "\n; Environment=CONFIG=/a\n# Environment=CONFIG=/a\n")

    assert [] == override_problems(server, "haproxy", {})
