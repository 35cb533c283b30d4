# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read an etcd snapshot with little memory. `etcdutl snapshot status` maps the whole file instead.

A snapshot is a bbolt database: B+ trees of pages, in the host's byte order (bbolt v1.4, internal/common/page.go,
meta.go and bucket.go). etcd v3.6 defines its buckets in server/storage/schema.
"""

from __future__ import annotations

import hashlib
import json
import os
import re
import struct
from collections.abc import Callable, Iterable, Iterator
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

MIB = 1 << 20
CHECKSUM_BYTES = 32
PAGE_BYTES = 512  # every page size is a multiple of this
MAGIC = 0xED0CDAED
BRANCH, LEAF = 1, 2
META = struct.Struct("=16xI4xI4xQ")  # magic, page size, root page
PAGE = struct.Struct("=QHHI")  # ID, type, elements, overflow pages
BRANCH_ELEMENT = struct.Struct("=8xQ")  # child page
LEAF_ELEMENT = struct.Struct("=4xIII")  # distance to the key, key size, value size
BUCKET = struct.Struct("=Q8x")  # root page, or 0 if the page follows inline
# The prefix of an encrypted value names its provider and key (k8s.io/apiserver pkg/server/options/encryptionconfig).
SECRET, ENCRYPTED = re.compile(rb"/secrets/[^/]+/[^/]+$"), re.compile(rb"k8s:enc:(\w+):v\d:([^:]+):")
SAMPLE_BYTES = 48  # enough to decrypt the header that all Secrets share


class Content(NamedTuple):
    """What a snapshot contains."""

    revision: int
    members: list[dict[str, Any]]  # `id`, `name` and `peer_urls`, sorted by name
    secret_samples: dict[str, str]  # for each "PROVIDER:KEY" in use, the first bytes of an encrypted Secret in hex


def file_problem(path: Path) -> str:
    """Return why the file is not a complete snapshot, or "".

    etcd appends the SHA-256 of the pages (etcdutl/snapshot/v3_snapshot.go), but `etcdutl snapshot status` ignores it.
    """
    size = path.stat().st_size
    if size <= CHECKSUM_BYTES or size % PAGE_BYTES != CHECKSUM_BYTES:
        return f"{size} bytes: it is truncated, or not an etcd snapshot"
    digest = hashlib.sha256()
    with path.open("rb") as file:
        for remaining in range(size - CHECKSUM_BYTES, 0, -MIB):
            digest.update(file.read(min(remaining, MIB)))
        return "" if file.read() == digest.digest() else "SHA-256 mismatch: it is truncated or damaged"


def read_content(path: Path) -> Content:
    """Visit every key of a complete snapshot. Raise ValueError if its database is corrupt."""
    try:
        with path.open("rb") as file:
            database = Database(partial(os.pread, file.fileno()), path.stat().st_size)
            # Each key starts with its revision. An empty store is at revision 1.
            revision = max((int.from_bytes(key[:8], "big") for key, _value in database.bucket(b"key")), default=1)
            entries = [json.loads(value) for _key, value in database.bucket(b"members")]
            samples = secret_samples(value for _key, value in database.bucket(b"key"))
        members = [
            {"id": f"{entry['id']:x}", "name": entry.get("name", ""), "peer_urls": entry["peerURLs"]}
            for entry in entries
        ]
    except (LookupError, OverflowError, RecursionError, struct.error) as error:
        raise ValueError(f"unexpected content: {error}") from error
    return Content(revision, sorted(members, key=lambda member: (member["name"], member["id"])), samples)


def secret_samples(history: Iterable[bytes]) -> dict[str, str]:
    """Return one sample for each key that encrypts a current Secret. `history` is oldest first."""
    current = {}
    for message in filter(None, history):  # A restore with --bump-revision leaves an empty record.
        name, value = _key_value(message)
        if SECRET.search(name):
            match = ENCRYPTED.match(value)
            current[name] = match and (b":".join(match.groups()), value[match.end() :][:SAMPLE_BYTES])
    return {key.decode(errors="replace"): sample.hex() for key, sample in filter(None, current.values())}


def _key_value(message: bytes) -> tuple[bytes, bytes]:
    """Decode the protobuf message KeyValue (etcd's api/mvccpb/kv.proto). A deletion has no value."""
    fields, offset = {}, 0
    while offset < len(message):
        field, has_length = message[offset] >> 3, message[offset] & 2
        number, offset = _varint(message, offset + 1)
        if has_length:
            fields[field], offset = message[offset : offset + number], offset + number
    return fields[1], fields.get(5, b"")


def _varint(data: bytes, start: int) -> tuple[int, int]:
    end = start
    while data[end] & 0x80:
        end += 1
    return sum((byte & 0x7F) << 7 * index for index, byte in enumerate(data[start : end + 1])), end + 1


class Database:
    """Holds only the pages between the root and the current key. `read` takes a size and an offset.

    The controller also loads this file, for the playbook backup_verify.
    """

    def __init__(self, read: Callable[[int, int], bytes], size: int) -> None:
        self._read, self._size = read, size
        magic, self._page_size, root = META.unpack(read(META.size, 0))
        if magic != MAGIC:
            raise ValueError("no bbolt header")
        self._buckets = dict(self._items(self._page(root)))

    def bucket(self, name: bytes) -> Iterator[tuple[bytes, bytes]]:
        """Return the keys and values of a top-level bucket."""
        (root,) = BUCKET.unpack_from(self._buckets[name])
        return self._items(self._page(root) if root else self._buckets[name][BUCKET.size :])

    def _page(self, number: int) -> bytes:
        offset = number * self._page_size
        page_id, kind, _count, overflow = PAGE.unpack(self._read(PAGE.size, offset))
        size = (1 + overflow) * self._page_size
        if page_id != number or kind not in (BRANCH, LEAF) or offset + size > self._size:
            raise ValueError(f"page {number} has an invalid header")
        return self._read(size, offset)

    def _items(self, page: bytes) -> Iterator[tuple[bytes, bytes]]:
        _page_id, kind, count, _overflow = PAGE.unpack_from(page)
        for index in range(count):
            offset = PAGE.size + index * LEAF_ELEMENT.size  # both types of elements have this size
            if kind == BRANCH:
                yield from self._items(self._page(*BRANCH_ELEMENT.unpack_from(page, offset)))
            else:
                distance, key_size, value_size = LEAF_ELEMENT.unpack_from(page, offset)
                value = offset + distance + key_size
                yield page[offset + distance : value], page[value : value + value_size]
