# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Self-signed certificates for tests."""

from __future__ import annotations

from datetime import datetime
from ipaddress import ip_address

from cryptography import x509
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding


def certificate(*sans: str, year: int = 2040, subject: str = "CN=test") -> str:
    """Return a certificate in PEM that expires in that year."""
    key, name = Ed25519PrivateKey.generate(), x509.Name.from_rfc4514_string(subject)
    names = [x509.IPAddress(ip_address(san)) if san[-1].isdigit() else x509.DNSName(san) for san in sans]
    builder = x509.CertificateBuilder(name, name, key.public_key(), 1, datetime(2020, 1, 1), datetime(year, 1, 1))
    if names:
        builder = builder.add_extension(x509.SubjectAlternativeName(names), critical=False)
    return builder.sign(key, None).public_bytes(Encoding.PEM).decode()
