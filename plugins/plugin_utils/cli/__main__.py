# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The entry point of `kubectl-gate`."""

from __future__ import annotations

import gc
import os
import signal
import sys


def main() -> None:
    """Run the command and end the process."""
    gc.disable()  # Nearly all objects live until the end.
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    from .command import run

    os._exit(run(sys.argv[1:]))  # All output is flushed, and freeing the objects one by one only takes time.


if __name__ == "__main__":
    main()
