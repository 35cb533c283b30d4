# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The readers behind the module health_info."""

from __future__ import annotations

import json
import time

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._certificates.host.reader import certificates
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import ADMIN_CONF
from ansible_collections.quorum.kube.plugins.module_utils._linux import swap
from ansible_collections.quorum.kube.plugins.module_utils._linux.services import keepalived_stands_by
from ansible_collections.quorum.kube.plugins.module_utils._status.host import health, resilience
from ansible_collections.quorum.kube.tests.unit.plugins.modules.cluster_pki import add_certificate

ZRAM = "/run/systemd/generator/swap.target.wants/dev-zram0.swap"
NEW, OLD = "2027-01-15T07:59:50Z", "2027-01-15T07:00:00.123456Z"


@pytest.mark.parametrize(
    ("path", "text", "masked", "expected"),
    [
        pytest.param("/etc/fstab", "/swap none swap sw 0 0", "", ["/swap in /etc/fstab"], id="fstab"),
        pytest.param("/etc/fstab", " #/a none swap sw\n\n/b none swap sw,noauto", "", [], id="comment and noauto"),
        pytest.param("/etc/fstab", "/swap none swap sw 0 0", "swap.target", [], id="masked target"),
        pytest.param(ZRAM, "", "", ["dev-zram0.swap"], id="zram"),
        pytest.param(ZRAM, "", "dev-zram0.swap", [], id="masked unit"),
        pytest.param(ZRAM, "SourcePath=/etc/fstab", "", [], id="unit of a removed line"),
    ],
)
def test_swap_that_returns_at_boot_is_found(host, path, text, masked, expected):
    host.write(path, text)
    host.file("/etc/systemd/system").mkdir(parents=True)
    host.file(f"/etc/systemd/system/{masked or 'other'}").symlink_to("/dev/null")

    assert expected == swap.at_boot(host)


def test_the_validity_of_a_certificate_is_read(host):
    host.clock = time
    add_certificate(host, "/etc/kubernetes/pki/ca")
    host.write("/etc/kubernetes/admin.conf", "client-certificate-data: damaged")
    month = pytest.approx(30 * 86400, abs=600)

    assert [("/etc/kubernetes/pki/ca.crt", month, month, 365 * 86400)] == list(certificates(host))


@pytest.mark.parametrize(
    ("line", "expected"),
    [("(kube_api) Entering BACKUP STATE", True), ("(previous_7) Entering BACKUP STATE", False), ("", False)],
)
def test_the_journal_shows_whether_keepalived_claims_the_vip(host, line, expected):
    host.add_script("systemctl", "echo ActiveState=active")
    host.add_script("journalctl", f"""for pattern; do :; done; echo '{line}' | grep -E -- "$pattern" """)

    assert expected == keepalived_stands_by(host)


def test_the_last_drop_in_decides_the_duration_of_the_lease(host):
    assert 0 == resilience.lease_seconds(host)

    host.write("/var/lib/kubelet/config.yaml", "nodeLeaseDurationSeconds: 20\n")
    host.write("/etc/quorum.kube/kubelet.conf.d/99-own.conf", "nodeLeaseDurationSeconds: 300\n")

    assert 300 == resilience.lease_seconds(host)


def read_cluster(host, *items):
    host.write(ADMIN_CONF, "")
    host.write("/objects", json.dumps({"items": items}))
    host.add_script("kubectl", "cat objects", """echo '{"items": []}' >objects""")
    return health.cluster(host)


@pytest.mark.parametrize(
    ("created", "reason", "starting"),
    [(NEW, "ContainerCreating", True), (OLD, "ContainerCreating", False), (NEW, "ErrImagePull", False)],
)
def test_only_a_new_pod_without_a_failure_is_starting(host, created, reason, starting):
    status = {"containerStatuses": [{"ready": False, "restartCount": 0, "state": {"waiting": {"reason": reason}}}]}
    pod = {"kind": "Pod", "metadata": {"name": "p", "creationTimestamp": created}, "spec": {}, "status": status}

    assert [(reason, starting)] == [(found.not_ready_reason, found.starting) for found in read_cluster(host, pod).pods]


