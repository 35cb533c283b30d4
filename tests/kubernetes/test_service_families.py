# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gate and kube-apiserver agree about the IP families of Services, in each kind of cluster.

The gate gets only what a snapshot contains, so it must also find out the families of the cluster.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import ExitStack
from itertools import product
from typing import Any

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.documents import Document
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import prune_object
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import FeatureGates
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.validity import ValidityChecker, ValidityResult
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.schema.check import SchemaCache
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.service_network import (
    ServiceNetwork,
    families_of_cluster,
    families_of_subnets,
)
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.updates.kinds import update_rejections
from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.client import Client, Response, object_path
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import SERVICE_SUBNET, ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.outcomes import assert_no_difference, error_differences

Manifest = dict[str, Any]
IPV4, IPV6 = SERVICE_SUBNET, "fd00:10::/112"
SUBNETS = {"IPv4": IPV4, "IPv6": IPV6, "IPv4 first": f"{IPV4},{IPV6}", "IPv6 first": f"{IPV6},{IPV4}"}
SERVICE_CIDRS = "/apis/networking.k8s.io/v1/servicecidrs"
V4, V6 = "10.0.0.13", "fd00:10::d"  # in the part of each range that the API server allocates last

POLICIES = (None, "SingleStack", "PreferDualStack", "RequireDualStack")
FAMILIES = (None, ["IPv4"], ["IPv6"], ["IPv4", "IPv6"], ["IPv6", "IPv4"])
ADDRESSES = (None, ["None"], [V4], [V6], [V4, V6], [V6, V4])
SELECTORS = (None, {"app": "web"})


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    """Each cluster but the first starts its own API server, so a run with few objects takes only one of these."""
    if "cluster" in metafunc.fixturenames:
        is_quick = metafunc.config.getoption("pods") < 300
        metafunc.parametrize("cluster", ["IPv4", "IPv6 first"] if is_quick else SUBNETS, indirect=True, scope="module")


@pytest.fixture(scope="module")
def cluster(
    request: pytest.FixtureRequest, binaries: Binaries, client: Client
) -> Iterator[tuple[Client, frozenset[str]]]:
    """A client, and the families that the gate learns: from the cluster, or before 1.33 from the inventory."""
    subnet = SUBNETS[request.param]
    with ExitStack() as stack:
        if subnet != SERVICE_SUBNET:
            client = stack.enter_context(ControlPlane(binaries, scheduler=False, service_subnet=subnet)).client
        response = client.request("GET", SERVICE_CIDRS)
        if response.status == 404:
            yield client, families_of_subnets(subnet.split(","))
        else:
            yield client, families_of_cluster(map(prune_object, must(response)["items"]))


def service(
    policy: Any = None, families: Any = None, addresses: Any = None, selector: Any = None, **more: Any
) -> Manifest:
    spec = {"ipFamilyPolicy": policy, "ipFamilies": families, "selector": selector, "ports": [{"port": 80}], **more}
    if addresses:
        spec.update(clusterIP=addresses[0], clusterIPs=addresses if len(addresses) > 1 else None)
    spec = {name: value for name, value in spec.items() if value is not None}
    return {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "families"}, "spec": spec}


def apply(client: Client, manifest: Manifest, **query: str) -> Response:
    return client.request(
        "PATCH", object_path(manifest), manifest, "application/apply-patch+yaml", fieldManager="test", **query
    )


def differences(
    response: Response, manifest: Manifest, stored: Manifest, families: frozenset[str], gates: FeatureGates
) -> list[str]:
    """Compare the errors. Without the families, the gate must also reject nothing valid, and pass nothing silently."""

    def validate(known: frozenset[str]) -> ValidityResult:
        checker = ValidityChecker(gates, {}, "default", service_network=ServiceNetwork(known, lambda _manifest: stored))
        result = checker.validate_other(Document(manifest, "", 1, None))
        immutable = [rejection.error for rejection in update_rejections(manifest, stored, gates, SchemaCache())]
        return result._replace(errors=result.errors or immutable)

    assert response.accepted or response.causes, response.message
    found = error_differences(response, validate(families).errors, gates)
    blind = validate(frozenset())
    if response.accepted and blind.errors:
        found.append(f"without the families, the gate rejects it: {blind.errors[0].text}")
    if not (response.accepted or blind.errors or blind.skipped):
        found.append(f"without the families, the gate passes it without a note: {response.message}")
    return found


def test_new_services(cluster: tuple[Client, frozenset[str]], gates: FeatureGates) -> None:
    client, families = cluster
    manifests = [service(*fields) for fields in product(POLICIES, FAMILIES, ADDRESSES, SELECTORS)]
    for fields, kind in product(product(POLICIES, FAMILIES), ("ExternalName", "LoadBalancer", "NodePort")):
        manifests.append(service(*fields, type=kind, externalName="example.com"))

    results = {}
    for manifest in manifests:
        response = client.create(manifest, dry_run=True)
        results[str(manifest["spec"])] = differences(response, manifest, {}, families, gates)

    assert_no_difference("IP families", results)


def test_updates(cluster: tuple[Client, frozenset[str]], gates: FeatureGates) -> None:
    client, families = cluster
    selector = SELECTORS[1]
    results = {}
    for first in (
        service(selector=selector),
        service("PreferDualStack", selector=selector),
        service("RequireDualStack", ["IPv6", "IPv4"], [V6, V4], selector),
        service(addresses=["None"], selector=selector),
        service(addresses=["None"]),
        service(type="ExternalName", externalName="example.com"),
    ):
        created = apply(client, first)
        if not created.accepted:  # as test_new_services predicts
            continue
        stored = prune_object(created.body)
        own = stored["spec"].get("clusterIPs")
        is_headless = own == ["None"]
        addresses = [None, own[:1], own] if own and len(own) > 1 else [None]
        for fields in product(POLICIES, FAMILIES, addresses, SELECTORS if is_headless else [selector]):
            manifest = service(*fields)
            response = apply(client, manifest, dryRun="All")
            results[f"{first['spec']} to {manifest['spec']}"] = differences(response, manifest, stored, families, gates)
        must(client.delete(first))

    assert_no_difference("IP families", results)


def test_another_service_cidr_adds_no_family(client: Client, gates: FeatureGates) -> None:
    if client.request("GET", SERVICE_CIDRS).status == 404:
        pytest.skip("this version does not serve the kind")
    added = {"apiVersion": "networking.k8s.io/v1", "kind": "ServiceCIDR", "metadata": {"name": "added"}}
    must(client.request("POST", SERVICE_CIDRS, {**added, "spec": {"cidrs": [IPV6]}}))
    families = families_of_cluster(must(client.request("GET", SERVICE_CIDRS))["items"])
    manifest = service(families=["IPv6"])

    response = client.create(manifest, dry_run=True)
    must(client.request("DELETE", f"{SERVICE_CIDRS}/added"))

    assert not response.accepted
    assert [] == differences(response, manifest, {}, families, gates)
