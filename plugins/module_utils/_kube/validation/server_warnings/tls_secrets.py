# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The warning about a TLS Secret: the error of Go's `tls.X509KeyPair` (`pkg/registry/core/secret`, 1.28 - 1.38)."""

from __future__ import annotations

import base64
import re

from ...api.objects import Object, mapping, text
from ...api.versions import FeatureGates
from .values import Warnings

_BLOCK = r"(?m)^-----BEGIN ([A-Z0-9 ]+)-----\s*\n(?:.+:.*\n)*([\w\s+/=]*)-----END \1-----"
_SKIPPED = "input after skipping PEM blocks of the following types: [{}]"
# A private key contains its public key, so there is no need to parse DER. For RSA and for the curves P-256 and P-384:
# the encoded object identifier of the algorithm, and the bytes that precede the modulus or the point.
_ALGORITHMS = (
    (b"\x2a\x86\x48\x86\xf7\x0d\x01\x01\x01", rb"\x02\x01\x00\x02\x82.."),
    (b"\x2a\x86\x48\xce\x3d\x02\x01", rb"\xa1(?:\x44\x03\x42|\x64\x03\x62)\x00\x04"),
)


def secret_warnings(secret: Object, _gates: FeatureGates) -> Warnings:
    """Yield at most one warning. It contains nothing of the key."""
    if secret.get("type") != "kubernetes.io/tls":
        return
    if problem := _key_pair_problem(_pem_blocks(secret, "tls.crt"), _pem_blocks(secret, "tls.key")):
        yield "data", f"tls: {problem}"


def _decode(value: str) -> bytes:
    try:
        return base64.b64decode(value)
    except ValueError:
        return b""


def has_certificate(encoded: str) -> bool:
    """Return whether base64 data contains a certificate in PEM format."""
    return b"-----BEGIN CERTIFICATE-----" in _decode(encoded)


def _pem_blocks(secret: Object, key: str) -> dict[str, bytes]:
    """Return the first block of each type."""
    data = _decode(text(mapping(secret.get("data")).get(key))).decode("latin-1")
    blocks: dict[str, bytes] = {}
    for type_, body in re.findall(_BLOCK, text(mapping(secret.get("stringData")).get(key, data))):
        blocks.setdefault(type_, _decode(body))
    return blocks


def _key_pair_problem(certificates: dict[str, bytes], keys: dict[str, bytes]) -> str:
    if not certificates:
        return "failed to find any PEM data in certificate input"
    if len(certificates) == 1 and min(certificates).endswith("PRIVATE KEY"):
        found = "but did find a private key; PEM inputs may have been switched"
        return f"failed to find certificate PEM data in certificate input, {found}"
    if "CERTIFICATE" not in certificates:
        return f'failed to find "CERTIFICATE" PEM block in certificate {_SKIPPED.format(" ".join(certificates))}'
    if not keys:
        return "failed to find any PEM data in key input"
    if list(keys) == ["CERTIFICATE"]:
        return "found a certificate rather than a key in the PEM for the private key"
    key = next((body for type_, body in keys.items() if type_.endswith("PRIVATE KEY")), None)
    if key is None:
        return f'failed to find PEM block with type ending in "PRIVATE KEY" in key {_SKIPPED.format(" ".join(keys))}'
    for identifier, prefix in _ALGORITHMS:
        public = re.search(prefix + b"(.{64})", key, re.DOTALL)
        if public and public[1] not in certificates["CERTIFICATE"]:
            what = "key" if identifier in certificates["CERTIFICATE"] else "key type"
            return f"private {what} does not match public {what}"
    return ""
