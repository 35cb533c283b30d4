# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parse etcd's write-ahead log (etcd v3.6, server/storage/wal/encoder.go and api/etcdserverpb).

Each frame starts with eight little-endian bytes: the low 56 bits are the length of the record, and the top byte
encodes its padding. The record is the protobuf message {1: type, 2: crc, 3: data}.
"""

from __future__ import annotations

import re
import struct
from collections.abc import Iterable, Iterator
from contextlib import suppress
from itertools import takewhile
from typing import Any, NamedTuple, Optional

_METADATA, _ENTRY = 1, 2  # record types
_VARINT, _BYTES = 0, 2  # protobuf wire types
_ENTRY_NORMAL = 0
_PADDED = 0x80
_V2_METHODS = (b"PUT", b"POST", b"DELETE", b"QGET", b"SYNC")
_SNAPSHOT = re.compile(r"[0-9a-f]{16}-([0-9a-f]{16})\.snap")
_MALFORMED = (IndexError, TypeError, ValueError)


class Owner(NamedTuple):
    """The hexadecimal IDs of the member and the cluster that wrote a WAL."""

    member: str
    cluster: str

    def __str__(self) -> str:
        return f"member {self.member} of cluster {self.cluster}"


def wal_owner(head: bytes) -> Optional[Owner]:
    """Return the owner from the first bytes of a WAL file, or None if they contain no metadata."""
    with suppress(*_MALFORMED):
        for frame in _records(head):
            record = dict(_fields(frame))
            if record.get(1) == _METADATA:
                metadata = dict(_fields(record.get(3, b"")))
                return Owner(f"{metadata.get(1, 0):x}", f"{metadata.get(2, 0):x}")
    return None


def newest_snapshot(names: Iterable[str]) -> int:
    """Return the index of the newest Raft snapshot among the file names of `member/snap`, or 0."""
    return max((int(match[1], 16) for match in map(_SNAPSHOT.fullmatch, names) if match), default=0)


def v2_entries(wal: bytes, after: int) -> Iterator[int]:
    """Yield the indexes of the v2 store requests after an index.

    etcd 3.5 writes member attributes and the cluster version this way. 3.7 panics when it replays them
    (server/etcdserver/apply, Apply: "unmarshal should never fail").
    """
    for frame in _records(wal):
        with suppress(*_MALFORMED):
            record = dict(_fields(frame))
            if record.get(1) != _ENTRY:
                continue
            entry = dict(_fields(record.get(3, b"")))  # raftpb.Entry {1: type, 2: term, 3: index, 4: data}
            # The second field of an etcdserverpb.Request is its method.
            method = dict(takewhile(lambda field: field[0] <= 2, _fields(entry.get(4, b"")))).get(2)
            if entry.get(1, _ENTRY_NORMAL) == _ENTRY_NORMAL and method in _V2_METHODS and entry.get(3, 0) > after:
                yield entry[3]


def _records(data: bytes) -> Iterator[bytes]:
    offset = 0
    while offset + 8 <= len(data):
        (header,) = struct.unpack_from("<Q", data, offset)
        if not header:
            return
        length = header & 0x00FFFFFFFFFFFFFF
        padding = (header >> 56) & 0x7 if header >> 56 & _PADDED else 0
        yield data[offset + 8 : offset + 8 + length]
        offset += 8 + length + padding


def _fields(data: bytes) -> Iterator[tuple[int, Any]]:
    offset = 0
    while offset < len(data):
        key, offset = _varint(data, offset)
        number, kind = key >> 3, key & 7
        value, offset = _varint(data, offset)
        if kind == _BYTES:
            yield number, data[offset : offset + value]
            offset += value
        elif kind == _VARINT:
            yield number, value
        else:
            raise ValueError(f"unexpected wire type {kind}")


def _varint(data: bytes, offset: int) -> tuple[int, int]:
    value = shift = 0
    while True:
        byte = data[offset]
        value |= (byte & 0x7F) << shift
        offset += 1
        shift += 7
        if not byte & 0x80:
            return value, offset
