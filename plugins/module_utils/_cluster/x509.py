# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read X.509 certificates with the standard library, because many hosts have no openssl."""

from __future__ import annotations

import base64
import hashlib
import ipaddress
import re
from collections.abc import Iterator
from datetime import datetime
from typing import NamedTuple

_PEM = re.compile(r"-----BEGIN CERTIFICATE-----(.+?)-----END CERTIFICATE-----", re.DOTALL)
_VERSION = 0xA0
_EXTENSIONS = 0xA3
_UTC_TIME = 0x17
_OCTETS = 0x04
_DNS = 0x82
_ADDRESS = 0x87
_SUBJECT_ALT_NAME = bytes.fromhex("0603551d11")


class Element(NamedTuple):
    """A DER element. `encoded` includes the tag and the length."""

    tag: int
    content: bytes
    encoded: bytes


def client_certificate(kubeconfig: str, part: str = "certificate") -> str:
    """Return the embedded client certificate of a kubeconfig in PEM, or its "key"; "" if it has none."""
    embedded = re.search(rf"client-{part}-data: (\S+)", kubeconfig)
    return base64.b64decode(embedded[1]).decode("ascii") if embedded else ""


def public_key_hash(pem: str) -> str:
    """Return kubeadm's CA certificate hash: `sha256:` and the digest of the SubjectPublicKeyInfo (RFC 7469)."""
    fields = [element for element in _fields(pem) if element.tag != _VERSION]
    return "sha256:" + hashlib.sha256(fields[5].encoded).hexdigest()


def validity(pem: str) -> tuple[float, float]:
    """Return notBefore and notAfter in seconds since the epoch (RFC 5280, section 4.1.2.5)."""
    fields = [element for element in _fields(pem) if element.tag != _VERSION]
    not_before, not_after = map(_seconds, _elements(fields[3].content))
    return not_before, not_after


def _seconds(element: Element) -> float:
    year = "%y" if element.tag == _UTC_TIME else "%Y"
    return datetime.strptime(element.content.decode("ascii"), year + "%m%d%H%M%S%z").timestamp()


def alternative_names(pem: str) -> list[str]:
    """Return the DNS names and IP addresses among the subject alternative names, in order."""
    for element in _fields(pem):
        if element.tag == _EXTENSIONS:
            for extension in _elements(next(_elements(element.content)).content):
                if extension.content.startswith(_SUBJECT_ALT_NAME):
                    octets = [part for part in _elements(extension.content) if part.tag == _OCTETS]
                    return [_name(name) for name in _elements(next(_elements(octets[0].content)).content)]
    return []


def _name(element: Element) -> str:
    if element.tag == _ADDRESS:
        return str(ipaddress.ip_address(element.content))
    return element.content.decode("ascii", "replace") if element.tag == _DNS else ""


def _fields(pem: str) -> list[Element]:
    """Return the fields of the TBSCertificate (RFC 5280, section 4.1)."""
    match = _PEM.search(pem)
    if not match:
        raise ValueError("no certificate in PEM")
    certificate = next(_elements(base64.b64decode(match.group(1))))
    return list(_elements(next(_elements(certificate.content)).content))


def _elements(data: bytes) -> Iterator[Element]:
    position = 0
    while position < len(data):
        start, tag, length = position, data[position], data[position + 1]
        position += 2
        if length & 0x80:
            count = length & 0x7F
            length = int.from_bytes(data[position : position + count], "big")
            position += count
        yield Element(tag, data[position : position + length], data[start : position + length])
        position += length
