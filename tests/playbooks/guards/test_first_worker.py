# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The only node has a pod on a local volume, and a worker joins."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.tests.playbooks.guards.test_guards import write_cluster
from ansible_collections.quorum.kube.tests.playbooks.lying_host.controller import errors, run
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.nodes import test_first_taint as taints

ANSWERS = {
    "master-1 host_info": {"roles": {"kubeadm": {"state": "joined"}}},
    "node-1 (host_info|cluster_identity)": {"identity": {"name": "", "ca_cert_hash": ""}},
    "master-1 membership_info": {"snapshot": taints.probes(taints.DATABASE)[0]["snapshot"].replace("vm-1", "master-1")},
}


def grow(project, arguments):
    faults = json.dumps({"answers": ANSWERS, "each_step_fails": False})
    return run(project, *f"quorum.kube.{arguments}".split(), FAULTS=faults)[0]


@pytest.mark.parametrize("arguments", ["site", "add_node -ekube_add_node=node-1"], ids=["site", "add_node"])
def test_the_run_stops_at_its_plan_names_the_group_and_frees_the_lock(controller, arguments):
    write_cluster(controller, 1, 0)

    process = grow(controller, arguments)

    calls = json.loads((controller / "calls.json").read_text())
    modules = [call["module"] for call in calls]
    assert "default/db-0 could not start again (expected master-1 also in the group kube_node" in errors(process)
    assert ["lock", "unlock"] == json.loads((controller / "record.json").read_text())["steps"]
    assert {"membership_info", "cluster_lock"} == set(modules[modules.index("membership_info") :])


def test_in_the_group_kube_node_it_gets_the_worker(controller):
    write_cluster(controller, 1, 0)
    inventory = json.loads((controller / "hosts.yml").read_text())
    inventory["all"]["children"]["kube_node"]["hosts"]["master-1"] = {"ansible_host": "10.0.0.1"}
    (controller / "hosts.yml").write_text(json.dumps(inventory))

    process = grow(controller, "add_node -ekube_add_node=node-1")

    assert (0, False) == (process.returncode, "control plane taint" in process.stdout), errors(process)
