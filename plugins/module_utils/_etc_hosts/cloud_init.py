# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the cloud-init settings that rewrite the hosts file at each boot."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import NamedTuple

DROP_IN_TEXT = """\
# Keeps cloud-init from overwriting the quorum.kube blocks in the hosts file at each boot.
manage_etc_hosts: false
"""
# The names of the current host in cloud-init's templates.
PLACEHOLDERS = ("{{fqdn}}", "{{hostname}}")

_SETTING = re.compile(r"""^["']?manage_etc_hosts["']?\s*:\s*["']?([A-Za-z0-9]+)""", re.MULTILINE)


class Setting(NamedTuple):
    """An occurrence of `manage_etc_hosts`. The last one wins (cloud-init 24.1, cc_update_etc_hosts)."""

    path: str
    line: int
    mode: str  # "template" rewrites the file, "localhost" its 127.0.1.1 line, "off" nothing


def find_settings(files: Mapping[str, str]) -> list[Setting]:
    """Return the settings in the order of `files`, which maps paths to their text."""
    return [
        Setting(path, text.count("\n", 0, match.start()) + 1, _mode(match[1].lower()))
        for path, text in files.items()
        for match in _SETTING.finditer(text)
    ]


def _mode(value: str) -> str:
    if value in ("true", "1", "on", "yes", "template"):
        return "template"
    return "localhost" if value == "localhost" else "off"
