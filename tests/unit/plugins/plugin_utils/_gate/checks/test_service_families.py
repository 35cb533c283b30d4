# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where the gate learns the IP families of a cluster, and what it says without them."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.request.request import read_request
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import options, run_default

V4, V6 = "10.96.0.0/16", "fd00:10:96::/112"
NODE = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n"}, "spec": {"podCIDRs": ["10.244.0.0/24"]}}
UNKNOWN = "not validated: the gate does not know the IP families of the cluster"
NO_DUAL_STACK = 'Invalid value: "RequireDualStack": this cluster is not configured for dual-stack services'
NO_IPV6 = 'Invalid value: "IPv6": not configured on this cluster'
BOTH = {"ipFamilies": ["IPv4", "IPv6"], "clusterIP": "10.96.0.5", "clusterIPs": ["10.96.0.5", "fd00:10:96::5"]}
HEADLESS = {"ipFamilies": ["IPv4", "IPv6"], "ipFamilyPolicy": "RequireDualStack", "clusterIP": "None"}


def service(metadata=None, **spec):
    metadata = {"name": "web", **(metadata or {})}
    return {"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": {"ports": [{"port": 80}], **spec}}


def service_cidr(*cidrs, name="kubernetes"):
    return {
        "apiVersion": "networking.k8s.io/v1",
        "kind": "ServiceCIDR",
        "metadata": {"name": name},
        "spec": {"cidrs": list(cidrs)},
    }


def messages(manifest, *cluster, **params):
    result = run_default(definition=[manifest], cluster_objects=[NODE, *cluster], **params)
    return [finding.message for finding in result.findings if finding.rule in ("invalid", "unknown")]


@pytest.mark.parametrize(
    ("cluster", "subnet", "expected"),
    [
        pytest.param([service_cidr(V4)], None, [NO_DUAL_STACK], id="one family in the cluster"),
        pytest.param([service_cidr(V6, V4)], None, [], id="both in the cluster"),
        pytest.param([], V6, [NO_DUAL_STACK], id="one family in the inventory"),
        pytest.param([], f"{V4}, {V6}", [], id="both in the inventory"),
        pytest.param([service_cidr(V4)], f"{V4},{V6}", [NO_DUAL_STACK], id="the cluster takes precedence"),
        pytest.param([], None, [UNKNOWN], id="the pod subnets of nodes show nothing"),
        pytest.param([service_cidr(V4, name="added")], None, [UNKNOWN], id="another ServiceCIDR shows nothing"),
        pytest.param([service_cidr(V4, "x")], None, [UNKNOWN], id="a malformed ServiceCIDR shows nothing"),
    ],
)
def test_the_source_of_the_families(cluster, subnet, expected):
    assert expected == messages(service(ipFamilyPolicy="RequireDualStack"), *cluster, service_subnet=subnet)


@pytest.mark.parametrize(
    ("spec", "expected"),
    [
        ({}, []),
        ({"ipFamilyPolicy": "PreferDualStack"}, []),
        (HEADLESS, []),
        ({"ipFamilies": ["IPv4"]}, [UNKNOWN]),
        ({"ipFamilies": ["IPv6"]}, [UNKNOWN]),
    ],
)
def test_only_a_service_that_depends_on_unknown_families_gets_a_note(spec, expected):
    assert expected == messages(service(**spec))


def test_an_address_of_a_missing_family_is_rejected():
    expected = ['Invalid value: ["fd00:10:96::5"]: IPv6 is not configured on this cluster']

    assert expected == messages(service(clusterIP="fd00:10:96::5"), service_cidr(V4))


@pytest.mark.parametrize(
    ("metadata", "subnet", "expected"),
    [
        pytest.param({}, V4, [NO_IPV6, NO_DUAL_STACK], id="an update"),
        pytest.param({}, None, [f"{UNKNOWN} (also spec.ipFamilyPolicy)"], id="unknown families"),
        pytest.param({"namespace": "other"}, V4, [], id="another Service"),
        pytest.param({"annotations": {"helm.sh/hook": "pre-upgrade"}}, V4, [], id="a hook is created again"),
    ],
)
def test_a_headless_service_that_gets_a_selector_keeps_both_families(metadata, subnet, expected):
    manifest, stored = (
        service(metadata, clusterIP="None", selector={"app": "web"}),
        service({"namespace": "shop"}, **HEADLESS),
    )

    assert expected == messages(manifest, stored, service_subnet=subnet, namespace="shop")


def test_a_service_that_prefers_dual_stack_keeps_a_family_that_the_cluster_has_lost():
    stored = service(type="ClusterIP", ipFamilyPolicy="PreferDualStack", **BOTH)

    assert [] == messages(service(ipFamilyPolicy="PreferDualStack"), stored, service_subnet=V4)


def test_the_families_that_a_service_keeps_get_no_note():
    assert [] == messages(service(), service(ipFamilyPolicy="RequireDualStack", **BOTH))


@pytest.mark.parametrize("subnet", ["10.96.0.0", f"{V4},10.97.0.0/16", f"{V4},"])
def test_a_malformed_subnet_is_refused(subnet):
    with pytest.raises(InputError, match=r"service_subnet: .* one of each IP family"):
        run_default(definition=[service()], service_subnet=subnet)


@pytest.mark.parametrize(
    ("subnet", "expected"), [(V4, []), (V6, [f"the Service subnet {V6} is ignored, because the cluster has IPv4"])]
)
def test_a_subnet_that_contradicts_the_cluster_gets_a_warning(subnet, expected):
    chosen = options(definition=[service()], cluster_objects=[NODE, service_cidr(V4)], service_subnet=subnet)

    assert expected == read_request(chosen).warnings
