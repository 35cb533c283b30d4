# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The etcd CA. openssl verifies what it signs."""

from __future__ import annotations

import subprocess
from datetime import timedelta

import pytest
from ansible.errors import AnsibleActionFail
from ansible_collections.quorum.kube.plugins.module_utils._etcd.certificates import DesiredCertificate, renewal_reasons
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.etcd.ca import CertificateAuthority, now, serial
from cryptography import x509

DESIRED = DesiredCertificate(
    "m1", "", frozenset({"m1", "m1.k8s.lan"}), frozenset({"10.77.0.1", "fd77::1"}), frozenset({"server", "client"})
)
CURVE = ("-algorithm", "EC", "-pkeyopt", "ec_paramgen_curve:P-256")


def openssl(*arguments):
    done = subprocess.run(["openssl", *map(str, arguments)], capture_output=True, text=True, check=True)
    return done.stdout


def create_ca(directory, name, passphrase="", days=365):
    """Create a CA with openssl. Return the path of its certificate and the text of its key."""
    certificate, key = directory / f"{name}.crt", directory / f"{name}.key"
    sealed = ("-aes256", "-pass", f"pass:{passphrase}") if passphrase else ()
    openssl("genpkey", *CURVE, *sealed, "-out", key)
    opened = ("-passin", f"pass:{passphrase}") if passphrase else ()
    usage = ("-addext", "keyUsage=critical,keyCertSign")
    openssl("req", "-x509", "-key", key, *opened, *usage, "-subj", f"/CN={name}", "-days", days, "-out", certificate)
    return certificate, key.read_text()


@pytest.fixture(scope="module")
def directory(tmp_path_factory):
    return tmp_path_factory.mktemp("authorities")


@pytest.fixture(scope="module")
def ca(directory):
    return CertificateAuthority(*create_ca(directory, "etcd"), "")


@pytest.fixture(scope="module")
def public_key(directory):
    openssl("genpkey", *CURVE, "-out", directory / "host.key")
    return openssl("pkey", "-in", directory / "host.key", "-pubout")


def test_a_certificate_has_exactly_the_desired_content(ca, public_key, directory):
    text, dummy = ca.sign(public_key, DESIRED, 365, now())
    (directory / "leaf.crt").write_text(text)

    output = openssl("x509", "-in", directory / "leaf.crt", "-noout", "-text")

    assert openssl("verify", "-x509_strict", "-CAfile", directory / "etcd.crt", directory / "leaf.crt").endswith(
        ": OK\n"
    )
    assert "DNS:m1, DNS:m1.k8s.lan, IP Address:10.77.0.1, IP Address:FD77:0:0:0:0:0:0:1" in output
    assert "TLS Web Client Authentication, TLS Web Server Authentication" in output
    assert "CA:FALSE" in output
    assert "Digital Signature\n" in output
    assert public_key == openssl("x509", "-in", directory / "leaf.crt", "-noout", "-pubkey")
    assert f"serial={serial(text)}\n" == openssl("x509", "-in", directory / "leaf.crt", "-noout", "-serial")
    assert [] == renewal_reasons(ca.inspect(text, public_key), DESIRED, now(), 364)


def test_a_certificate_never_outlives_the_ca(directory, public_key):
    short = CertificateAuthority(*create_ca(directory, "short", days=10), "")

    ends = short.sign(public_key, DESIRED, 365, now())[1]

    assert ends - now() <= timedelta(days=10)


def test_detects_another_ca_with_the_same_name(ca, directory, public_key):
    (directory / "other").mkdir()
    other = CertificateAuthority(*create_ca(directory / "other", "etcd"), "")

    found = ca.inspect(other.sign(public_key, DESIRED, 365, now())[0], public_key)

    assert ["the etcd CA has not signed it"] == renewal_reasons(found, DESIRED, now(), 90)


def test_a_certificate_must_match_its_key(ca, directory, public_key):
    text = ca.sign(public_key, DESIRED, 365, now())[0]
    other = openssl("pkey", "-in", directory / "etcd.key", "-pubout")

    assert (False, False) == (ca.inspect(text, other).matches_key, ca.inspect(text, "").matches_key)


@pytest.mark.parametrize(
    "text", ["", "no certificate", "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"]
)
def test_a_malformed_certificate_is_none(ca, public_key, text):
    assert ca.inspect(text, public_key) is None


def test_in_a_bundle_the_certificate_of_the_key_signs(directory, public_key):
    old, old_key = create_ca(directory, "old")
    new, new_key = create_ca(directory, "new")
    bundle = directory / "bundle.crt"
    bundle.write_text(old.read_text() + new.read_text())

    before, after = CertificateAuthority(bundle, old_key, ""), CertificateAuthority(bundle, new_key, "")
    text = before.sign(public_key, DESIRED, 365, now())[0]

    assert (True, False) == (
        before.inspect(text, public_key).signed_by_ca,
        after.inspect(text, public_key).signed_by_ca,
    )
    assert bundle.read_text() == after.bundle


@pytest.mark.parametrize(
    ("expected", "passphrase"),
    [
        ("expected its passphrase", "wrong"),
        ("expected a key without a passphrase, or its passphrase", ""),
    ],
)
def test_a_wrong_passphrase_is_rejected_and_not_shown(directory, expected, passphrase):
    certificate, key = create_ca(directory, "sealed", "right")

    with pytest.raises(AnsibleActionFail) as raised:
        CertificateAuthority(certificate, key, passphrase)

    assert str(raised.value).startswith(f"ca_key_content: cannot load the CA key ({expected})")


def test_an_encrypted_key_signs_and_is_not_shown_in_errors(directory, public_key):
    certificate, key = create_ca(directory, "elsewhere", "right")

    given = CertificateAuthority(certificate, key, "right")
    with pytest.raises(AnsibleActionFail) as raised:
        CertificateAuthority(certificate, key, "wrong")

    assert [] == renewal_reasons(
        given.inspect(given.sign(public_key, DESIRED, 365, now())[0], public_key), DESIRED, now(), 90
    )
    assert str(raised.value).startswith("ca_key_content: cannot load the CA key (expected its passphrase)")


def test_the_key_of_another_ca_is_rejected(directory):
    certificate, dummy = create_ca(directory, "one")
    dummy, key = create_ca(directory, "two")

    with pytest.raises(AnsibleActionFail, match="belongs to no certificate of"):
        CertificateAuthority(certificate, key, "")


def test_a_missing_bundle_is_reported(tmp_path):
    with pytest.raises(AnsibleActionFail, match="expected the CA on the controller"):
        CertificateAuthority(tmp_path / "ca.crt", "", "")


def test_a_client_certificate_has_no_names_and_cannot_serve(ca, public_key):
    client = DesiredCertificate("etcd-health")
    text = ca.sign(public_key, client, 365, now())[0]

    assert client == ca.inspect(text, public_key).content
    assert x509.SubjectAlternativeName.oid not in [
        extension.oid for extension in x509.load_pem_x509_certificate(text.encode()).extensions
    ]
