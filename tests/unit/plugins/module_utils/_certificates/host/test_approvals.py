# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which requests of the kubelets get an approval, and what the module then waits for."""

from __future__ import annotations

import base64
import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._certificates.kubelet_csrs import CONFIG_MAP, SIGNER
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import PKI, manifest_path
from ansible_collections.quorum.kube.plugins.modules.internal import kubelet_certificates
from ansible_collections.quorum.kube.tests.unit.plugins.certificates import certificate
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import Fail, error
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import items, kube_object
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


def reporting(**addresses):
    """Return the Nodes with these InternalIPs."""
    nodes = []
    for name, texts in addresses.items():
        entries = [{"type": "InternalIP", "address": text} for text in texts.split()]
        nodes.append(kube_object("Node", name, status={"addresses": entries}))
    return items(*nodes)


def record(node, *answers, services="10.96.0.0/16,fd96::/112", recorded=None, **options):
    """Return the new data of the ConfigMap. The inventory has a second address only for n3."""
    node.put(manifest_path("kube-apiserver"), f"    - --service-cluster-ip-range={services}\n")
    node.put(manifest_path("kube-controller-manager"), "    - --cluster-cidr=10.244.0.0/16,fd44::/56\n")
    node.put(f"{PKI}/apiserver.crt", certificate("fd00::100"))
    node.on("get nodes", *answers)
    hosts = [{"node_name": f"n{number}", "address": f"10.0.0.{number}"} for number in (1, 2, 3)]
    hosts[1]["groups"] = ["kube_control_plane"]
    hosts[2]["addresses"] = ["10.0.0.3", "fd00::3"]
    approve(node, nodes=hosts, recorded=recorded, **options)
    return json.loads(node.asked("kubectl (apply|replace) --(server|file)")[-1].stdin)["data"]


def test_a_node_gets_one_second_address_if_the_inventory_has_none(node):
    nodes = reporting(n1="10.0.0.1 FD00:0::1 fd00::11", n2="10.0.0.2", n3="10.0.0.3 fd00::33", stranger="fd00::9")

    assert {"n1": "n1 10.0.0.1 fd00::1", "n2": "n2 10.0.0.2", "n3": "n3 10.0.0.3 fd00::3"} == record(node, nodes)


def test_one_family_takes_no_address_from_a_node(node):
    assert "n1 10.0.0.1" == record(node, reporting(n1="fd00::1"), services="10.96.0.0/16")["n1"]
    assert [] == node.asked("get nodes")


@pytest.mark.parametrize(
    "address",
    [
        pytest.param("fd00::2", id="another Node's"),
        pytest.param("fd00::3", id="another host's in the inventory"),
        pytest.param("fd00::100", id="the API's"),
        pytest.param("fd96::1", id="a Service's"),
        pytest.param("fd44::5", id="a pod's"),
        pytest.param("::ffff:10.0.0.2", id="another node's IPv4 address in IPv6"),
        pytest.param("fd00::2%eth0", id="another Node's with a zone"),
        pytest.param("10.0.0.9", id="of the primary family"),
        *("::1", "::", "fe80::1", "ff02::1", "kubernetes"),
    ],
)
def test_a_node_does_not_get_an_address_that_cannot_be_its_own(node, address):
    assert "n1 10.0.0.1" == record(node, reporting(n1=address, n2="fd00::2"))["n1"]


def test_a_control_plane_node_gets_a_second_address_that_the_api_has_too(node):
    assert "n2 10.0.0.2 fd00::100" == record(node, reporting(n2="10.0.0.2 fd00::100"))["n2"]


def test_a_node_keeps_its_second_address_when_another_one_claims_it(node):
    data = record(node, reporting(n1="fd00::2", n2="fd00::2"), recorded={"n2": "n2 10.0.0.2 fd00::2"})

    assert ("n1 10.0.0.1", "n2 10.0.0.2 fd00::2") == (data["n1"], data["n2"])


def test_a_second_address_that_a_new_kubelet_reports_late_is_recorded(node):
    node.on("10.0.0.1:10250", "", certificate())

    data = record(node, reporting(n1="10.0.0.1"), reporting(n1="10.0.0.1 fd00::1"), expected_nodes=["n1"])

    assert "n1 10.0.0.1 fd00::1" == data["n1"]
