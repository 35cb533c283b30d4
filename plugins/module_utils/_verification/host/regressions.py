# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks that have failed a run. Without this record, the next run would take its harm for an old problem."""

from __future__ import annotations

from collections.abc import Collection

from ..._linux.host import Host

REGRESSIONS = "/var/lib/quorum.kube/regressions"


def read_regressions(host: Host) -> list[str]:
    """Return the names of the checks: `dns` is one of node_effects, and `hosts.units` one of status."""
    return host.read(REGRESSIONS).split()


def write_regressions(host: Host, names: Collection[str]) -> None:
    """Replace the names. Without any, the host has no file."""
    if names:
        host.write(REGRESSIONS, "".join(f"{name}\n" for name in sorted(set(names))), 0o644)
    else:
        host.remove(REGRESSIONS)
