# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which keys a control plane can start with."""

from __future__ import annotations

import base64

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._backup.backup import SavedFile
from ansible_collections.quorum.kube.plugins.module_utils._backup.keys import unusable_files
from ansible_collections.quorum.kube.plugins.module_utils._base.x509 import is_key_of
from ansible_collections.quorum.kube.tests.unit.plugins.certificates import key_pair
from cryptography.hazmat.primitives.asymmetric import ec, rsa
from cryptography.hazmat.primitives.serialization import PrivateFormat

PATH = "/etc/kubernetes/pki/encryption.yaml"
NEW_KEYS = {"RSA": lambda: rsa.generate_private_key(65537, 2048), "EC": lambda: ec.generate_private_key(ec.SECP384R1())}


@pytest.mark.parametrize("key_format", [PrivateFormat.TraditionalOpenSSL, PrivateFormat.PKCS8], ids=["plain", "PKCS8"])
@pytest.mark.parametrize("algorithm", NEW_KEYS)
def test_a_key_fits_only_its_own_certificate_and_public_key(algorithm, key_format):
    key, certificate, public = key_pair(NEW_KEYS[algorithm](), key_format)
    _key, other_certificate, other_public = key_pair(NEW_KEYS[algorithm]())

    for text in (certificate, public, certificate + other_certificate, other_public + public):
        assert is_key_of(key, text)
    for text in (other_certificate, other_public, other_certificate + certificate, certificate[:200], ""):
        assert not is_key_of(key, text)
    for text in (key[:100], public, ""):
        assert not is_key_of(text, certificate)


def test_an_rsa_key_with_a_damaged_secret_fits_nothing():
    key, certificate, _public = key_pair(NEW_KEYS["RSA"]())
    lines = key.splitlines()
    lines[8] = "A" * 64

    assert not is_key_of("\n".join(lines), certificate)


@pytest.mark.parametrize(
    ("providers", "is_usable"),
    [
        ("[{kms: {name: vault}}, {identity: {}}]", True),
        (f"[{{aescbc: {{keys: [{{secret: {'A' * 32}}}]}}}}]", True),
        (f"[{{secretbox: {{keys: [{{secret: {'A' * 32}}}]}}}}]", False),
        ("[{aesgcm: {keys: []}}]", False),
        ("[]", False),
        ("text", False),
    ],
)
def test_an_encryption_configuration_needs_providers_with_keys_of_the_right_size(providers, is_usable):
    cluster = {"apiServer": {"extraArgs": [{"name": "encryption-provider-config", "value": PATH}]}}
    file = SavedFile(PATH, 0o600, base64.b64encode(f"resources: [{{providers: {providers}}}]".encode()).decode())

    assert is_usable == (not list(unusable_files(cluster, [file], yaml.safe_load)))


@pytest.mark.parametrize("name", ["ca.key", "ca.crt"])
def test_half_a_key_pair_is_not_compared(name):
    assert [] == list(unusable_files({}, [SavedFile(f"/etc/kubernetes/pki/{name}", 0o600, "")], yaml.safe_load))


def test_a_provider_without_settings_is_not_used():
    cluster = {"apiServer": {"extraArgs": [{"name": "encryption-provider-config", "value": PATH}]}}
    config = {"resources": [{"providers": [{"aescbc": None, "identity": {}}]}]}

    assert [] == list(unusable_files(cluster, [SavedFile(PATH, 0o600, "")], lambda _text: config))
