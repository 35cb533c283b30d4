# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a whole run may use. Each build and each CEL expression has its own limits, but many of them add up."""

from __future__ import annotations

import time

from ...module_utils._base.errors import InputError, Problem

MAX_SECONDS = 900
MAX_BUILT_MIB = 128


class Budget:
    """The time since the input was read, and the output of all builds."""

    def __init__(self) -> None:
        self._deadline = time.monotonic() + MAX_SECONDS
        self._sizes: list[int] = []  # Threads can append without a lock.

    def spend(self, built_bytes: int = 0) -> None:
        """Count the output of a build, if any. Raise `InputError` if the run is over its budget."""
        if built_bytes:
            self._sizes.append(built_bytes)
            if sum(self._sizes) > MAX_BUILT_MIB << 20:
                raise _exceeded(f"the builds write more than {MAX_BUILT_MIB} MiB")
        if time.monotonic() >= self._deadline:
            raise _exceeded(f"the builds and checks take more than {MAX_SECONDS} seconds")


def _exceeded(found: str) -> InputError:
    return InputError([Problem("src", found, "a smaller input; check or exclude a part")])
