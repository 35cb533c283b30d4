# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The versions of ansible-core on which the collection's tests run."""

from __future__ import annotations

from ansible import release

TESTED = ("2.20", "2.21", "2.22")


def untested_core() -> str | None:
    """Return the minor version of the running ansible-core, such as "2.23", or None if it is in `TESTED`."""
    minor = ".".join(release.__version__.split(".")[:2])
    return None if minor in TESTED else minor
