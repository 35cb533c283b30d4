# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Edit a hosts(5) file so that no other line conflicts with the managed block."""

from __future__ import annotations

import re
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple, Optional

from .._base.errors import InputError, Problem
from .._base.managed_block import Line, SplitFile, insert_block, join_lines, managed_indexes, printable, remove_block
from .._base.names import parse_address
from .entries import HostsEntry

AddressesByName = Mapping[str, tuple[str, ...]]

# Prefixes of the comments that back up a changed line. They are stored on hosts and must not change.
_DISABLED = "#quorum.kube {} was: "
_SHORTENED = "#quorum.kube {} was, before it became the next line: "


class Record(NamedTuple):
    """A line as the resolver reads it."""

    address: str
    loopback: bool
    names: tuple[str, ...]


class ChangedLine(NamedTuple):
    """An original line outside the block, and the names that were removed from it."""

    line: int
    text: str
    names: tuple[str, ...]


class HostsFile(NamedTuple):
    """The new text of a hosts file, and the findings outside the block."""

    text: str
    changed_lines: list[ChangedLine]
    warnings: list[str]


def with_block(
    text: str,
    marker: str,
    entries: Sequence[HostsEntry],
    hostname: Optional[str] = None,
    path: str = "hosts",
    *,
    comment: bool = False,
    placeholders: Sequence[str] = (),
    localhost: bool = False,
) -> HostsFile:
    """Return the file with a block of `entries`.

    Raise InputError for lines that map one of their names to another address; with `comment`, remove those names.
    Always remove the names of `hostname` (in a template: `placeholders`) from loopback lines, because the kubelet
    and kubeadm use the address that the hostname resolves to (kubernetes/kubeadm#1987).
    With `localhost`, the block also defines that name unless another line does.
    """
    outside, old_position = _restore_lines(remove_block(text, marker, path), marker)
    addresses = addresses_by_name(entries)
    addresses.update(dict.fromkeys(placeholders, ()))
    local_names = {name for entry in entries if entry.key == hostname for name in entry.names}.union(placeholders)
    records = dict(_unmanaged_records(outside))
    lines: list[Line] = []
    changed: list[ChangedLine] = []
    problems: list[Problem] = []
    position = None
    for index, line in enumerate(outside):
        position = len(lines) if index == old_position else position
        record = records.get(index)
        if record and (conflicts := _conflicting_names(record, addresses)):
            problems += [] if comment else line_problems(line, addresses, local_names, path)
            changed.append(ChangedLine(line.number, printable(line.body), conflicts))
            lines += _remove_names(line, marker, conflicts)
        else:
            lines.append(line)
    if problems:
        raise InputError(problems)
    content = [row for entry in entries for row in entry.lines()]
    if localhost and not any("localhost" in record.names for record in records.values()):
        content = ["127.0.0.1 localhost", "::1 localhost", *content]
    text = insert_block(lines, marker, content, _block_position(lines, position, addresses))
    return HostsFile(text, changed, list(_warnings(lines, addresses, path)))


def addresses_by_name(entries: Iterable[HostsEntry]) -> dict[str, tuple[str, ...]]:
    """Return the addresses for each name of the entries."""
    return {name: entry.addresses for entry in entries for name in entry.names}


def unmanaged_lines(text: str, marker: str, path: str) -> list[Line]:
    """Return the lines that can conflict with the block. Raise InputError if the block is damaged."""
    outside = _restore_lines(remove_block(text, marker, path), marker)[0]
    return [outside[index] for index, _record in _unmanaged_records(outside)]


def line_problems(line: Line, addresses: AddressesByName, local_names: Container[str], path: str) -> list[Problem]:
    """Return a problem for each name that the line maps to another address, except the host's own on loopback."""
    if not (record := _parse_record(line)):
        return []
    names = (name for name in _conflicting_names(record, addresses) if not (record.loopback and name in local_names))
    return [_conflict(line, name, record, addresses[name], path) for name in names]


