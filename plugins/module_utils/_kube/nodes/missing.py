# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Distinguish a wrong node name from a node that has not joined the cluster yet."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from difflib import get_close_matches
from typing import NamedTuple

from ..._base.errors import Problem
from ..api.objects import Object, mapping, mappings, text
from .declarations import DesiredNode


class MissingNodes(NamedTuple):
    """The declared nodes that the cluster does not have, by name."""

    misnamed: dict[str, Problem]
    unjoined: dict[str, Problem]


def find_missing(desired_nodes: Sequence[DesiredNode], nodes: Mapping[str, Object]) -> MissingNodes:
    """Return the missing nodes. One is misnamed if an undeclared node has its address or nearly its name."""
    missing = MissingNodes({}, {})
    undeclared = sorted(nodes.keys() - {desired.name for desired in desired_nodes})
    by_address = {
        text(entry.get("address")): name
        for name in undeclared
        for entry in mappings(mapping(nodes[name].get("status")).get("addresses"))
    }
    for name, _declaration, address in desired_nodes:
        if name in nodes:
            continue
        place = f"node {name}"
        variants = [other for other in undeclared if _normalize(other) == _normalize(name)]
        if address and address in by_address:
            other = by_address[address]
            missing.misnamed[name] = Problem(place, f"no such node; {address} is the node {other}", f"the name {other}")
        elif len(variants) == 1:
            missing.misnamed[name] = Problem(place, f"no such node, but {variants[0]}", f"the name {variants[0]}")
        else:
            similar = get_close_matches(name, undeclared, n=3, cutoff=0.8)
            found = "it has not joined the cluster" + (f"; similar names: {', '.join(similar)}" if similar else "")
            missing.unjoined[name] = Problem(place, found, "a node that kubectl get nodes shows")
    return missing


def _normalize(name: str) -> str:
    return name.partition(".")[0].lower().replace("_", "-")
