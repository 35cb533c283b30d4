# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the entries of a hosts file."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, Optional

from .._base.errors import InputError, Problem
from .._base.names import NAME_RULE, is_host_name, parse_address


class HostsEntry(NamedTuple):
    """A host or an API endpoint. The first name is the canonical one, as in hosts(5)."""

    key: str
    names: tuple[str, ...]
    addresses: tuple[str, ...]
    is_endpoint: bool = False

    def lines(self) -> list[str]:
        """Return one line per address, so that both IP families have the same names."""
        return [" ".join((address, *self.names)) for address in self.addresses]


def parse_entries(items: Sequence[Mapping[str, Any]], domain: Optional[str]) -> tuple[HostsEntry, ...]:
    """Return the distinct entries in the given order. Raise InputError with all problems, by the role's variables."""
    problems: list[Problem] = []
    if not items:
        problems.append(
            Problem("hosts_entries", "empty", "at least one entry; tasks_from: uninstall removes the block")
        )
    if domain and not is_host_name(domain):
        problems.append(Problem("hosts_domain", repr(domain), NAME_RULE))
    entries: dict[str, HostsEntry] = {}
    for index, item in enumerate(items):
        place = f"hosts_entries[{index}]"
        entry = _parse_entry(item, domain, place, problems)
        if entries.setdefault(entry.key, entry) != entry:
            problems.append(Problem(place, f"a second entry for {entry.key!r}", "one entry per host"))
    problems += _duplicates(list(entries.values()))
    if problems:
        raise InputError(problems)
    return tuple(entries.values())


def system_names(system_name: str) -> list[str]:
    """Return the valid long and short forms of the operating system's hostname."""
    names = (system_name.lower(), system_name.lower().partition(".")[0])
    return [name for name in names if is_host_name(name) and name != "localhost"]


def with_system_name(entries: Sequence[HostsEntry], hostname: str, system_name: str) -> tuple[HostsEntry, ...]:
    """Add the operating system's hostname to the entry `hostname`, unless another entry has that name."""
    taken = {name for entry in entries if entry.key != hostname for name in entry.names}
    extra = [name for name in system_names(system_name) if name not in taken]
    return tuple(
        entry._replace(names=_unique((*entry.names, *extra))) if entry.key == hostname else entry for entry in entries
    )


def _parse_entry(item: Mapping[str, Any], domain: Optional[str], place: str, problems: list[Problem]) -> HostsEntry:
    name = str(item["name"])
    endpoint = item.get("type") == "endpoint"
    aliases = tuple(str(alias) for alias in item.get("aliases") or ())
    for field, value in ((f"{place}.name", name), *((f"{place}.aliases", alias) for alias in aliases)):
        if value == "localhost" or not is_host_name(value):
            problems.append(Problem(field, repr(value), f"{NAME_RULE}, not ending in a number, not localhost"))
    addresses = [str(address) for address in item.get("addresses") or ()]
    if not addresses:
        problems.append(Problem(f"{place}.addresses", f"no address for {name!r}", "at least one IPv4 or IPv6 address"))
    parsed = [_canonical_address(address, f"{place}.addresses", problems) for address in addresses]
    return HostsEntry(name, _names(name, domain, endpoint, aliases), _unique(parsed), endpoint)


def _names(name: str, domain: Optional[str], endpoint: bool, aliases: Sequence[str]) -> tuple[str, ...]:
    if endpoint or not domain:
        return _unique((name, *aliases))
    short = name[: -len(domain) - 1] if name.endswith(f".{domain}") else name
    canonical = name if "." in name else f"{name}.{domain}"
    return _unique((canonical, short, *aliases))


def _canonical_address(text: str, place: str, problems: list[Problem]) -> str:
    address = parse_address(text)
    if address is None or address.is_unspecified or address.is_multicast:
        problems.append(Problem(place, repr(text), "the IPv4 or IPv6 address of one host, without a zone"))
    return text if address is None else str(address)


def _duplicates(entries: Sequence[HostsEntry]) -> list[Problem]:
    """Return a problem for each name that two entries share and each address that two hosts share."""
    names: dict[str, str] = {}
    addresses: dict[str, str] = {}
    claims = [(entry, "name", name, names) for entry in entries for name in entry.names]
    claims += [
        (entry, "address", address, addresses)
        for entry in entries
        if not entry.is_endpoint
        for address in entry.addresses
    ]
    return [
        Problem(f"hosts_entries: {entry.key}", f"the {kind} {claim}, also used by {taken[claim]}", f"a unique {kind}")
        for entry, kind, claim, taken in claims
        if taken.setdefault(claim, entry.key) != entry.key
    ]


def _unique(items: Sequence[str]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(items))
