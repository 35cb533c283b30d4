# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A renewal replaces what is due, and succeeds only once each component uses the new files."""

from __future__ import annotations

import base64
import errno
import json
import os
import re
from datetime import datetime, timedelta, timezone
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._certificates.expiry import API_SERVER, KUBELET_SERVING
from ansible_collections.quorum.kube.plugins.module_utils._certificates.host import files as certificate_files
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.cluster_state import (
    RECORD,
    ca_cert_hash,
)
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import (
    API_MANIFEST,
    KUBELET_CLIENT,
    KUBELET_CONF,
    KUBELET_CONFIG,
    PKI,
    STACKED_ETCD_MANIFEST,
)
from ansible_collections.quorum.kube.plugins.modules.internal import (
    node_certificates,
    node_certificates_info,
)
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import error, ignored_failures
from cryptography import x509
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

NODE = {"node_name": "m1", "address": "10.0.0.1"}
SCHEDULER_CONF = "/etc/kubernetes/scheduler.conf"
STAGED = "/tmp/control-plane"


def pair(days_left):
    """Return a certificate that lasts a year, and its key."""
    key, name = Ed25519PrivateKey.generate(), x509.Name.from_rfc4514_string("CN=test")
    end = datetime.fromtimestamp(1_800_000_000, timezone.utc) + timedelta(days_left)
    signed = x509.CertificateBuilder(name, name, key.public_key(), 1, end - timedelta(365), end).sign(key, None)
    pem = serialization.Encoding.PEM
    key_pem = key.private_bytes(pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    return signed.public_bytes(pem).decode(), key_pem.decode()


NEW, FRESH, DUE, EXPIRED = map(pair, (364, 300, 10, -1))


def put_pair(host, path, texts):
    host.put(path, texts[0])
    host.put(path.replace(".crt", ".key"), texts[1], 0o600)


def kubeconfig(texts):
    certificate, key = (base64.b64encode(text.encode()).decode() for text in texts)
    return f"client-certificate-data: {certificate}\nclient-key-data: {key}\n"


def set_up(host, api_server=FRESH, client=FRESH, serving=FRESH):
    """The components have run for an hour. The kubelet loads its serving certificate only when it starts."""

    def renew_all(_call):
        put_pair(host, STAGED + API_SERVER, NEW)
        host.put(STAGED + SCHEDULER_CONF, kubeconfig(NEW))

    host.put(RECORD, {"done": True})
    host.put(KUBELET_CLIENT, "".join(client))
    host.put(SCHEDULER_CONF, kubeconfig(FRESH), 0o600)
    host.put("/proc/uptime", "3600 0")
    host.put("/usr/bin/kubectl", "", 0o755)
    for path, texts in {
        f"{PKI}/ca.crt": FRESH,
        f"{PKI}/front-proxy-ca.crt": FRESH,
        API_SERVER: api_server,
        KUBELET_SERVING: serving,
    }.items():
        put_pair(host, path, texts)
    for pid, _manifest in getattr(host, "pods", {}).values():
        host.put(f"/proc/{pid}/stat", "1 (name) " + "0 " * 20)
    os.utime(host.file(SCHEDULER_CONF), (0, 0))
    host.on("certs renew all", renew_all)
    host.on("certs etcd-server", lambda _call: put_pair(host, f"/tmp/kubelet{PKI}/etcd/server.crt", NEW))
    host.on("kubeconfig user", kubeconfig(NEW))
    host.on(":6443/certificate", lambda _call: host.read(API_SERVER))
    host.on(":10250/certificate", lambda _call: NEW[0] if host.asked("restart kubelet") else serving[0])
    return host


def renew(host, step="renew", **options):
    result = host.run_module(node_certificates, step=step, **NODE, **options)
    host.events[:] = [event.partition(" --config")[0] for event in host.events if not event.startswith("write /tmp")]
    return result


def inspect(host, **options):
    return host.run_module(node_certificates_info, **NODE, **options)["renewal"]


SCENARIOS = {
    "control plane": lambda node: renew(set_up(node, api_server=DUE)),
    "client": lambda node: renew(set_up(node, client=DUE)),
    "serving": lambda node: renew(set_up(node, serving=DUE)),
}


def test_the_control_plane_gets_files_from_a_staging_directory_and_must_serve_them(node):
    assert "" == error(SCENARIOS["control plane"](node))
    assert [
        "lock",
        "kubeadm certs renew all --rootfs=/tmp/control-plane",
        "write /etc/kubernetes/scheduler.conf 600",
        "write /etc/kubernetes/pki/apiserver.crt 644",
        "write /etc/kubernetes/pki/apiserver.key 600",
        "write /etc/kubernetes/admin.conf 644",
        "wait 30 s",
        "wait 120 s: 10.0.0.1:6443/readyz",
        "wait 30 s",
        "wait 120 s: 127.0.0.1:10257/healthz",
        "wait 30 s",
        "wait 120 s: 127.0.0.1:10259/healthz",
        "wait 120 s: 10.0.0.1:6443/certificate",
        "wait 3 s: 10.0.0.1:10250/certificate",
        "systemctl reset-failed quorum-kube-certificates",
    ] == node.events
    assert (NEW[0], 0o600) == (node.read(API_SERVER), node.file(f"{STAGED}{PKI}/ca.key").stat().st_mode & 0o777)


def test_a_new_client_certificate_restarts_the_kubelet_and_needs_a_heartbeat(node):
    assert "" == error(SCENARIOS["client"](node))
    assert [
        "kubeadm kubeconfig user --client-name=system:node:m1 --org=system:nodes --rootfs=/tmp/control-plane",
        "write /var/lib/kubelet/pki/kubelet-client-recovered.pem 600",
        "remove /var/lib/kubelet/pki/kubelet-client-current.pem",
        "systemctl restart kubelet",
        "systemctl reset-failed quorum-kube-certificates",
    ] == node.changes
    assert ("".join(NEW), True, 1) == (
        node.read(KUBELET_CLIENT),
        node.file(KUBELET_CLIENT).is_symlink(),
        len(node.asked("leases/m1")),
    )


def test_a_kubelet_that_keeps_its_old_serving_certificate_restarts(server):
    server.start_units("kubelet")

    assert "" == error(SCENARIOS["serving"](server))
    assert [
        "lock",
        "kubeadm init phase certs etcd-ca --rootfs=/tmp/kubelet",
        "kubeadm init phase certs etcd-server --rootfs=/tmp/kubelet",
        "write /var/lib/kubelet/pki/kubelet.crt 644",
        "write /var/lib/kubelet/pki/kubelet.key 600",
        "wait 3 s: 10.0.0.1:10250/certificate",
        "systemctl restart kubelet",
        "wait 120 s: 10.0.0.1:10250/certificate",
        "sleep 10 s",
        "systemctl reset-failed quorum-kube-certificates",
    ] == server.events


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        (
            "control plane",
            ["10.0.0.1:10250/certificate", "systemctl reset-failed quorum-kube-certificates", "systemctl show kubelet"],
        ),
        ("client", ["10.0.0.1:10250/certificate", "systemctl reset-failed quorum-kube-certificates"]),
        (
            "serving",
            ["10.0.0.1:10250/certificate", "systemctl reset-failed quorum-kube-certificates", "systemctl show kubelet"],
        ),
    ],
)
def test_no_failed_step_goes_unnoticed(new_node, name, expected):
    assert expected == ignored_failures(new_node, SCENARIOS[name])


