# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the operator sees of the turns of a rolling change."""

from __future__ import annotations

import json
import re

import pytest
from ansible_collections.quorum.kube.tests.playbooks.guards.test_guards import write_cluster
from ansible_collections.quorum.kube.tests.playbooks.lying_host.controller import errors, run


@pytest.mark.parametrize(
    ("arguments", "nodes"),
    [
        ("upgrade -eetcd_backup_copy_dir=", ["master-1", "node-1", "node-2"]),
        ("maintenance --limit=node-1,node-2", ["node-1", "node-2"]),
        ("remove_node -ekube_remove_node=node-1,node-2", ["node-1", "node-2"]),
    ],
    ids=["upgrade", "maintenance", "remove_node"],
)
def test_each_drain_names_its_nodes_and_the_summary_has_one_line_for_all(controller, arguments, nodes):
    write_cluster(controller, 1, 0, workers=2)
    faults = json.dumps({"answers": {".* node_drain drained": {"changed": True}}, "each_step_fails": False})
    environment = {"FAULTS": faults, "ANSIBLE_STDOUT_CALLBACK": "quorum.kube.concise"}
    environment["ANSIBLE_DISPLAY_SKIPPED_HOSTS"] = "false"  # as in the examples

    process = run(controller, *f"quorum.kube.{arguments}".split(), **environment)[0]

    assert nodes == re.findall(r"TASK \[Drain the node \(on (.*)\)\]", process.stdout), errors(process)
    assert [", ".join(nodes)] == re.findall(r"(?m)^Drain the node +(.*)", process.stdout)
