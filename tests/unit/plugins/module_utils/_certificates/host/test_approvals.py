# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which requests of the kubelets get an approval, and what the module then waits for."""

from __future__ import annotations

import base64
import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._certificates.kubelet_csrs import CONFIG_MAP, SIGNER
from ansible_collections.quorum.kube.plugins.modules.internal import kubelet_certificates
from ansible_collections.quorum.kube.tests.unit.plugins.certificates import certificate
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import Fail, error
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import items
from cryptography import x509
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding

NODES = [{"node_name": "n1", "address": "10.0.0.4", "addresses": ["10.1.0.4"]}]
RECORDED = {"n1": "n1 10.0.0.4 10.1.0.4"}


def request(name="n1", signer=SIGNER, conditions=()):
    builder = x509.CertificateSigningRequestBuilder(x509.Name.from_rfc4514_string("CN=system:node:n1"))
    builder = builder.add_extension(x509.SubjectAlternativeName([x509.DNSName(name)]), critical=False)
    pem = builder.sign(Ed25519PrivateKey.generate(), None).public_bytes(Encoding.PEM)
    return {
        "metadata": {"name": "csr-1", "creationTimestamp": "", "resourceVersion": "7"},
        "spec": {"signerName": signer, "username": "system:node:n1", "request": base64.b64encode(pem).decode()},
        "status": {"conditions": conditions},
    }


def approve(node, *requests, recorded=RECORDED, **options):
    node.config_maps.update({CONFIG_MAP: recorded} if recorded else {})
    node.on("get .*certificatesigningrequests", items(*requests))
    return node.run_module(kubelet_certificates, **{"nodes": NODES, **options})


def test_an_approval_names_the_version_that_was_checked(node):
    assert {"changed": True, "approved": ["csr-1"]} == approve(node, request())
    assert [
        (
            "kubectl replace --raw=/apis/certificates.k8s.io/v1/certificatesigningrequests/csr-1/approval "
            "--filename=- < ..."
        )
    ] == node.changes
    assert "7" == json.loads(node.asked("approval")[0].stdin)["metadata"]["resourceVersion"]


@pytest.mark.parametrize(
    ("options", "warnings"),
    [
        ({"name": "api"}, 1),
        ({"signer": "kubernetes.io/kube-apiserver-client"}, 0),
        ({"conditions": [{"type": "Denied"}]}, 0),
    ],
    ids=["another name", "another signer", "denied"],
)
def test_no_other_request_is_approved(node, options, warnings):
    assert ({"changed": False, "approved": []}, [], warnings) == (
        approve(node, request(**options)),
        node.changes,
        len(node.warnings),
    )


def test_a_failed_approval_does_not_count(node):
    node.on("approval", Fail("conflict"))

    assert ([], 1) == (approve(node, request())["approved"], len(node.warnings))


@pytest.mark.parametrize(("recorded", "verb"), [(None, "apply --server-side"), ({"removed": "removed"}, "replace")])
def test_the_record_loses_the_names_of_removed_nodes(node, recorded, verb):
    assert approve(node, recorded=recorded)["changed"]
    assert RECORDED == json.loads(node.asked(f"kubectl {verb}")[0].stdin)["data"]


def test_an_empty_inventory_does_not_clear_the_record(node):
    assert ("nodes: an empty list", []) == (error(approve(node, nodes=[])), node.events)


def test_check_mode_neither_approves_nor_waits(node):
    assert approve(node, request(), recorded={**RECORDED, "old": ""}, expected_nodes=["n1"], check_mode=True)["changed"]
    assert ([], []) == (node.changes, node.warnings)


@pytest.mark.parametrize(
    ("answers", "warnings"),
    [
        pytest.param(["", certificate()], 0, id="it arrives"),
        pytest.param([""], 1, id="it has none"),
        pytest.param([certificate(year=2021)], 1, id="it has expired"),
        pytest.param([Fail()], 0, id="the kubelet is down"),
    ],
)
def test_a_new_kubelet_without_a_certificate_is_reported(node, answers, warnings):
    node.on("10.0.0.4:10250", *answers)

    approve(node, expected_nodes=["n1"])

    assert warnings == len(node.warnings)
