# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which fix a certificate needs, and when its expiry blocks a run."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._certificates.certificate import DAY, YEAR, Certificate
from ansible_collections.quorum.kube.plugins.module_utils._certificates.expiry import API_SERVER, RENEW, expiring


@pytest.mark.parametrize(
    ("path", "days", "managed", "expected"),
    [
        (API_SERVER, 31, True, []),
        (API_SERVER, -1, True, [(RENEW, False)]),
        (API_SERVER, 1, False, [("renew it with the tool that issued it", False)]),
        (API_SERVER, -1, False, [("renew it with the tool that issued it", True)]),
        ("/etc/kubernetes/pki/own.crt", -1, False, [("renew it with the tool that issued it", False)]),
        ("/etc/kubernetes/pki/ca.crt", 89, True, [("replace the CA, see docs/certificates.md", False)]),
        ("/etc/etcd/pki/ca.crt", 89, True, [("run quorum.kube.etcd_rotate_ca", False)]),
        ("/etc/etcd/pki/peer.crt", 29, False, [(RENEW, False)]),
    ],
)
def test_the_fix_of_a_certificate_that_is_due(path, days, managed, expected):
    found = expiring([Certificate(path, days * DAY, YEAR)], 30, managed)

    assert expected == [(expiry.fix, expiry.blocks_site) for expiry in found]


@pytest.mark.parametrize(
    ("days", "expected"), [((30,), []), ((0,), [True]), ((1, -1), [False]), ((-1, 1), [True])], ids=str
)
def test_only_an_expired_certificate_of_the_api_server_blocks_a_run(days, expected):
    paths = (API_SERVER, "/etc/kubernetes/pki/own.crt")
    certificates = [Certificate(path, left * DAY, YEAR) for path, left in zip(paths, days)]

    assert expected == [expiry.blocks_site for expiry in expiring(certificates, 30, managed=False)]
