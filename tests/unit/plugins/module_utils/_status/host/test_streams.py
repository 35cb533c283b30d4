# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which answers of a kubelet show that kubectl exec fails."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import API_MANIFEST
from ansible_collections.quorum.kube.plugins.module_utils._status.health import ClusterHealth, Node, Pod
from ansible_collections.quorum.kube.plugins.module_utils._status.host import streams
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import manifest

NODE = Node("n1", "", False, "v1.34.3", (), (), (), ("fd00::1",))
POD = Pod("coredns-a", "kube-dns", "n1", "", False)
X509 = (500, b"error dialing backend: x509\n")


def errors(host, monkeypatch, answers, node=NODE, pod=POD):
    def request(client, path, _timeout):
        assert ("fd00::1", "/portForward/kube-system/coredns-a") == (client.address, path)
        answer = answers.pop(0) if len(answers) > 1 else answers[0]
        if isinstance(answer, OSError):
            raise answer
        return answer

    host.write(API_MANIFEST, manifest("kube-apiserver"))
    monkeypatch.setattr(streams.HttpClient, "request", request)
    return dict(streams.stream_errors(host, ClusterHealth(nodes=(node,), pods=(pod,))))


@pytest.mark.parametrize(
    ("answers", "expected"),
    [
        pytest.param([(101, b"")], None, id="a stream"),
        pytest.param([X509], "error dialing backend: x509", id="a certificate of the runtime"),
        pytest.param([(405, b"")], "the kubelet returns 405", id="no debugging handlers"),
        pytest.param([X509, (101, b"")], None, id="one failure"),
        pytest.param([(404, b"pod does not exist")], None, id="a kubelet that has just started"),
        pytest.param([(500, b"rpc error: sandbox is not running")], None, id="just after a reboot"),
        pytest.param([OSError("tlsv1 alert internal error")], None, id="no serving certificate yet"),
    ],
)
def test_only_a_stream_that_keeps_failing_is_an_error(host, monkeypatch, answers, expected):
    assert expected == errors(host, monkeypatch, answers).get("n1")


def test_nodes_and_pods_that_are_not_ready_are_skipped(host, monkeypatch):
    assert {} == errors(host, monkeypatch, [X509], node=NODE._replace(not_ready_reason="down"))
    assert {} == errors(host, monkeypatch, [X509], pod=POD._replace(not_ready_reason="starting"))


def test_only_a_system_pod_of_a_node_with_an_address_is_tried(host, monkeypatch):
    assert {} == errors(host, monkeypatch, [X509], node=NODE._replace(addresses=()))
    assert {} == errors(host, monkeypatch, [X509], pod=POD._replace(app="other"))


def test_no_stream_is_tried_without_the_flags_of_an_api_server_or_a_port(host, monkeypatch):
    host.write("/var/lib/kubelet/config.yaml", "port: typo\n")
    assert {} == errors(host, monkeypatch, [X509])

    for path in ("/var/lib/kubelet/config.yaml", API_MANIFEST):
        host.remove(path)
    assert () == streams.stream_errors(host, ClusterHealth(nodes=(NODE,), pods=(POD,)))
