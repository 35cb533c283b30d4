# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The certificates of a member, and when they are renewed."""

from __future__ import annotations

from datetime import datetime, timedelta, timezone

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._etcd.certificates import (
    CurrentCertificate,
    DesiredCertificate,
    member_certificates,
    renewal_reasons,
    trusts_other_ca,
)

NOW = datetime(2026, 11, 30, tzinfo=timezone.utc)
DESIRED = DesiredCertificate("m1", "", frozenset({"m1"}), frozenset({"10.77.0.1"}), frozenset({"server", "client"}))
BASELINE = CurrentCertificate(
    DESIRED, signed_by_ca=True, matches_key=True, expires=NOW + timedelta(days=364), lifetime=timedelta(days=365)
)


def pem(text):
    return f"-----BEGIN CERTIFICATE-----\n{text}\n-----END CERTIFICATE-----\n"


@pytest.mark.parametrize(
    ("expected", "trusted", "ca"),
    [
        pytest.param(False, "", pem("new"), id="a host that trusts no CA yet"),
        pytest.param(False, pem("old"), pem("old"), id="the same"),
        pytest.param(False, pem("old"), pem("old") + pem("next"), id="a rotation begins"),
        pytest.param(False, pem("old") + pem("next"), pem("next").strip(), id="a rotation ends"),
        pytest.param(True, pem("old"), pem("new"), id="another"),
        pytest.param(True, pem("old"), "", id="none yet"),
    ],
)
def test_detects_a_host_that_trusts_another_ca(expected, trusted, ca):
    assert expected == trusts_other_ca(trusted, ca)


@pytest.mark.parametrize(
    ("expected", "found"),
    [
        pytest.param([], BASELINE, id="a certificate that serves on"),
        pytest.param([], BASELINE._replace(expires=NOW + timedelta(days=90)), id="the last day of its rest"),
        pytest.param(["it does not exist"], None, id="E7: none"),
        pytest.param(
            ["it expires on 2027-02-27, in less than 90 days"],
            BASELINE._replace(expires=NOW + timedelta(days=90, seconds=-1)),
            id="it expires soon",
        ),
        pytest.param(
            ["it expired on 2026-11-29"], BASELINE._replace(expires=NOW - timedelta(days=1)), id="it has expired"
        ),
        pytest.param(
            ["it does not match its key", "the etcd CA has not signed it"],
            BASELINE._replace(signed_by_ca=False, matches_key=False),
            id="another key and another ca",
        ),
        pytest.param(
            [
                "its subject is m10, not m1",
                "it lacks m1",
                "it has m10, which is no longer needed",
                "it lacks 10.77.0.1",
                "it has 10.77.0.11, which is no longer needed",
                "it lacks client",
            ],
            BASELINE._replace(
                content=DesiredCertificate(
                    "m10", "", frozenset({"m10"}), frozenset({"10.77.0.11"}), frozenset({"server"})
                )
            ),
            id="E8: another's names",
        ),
    ],
)
def test_returns_all_renewal_reasons(expected, found):
    assert expected == renewal_reasons(found, DESIRED, NOW, 90)


def test_a_member_has_a_certificate_for_each_of_its_tasks():
    member = {"name": "m1", "address": "10.77.0.1", "addresses": ["10.77.0.1", "fd77:0::1"], "names": ["m1.k8s.lan"]}

    names, addresses = {"m1.k8s.lan", "m1", "etcd.k8s.lan"}, {"10.77.0.1", "fd77::1", "10.77.0.9"}

    found = member_certificates(member, ["etcd.k8s.lan", "10.77.0.9"])

    assert {
        "server": ("m1", "", {*names, "localhost"}, {*addresses, "127.0.0.1", "::1"}, {"server", "client"}),
        "peer": ("m1", "", names, addresses, {"server", "client"}),
        "health": ("etcd-health", "", set(), set(), {"client"}),
        "backup": ("etcd-backup", "", set(), set(), {"client"}),
    } == found
    assert ["etcd", "etcd", "root", "root"] == [certificate.key_owner for certificate in found.values()]


@pytest.mark.parametrize(("days", "expected"), [(400, []), (3650, ["it lasts 365 days, and a new one 3650"])])
def test_o14_a_much_longer_lifetime_applies_at_once(days, expected):
    assert expected == renewal_reasons(BASELINE, DESIRED, NOW, 90, timedelta(days=days))
