# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the operator sees of the turns of an upgrade."""

from __future__ import annotations

import json
import re

from ansible_collections.quorum.kube.tests.playbooks.guards.test_guards import write_cluster
from ansible_collections.quorum.kube.tests.playbooks.lying_host.controller import errors, run


def test_each_drain_names_its_nodes_and_the_summary_has_one_line_for_all(controller):
    write_cluster(controller, 3, 0, workers=2)
    faults = json.dumps({"answers": {".* node_drain drained": {"changed": True}}, "each_step_fails": False})
    environment = {"FAULTS": faults, "ANSIBLE_STDOUT_CALLBACK": "quorum.kube.concise"}
    environment["ANSIBLE_DISPLAY_SKIPPED_HOSTS"] = "false"  # as in the examples

    process = run(controller, "quorum.kube.upgrade", "-eetcd_backup_copy_dir=", **environment)[0]

    nodes = ["master-1", "master-2", "master-3", "node-1", "node-2"]
    assert nodes == re.findall(r"TASK \[Drain the node \(on (.*)\)\]", process.stdout), errors(process)
    assert [", ".join(nodes)] == re.findall(r"(?m)^Drain the node +(.*)", process.stdout)
