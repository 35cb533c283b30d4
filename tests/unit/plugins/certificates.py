# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Self-signed certificates for tests."""

from __future__ import annotations

from datetime import datetime
from ipaddress import ip_address

from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat, PublicFormat


def certificate(*sans: str, year: int = 2040, subject: str = "CN=test") -> str:
    """Return a certificate in PEM that expires in that year."""
    key, name = Ed25519PrivateKey.generate(), x509.Name.from_rfc4514_string(subject)
    names = [x509.IPAddress(ip_address(san)) if san[-1].isdigit() else x509.DNSName(san) for san in sans]
    builder = x509.CertificateBuilder(name, name, key.public_key(), 1, datetime(2020, 1, 1), datetime(year, 1, 1))
    if names:
        builder = builder.add_extension(x509.SubjectAlternativeName(names), critical=False)
    return builder.sign(key, None).public_bytes(Encoding.PEM).decode()


def key_pair(key=None, key_format: PrivateFormat = PrivateFormat.TraditionalOpenSSL) -> tuple[str, str, str]:
    """Return a private key, its certificate and its public key in PEM. By default, it is a new EC key."""
    key, name = key or ec.generate_private_key(ec.SECP256R1()), x509.Name.from_rfc4514_string("CN=test")
    builder = x509.CertificateBuilder(name, name, key.public_key(), 1, datetime(2020, 1, 1), datetime(2040, 1, 1))
    return (
        key.private_bytes(Encoding.PEM, key_format, NoEncryption()).decode(),
        builder.sign(key, SHA256()).public_bytes(Encoding.PEM).decode(),
        key.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo).decode(),
    )


def shared_keys() -> dict[str, str]:
    """Return the files that all control plane nodes share, by their paths in /etc/kubernetes/pki."""
    files = {}
    for name in ("ca", "front-proxy-ca", "etcd/ca"):
        files[f"{name}.key"], files[f"{name}.crt"], _public = key_pair()
    files["sa.key"], _certificate, files["sa.pub"] = key_pair()
    files["encryption.yaml"] = (
        "apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\nresources:\n- resources: [secrets]\n"
        f"  providers: [{{secretbox: {{keys: [{{name: key1, secret: {'A' * 43}=}}]}}}}, {{identity: {{}}}}]\n"
    )
    return files
