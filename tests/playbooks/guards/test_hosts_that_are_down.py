# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbooks of a rescue reach their plan while a host is down, say what to do, and unlock."""

from __future__ import annotations

import json
import re

import pytest
from ansible_collections.quorum.kube.tests.playbooks.guards.test_guards import write_cluster
from ansible_collections.quorum.kube.tests.playbooks.lying_host.controller import run

RESTORE = "restore -ekube_restore_from=saved.vault -ekube_confirm=restore:example"
BLANK_ETCD = {".* etcd_host_info": {"restoring": True}, ".* etcd_cluster_info": {"member_state": "new"}}


def run_with(controller, arguments, answers, control_plane=3):
    """Return the output and the steps of a run, which must fail and say so."""
    write_cluster(controller, control_plane, 0)
    faults = json.dumps({"answers": answers, "each_step_fails": False})
    argv = f"quorum.kube.{arguments}".split()
    process = run(controller, *argv, FAULTS=faults, ANSIBLE_STDOUT_CALLBACK="quorum.kube.concise")[0]
    assert 0 != process.returncode
    assert process.stdout.splitlines()[-1].startswith("failed after"), process.stdout
    return process.stdout + process.stderr, json.loads((controller / "record.json").read_text())["steps"]


def is_unlock(step):
    return step == "unlock" or "cluster_lock absent" in step


def test_a_restore_goes_on_without_a_worker(controller):
    output, steps = run_with(controller, RESTORE, {"node-1 ": "is down", **BLANK_ETCD}, control_plane=1)

    assert ["m1 - cluster_restore wait", "unlock"] == steps[-2:], output
    assert "What to do: the cluster is restored; run quorum.kube.site when that is repaired" in output


def test_a_restore_names_the_control_plane_node_that_it_needs(controller):
    output, steps = run_with(controller, RESTORE, {"master-2 ": "is down"})

    assert [] == steps
    assert "master-2: excluded or unreachable" in output


def test_a_restore_stops_at_a_worker_whose_state_is_unknown(controller):
    output, steps = run_with(controller, RESTORE, {"node-1 cluster_restore_info": "fails"})

    assert [] == steps
    assert "node-1 failed, so the run stops here" in output


@pytest.mark.parametrize("host", ["master-1", "master-3", "node-1"])
def test_the_plan_of_an_upgrade_names_the_host(controller, host):
    output, steps = run_with(controller, "upgrade", {f"{host} ": "is down"})

    assert re.search(rf"{host} is down\n +expected: .* node\n +fix: +repair it", output), output
    assert is_unlock(steps[-1])
    assert [] == [step for step in steps if "lock" not in step and "recover" not in step]


def test_certificates_are_renewed_without_the_first_control_plane_node(controller):
    output, steps = run_with(controller, "certificates -ekube_certificate_renew_all=true", {"master-1 ": "is down"})

    assert is_unlock(steps[-1]), output
    assert "down before it began: master-1" in output
    assert "What to do: repeat the run when that is repaired." in output
    calls = json.loads((controller / "calls.json").read_text())
    assert ["master-2"] == [call["host"] for call in calls if call["module"] == "kubelet_certificates"]


@pytest.mark.parametrize("host", ["master-1", "master-3"])
def test_no_new_etcd_ca_is_created_without_a_member(controller, host):
    output, steps = run_with(controller, "etcd_rotate_ca", {f"{host} ": "is down"})

    assert f"{host} unreachable (expected all members" in output
    assert [False, True] == list(map(is_unlock, steps))
    assert [] == list(controller.glob(".etcd-ca/example/next.*"))
