# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Preflight refuses the settings of the kubelet whose harm shows only after a run."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.minors import REMOVED
from ansible_collections.quorum.kube.plugins.module_utils._certificates.kubelet_csrs import allowed_names
from ansible_collections.quorum.kube.plugins.module_utils._kubelet.kubelet_flags import FLAGS
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.engine import check_inventory
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.topology_fact import as_fact
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.preflight.test_hosts import inventory

KUBELET, CLUSTER = "kubeadm_kubelet_configuration", "kubeadm_cluster_configuration"


def errors(kubelet, *periods, bootstrap="kubeadm"):
    """The errors for the kubelet of m2 and these values of the flag."""
    args = [{"name": "node-monitor-grace-period", "value": period} for period in periods]
    variables = {"kube_bootstrap": bootstrap, CLUSTER: {"controllerManager": {"extraArgs": args}}}
    site = inventory({"m2": {KUBELET: kubelet}}, **variables)
    return [finding for finding in check_inventory(site)[1] if finding.severity == "error"]


@pytest.mark.parametrize(
    ("lease", "periods", "variables"),
    [
        pytest.param(None, [], [], id="the defaults"),
        pytest.param(40, [], [], id="exactly two heartbeats"),
        pytest.param(41, [], [KUBELET], id="less than two"),
        pytest.param(300, ["2m30s"], [], id="a long lease with a long period"),
        pytest.param(300, ["5m", "1m"], [KUBELET], id="the last flag counts"),
        pytest.param(None, ["9s"], [CLUSTER], id="too short for the default lease"),
        pytest.param(0, ["15s"], [KUBELET], id="zero means 40 to the kubelet"),
        pytest.param("long", [], [], id="kubeadm reports a wrong type"),
        pytest.param(300, ["soon"], [], id="the component reports an invalid period"),
    ],
)
def test_two_heartbeats_must_fit_into_the_grace_period(lease, periods, variables):
    assert variables == [finding.variable for finding in errors({"nodeLeaseDurationSeconds": lease}, *periods)]


@pytest.mark.parametrize(
    ("kubelet", "found"),
    [
        ({"containerLogMaxSize": "100"}, "containerLogMaxSize: 100, which is 100 bytes"),
        ({"containerLogMaxSize": "0"}, "containerLogMaxSize: 0, which is 0 bytes"),
        ({"kubeReserved": {"memory": "500m"}}, "kubeReserved.memory: 500m, which is 0.5 bytes"),
        ({"systemReserved": {"ephemeral-storage": 10}}, "systemReserved.ephemeral-storage: 10, which is 10 bytes"),
        ({"evictionSoft": {"nodefs.available": "10"}}, "evictionSoft.nodefs.available: 10, which is 10 bytes"),
        ({"containerLogMaxSize": "1Mi", "kubeReserved": {"cpu": "100m", "pid": "1000", "memory": "0"}}, ""),
        ({"evictionHard": {"memory.available": "5%", "nodefs.inodesFree": "1000", "imagefs.available": None}}, ""),
    ],
)
def test_a_size_needs_its_unit(kubelet, found):
    assert found == "".join(finding.found for finding in errors(kubelet))


@pytest.mark.parametrize(
    ("fields", "is_rejected"),
    [
        ({}, True),
        ({"kubeReserved": {"memory": "1Gi"}, "systemReserved": {"cpu": "0m"}, "reservedSystemCPUs": ""}, True),
        ({"reservedSystemCPUs": "0"}, False),
        ({"kubeReserved": {"cpu": "100m"}}, False),
        ({"systemReserved": {"cpu": 1}}, False),
        ({"systemReserved": {"cpu": "much"}}, False),
        ({"cpuManagerPolicy": "none"}, False),
    ],
)
def test_the_static_cpu_policy_needs_reserved_cpus(fields, is_rejected):
    found = [(finding.host, finding.found) for finding in errors({"cpuManagerPolicy": "static", **fields})]

    assert [("m2", "cpuManagerPolicy: static without reserved CPUs")] * is_rejected == found