def test_nothing_changes_while_nothing_is_due(node):
    assert (False, ["systemctl reset-failed quorum-kube-certificates"]) == (
        renew(set_up(node))["changed"],
        node.changes,
    )


def test_a_worker_node_installs_the_certificate_that_it_gets_and_signs_nothing(server):
    renew(set_up(server, api_server=DUE, client=EXPIRED), "issue", kubelet_pem="signed")

    assert ("signed", []) == (server.read(KUBELET_CLIENT), server.asked("kubeadm"))


@pytest.mark.parametrize(
    ("api_server", "is_running", "restarts"),
    [(EXPIRED, True, 1), (DUE, False, 1), (DUE, True, 0)],
    ids=["expired", "stopped", "due"],
)
def test_the_first_step_restarts_the_kubelet_only_to_end_an_outage_and_waits_for_nothing(
    node, api_server, is_running, restarts
):
    node.units["kubelet"] = int(is_running)

    renew(set_up(node, api_server=api_server), "issue")

    assert (restarts, []) == (len(node.asked("restart kubelet")), node.asked("readyz"))


@pytest.mark.parametrize(
    ("pattern", "expected"),
    [
        (":6443/certificate", "kube-apiserver: port 6443 serves another certificate"),
        (":2379/certificate", "etcd: port 2379 serves another certificate"),
    ],
)
def test_a_server_with_the_old_certificate_fails_the_renewal(node, pattern, expected):
    node.put(STACKED_ETCD_MANIFEST)
    set_up(node, api_server=DUE).on(pattern, DUE[0])

    assert expected == error(renew(node))


