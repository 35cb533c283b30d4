# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import prune_object, snapshot_header
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_messages import (
    prune_event,
    prune_with_messages,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cli import command

KINDS = ["Deployment", "Namespace", "Node", "Pod", "PodDisruptionBudget", "PodMetrics", "PriorityClass"]
NAMESPACE = {"kind": "Namespace", "metadata": {"name": "default"}}


@pytest.fixture
def why(tmp_path, monkeypatch, capsys):
    """Return a function that runs the command on what a snapshot keeps of some objects."""
    monkeypatch.setenv("COLUMNS", "200")

    def run(objects, *arguments, time="", with_messages=True):
        prune = prune_with_messages if with_messages else prune_object
        documents = [
            prune_event(document, with_messages) if document["kind"] == "Event" else prune(document)
            for document in (NAMESPACE, *objects)
        ]
        documents.append(snapshot_header(KINDS, "1.34.3", time, with_messages))
        (tmp_path / "cluster.json").write_text("\n".join(map(json.dumps, documents)))
        code = command.run(["why", *arguments, f"--snapshot={tmp_path}/cluster.json"])
        output, errors = capsys.readouterr()
        return code, output + errors

    return run
