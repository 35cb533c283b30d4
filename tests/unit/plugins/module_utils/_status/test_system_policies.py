# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Policies that break kube-proxy or CoreDNS, although their pods stay ready."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import ADMIN_CONF
from ansible_collections.quorum.kube.plugins.module_utils._status.api_health import cluster_health
from ansible_collections.quorum.kube.plugins.module_utils._status.host import health

FORBIDDEN = 'Error from server (Forbidden): pods "kube-proxy-x" is forbidden: '
QUOTA = "exceeded quota: q, requested: pods=1, used: pods=9, limited: pods="
OWN, ALL = [{"podSelector": {}}], [{"namespaceSelector": {}}]
BY_NAME = [{"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "kube-system"}}}]


@pytest.mark.parametrize(
    ("nodes", "error", "expected"),
    [
        pytest.param(1, FORBIDDEN + "failed quota: q", "failed quota: q", id="a quota that needs limits"),
        pytest.param(1, 'The pods "x" is invalid: : no such key', "no such key", id="a policy with a typo"),
        pytest.param(1, f"{FORBIDDEN}{QUOTA}8", f"{QUOTA}8", id="a quota below the usage"),
        pytest.param(1, f"{FORBIDDEN}{QUOTA}9", "", id="a quota that is only used up"),
        pytest.param(1, FORBIDDEN + "not yet ready to handle request", "", id="a server that starts"),
        pytest.param(0, FORBIDDEN + "failed quota: q", "", id="a DaemonSet without nodes"),
    ],
)
def test_only_a_certain_denial_of_a_system_pod_is_reported(host, nodes, error, expected):
    daemon_set = {
        "kind": "DaemonSet",
        "metadata": {"name": "kube-proxy", "uid": "1"},
        "spec": {"template": {"metadata": {"labels": {"k8s-app": "kube-proxy"}}}},
        "status": {"desiredNumberScheduled": nodes},
    }
    host.write(ADMIN_CONF, "")
    host.write("/objects", json.dumps({"items": [daemon_set]}))
    host.write("/error", error)
    answers = ("*nodes,pods*) cat objects ;;", "*--as=*daemon-set-controller*) cat error >&2; exit 1 ;;")
    host.add_script("kubectl", 'case "$*" in', *answers, """*) echo '{"items": []}' ;;""", "esac")

    assert ((("kube-proxy", expected),) if expected else ()) == health.cluster(host, is_managed=True).denied_pods


@pytest.mark.parametrize(
    ("blocks", "spec"),
    [
        pytest.param(True, {}, id="no rule"),
        pytest.param(True, {"ingress": [{"from": OWN}]}, id="the own namespace"),
        pytest.param(True, {"ingress": [{"from": BY_NAME}]}, id="the own namespace by name"),
        pytest.param(True, {"ingress": [{"from": ALL, "ports": [{"port": 53}]}]}, id="only TCP"),
        pytest.param(False, {"ingress": [{"from": OWN}, {"from": ALL}]}, id="a second rule"),
        pytest.param(False, {"ingress": [{"ports": [{"port": 53, "protocol": "UDP"}]}]}, id="the port"),
        pytest.param(False, {"ingress": [{"ports": [{"port": "dns", "protocol": "UDP"}]}]}, id="its name"),
        pytest.param(False, {"ingress": [{"from": [{"ipBlock": {"cidr": "fd00::/8"}}]}]}, id="addresses"),
        pytest.param(False, {"podSelector": {"matchLabels": {"a": "b"}}}, id="other pods"),
        pytest.param(False, {"policyTypes": ["Egress"]}, id="egress"),
    ],
)
def test_a_policy_blocks_dns_unless_a_rule_may_admit_other_namespaces(blocks, spec):
    metadata = {"name": "a", "namespace": "kube-system", "creationTimestamp": "2027-01-15T07:00:00Z"}
    pod = {
        "kind": "Pod",
        "metadata": {**metadata, "labels": {"k8s-app": "kube-dns"}},
        "spec": {"nodeName": "n", "containers": [{"ports": [{"name": "dns", "protocol": "UDP", "containerPort": 53}]}]},
        "status": {},
    }
    policy = {"kind": "NetworkPolicy", "metadata": metadata, "spec": {"policyTypes": ["Ingress"], **spec}}

    assert (("a",) if blocks else ()) == cluster_health([pod, policy], 0).policies_blocking_dns


@pytest.mark.parametrize(
    ("port", "app", "namespace", "blocks"),
    [
        (54, "kube-dns", "kube-system", True),
        ("metrics", "kube-dns", "kube-system", True),
        (54, "other", "kube-system", False),
        (54, "kube-dns", "shop", False),
    ],
)
def test_a_policy_for_another_port_blocks_dns_only_at_the_pods_of_coredns(port, app, namespace, blocks):
    metadata = {"name": "a", "namespace": namespace, "creationTimestamp": "2027-01-15T07:00:00Z"}
    spec = {"policyTypes": ["Ingress"], "ingress": [{"ports": [{"port": port, "protocol": "UDP"}]}]}
    pod = {"metadata": {**metadata, "labels": {"k8s-app": app}}, "spec": {"nodeName": "n", "containers": []}}
    objects = [{"kind": "Pod", "status": {}, **pod}, {"kind": "NetworkPolicy", "metadata": metadata, "spec": spec}]

    assert blocks == bool(cluster_health(objects, 0).policies_blocking_dns)
