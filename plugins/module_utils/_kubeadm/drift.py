# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A difference between what a host or cluster has, and what kubeadm or a role has written."""

from __future__ import annotations

from typing import NamedTuple

RESTORED = "restored"
"""A problem that `site` repairs."""
OVERRIDE = "override"
"""A problem in something that the collection has not written, and so leaves to its author."""
KEPT = "kept"
"""An edit by hand that is no problem."""
UNKNOWN = "unknown"
"""The comparison has failed."""


class Drift(NamedTuple):
    """`found` continues a sentence that starts with `place`. It has no value that could be a secret."""

    kind: str
    place: str
    found: str
