# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parse and format public keys, known_hosts, authorized_keys and ssh_config."""

from __future__ import annotations

import base64
import binascii
import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple, Optional

from .._base.errors import InputError, Problem
from .trust import Peer, Trust

SSH_PORT = 22

_KEY = re.compile(r"(?:^|\s)((?:ssh|ecdsa|sk-ssh|sk-ecdsa)-[A-Za-z0-9@.-]+) ([A-Za-z0-9+/]+={0,2})(?: (.*))?$")
_COMMENT = re.compile(r"quorum\.kube/[^/ ]+/(\S+)\Z")
_OPTION = re.compile(r'[A-Za-z][A-Za-z0-9-]*(="(?:[^"\\\n]|\\")*")?\Z')


class PublicKey(NamedTuple):
    """A public key without its comment."""

    algorithm: str
    blob: str

    def __str__(self) -> str:
        return f"{self.algorithm} {self.blob}"


class Identity(NamedTuple):
    """The user keys, host keys and sshd port that a host returned in this run."""

    keys: tuple[PublicKey, ...]
    host_keys: tuple[PublicKey, ...]
    port: Optional[int]


NOT_CONTACTED = Identity((), (), None)


def parse_key(line: str) -> Optional[PublicKey]:
    """Return the key in a line of a .pub, authorized_keys or known_hosts file, or None."""
    match = _KEY.search(line.strip())
    if match is None:
        return None
    algorithm, blob, _comment = match.groups()
    try:
        decoded = base64.b64decode(blob, validate=True)
    except binascii.Error:
        return None
    return PublicKey(algorithm, blob) if decoded[4 : 4 + len(algorithm)] == algorithm.encode() else None


def key_owner(line: str) -> Optional[str]:
    """Return the host in the comment of a managed key, or None for other lines."""
    match = _COMMENT.search(line.strip())
    return match.group(1) if match else None


def _parse_keys(lines: Iterable[str], place: str, problems: list[Problem]) -> tuple[PublicKey, ...]:
    """Return the valid keys, and append a problem for each other line."""
    keys = [(line, parse_key(line)) for line in lines]
    problems += [Problem(place, repr(line), "a public key") for line, key in keys if key is None]
    return tuple(key for _line, key in keys if key)


def parse_identities(items: Iterable[Mapping[str, Any]]) -> dict[str, Identity]:
    """Return the identities by hostname. Raise InputError for invalid keys."""
    problems: list[Problem] = []
    identities: dict[str, Identity] = {}
    for item in items:
        keys = _parse_keys(item.get("public_keys") or (), f"identities: {item['name']}.public_keys", problems)
        host_keys = _parse_keys(item.get("host_keys") or (), f"identities: {item['name']}.host_keys", problems)
        identities[item["name"]] = Identity(keys, host_keys, item.get("port"))
    if problems:
        raise InputError(problems)
    return identities


