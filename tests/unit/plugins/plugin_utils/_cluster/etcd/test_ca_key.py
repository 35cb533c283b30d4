# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A lost or locked key never leads to a second CA."""

from __future__ import annotations

from datetime import datetime

import pytest
from ansible.errors import AnsibleActionFail
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.etcd.ca import (
    CertificateAuthority,
    has_newer_ca,
    key_problems,
)
from cryptography import x509
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

PEM = serialization.Encoding.PEM
KEY = (
    Ed25519PrivateKey.generate()
    .private_bytes(PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    .decode()
)


def bundle(*years):
    key, name = Ed25519PrivateKey.generate(), x509.Name.from_rfc4514_string("CN=ca")
    builders = (
        x509.CertificateBuilder(name, name, key.public_key(), 1, datetime(year, 1, 1), datetime(2040, 1, 1))
        for year in years
    )
    return "".join(builder.sign(key, None).public_bytes(PEM).decode() for builder in builders)


@pytest.mark.parametrize(
    ("key", "passphrase", "has_certificate", "places"),
    [
        pytest.param("", "", False, [], id="no CA yet"),
        pytest.param(KEY, "", True, [], id="both"),
        pytest.param("", "", True, ["etcd_ca_dir"], id="the key is lost"),
        pytest.param(KEY, "other", True, ["etcd_ca_passphrase"], id="another passphrase"),
    ],
)
def test_an_existing_ca_needs_its_key(tmp_path, key, passphrase, has_certificate, places):
    certificate = tmp_path if has_certificate else tmp_path / "missing"

    assert places == [problem.place for problem in key_problems("ca.key", key, "", certificate, passphrase)]


def test_the_key_of_another_ca_signs_nothing(tmp_path):
    (tmp_path / "ca.crt").write_text(bundle(2020), encoding="ascii")

    with pytest.raises(AnsibleActionFail, match="belongs to no certificate"):
        CertificateAuthority(tmp_path / "ca.crt", KEY, "")


@pytest.mark.parametrize(("years", "expected"), [((2020, 2022), True), ((2021,), False), ((2020,), False), ((), False)])
def test_the_newest_ca_of_each_bundle_decides_which_is_newer(years, expected):
    assert expected == has_newer_ca(bundle(*years), bundle(2019, 2021))
