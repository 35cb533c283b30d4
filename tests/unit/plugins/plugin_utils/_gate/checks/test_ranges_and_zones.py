# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Time zones, cluster IPs and node ports that the API server rejects."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import prune_object
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.checks.test_service_families import (
    NODE,
    V4,
    service,
    service_cidr,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import run_default

FLAG = "--service-node-port-range"


def findings(manifests, *cluster):
    result = run_default(definition=manifests, cluster_objects=[NODE, *cluster])
    return [finding for finding in result.findings if finding.rule in ("invalid", "unknown") and finding.field]


def severities(manifests, *cluster):
    return [finding.severity for finding in findings(manifests, *cluster)]


def api_server(*flags, name="a", namespace="kube-system"):
    metadata = {"name": name, "namespace": namespace, "labels": {"component": "kube-apiserver"}, "ownerReferences": []}
    spec = {"nodeName": "n", "containers": [{"name": "a", "command": ["kube-apiserver", *flags]}]}
    return prune_object({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec})


def node_port(number):
    return service(type="NodePort", ports=[{"port": 80, "nodePort": number}])


@pytest.mark.parametrize(
    ("zone", "fixes"),
    [
        *((zone, []) for zone in ("Asia/Shanghai", "PRC", "Asia/Calcutta", "Etc/GMT-8", "America/Indiana/Knox")),
        ("Asia/Beijing", ["use Asia/Shanghai"]),
        ("europe/berlin", ["use Europe/Berlin"]),
        ("UTC+8", [""]),
    ],
)
def test_a_time_zone_must_exist(zone, fixes):
    pod = {"restartPolicy": "Never", "containers": [{"name": "a", "image": "a:1"}]}
    spec = {"schedule": "0 3 * * *", "timeZone": zone, "jobTemplate": {"spec": {"template": {"spec": pod}}}}
    manifest = {"apiVersion": "batch/v1", "kind": "CronJob", "metadata": {"name": "a"}, "spec": spec}

    assert fixes == [finding.fix for finding in findings([manifest]) if finding.field == "spec.timeZone"]


@pytest.mark.parametrize(
    ("address", "expected"),
    [
        ("10.96.0.10", []),
        ("None", []),
        ("10.97.0.10", ["error"]),
        ("10.96.0.0", ["error"]),
        ("10.96.255.255", ["error"]),
    ],
)
def test_a_cluster_ip_must_be_in_a_service_cidr(address, expected):
    assert expected == severities([service(clusterIP=address)], service_cidr(V4))


def test_a_service_cidr_of_the_release_counts():
    assert [] == severities([service(clusterIP="10.97.0.9"), service_cidr("10.97.0.0/24", name="b")], service_cidr(V4))


def test_a_service_keeps_what_it_has_outside_the_ranges():
    manifest = service(clusterIP="10.97.0.9", type="NodePort", ports=[{"port": 80, "nodePort": 8080}])

    assert [] == severities([manifest], service_cidr(V4), api_server(), manifest)


@pytest.mark.parametrize(
    ("port", "pods", "expected"),
    [
        pytest.param(8080, [api_server()], ["error"], id="the default range"),
        pytest.param(8080, [api_server(f"{FLAG}=80-32767")], [], id="a wider range"),
        pytest.param(8080, [api_server(FLAG, "8000+80")], [], id="an offset in a word of its own"),
        pytest.param(30080, [api_server(f"{FLAG}=8000-9000")], ["error"], id="a range without the default ports"),
        pytest.param(8080, [prune_object(api_server())], ["error"], id="a snapshot of a snapshot"),
        pytest.param(8080, [], ["warning"], id="no pod of the API server"),
        pytest.param(8080, [api_server(namespace="tenant")], ["warning"], id="the API server of a tenant"),
        pytest.param(8080, [api_server(), api_server(f"{FLAG}=1-9999", name="b")], ["warning"], id="two ranges"),
    ],
)
def test_a_node_port_is_an_error_where_the_range_is_known(port, pods, expected):
    assert expected == severities([node_port(port)], *pods)
