# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The installation and removal of the service that enforces NetworkPolicy."""

from __future__ import annotations

import subprocess
import sys

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._network_policy.host import service as policy_service
from ansible_collections.quorum.kube.plugins.module_utils._network_policy.host.unit import PROGRAM, UNIT
from ansible_collections.quorum.kube.plugins.module_utils._network_policy.table import NO_TABLE
from ansible_collections.quorum.kube.plugins.modules.internal import network_policy_service as module

NODE = {"node_name": "node-1", "subnet": "10.244.3.0/24"}
RUNNING = "LoadState=loaded\nActiveState=active\nSubState=running\nUnitFileState=enabled\nStatusText="


@pytest.fixture(autouse=True)
def systemd(host):
    host.write("/started", f"{RUNNING}enforcing NetworkPolicies: 0\n")
    host.add_script("systemctl", "case $1 in show) cat state ;; *start) cp started state ;; stop) rm state ;; esac")
    host.add_script("nft", "cat >loaded")


def test_a_second_run_changes_nothing_and_the_program_needs_only_python(host):
    assert host.run_module(module, check_mode=True, **NODE)["changed"]
    assert not host.exists(PROGRAM)
    assert [True, False] == [host.run_module(module, **NODE)["changed"] for _run in range(2)]
    code = "import sys; sys.path.append(sys.argv[1]); from quorum_kube._network_policy.host.service import main"
    subprocess.run([sys.executable, "-IS", "-c", code, host.path(PROGRAM)], check=True)


@pytest.mark.parametrize("subnet", ["10.244.3.0/24", "10.244.3.0/24,fd44:3::/64", "fd44:3::/64,10.244.3.0/24"])
def test_the_service_gets_each_subnet_of_the_node(host, subnet):
    host.run_module(module, node_name="node-1", subnet=subnet)

    assert f"{PROGRAM} node-1 {subnet}\n" in host.read(UNIT)


@pytest.mark.parametrize("subnet", ["", "10.244.3.0/24,", "10.244.3.0/24,10.244.4.0/24", "10.244.3.0/24,::/0\nUser=x"])
def test_invalid_subnets_change_nothing(host, subnet):
    assert f"the pod subnet {subnet!r}" in host.run_module(module, node_name="node-1", subnet=subnet)["msg"]
    assert not host.exists(PROGRAM)


def test_each_run_fails_until_the_rules_are_current(host):
    host.write("/started", f"{RUNNING}failed to watch pods: timed out\n")

    for _run in range(2):
        assert "failed to watch pods: timed out" in host.run_module(module, **NODE)["msg"]


def test_a_removal_deletes_the_table_and_all_files(host):
    host.run_module(module, **NODE)
    policy_service.load(host, "rules")
    host.write(policy_service.BOOT_RULES, "rules")

    assert [True, False] == [host.run_module(module, enabled=False)["changed"] for _run in range(2)]
    assert NO_TABLE == host.read("/loaded")
    assert [{}, {}, {}] == [host.files(path) for path in ("/etc", "/usr/local", "/var")]
    assert not host.exists(policy_service.RUNTIME_DIR)


def test_rules_that_nft_rejects_do_not_replace_those_that_are_restored_after_a_flush(host):
    policy_service.load(host, "good")
    host.add_script("nft", "exit 1")

    with pytest.raises(OSError, match="exit code 1"):
        policy_service.load(host, "bad")
    assert "good" == host.read(policy_service.RULES)
