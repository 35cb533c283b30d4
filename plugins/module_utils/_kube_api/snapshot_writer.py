# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write a cluster snapshot page by page, in constant memory."""

from __future__ import annotations

import json
from collections.abc import Mapping
from itertools import chain
from typing import IO, Any, NamedTuple

from .._kube.api.snapshot_fields import OPENING, snapshot_header
from .access import ClusterAccess
from .api_reader import ApiReader, Unread, forbidden_kinds
from .usage_reader import usage_pages


class SnapshotSummary(NamedTuple):
    """The number of objects of each readable kind, a warning for each other kind, and the API server's version."""

    counts: dict[str, int]
    warnings: list[str]
    version: str


def write_snapshot(access: ClusterAccess, file: IO[bytes]) -> SnapshotSummary:
    """Connect, and write the objects. Raise InputError if nodes or pods cannot be listed."""
    from .kube_api import connect, reader_of  # `kubectl gate why --snapshot` need not load urllib3.

    with connect(access) as client:
        return write_pages(reader_of(client), file)


def write_pages(
    reader: ApiReader, file: IO[bytes], time: str = "", with_messages: bool = False, context: str = ""
) -> SnapshotSummary:
    """Write the opening, one JSON line for each page, and the header.

    With the current `time`, the file also has what holds only for that moment: the memory usage and the events.
    """
    _write_line(file, OPENING)
    counts: dict[str, int] = {}
    unread: Unread = {}
    pages = reader.snapshot_pages(unread, with_messages)
    if time:
        pages = chain(pages, usage_pages(reader, unread, with_messages))
    for api_version, kind, page in pages:
        counts[kind] = counts.get(kind, 0) + len(page)
        if page:
            _write_line(file, {"apiVersion": api_version, "kind": f"{kind}List", "items": page})
    version = reader.version()
    forbidden = sorted(forbidden_kinds(unread))
    _write_line(file, snapshot_header(sorted(counts), version, time, with_messages, forbidden, context))
    return SnapshotSummary(counts, list(unread.values()), version)


def _write_line(file: IO[bytes], document: Mapping[str, Any]) -> None:
    file.write(json.dumps(document, sort_keys=True, separators=(",", ":")).encode() + b"\n")
