# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which changes of `site` need a test pod. The real playbook runs on a control plane node and a worker."""

from __future__ import annotations

import json
import re

import pytest
from ansible_collections.quorum.kube.tests.playbooks.guards.test_guards import write_cluster
from ansible_collections.quorum.kube.tests.playbooks.lying_host.controller import errors, run
from ansible_collections.quorum.kube.tests.playbooks.scale.cluster import create_project
from ansible_collections.quorum.kube.tests.playbooks.scale.converged import DOMAIN

TIMER = {"master-1 (survey )?certificate_timer": {"changed": True}}
NO_DNS = {"node-1 node_effects required": {"errors": [{"check": "dns", "error": "no answer", "is_new": True}]}}
RENEWAL = {"master-1 survey node_certificates_info": {"renewal": {"restart": ["kube-apiserver"]}}}


@pytest.fixture
def site(controller, tmp_path):
    write_cluster(controller, 1, 0)
    (create_project(tmp_path / "other", 2) / ".kube").rename(controller / ".kube")  # for its kubeconfig
    (controller / ".etcd-ca/example/.gitignore").write_text("*\n")

    def run_site(answers):
        faults = json.dumps({"answers": answers, "each_step_fails": False})
        return run(controller, "quorum.kube.site", f"-ekube_domain={DOMAIN}", FAULTS=faults)[0]

    return run_site


def test_the_timers_and_the_kubeconfig_are_repaired_without_their_roles_and_without_a_test_pod(site, controller):
    (controller / ".kube/.gitignore").unlink()

    process = site({**TIMER, "master-1 survey etcd_backup_info": {"changed": True}})

    assert 0 == process.returncode, errors(process)
    assert "Set up the certificate timer" in process.stdout
    assert "Install the backup script and start its timer" in process.stdout
    assert (controller / ".kube/.gitignore").exists()
    assert "Get the cluster state of the host" not in process.stdout
    assert not re.search(r"Check what works on the node.*\nok", process.stdout)


@pytest.mark.parametrize(
    "other",
    [
        pytest.param({"master-1 survey kubelet_update": {"changed": True}}, id="in the same role"),
        pytest.param({"master-1 kubelet_certificates": {"changed": True}}, id="outside the survey"),
        pytest.param(RENEWAL, id="a renewal"),
    ],
)
def test_any_other_change_beside_a_harmless_one_is_tested(site, other):
    assert "dns: node-1: no answer" in errors(site({**TIMER, **other, **NO_DNS}))
