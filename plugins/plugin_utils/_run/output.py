# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""All that an action prints. Its text can come from a tenant or a host, so it controls no terminal and no CI server."""

from __future__ import annotations

import re
from collections.abc import Callable
from functools import wraps
from importlib import import_module
from typing import Any, ParamSpec

from ansible.release import __version__ as core_version
from ansible.utils.display import Display

from ...module_utils._base.log_text import escaped

Arguments = ParamSpec("Arguments")
_RECORDS_SECRETS = tuple(map(int, core_version.split(".")[:2])) >= (2, 22)
_COLOR = re.compile(r"(\x1b\[[0-9;]*m)")


def show(text: str, color: str | None = None, *, has_colors: bool = False) -> None:
    """Print lines. `has_colors` keeps the color codes of a report that has escaped its own input."""
    parts = _COLOR.split(text) if has_colors else [text]
    parts[::2] = map(escaped, parts[::2])
    Display().display("".join(parts), color=color)


def warn(text: str) -> None:
    """Print a warning."""
    Display().warning(escaped(text))


def mask_secrets(text: str) -> str:
    """Replace the values of vaults, as Ansible does on the screen. It records them only since ansible-core 2.22."""
    return str(import_module("ansible.module_utils.secrets").mask_secrets(text)) if _RECORDS_SECRETS else text


def escapes_message(run: Callable[Arguments, dict[str, Any]]) -> Callable[Arguments, dict[str, Any]]:
    """Escape the `msg` that the method `run` of an action returns, because Ansible prints it."""

    @wraps(run)
    def run_and_escape(*arguments: Arguments.args, **options: Arguments.kwargs) -> dict[str, Any]:
        result = run(*arguments, **options)
        return {**result, "msg": escaped(result["msg"])} if "msg" in result else result

    return run_and_escape
