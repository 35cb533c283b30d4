# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sets of nodes as integers: node number i is bit i."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from functools import reduce
from itertools import compress, count, islice
from operator import or_
from typing import TypeVar

NodeSet = int
Key = TypeVar("Key")
_FLAGS = bytes.maketrans(b"01", b"\0\1")


def union(sets: Iterable[NodeSet]) -> NodeSet:
    """Return the nodes that are in at least one of the sets."""
    return reduce(or_, sets, 0)


def node_set(numbers: Iterable[int]) -> NodeSet:
    """Return the set with these node numbers, in linear time."""
    members = list(numbers)
    if len(members) < 16:
        return union(1 << number for number in members)
    octets = bytearray((max(members) >> 3) + 1)
    for number in members:
        octets[number >> 3] |= 1 << (number & 7)
    return int.from_bytes(octets, "little")


def group_nodes(keys: Iterable[tuple[int, Key]]) -> dict[Key, NodeSet]:
    """Return the nodes of each key, from pairs of node number and key."""
    groups: dict[Key, list[int]] = {}
    for number, key in keys:
        groups.setdefault(key, []).append(number)
    return {key: node_set(numbers) for key, numbers in groups.items()}


def node_numbers(nodes: NodeSet) -> Iterator[int]:
    """Yield the node numbers in ascending order."""
    bits = bin(nodes)[:1:-1]
    number = bits.find("1")
    while number >= 0:
        yield number
        number = bits.find("1", number + 1)


def first_numbers(nodes: NodeSet, start: int, limit: int) -> list[int]:
    """Return up to `limit` node numbers, beginning at `start`."""
    return list(islice(compress(count(start), bin(nodes >> start)[:1:-1].encode().translate(_FLAGS)), limit))


def node_names(nodes: NodeSet, names: Sequence[str]) -> list[str]:
    """Return the names of the nodes, in the order of their numbers."""
    return list(compress(names, bin(nodes)[:1:-1].encode().translate(_FLAGS)))


def node_count(nodes: NodeSet) -> int:
    """Return the size of the set."""
    return bin(nodes).count("1")


def first_node(nodes: NodeSet) -> int:
    """Return the lowest node number of a set that is not empty."""
    return next(node_numbers(nodes))
