# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of `kube_addons`."""

from __future__ import annotations

from collections.abc import Iterator

from ..causes import NODE, Fault, on_hosts
from ..context import StatusContext


def summary(context: StatusContext) -> Iterator[str]:
    """Name the add-ons that are ready, and the first expiry of a site's certificate."""
    if context.addons.ready:
        yield f"add-ons that are ready: {', '.join(context.addons.ready)}"
    if context.addons.sites:
        yield context.addons.sites


def problems(context: StatusContext) -> Iterator[Fault]:
    """Report an add-on that is missing, incomplete or not ready. Its `peers` are the silent Nodes that it waits for."""
    for fault in context.addons.problems:
        peers = context.host_names(fault.peers)
        yield fault._replace(down=on_hosts(NODE, peers), is_symptom=True, peers=peers)


def warnings(context: StatusContext) -> Iterator[Fault]:
    """Warn about add-ons that the inventory no longer has, or that the controller cannot check."""
    yield from map(Fault, context.addons.warnings)
