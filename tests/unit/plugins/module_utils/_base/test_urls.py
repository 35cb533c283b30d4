# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Places in URLs."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.urls import url


@pytest.mark.parametrize(
    ("place", "expected"),
    [
        ("fd77::100", "https://[fd77::100]:8443"),
        ("172.19.170.100", "https://172.19.170.100:8443"),
        ("api.k8s.lan", "https://api.k8s.lan:8443"),
    ],
)
def test_only_an_ipv6_address_stands_in_brackets(place, expected):
    assert expected == url("https", place, 8443)
