# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._status.host.resilience import missing_protections


@pytest.mark.parametrize(
    ("path", "text", "expected"),
    [
        pytest.param(
            "keepalived/keepalived.conf",
            "unicast_peer { a }",
            ["the rejection of forged VRRP packets"],
            id="an old keepalived",
        ),
        pytest.param("keepalived/keepalived.conf", "unicast_peer { a min_ttl 255 }", [], id="a current keepalived"),
        pytest.param(
            "haproxy/haproxy.cfg",
            "backend kube_api",
            ["haproxy's server state across reloads"],
            id="an old haproxy",
        ),
        pytest.param(
            "kubernetes/kubelet.conf",
            "",
            ["memory reservations and graceful shutdown", "the repair of lost routes and rules"],
            id="an old node",
        ),
    ],
)
def test_hosts_of_an_earlier_version_lack_protections(host, path, text, expected):
    for role in ("haproxy", "keepalived"):
        host.write(f"/etc/systemd/system/{role}.service.d/quorum-kube.conf", "")
    host.write(f"/etc/{path}", text)

    assert expected == list(missing_protections(host, is_managed_node=True))
