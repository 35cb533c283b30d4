# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Apply `kube_timeout_factor`. Host and the clients do that, so their callers pass the seconds of a fast host."""

from __future__ import annotations

import os
import re
from collections.abc import Iterable

FACTOR = "QUORUM_KUBE_TIMEOUT_FACTOR"
"""The environment variable in which each module gets the factor."""
IF_SLOW = "if the hosts are slow, raise kube_timeout_factor"
"""The advice after a wait that has ended without any error."""


def scaled(seconds: float) -> float:
    """Return the seconds that a wait may really take."""
    return seconds * float(os.environ.get(FACTOR, "1"))


def duration(seconds: float) -> str:
    """Return the real length of a wait for a message, such as `240 s`."""
    return f"{scaled(seconds):g} s"


def scaled_flags(args: Iterable[str]) -> list[str]:
    """Return the arguments of kubectl with longer timeouts."""
    flag = re.compile(r"^(--(?:request-)?timeout=)(\d+)s$")
    return [flag.sub(lambda match: f"{match[1]}{scaled(int(match[2])):.0f}s", arg) for arg in args]
