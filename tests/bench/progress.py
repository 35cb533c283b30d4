# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Progress messages, in the form of `say` in .ci/lib.sh."""

from __future__ import annotations

import sys
import time
from collections.abc import Iterator


def say(text: str) -> None:
    print(f"{time.strftime('%H:%M:%S')}  {text}", file=sys.stderr, flush=True)


def rounds(title: str, count: int) -> Iterator[int]:
    """Yield the number of each round, after showing it."""
    for number in range(1, count + 1):
        say(f"{title}: round {number} of {count}")
        yield number