@pytest.mark.parametrize(
    ("age", "restarts"), [(60, ["kube-scheduler"]), (7200, []), (-60, [])], ids=["newer", "older", "in the future"]
)
def test_a_component_restarts_if_its_kubeconfig_is_newer_than_its_process(node, age, restarts):
    os.utime(set_up(node).file(SCHEDULER_CONF), (0, node.clock.time() - age))

    result = renew(node)

    assert (restarts, bool(restarts), len(restarts)) == (
        result["renewal"]["restart"],
        result["changed"],
        len(node.asked("kill")),
    )


def test_an_api_server_restarts_before_its_loopback_certificate_expires(node):
    set_up(node).put("/proc/uptime", f"{731 * 86400} 0")

    assert ["kube-apiserver"] == inspect(node)["restart"]


@pytest.mark.parametrize(("served", "restarts"), [(DUE, ["kubelet"]), (NEW, [])], ids=["due", "not due"])
def test_an_interrupted_renewal_restarts_the_kubelet_only_for_a_certificate_that_is_due(node, served, restarts):
    set_up(node).on(":10250/certificate", served[0])

    assert restarts == inspect(node)["restart"]


@pytest.mark.parametrize(
    ("files", "expected"),
    [
        pytest.param({RECORD: '{"done": false}', API_SERVER: DUE[0]}, [], id="an incomplete join"),
        pytest.param(
            {KUBELET_CLIENT: "", KUBELET_CONF: KUBELET_CLIENT}, [KUBELET_CLIENT], id="a lost client certificate"
        ),
        pytest.param({KUBELET_CLIENT: ""}, [], id="a kubelet that uses another one"),
        pytest.param(
            {KUBELET_SERVING: DUE[0], KUBELET_CONFIG: "tlsCertFile: /own"}, [], id="a serving certificate of the user"
        ),
        pytest.param({SCHEDULER_CONF: kubeconfig(DUE)}, [SCHEDULER_CONF], id="a kubeconfig"),
    ],
)
def test_the_due_files(node, files, expected):
    set_up(node)
    for path, text in files.items():
        node.put(path, text)

    assert expected == inspect(node)["due"]


def test_a_full_renewal_leaves_the_client_certificate_to_the_kubelet(node):
    assert [API_SERVER, SCHEDULER_CONF, KUBELET_SERVING] == inspect(set_up(node), renew_all=True)["due"]


def test_only_an_expired_serving_certificate_is_no_outage(node):
    assert [False, True] == [inspect(set_up(node, **{name: EXPIRED}))["expired"] for name in ("serving", "client")]


@pytest.mark.parametrize(
    ("path", "texts", "expected"),
    [
        pytest.param(f"{PKI}/ca.crt", EXPIRED, "/etc/kubernetes/pki/ca.crt: expired 24 hours ago", id="expired"),
        pytest.param(
            f"{PKI}/front-proxy-ca.crt",
            (FRESH[0], NEW[1]),
            f"{PKI}/front-proxy-ca.key: missing, damaged or not the key of {PKI}/front-proxy-ca.crt",
            id="another key",
        ),
        pytest.param(
            f"{PKI}/etcd/server.crt",
            FRESH,
            "/etc/kubernetes/pki/etcd/ca.crt: missing or damaged",
            id="that of a stacked etcd is missing",
        ),
    ],
)
def test_a_ca_that_cannot_sign_changes_nothing(node, path, texts, expected):
    put_pair(set_up(node, api_server=DUE), path, texts)

    assert expected == error(renew(node))
    assert [] == node.changes


@pytest.mark.parametrize("period", ["0s", "1y", "1h tomorrow"])
def test_an_invalid_validity_changes_nothing(node, period):
    result = renew(set_up(node, api_server=DUE), cluster_configuration={"certificateValidityPeriod": period})

    assert (True, []) == (repr(period) in error(result), node.events)


