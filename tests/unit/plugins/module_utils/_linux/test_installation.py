# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the roles haproxy and keepalived back up, restore and remove."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._linux.installation import Installation

CONFIG = "/etc/haproxy/haproxy.cfg"
BACKUP = f"{CONFIG}.before-quorum.kube"
RECORD = "/var/lib/quorum.kube/haproxy.installed"
DROP_IN = "/etc/systemd/system/haproxy.service.d/quorum-kube.conf"


def installation(paths):
    return Installation(lambda path: path in paths, "haproxy", "/usr/sbin/haproxy", CONFIG)


@pytest.mark.parametrize(
    ("paths", "expected"),
    [([], None), ([CONFIG], BACKUP), ([CONFIG, BACKUP], None), ([CONFIG, RECORD], None), ([CONFIG, DROP_IN], None)],
)
def test_only_an_unmanaged_configuration_is_backed_up(paths, expected):
    assert expected == installation(paths).install_plan(check_mode=False)["back_up_to"]


@pytest.mark.parametrize(
    ("paths", "expected"),
    [
        pytest.param([RECORD], ("removed", None, True), id="a blank host"),
        pytest.param([BACKUP], ("restarted", BACKUP, False), id="package and configuration existed"),
        pytest.param([BACKUP, RECORD], ("removed", BACKUP, False), id="only the configuration existed"),
        pytest.param([], ("stopped", None, True), id="only the package existed"),
    ],
)
def test_uninstall_restores_the_previous_state_and_removes_the_markers_last(paths, expected):
    plan = installation([CONFIG, DROP_IN, *paths]).uninstall_plan([], ["/extra"])

    assert expected == (plan["service"], plan["restore_from"], CONFIG in plan["files"])
    assert [DROP_IN, RECORD, BACKUP] == plan["files"][-3:]
