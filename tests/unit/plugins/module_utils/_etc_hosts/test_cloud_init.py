# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cloud-init setting manage_etc_hosts."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._etc_hosts.cloud_init import (
    DROP_IN_TEXT,
    Setting,
    find_settings,
)

MODES = {
    "manage_etc_hosts: true": "template",
    "manage_etc_hosts: True # x": "template",
    "manage_etc_hosts: 'yes'": "template",
    '"manage_etc_hosts" : template': "template",
    "manage_etc_hosts: localhost": "localhost",
    "manage_etc_hosts: false": "off",
    "manage_etc_hosts: anything": "off",
}


@pytest.mark.parametrize(("text", "mode"), MODES.items(), ids=MODES)
def test_h7_modes(text: str, mode: str) -> None:
    assert [Setting("f", 2, mode)] == find_settings({"f": f"# cloud-config\n{text}\n"})


def test_h7_nothing_is_found_in_comments_and_below_other_keys() -> None:
    assert [] == find_settings({"f": "# manage_etc_hosts: true\nx:\n  manage_etc_hosts: true\n"})


def test_h7_settings_are_returned_in_file_order() -> None:
    files = {"a": "manage_etc_hosts: true\n", "b": DROP_IN_TEXT, "c": "manage_etc_hosts: localhost"}

    assert [Setting("a", 1, "template"), Setting("b", 2, "off"), Setting("c", 1, "localhost")] == find_settings(files)
