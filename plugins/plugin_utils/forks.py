# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep the cost of a task's process independent of the size of the inventory."""

from __future__ import annotations

import functools
import gc
import os


@functools.cache
def freeze_inherited_objects() -> None:
    """From now on, the garbage collector of a fork ignores what it inherits. Call it in Ansible's main process.

    A full collection would visit the variables of all hosts, and thus copy their memory (Python's `gc.freeze`).
    """
    os.register_at_fork(after_in_child=gc.freeze)
