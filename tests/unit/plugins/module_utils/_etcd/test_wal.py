# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parsing of the WAL. The headers come from real members."""

from __future__ import annotations

import struct

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._etcd.wal import Owner, newest_snapshot, v2_entries, wal_owner

START = (
    "0400000000000084080410000000000"
    "01f000000000000810801108bd9eda9051a1508f78ae893eba6d6970710829ca6e7818cea8ccc01000e0000000000008208"
)
WRITTEN = {"3.5.33": START + "0510bfd89ed7041a04080010", "3.7.3": START + "0510bfd89ed7041a0408001000000000"}


@pytest.mark.parametrize("version", WRITTEN)
def test_E1_the_wal_names_its_member_and_cluster(version):
    found = wal_owner(bytes.fromhex(WRITTEN[version]))

    assert Owner(f"{517730573628343671:x}", f"{14706971188910460418:x}") == found


@pytest.mark.parametrize(
    "start",
    [
        pytest.param(b"", id="an empty file"),
        pytest.param(bytes(4096), id="a file that was allocated and not written"),
        pytest.param(bytes.fromhex(WRITTEN["3.5.33"])[:20], id="a log that is cut"),
        pytest.param(b"not a log at all, but long enough to look like one" * 3, id="another file"),
    ],
)
def test_no_metadata_means_no_owner(start):
    assert wal_owner(start) is None


def varint(number):
    text = b""
    while number > 0x7F:
        text += bytes([number & 0x7F | 0x80])
        number >>= 7
    return text + bytes([number])


def field(number, value):
    if isinstance(value, int):
        return varint(number << 3) + varint(value)
    return varint(number << 3 | 2) + varint(len(value)) + value


def frame(record):
    padding = -len(record) % 8
    head = len(record) | ((0x80 | padding) << 56 if padding else 0)
    return struct.pack("<Q", head) + record + b"\0" * padding


def entry(index, data, kind=0):
    return frame(field(1, 2) + field(2, 77) + field(3, field(1, kind) + field(2, 2) + field(3, index) + field(4, data)))


V2 = field(1, 9) + field(2, b"PUT") + field(3, b"/0/members/8347644df64d6e3b/attributes")
V3 = field(1, 9) + field(4, field(1, b"/registry/k1") + field(2, b"PUT"))
RANGE = field(1, 9) + field(3, b"/registry")


def test_finds_v2_requests_after_the_snapshot():
    log = entry(4, V2) + entry(5, V3) + entry(6, V2) + entry(7, RANGE) + entry(8, V2)

    assert [6, 8] == list(v2_entries(log, after=4))


@pytest.mark.parametrize(
    "log",
    [
        pytest.param(entry(5, V2, kind=1), id="a change of members"),
        pytest.param(entry(5, b""), id="the empty entry of an election"),
        pytest.param(frame(field(1, 4) + field(3, field(1, 5))), id="a snapshot's record"),
        pytest.param(entry(5, b"\xff\xff"), id="bytes of no message"),
        pytest.param(entry(5, V2)[:24], id="a torn end"),
        pytest.param(b"", id="nothing"),
    ],
)
def test_other_records_are_not_v2_requests(log):
    assert [] == list(v2_entries(log, after=0))


def test_the_newest_snapshot_is_the_one_with_the_highest_index():
    names = ["0000000000000003-00000000000000ff.snap", "0000000000000002-0000000000002710.snap", "db", "x.snap.broken"]

    assert (10000, 0) == (newest_snapshot(names), newest_snapshot(["db"]))


def test_only_an_entry_before_the_end_of_the_log_is_a_request():
    other_record = frame(field(1, 3) + field(3, field(3, 5) + field(4, V2)))

    assert [6] == list(v2_entries(other_record + entry(6, V2) + bytes(8) + entry(7, V2), after=0))
