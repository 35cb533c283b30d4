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
_REQUEST_PEM = re.compile(r"-----BEGIN CERTIFICATE REQUEST-----([\w+/=\s]+)-----END CERTIFICATE REQUEST-----\s*")
_KEY_PEM = re.compile(r"-----BEGIN ((?:RSA |EC )?(PRIVATE|PUBLIC) KEY)-----(.+?)-----END \1-----", re.DOTALL)
_SEQUENCE = 0x30
_EC_POINT = 0xA1
_VERSION = 0xA0
_EXTENSIONS = 0xA3
_UTC_TIME = 0x17
_OCTETS = 0x04
_DNS = 0x82
_ADDRESS = 0x87
_COMMON_NAME = bytes.fromhex("0603550403")
_EXTENSION_REQUEST = bytes.fromhex("06092a864886f70d01090e")
_SUBJECT_ALT_NAME = bytes.fromhex("0603551d11")
_RSA = bytes.fromhex("06092a864886f70d010101")
_CURVES = {bytes.fromhex("06082a8648ce3d030107"): "ECDSA-P256", bytes.fromhex("06052b81040022"): "ECDSA-P384"}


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


def key_algorithm(pem: str) -> str:
    """Return the kind of a certificate's key as kubeadm names it, such as RSA-2048; "" if it is unknown or damaged."""
    try:
        algorithm, key = _children([element for element in _fields(pem) if element.tag != _VERSION][5])
        kind, parameters = _children(algorithm)
        if kind.encoded != _RSA:
            return _CURVES.get(parameters.encoded, "")
        modulus = _children(next(_elements(key.content[1:])))[0]  # A BIT STRING starts with its unused bits.
    except (ValueError, IndexError, StopIteration):
        return ""
    return f"RSA-{int.from_bytes(modulus.content, 'big').bit_length()}"


def is_key_of(key: str, public: str) -> bool:
    """Return whether a private key belongs to the first certificate, or to any public key, in the PEM text `public`.

    Unlike the module ssl, this needs neither a file nor a certificate. A key without its public part, such as one of
    Ed25519, fits everything.
    """
    try:
        private = next(block for block in _KEY_PEM.finditer(key) if block[2] == "PRIVATE")
        part = _public_part(base64.b64decode(private[3]))
        known = [base64.b64decode(block[3]) for block in _KEY_PEM.finditer(public) if block[2] == "PUBLIC"]
        if _PEM.search(public):
            known.append([element for element in _fields(public) if element.tag != _VERSION][5].encoded)
    except (ValueError, IndexError, RecursionError, StopIteration, ZeroDivisionError):
        return False
    return any(part in candidate for candidate in known)


def _public_part(der: bytes) -> bytes:
    """Return the modulus of an RSA key (RFC 8017), or the point of an EC key (RFC 5915), also in PKCS #8 (RFC 5208)."""
    fields = _children(next(_elements(der)))
    if fields[1].tag == _SEQUENCE:
        inner = fields[2].content
        return _public_part(inner) if inner[0] == _SEQUENCE else b""
    if fields[1].tag == _OCTETS:
        return b"".join(field.content for field in fields if field.tag == _EC_POINT)
    modulus, exponent, secret, *primes = (int.from_bytes(field.content, "big") for field in fields[1:6])
    if any(modulus % prime or exponent * secret % (prime - 1) != 1 for prime in primes):
        raise ValueError("a damaged RSA key")
    return fields[1].encoded


def validity(pem: str) -> tuple[float, float]:
    """Return notBefore and notAfter in seconds since the epoch (RFC 5280, section 4.1.2.5)."""
    fields = [element for element in _fields(pem) if element.tag != _VERSION]
    not_before, not_after = map(_seconds, _elements(fields[3].content))
    return not_before, not_after


def common_name(pem: str) -> str:
    """Return the common name of the subject, or "" if it has none or the certificate is missing or damaged."""
    try:
        subject = [element for element in _fields(pem) if element.tag != _VERSION][4]
        pairs = (_children(pair) for name in _children(subject) for pair in _children(name))
        return next((value.content.decode() for kind, value in pairs if kind.encoded == _COMMON_NAME), "")
    except (ValueError, IndexError, StopIteration):
        return ""


def _seconds(element: Element) -> float:
    year = "%y" if element.tag == _UTC_TIME else "%Y"
    return datetime.strptime(element.content.decode("ascii"), year + "%m%d%H%M%S%z").timestamp()


def alternative_names(pem: str) -> list[str]:
    """Return the DNS names and IP addresses among the subject alternative names, in order."""
    for element in _fields(pem):
        if element.tag == _EXTENSIONS:
            return _alternative_names(element)
    return []


def requested_names(pem: str) -> tuple[list[str], list[str]]:
    """Return the common names and the alternative names in a certificate request (RFC 2986), or raise ValueError.

    The request may be hostile, so every repetition of a field counts, whichever of them the signer reads.
    """
    match = _REQUEST_PEM.fullmatch(pem)
    try:
        (request,) = _elements(base64.b64decode(match[1] if match else ""))
        _version, subject, _key, attributes = _children(_children(request)[0])
        pairs = [_children(pair) for name in _children(subject) for pair in _children(name)]
        requests = [_children(entry) for entry in _children(attributes) if entry.content.startswith(_EXTENSION_REQUEST)]
        return (
            [value.content.decode() for kind, value in pairs if kind.encoded == _COMMON_NAME],
            [name for _kind, values in requests for name in _alternative_names(values)],
        )
    except IndexError as error:
        raise ValueError("truncated DER") from error


def _alternative_names(parent: Element) -> list[str]:
    """Return the names in an element that contains sequences of extensions. Names of other types are empty."""
    extensions = (extension for sequence in _children(parent) for extension in _children(sequence))
    fields = (field for each in extensions if each.content.startswith(_SUBJECT_ALT_NAME) for field in _children(each))
    sequences = (sequence for field in fields if field.tag == _OCTETS for sequence in _children(field))
    return [_name(name) for sequence in sequences for name in _children(sequence)]


def _children(element: Element) -> list[Element]:
    return list(_elements(element.content))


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
        if tag & 0x1F == 0x1F:
            raise ValueError("a tag of several bytes, which X.509 does not use")
        position += 2
        if length & 0x80:
            count = length & 0x7F
            length = int.from_bytes(data[position : position + count], "big")
            position += count
        yield Element(tag, data[position : position + length], data[start : position + length])
        position += length