def test_the_kubelets_of_another_tool_are_not_checked():
    assert [] == errors({"nodeLeaseDurationSeconds": 300, "containerLogMaxSize": "1"}, bootstrap="none")


@pytest.mark.parametrize(
    ("configuration", "is_known"),
    [
        ("text", False),
        ({"controllerManager": {"extraArgs": {"v": "2"}}}, False),
        ({"controllerManager": {"extraArgs": [{"name": "other", "value": "1h"}]}}, True),
    ],
)
def test_a_lease_is_judged_only_by_a_grace_period_that_is_known(configuration, is_known):
    site = inventory(kube_bootstrap="kubeadm", **{KUBELET: {"nodeLeaseDurationSeconds": 300}, CLUSTER: configuration})

    assert is_known == any("two heartbeats" in finding.expected for finding in check_inventory(site)[1])


def found_with(hosts, **variables):
    findings = check_inventory(inventory(hosts, kube_bootstrap="kubeadm", **variables))[1]
    return [f"{finding.found} ({finding.expected})" for finding in findings if finding.severity == "error"]


@pytest.mark.parametrize(
    ("flags", "expected"),
    [
        ({"cloud-provider": "external", "provider-id": "aws:///eu-west-1a/i-0a", "v": 2}, ""),
        (["--v=2"], "a mapping such as"),
        ({"config": "/a"}, "the roles depend on its value"),
        ({"node-ip": "10.0.0.7"}, "kube_node_ip instead"),
        ({"max-pods": 200}, f"a field in {KUBELET}"),
        ({"cloud-config": "/a"}, "one of cloud-provider"),
        ({"cloud-provider": "aws"}, "no built-in providers"),
        ({"provider-id": "a --anonymous-auth=true"}, "a value of letters"),
        ({"provider-id": "%H"}, "a value of letters"),
        ({"provider-id": None}, "a value of letters"),
    ],
)
def test_only_flags_that_the_kubelet_has_and_no_role_manages_are_accepted(flags, expected):
    found = found_with({"m2": {"kube_kubelet_extra_flags": flags}})

    assert ([True] if expected else []) == [expected in text for text in found]


def test_no_supported_version_has_removed_an_accepted_flag():
    assert [] == [name for name in FLAGS if ("kubelet", name) in REMOVED]


def test_a_provider_id_is_set_once_and_for_one_node():
    flags = {"kube_kubelet_extra_flags": {"provider-id": "a://1"}}

    assert [
        f"provider-id, and providerID in {KUBELET} (only one of them)",
        "the provider-id of m1 (one for each host)",
    ] == found_with({"m1": flags, "m2": {**flags, KUBELET: {"providerID": "a://2"}}})


@pytest.mark.parametrize(
    "san",
    [
        *("m1", "first.example.net", "2001:db8:0::1", "198.51.100.1"),
        *("api.example.net", "10.9.9.9", "a.apps.example.net", "old.example.net"),
        *("kubernetes", "kubernetes.default.svc", "hook.shop.svc.cluster.local", "10.96.0.1", "10.244.1.5"),
        *("*.example.org", "localhost", "127.0.0.1"),
    ],
)
def test_a_kubelet_gets_no_name_of_another_host_or_of_the_api(san):
    first = {"kube_kubelet_sans": ["first.example.net", "2001:db8::1", "198.51.100.1"]}
    variables = {
        "kube_ha_name": "api.example.net",
        "kube_cert_sans": ["10.9.9.9", "*.apps.example.net"],
        CLUSTER: {"apiServer": {"certSANs": ["old.example.net"]}},
    }

    assert [] == found_with({"m1": first, "m2": {"kube_kubelet_sans": ["m2", "198.51.100.2"]}}, **variables)
    assert [] != found_with({"m1": first, "m2": {"kube_kubelet_sans": [san]}}, **variables)


def test_only_its_own_node_may_request_a_listed_name():
    topology = check_inventory(inventory({"m2": {"kube_kubelet_sans": ["198.51.100.2"]}}))[0]

    allowed = allowed_names(as_fact(topology)["kubelets"])

    assert ["m2"] == [node for node, names in allowed.items() if "198.51.100.2" in names.split()]