def test_kubeadm_gets_the_validity_and_the_algorithm_of_the_cluster(node):
    cluster = {"certificateValidityPeriod": "2400h30m", "encryptionAlgorithm": "ECDSA-P256"}

    renew(set_up(node, api_server=DUE), cluster_configuration=cluster)

    assert {
        "apiVersion": "kubeadm.k8s.io/v1beta4",
        "kind": "ClusterConfiguration",
        "kubernetesVersion": "v1.33.4",
        "certificateValidityPeriod": "8641800s",
        "encryptionAlgorithm": "ECDSA-P256",
    } == json.loads(node.read(f"{STAGED}/kubeadm.yaml").splitlines()[-1])


def test_kubeadm_gets_a_private_copy_of_each_ca(node):
    renew(set_up(node, api_server=DUE))

    names = ("ca.crt", "ca.key", "front-proxy-ca.crt", "front-proxy-ca.key")
    assert [*FRESH, *FRESH] == [node.read(f"{STAGED}{PKI}/{name}") for name in names]


def test_a_full_disk_replaces_neither_the_key_nor_the_certificate(node, monkeypatch):
    def fsync(descriptor):
        if os.fstat(descriptor).st_size == len(NEW[0]):
            raise OSError(errno.ENOSPC, "full")

    before = set_up(node, serving=DUE).files("/var/lib/kubelet")
    monkeypatch.setattr(certificate_files, "os", SimpleNamespace(**{**vars(os), "fsync": fsync}))

    assert ("the host: full", before) == (error(renew(node)), node.files("/var/lib/kubelet"))


def test_a_lost_key_is_replaced_by_a_private_one(node):
    set_up(node).remove(f"{PKI}/apiserver.key")

    assert "" == error(renew(node, "issue"))
    assert 0o600 == node.file(f"{PKI}/apiserver.key").stat().st_mode & 0o777


def test_a_signature_for_a_worker_node_changes_nothing_on_the_signer(node):
    result = renew(set_up(node, api_server=DUE), "sign", ca_cert_hash=ca_cert_hash(node))

    assert ("".join(NEW), 1) == (result["kubelet_pem"], len(node.changes))


def test_a_renewed_file_keeps_its_owner(node, monkeypatch):
    owners = []
    monkeypatch.setattr(os, "fchown", lambda _descriptor, *owner: owners.append(owner))
    old = set_up(node, serving=DUE).file(KUBELET_SERVING).stat()

    renew(node, "issue")

    assert [(old.st_uid, old.st_gid)] * 2 == owners


def test_a_worker_node_needs_no_key_of_the_ca(server):
    set_up(server, client=DUE).remove(f"{PKI}/ca.key")
    server.put(KUBELET_CONF)

    renewal = inspect(server)

    assert ([KUBELET_CLIENT], []) == (renewal["due"], renewal["problems"])


def test_a_damaged_certificate_of_the_ca_cannot_sign(node):
    set_up(node, api_server=DUE).put(f"{PKI}/front-proxy-ca.crt", "damaged")

    assert [f"{PKI}/front-proxy-ca.crt"] == [problem["place"] for problem in inspect(node)["problems"]]


def test_the_old_file_of_a_kubelet_that_requests_its_certificate_is_not_renewed(node):
    set_up(node, serving=DUE).put(KUBELET_CONFIG, "serverTLSBootstrap: true\n")

    renewal = inspect(node)

    assert ([], []) == (renewal["due"], renewal["restart"])


def test_a_ca_without_its_key_is_no_problem_while_nothing_is_due(node):
    set_up(node).remove(f"{PKI}/ca.key")

    assert [] == inspect(node)["problems"]


@pytest.mark.parametrize(("version", "expected"), [("v1.32.3", ["kube-apiserver"]), ("v1.33.4", [])])
def test_an_old_api_server_restarts_within_its_first_year(node, version, expected):
    set_up(node).put("/proc/uptime", f"{300 * 86400} 0")
    node.put(API_MANIFEST, re.sub(r"v1\.\d+\.\d+", version, node.read(API_MANIFEST)))

    assert expected == inspect(node)["restart"]


def test_a_validity_that_an_old_kubeadm_would_ignore_changes_nothing(node):
    set_up(node, api_server=DUE).on("kubeadm version", "v1.30.3")

    result = renew(node, cluster_configuration={"certificateValidityPeriod": "2400h"})

    assert (True, []) == ("which kubeadm v1.30.3 lacks" in error(result), node.changes)
