# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The versions of ansible-core on which the collection's tests run."""

from __future__ import annotations

from ansible import release

TESTED = ("2.20", "2.21", "2.22")


def running_core() -> str:
    """Return the minor version of the running ansible-core, such as "2.22"."""
    return ".".join(release.__version__.split(".")[:2])


def untested_core() -> str | None:
    """Return `running_core()`, or None if that version is in `TESTED`."""
    minor = running_core()
    return None if minor in TESTED else minor