def without_block(text: str, marker: str, path: str = "hosts") -> str:
    """Undo `with_block`, but preserve other changes since then."""
    return join_lines(_restore_lines(remove_block(text, marker, path), marker)[0])


def _parse_record(line: Line) -> Optional[Record]:
    fields = line.body.partition("#")[0].split()
    address = parse_address(fields[0].partition("%")[0]) if fields else None
    if address is None:
        return None
    return Record(str(address), address.is_loopback, tuple(name.lower() for name in fields[1:]))


def _unmanaged_records(lines: Sequence[Line]) -> Iterator[tuple[int, Record]]:
    managed = managed_indexes(lines)
    for index, line in enumerate(lines):
        if index not in managed and (record := _parse_record(line)):
            yield index, record


def _conflicting_names(record: Record, addresses: AddressesByName) -> tuple[str, ...]:
    names = dict.fromkeys(record.names)
    return tuple(name for name in names if name in addresses and record.address not in addresses[name])


def _conflict(line: Line, name: str, record: Record, expected: Sequence[str], path: str) -> Problem:
    return Problem(
        f"{path}:{line.number}",
        f"{name} has the address {record.address} in the line {line.body.strip()!r}",
        f"{' and '.join(expected)}; correct or remove the line, or set `hosts_conflicts: comment` for the role hosts",
    )


def _block_position(lines: Sequence[Line], position: Optional[int], addresses: AddressesByName) -> Optional[int]:
    """Return `position`, or the index of an earlier line that shares a name with the block.

    The first line with a name decides the canonical name, which `hostname -f` prints (getaddrinfo(3), AI_CANONNAME).
    """
    for index, record in _unmanaged_records(lines[:position]):
        if any(name in addresses for name in record.names):
            return index
    return position


def _warnings(lines: Sequence[Line], addresses: AddressesByName, path: str) -> Iterator[str]:
    first_name = {address: name for name in reversed([*addresses]) for address in addresses[name]}
    for index, (address, loopback, names) in _unmanaged_records(lines):
        if loopback:
            continue
        place = f"{path}:{lines[index].number}"
        if "localhost" in names:
            yield f"{place}: localhost has the address {address}, which is not a loopback address"
        others = printable(" ".join(name for name in names if name not in addresses))
        if others and address in first_name:
            yield f"{place}: {address} is the address of {first_name[address]}, but has other names: {others}"


def _remove_names(line: Line, marker: str, names: Sequence[str]) -> list[Line]:
    """Return the line as a comment, followed by a line with its remaining names, if any."""
    fields, hash_sign, comment = line.body.partition("#")
    address, *words = re.findall(r"\s*\S+\s*", fields)
    remaining = "".join(word for word in words if word.strip().lower() not in names)
    if not remaining:
        return [Line(line.number, _DISABLED.format(marker) + line.text)]
    body = address + (remaining + hash_sign + comment if hash_sign else remaining.rstrip())
    backup = Line(line.number, _SHORTENED.format(marker) + line.body + (line.ending or "\n"))
    return [backup, Line(line.number, body + line.ending)]


def _restore_lines(file: SplitFile, marker: str) -> tuple[list[Line], Optional[int]]:
    """Undo `_remove_names`. Return the lines outside the block, and its position among them."""
    lines: list[Line] = []
    position = None
    original: Optional[Line] = None
    for index, line in enumerate(file.outside):
        position = len(lines) if index == file.position else position
        if original is not None:
            restored = original._replace(text=original.body + line.ending)
            lines += [restored] if _same_address(original, line) else [original, line]
            original = None
        elif line.text.startswith(_SHORTENED.format(marker)):
            original = line._replace(text=line.text.removeprefix(_SHORTENED.format(marker)))
        else:
            lines.append(line._replace(text=line.text.removeprefix(_DISABLED.format(marker))))
    if original is not None:
        lines.append(original)
    return lines, position


def _same_address(one: Line, other: Line) -> bool:
    first, second = _parse_record(one), _parse_record(other)
    return first is not None and second is not None and first.address == second.address