def node_with_pod(node_ready, **pod_ready):
    pod = {"kind": "Pod", "metadata": {"name": "p", "creationTimestamp": OLD}, "spec": {"nodeName": "n1"}}
    node = {"kind": "Node", "metadata": {"name": "n1"}, "spec": {}}
    states = ((node, {"status": node_ready}), (pod, pod_ready))
    return json.dumps({"items": [{**item, "status": {"conditions": [{"type": "Ready", **c}]}} for item, c in states]})


@pytest.mark.parametrize(
    ("waits", "first", "renewed"),
    [
        pytest.param(True, node_with_pod("True", status="False"), NEW, id="the Node is back before its pod"),
        pytest.param(True, node_with_pod("Unknown", status="True"), NEW, id="the pod is back before its Node"),
        pytest.param(False, node_with_pod("Unknown", status="False"), OLD, id="a dead node"),
        pytest.param(False, node_with_pod("False", status="False"), NEW, id="a node that reports a fault"),
        pytest.param(False, node_with_pod("True", status="False", reason="ContainersNotReady"), NEW, id="a failed pod"),
    ],
)
def test_status_waits_only_for_a_node_that_returns(host, waits, first, renewed):
    host.write(ADMIN_CONF, "")
    host.write("/objects", first)
    host.write("/later", node_with_pod("True", status="True"))
    host.write("/leases", json.dumps({"items": [{"metadata": {"name": "n1"}, "spec": {"renewTime": renewed}}]}))
    answers = ("*nodes,pods*) cat objects; cat later >objects ;;", "*kube-node-lease*) cat leases ;;")
    host.add_script("kubectl", 'case "$*" in', *answers, """*) echo '{"items": []}' ;;""", "esac")

    cluster = health.cluster(host)

    assert waits == ("" == cluster.nodes[0].not_ready_reason == cluster.pods[0].not_ready_reason)


def test_a_pod_that_its_kubelet_never_corrects_is_reported(host):
    host.write(ADMIN_CONF, "")
    host.write("/objects", node_with_pod("True", status="False"))
    host.add_script("kubectl", """case "$*" in *nodes,pods*) cat objects ;; *) echo '{"items": []}' ;; esac""")

    assert ["no status from the kubelet"] == [pod.not_ready_reason for pod in health.cluster(host).pods]


def test_nodes_and_leases_are_parsed(host):
    conditions = [{"type": "Ready", "status": "Unknown", "message": "down"}, {"type": "PIDPressure", "status": "True"}]
    spec = {"unschedulable": True, "taints": [{"key": "a", "value": "b", "effect": "NoExecute"}]}
    node = {"kind": "Node", "metadata": {"name": "n1"}, "spec": spec, "status": {"conditions": conditions}}
    renewals = {"kube-scheduler": OLD, "kube-controller-manager": NEW, "other": OLD}
    leases = ({"kind": "Lease", "metadata": {"name": name}, "spec": {"renewTime": at}} for name, at in renewals.items())

    cluster = read_cluster(host, node, *leases)

    assert (("n1", "down", True, "", (), ("a=b:NoExecute",), ("PIDPressure",), (), False, (), ()),) == cluster.nodes
    assert ("kube-scheduler",) == cluster.leaderless


@pytest.mark.parametrize(
    ("status", "failure"),
    [
        ("failed to watch pods: timed out", "failed to watch pods: timed out"),
        ("enforcing NetworkPolicies: 1; too large, and so allowing nothing: shop/failover", ""),
    ],
    ids=["a failure", "the name of a policy"],
)
def test_a_running_unit_has_the_failure_that_it_reports(host, status, failure):
    host.add_script("systemctl", f"echo 'LoadState=loaded\nActiveState=active\nStatusText={status}'")

    assert failure == next(health.units(host)).failure
