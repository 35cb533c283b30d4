# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Spread constraints that do not count the pod that has them."""

from __future__ import annotations

from collections.abc import Iterator

from ...api.selectors import Selector, selects
from ..context import CheckContext
from ..objects import Workload


def strangers_of(view: CheckContext) -> Iterator[tuple[Workload, str, Selector]]:
    """Each such constraint of the input with its place and its selector, `matchLabelKeys` merged."""
    for member in view.having("topologySpreadConstraints"):
        for index, constraint in enumerate(member.shape.spread):
            if constraint.selector and not selects(constraint.selector, member.labels):
                yield member, member.field(f"topologySpreadConstraints[{index}].labelSelector"), constraint.selector
