# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A rescue renews the certificates of a node without a record, keeps the old files, and sees the cluster work."""

from __future__ import annotations

import itertools
from datetime import datetime, timezone

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._certificates.expiry import (
    API_SERVER,
    ETCD_CLIENT,
    KUBELET_SERVING,
    SAVED,
)
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.cluster_state import RECORD
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import (
    CA_CERT,
    KUBELET_CLIENT,
    KUBELET_CONF,
    KUBELET_CONFIG,
    manifest_path,
)
from ansible_collections.quorum.kube.plugins.modules.internal import node_rescue
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._certificates.host.test_renewal import (
    EXPIRED,
    FRESH,
    NEW,
    STAGED,
    kubeconfig,
    put_pair,
    set_up,
)
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import Fail, error
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import items, kube_object, manifest
from cryptography import x509
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import ec, rsa
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

CA_KEY, OTHER_KEY = Ed25519PrivateKey.generate(), Ed25519PrivateKey.generate()


def expired(name, signer=CA_KEY, key=None):
    """Return a certificate that has expired long ago, and its key. With the signer's own key, it is a CA."""
    key, pem = key or Ed25519PrivateKey.generate(), serialization.Encoding.PEM
    issuer, subject = (x509.Name.from_rfc4514_string(f"CN={text}") for text in ("kubernetes", name))
    start, end = (datetime(year, 1, 1, tzinfo=timezone.utc) for year in (2020, 2021))
    builder = x509.CertificateBuilder(issuer, subject, key.public_key(), 1, start, end)
    signed = builder.add_extension(x509.BasicConstraints(key is signer, None), True).sign(signer, None)
    key_pem = key.private_bytes(pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    return signed.public_bytes(pem).decode(), key_pem.decode()


CA, OWN = expired("kubernetes", key=CA_KEY), expired("system:node:m1")


def by_hand(host, **certificates):
    set_up(host, **{"client": OWN, **certificates}).remove(RECORD)
    host.put(KUBELET_CONF, f"client-certificate: {KUBELET_CLIENT}\n")
    host.put("/usr/bin/kubeadm", "", 0o755)
    return host


def preview(host, **options):
    return host.run_module(node_rescue, step="renew", check_mode=True, **options)


def test_the_node_finds_its_own_name_and_what_is_due(node):
    result = preview(by_hand(node, api_server=EXPIRED))

    assert ("m1", True, [API_SERVER, KUBELET_CLIENT], []) == (
        result["node_name"],
        result["is_control_plane"],
        result["renewal"]["due"],
        node.changes,
    )


def test_the_previous_files_stay_and_no_record_appears(node):
    assert "" == error(by_hand(node, api_server=EXPIRED).run_module(node_rescue, step="issue"))

    (directory,) = node.glob(f"{SAVED}*")
    assert (EXPIRED[0], NEW[0]) == (node.read(directory + API_SERVER), node.read(API_SERVER))
    assert (0o700, []) == (node.file(directory).stat().st_mode & 0o777, node.glob(f"{directory}/**/ca.key"))
    assert [] == [*node.glob("/var/lib/quorum.kube/*"), *node.glob("/run/quorum*")]


@pytest.mark.parametrize(
    ("previous", "kubeadm", "configuration", "expected"),
    [
        ("RSA-3072", "v1.31.0", {}, "RSA-3072"),
        ("ECDSA-P256", "v1.33.4", {}, "ECDSA-P256"),
        ("ECDSA-P384", "v1.34.0", {}, "ECDSA-P384"),
        ("ECDSA-P256", "v1.33.4", {"encryptionAlgorithm": "RSA-2048"}, "RSA-2048"),
        ("ECDSA-P384", "v1.33.4", {}, "RSA-2048"),
        ("ECDSA-P256", "v1.30.3", {}, "RSA-2048"),
    ],
)
def test_the_key_algorithm_stays_if_kubeadm_has_it(node, previous, kubeadm, configuration, expected):
    curve = {"ECDSA-P256": ec.SECP256R1(), "ECDSA-P384": ec.SECP384R1()}.get(previous)
    key = ec.generate_private_key(curve) if curve else rsa.generate_private_key(65537, 3072)
    by_hand(node, api_server=expired("kube-apiserver", key=key)).on("kubeadm version", kubeadm)
    configs = []
    node.on("certs renew all", lambda _call: configs.append(node.read(f"{STAGED}/kubeadm.yaml")))

    result = preview(node, cluster_configuration=configuration)

    assert (previous, expected, 365) == (result["previous_algorithm"], result["algorithm"], result["validity_days"])
    assert "" == error(node.run_module(node_rescue, step="issue", cluster_configuration=configuration))
    assert (kubeadm != "v1.30.3") == (f'"encryptionAlgorithm": "{expected}"' in configs[0])


def test_a_kubeconfig_with_an_expired_certificate_gets_the_file_that_the_kubelet_rotates(server):
    by_hand(server, client=FRESH).put(KUBELET_CONF, f"server: https://api\n{kubeconfig(OWN)}")

    assert "" == error(server.run_module(node_rescue, step="issue", kubelet_pem="signed"))
    assert (f"server: https://api\nclient-certificate: {KUBELET_CLIENT}\nclient-key: {KUBELET_CLIENT}\n", "signed") == (
        server.read(KUBELET_CONF),
        server.read(KUBELET_CLIENT),
    )


def test_a_worker_node_needs_no_kubectl(server):
    by_hand(server).remove("/usr/bin/kubectl")

    assert ("", []) == (error(server.run_module(node_rescue, step="renew", kubelet_pem="pem")), server.asked("kubectl"))


@pytest.mark.parametrize(
    ("removed", "options", "expected"),
    [
        (KUBELET_CONF, {}, f"{KUBELET_CONF}: missing"),
        (KUBELET_CLIENT, {}, f"{KUBELET_CLIENT}: missing or damaged"),
        ("/none", {"node_name": "m2"}, "kube_node_name: m2"),
        ("/usr/bin/kubeadm", {}, "kubeadm: not found"),
    ],
)
def test_a_problem_of_the_node_changes_nothing(node, removed, options, expected):
    by_hand(node, api_server=EXPIRED).remove(removed)

    assert (expected, []) == (error(node.run_module(node_rescue, step="renew", **options)), node.changes)


def test_the_binaries_can_be_beside_the_kubelet(server):
    by_hand(server, serving=EXPIRED).remove("/usr/bin/kubeadm")
    server.put("/opt/bin/kubeadm", "", 0o755)
    server.on("systemctl show kubelet", "ExecStart={ path=/opt/bin/kubelet ; argv[]=/opt/bin/kubelet $ARGS ; }")

    renewal = preview(server)["renewal"]

    assert (True, []) == (KUBELET_SERVING in renewal["due"], renewal["problems"])


@pytest.mark.parametrize(("texts", "expected"), [(FRESH, ""), (EXPIRED, f"{ETCD_CLIENT}: expired 24 hours ago")])
def test_the_client_certificate_for_an_external_etcd_is_left_to_its_ca(node, texts, expected):
    put_pair(by_hand(node, api_server=EXPIRED), ETCD_CLIENT, texts)

    assert (expected, texts[0]) == (error(node.run_module(node_rescue, step="issue")), node.read(ETCD_CLIENT))


@pytest.mark.parametrize(
    ("pem", "options", "expected"),
    [
        pytest.param(expired("system:node:n1"), {}, ["n1"], id="its own"),
        pytest.param(expired("system:node:n1", OTHER_KEY), {}, [], id="of another CA"),
        pytest.param((OWN[0], expired("any")[1]), {}, [], id="of another node, without its key"),
        pytest.param(expired("alice"), {}, [], id="of a person"),
        pytest.param((), {}, [], id="none"),
        pytest.param((), {"node_name": "n2"}, ["n2"], id="none, but the inventory has the name"),
    ],
)
def test_a_worker_node_gets_only_the_name_for_which_it_has_a_certificate(node, pem, options, expected):
    by_hand(node).put(CA_CERT, CA[0])

    result = node.run_module(node_rescue, step="sign", kubelet_pem="".join(pem), **options)

    assert expected == [call.line.split("system:node:")[1].split()[0] for call in node.asked("kubeconfig user")]
    assert bool(expected) == ("kubelet_pem" in result)


LEASES = {"kube-controller-manager": "kube-system", "kube-scheduler": "kube-system", "n1": "kube-node-lease"}


def verify(node, stale="", ready=True):
    times = itertools.count()

    def leases(_call):
        now = next(times)
        return items(
            *(
                kube_object("Lease", name, namespace=namespace, spec={"renewTime": 0 if name == stale else now})
                for name, namespace in LEASES.items()
            )
        )

    node.on("v1/leases$", leases)
    node.on("/v1/nodes$", items(kube_object("Node", "n1", ready=ready), kube_object("Node", "n2", ready=False)))
    return node.run_module(node_rescue, step="verify", nodes=["n1"])


def test_a_working_cluster_is_verified_without_a_change_and_names_the_other_nodes(node):
    assert ({"changed": False, "other_nodes": ["n2"]}, []) == (verify(by_hand(node)), node.changes)


@pytest.mark.parametrize("name", LEASES)
def test_a_client_that_does_not_write_fails_the_rescue(node, name):
    assert f"the cluster: {name} does not renew its Lease in {LEASES[name]}" == error(verify(by_hand(node), name))


def test_a_component_without_leader_election_needs_no_lease(node):
    by_hand(node).put(manifest_path("kube-scheduler"), manifest("kube-scheduler", "--leader-elect=false"))

    assert "" == error(verify(node, "kube-scheduler"))


def test_a_node_that_is_not_ready_fails_the_rescue(node):
    assert "the cluster: the Node n1 is not Ready" == error(verify(by_hand(node), ready=False))


def test_an_endpoint_that_is_down_fails_the_rescue(node):
    node.failing = "kubectl get --raw=/apis/coordination.k8s.io/v1/leases"

    assert error(verify(by_hand(node))).endswith(": an injected fault")


@pytest.mark.parametrize(("config", "expected"), [("", "the cluster: 401"), ("serverTLSBootstrap: true", "")])
def test_the_api_server_must_reach_its_kubelet_unless_that_waits_for_an_approval(node, config, expected):
    by_hand(node).on("m1/proxy/healthz", Fail("401"))
    node.put(KUBELET_CONFIG, config)

    assert expected == error(verify(node))
