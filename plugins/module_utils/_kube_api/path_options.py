# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Recognize the content of a file in place of its path. An error about that path would print a credential."""

from __future__ import annotations

import re
from typing import Any

from .._base.errors import InputError, Problem

CONTENT = re.compile(r'\n.|: |":|[^/:]{256}')  # lines, YAML, JSON, or base64 that is too long for a file name


def require_path(option: str, value: Any) -> None:
    """Raise InputError, which does not quote the value, if an option has the content of its file."""
    if not isinstance(value, str) or CONTENT.search(value):
        inline = ", or a mapping: \"{{ lookup('file', PATH) | from_yaml }}\"" if option == "kubeconfig" else ""
        found = "text that looks like the content of a file" if isinstance(value, str) else f"a {type(value).__name__}"
        raise InputError([Problem(option, found, f"the path of a file{inline}")])
