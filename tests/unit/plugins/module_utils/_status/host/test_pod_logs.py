# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The line that explains why a pod of kube-system has exited."""

from __future__ import annotations

import os

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._status.host.pod_logs import exit_causes

CASES = {
    "it waits for its next start": ({4: (60, "Corefile:3 - unknown directive")}, "Corefile:3 - unknown directive"),
    "it has just started again": ({3: (20, "Error: unknown flag"), 4: (1, "starting")}, "Error: unknown flag"),
    "it has never restarted": ({0: (1, "Error: harmless")}, ""),
    "it has crashed long ago": ({3: (9000, "Error: unknown flag"), 4: (8000, "ready")}, ""),
}


@pytest.mark.parametrize(("logs", "expected"), CASES.values(), ids=CASES)
def test_only_a_recent_exit_is_explained(host, logs, expected):
    for restarts, (age, line) in logs.items():
        path = f"/var/log/pods/kube-system_dns-x_uid/dns/{restarts}.log"
        host.write(path, f"2027-01-15T08:00:00Z stderr F {line}\n")
        os.utime(host.path(path), (host.clock.time() - age,) * 2)

    assert expected == dict(exit_causes(host)).get("dns-x", "")
