# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import manifest_path
from ansible_collections.quorum.kube.plugins.module_utils._settings.host.restart import restart_static_pod
from ansible_collections.quorum.kube.plugins.module_utils._settings.host.state import restart_marker

NAME = "kube-scheduler"


def test_a_component_that_never_starts_gets_its_files_back_and_stays_due(host):
    host.add_script("kubectl", "echo new")
    host.write(manifest_path(NAME), "old")
    host.write("/config", "old")
    host.write("/proc/net/tcp", "")
    host.write(f"/var/log/pods/kube-system_{NAME}-n_1/{NAME}/0.log", "time stderr F Error: no such plugin\n")

    with pytest.raises(InputError) as raised:
        restart_static_pod(host, NAME, {}, {"/config": "new"})

    assert [NAME, "rollback"] == [problem.place for problem in raised.value.problems]
    assert raised.value.problems[0].found.endswith("Error: no such plugin")
    assert ("old", "old", True) == (
        host.read(manifest_path(NAME)),
        host.read("/config"),
        host.exists(restart_marker(NAME)),
    )