def named_identities(results: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the identity in each host's result. A host can neither choose its name nor make the others fail."""

    def keys(lines: Any) -> list[str]:
        return [str(key) for line in lines if (key := parse_key(str(line)))] if isinstance(lines, list) else []

    return [
        {
            "name": name,
            "public_keys": keys(identity.get("public_keys")),
            "host_keys": keys(identity.get("host_keys")),
            "port": int(identity["port"]) if identity.get("port") in range(1, 65536) else None,
        }
        for name, result in results.items()
        if isinstance(identity := result.get("identity"), Mapping)
    ]


def check_options(options: Sequence[str]) -> None:
    """Raise InputError for malformed key options (sshd(8), AUTHORIZED_KEYS FILE FORMAT)."""
    problems = [
        Problem("ssh_trust_authorized_options", repr(option), 'a name as in sshd(8), with ="value" if it takes one')
        for option in options
        if not _OPTION.match(option)
    ]
    if problems:
        raise InputError(problems)


def with_stored_host_keys(
    peers: Sequence[Peer], identities: Mapping[str, Identity], block: Sequence[str]
) -> dict[str, Identity]:
    """Add the host keys and port from the known_hosts `block` for each peer that was not contacted."""
    result = dict(identities)
    records = [_parse_known_host(line) for line in block]
    for peer in peers:
        if not identities.get(peer.name, NOT_CONTACTED).host_keys:
            stored = [(port, key) for name, port, key in records if name == peer.name and key]
            if stored:
                result[peer.name] = Identity((), tuple(key for _port, key in stored), stored[0][0])
    return result


def known_hosts(peers: Sequence[Peer], identities: Mapping[str, Identity]) -> list[str]:
    """Return a line for each host key of each peer, with all its names and addresses."""
    lines: list[str] = []
    for peer in peers:
        identity = identities.get(peer.name, NOT_CONTACTED)
        names = [_host_pattern(name, peer.port or identity.port) for name in (*peer.names, *peer.addresses)]
        lines += [f"{','.join(names)} {key}" for key in sorted(identity.host_keys)]
    return lines


def authorized_keys(
    trust: Trust, identities: Mapping[str, Identity], block: Sequence[str], options: Sequence[str], from_addresses: bool
) -> list[str]:
    """Return a line for each key of each source. A host that was not contacted keeps its keys in `block`."""
    # sshd rejects a key with two `from` options.
    from_addresses = from_addresses and not any(option.lower().startswith("from=") for option in options)
    lines: list[str] = []
    for peer in trust.sources:
        stored = (parse_key(line) for line in block if key_owner(line) == peer.name)
        keys = identities.get(peer.name, NOT_CONTACTED).keys or filter(None, stored)
        origin = ['from="' + ",".join(peer.addresses) + '"'] if from_addresses else []
        prefix = ",".join([*options, *origin])
        lines += [" ".join(filter(None, (prefix, str(key), trust.comment(peer.name)))) for key in keys]
    return lines


def unexpected_sources(trust: Trust, block: Sequence[str]) -> list[str]:
    """Return the hosts that have a key in the authorized_keys `block`, although the mesh does not allow it."""
    return sorted(set(filter(None, map(key_owner, block))) - {peer.name for peer in trust.sources})


def obsolete_keys(trust: Trust, identities: Mapping[str, Identity], block: Sequence[str]) -> list[PublicKey]:
    """Return the keys in the authorized_keys `block` that their host no longer has, or that belong to removed hosts."""
    names = {peer.name for peer in trust.hosts}
    obsolete: list[PublicKey] = []
    for line in block:
        owner, key = key_owner(line), parse_key(line)
        if owner is None or key is None:
            continue
        if owner not in names or (owner in identities and key not in identities[owner].keys):
            obsolete.append(key)
    return obsolete


def revoked_keys(
    trust: Trust,
    identities: Mapping[str, Identity],
    block: Sequence[str],
    obsolete: Sequence[PublicKey],
    extra: Sequence[str],
) -> list[str]:
    """Return the RevokedKeys lines, without any key in use. Raise InputError if an `extra` key is invalid or in use.

    A host can claim any key, so only this host and those that may log in to it can keep one from being revoked.
    """
    names = (trust.hostname, *(peer.name for peer in trust.sources))
    in_use = {key for name in names for key in identities.get(name, NOT_CONTACTED).keys}
    problems: list[Problem] = []
    extra_keys = _parse_keys(extra, "ssh_trust_revoked_keys", problems)
    problems += [
        Problem("ssh_trust_revoked_keys", str(key), "a key that no host uses") for key in extra_keys if key in in_use
    ]
    if problems:
        raise InputError(problems)
    return sorted(map(str, {*filter(None, map(parse_key, block)), *obsolete, *extra_keys} - in_use))


def client_config(trust: Trust, user: str, key_file: str, identities: Mapping[str, Identity]) -> list[str]:
    """Return the ssh_config lines that give `user` the address, port and key for each target."""
    lines: list[str] = []
    for peer in trust.targets:
        port = peer.port or identities.get(peer.name, NOT_CONTACTED).port or SSH_PORT
        lines += [f"Match localuser {user} originalhost {','.join(peer.names)}", f"    HostName {peer.addresses[0]}"]
        if port != SSH_PORT:
            lines.append(f"Match localuser {user} originalhost {','.join((*peer.names, *peer.addresses))}")
            lines.append(f"    Port {port}")
    if lines:
        patterns = [name for peer in trust.targets for name in (*peer.names, *peer.addresses)]
        lines += [
            f"Match localuser {user} user {user} originalhost {','.join(patterns)}",
            f"    IdentityFile {key_file}",
            "    StrictHostKeyChecking yes",
        ]
    return lines


def bind_config(trust: Trust, user: str) -> list[str]:
    """Return the ssh_config lines that select a source address in `from=`. The kernel may prefer another, or a VIP."""
    sources = trust.source_addresses()
    lines: list[str] = []
    for address in dict.fromkeys(sources.values()):
        patterns = ",".join(name for name, source in sources.items() if source == address)
        lines += [f"Match localuser {user} user {user} originalhost {patterns}", f"    BindAddress {address}"]
    return lines


def _host_pattern(name: str, port: Optional[int]) -> str:
    return f"[{name}]:{port}" if port and port != SSH_PORT else name


def _parse_known_host(line: str) -> tuple[str, Optional[int], Optional[PublicKey]]:
    """Return the first name, the port and the key of a managed known_hosts line."""
    first = line.split(" ", 1)[0].split(",", 1)[0]
    match = re.match(r"\[(.+)\]:(\d+)\Z", first)
    return (match.group(1), int(match.group(2)), parse_key(line)) if match else (first, None, parse_key(line))
