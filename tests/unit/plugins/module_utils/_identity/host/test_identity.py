# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which source decides the cluster of a host, and the copy of the last keys."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._identity.host.identity import IDENTITY
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.cluster_state import RECORD, ca_cert_hash
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import PKI, STACKED_ETCD_MANIFEST
from ansible_collections.quorum.kube.plugins.modules.internal import cluster_identity
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import ignored_failures

INITIAL_ENV = "/etc/etcd/initial.env"


def test_the_ca_in_use_outranks_the_record_and_the_record_outranks_the_join(node):
    node.put(IDENTITY, {"name": "recorded", "ca_cert_hash": "sha256:recorded"})
    node.put(RECORD, {"cluster": "joined", "action": "join"})

    identity = node.run_module(cluster_identity)["identity"]

    assert ("recorded", ca_cert_hash(node)) == (identity["name"], identity["ca_cert_hash"])


@pytest.mark.parametrize("text", ["{", "[1]", "1"])
def test_a_damaged_record_leaves_the_name_from_the_init(server, text):
    server.put(IDENTITY, text)
    server.put(RECORD, {"cluster": "prod", "action": "init"})

    assert "prod" == server.run_module(cluster_identity)["identity"]["name"]


@pytest.mark.parametrize(
    ("marker", "process", "expected"),
    [
        (STACKED_ETCD_MANIFEST, "etcd", "stacked"),
        (INITIAL_ENV, "etcd", "external"),
        (INITIAL_ENV, "etcdctl", ""),
        ("/etc/default/etcd", "etcd", ""),
    ],
)
def test_only_a_managed_member_that_runs_counts_for_the_quorum(server, marker, process, expected):
    server.put(marker)
    server.put("/proc/1/comm", "systemd\n")
    server.put("/proc/2/comm", f"{process}\n")

    assert expected == server.run_module(cluster_identity)["etcd"]


def save_keys(host, files=(RECORD, f"{PKI}/ca.key"), **options):
    for path in files:
        host.put(path, "{}")
    return host.run_module(cluster_identity, **{"save_keys": True, **options})


def test_the_copy_of_the_keys_follows_links_and_reaches_the_disk(server):
    assert "/var/backups/quorum.kube/pki-20270115T080000Z" == save_keys(server)["directory"]
    assert [
        "cp --archive --dereference /etc/kubernetes/pki /var/backups/quorum.kube/pki-20270115T080000Z",
        "sync --file-system /var/backups/quorum.kube/pki-20270115T080000Z",
    ] == server.events


def test_a_failed_copy_fails_the_module(new_host):
    assert [] == ignored_failures(new_host, save_keys)


@pytest.mark.parametrize(
    ("options", "has_keys"),
    [
        pytest.param({"files": [RECORD]}, False, id="a worker node"),
        pytest.param({"files": [f"{PKI}/ca.key"]}, False, id="an unmanaged host"),
        pytest.param({"save_keys": False}, True, id="not requested"),
        pytest.param({"check_mode": True}, True, id="check mode"),
    ],
)
def test_no_keys_are_copied(server, options, has_keys):
    assert (has_keys, []) == (save_keys(server, **options)["has_keys"], server.events)
