# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A component must run with the files that it reads once."""

from __future__ import annotations

import os

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import API_MANIFEST
from ansible_collections.quorum.kube.plugins.module_utils._security.security import FILES, POD_SECURITY, admission_file
from ansible_collections.quorum.kube.plugins.module_utils._settings.host.stored import StoredComparison
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import FLAGS, manifest

NAME = "kube-apiserver"
FLAG = f"--admission-control-config-file={FILES[POD_SECURITY]}"


@pytest.mark.parametrize(
    ("flags", "text", "age", "is_outdated"),
    [
        pytest.param([FLAG], admission_file("baseline"), 50, True, id="newer than the process"),
        pytest.param([FLAG], admission_file("baseline"), 500, False, id="older"),
        pytest.param([FLAG], "typo", 50, False, id="an edit that may not start"),
        pytest.param([], admission_file("baseline"), 50, False, id="not in use"),
    ],
)
def test_a_managed_file_that_the_process_has_not_loaded_is_drift(node, monkeypatch, flags, text, age, is_outdated):
    node.put(API_MANIFEST, manifest(NAME, *flags))
    node.tick()
    node.put(f"/proc/{node.pods[NAME][0]}/cmdline", "\0".join([NAME, *FLAGS[NAME], *flags]))
    node.put(f"/proc/{node.pods[NAME][0]}/stat", "1 (name) " + "0 " * 20)
    node.put("/proc/uptime", "100")
    node.put(FILES[POD_SECURITY], text)
    os.utime(node.path(FILES[POD_SECURITY]), (node.clock.time() - age,) * 2)
    generated = {NAME: manifest(NAME, *flags), "kube-controller-manager": "", "kube-scheduler": ""}
    monkeypatch.setattr(StoredComparison, "_generated", generated)

    places = [entry.place for entry in StoredComparison(node).control_plane_drift()]

    assert [f"the process of {NAME}"] * is_outdated == places
