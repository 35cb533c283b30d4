# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The admission policies for tenants, with a real API server, and what the gate predicts for them."""

from __future__ import annotations

import json
import re
import time
from ipaddress import ip_address
from pathlib import Path

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._network_policy.network_policy import EGRESS, parse_policy
from ansible_collections.quorum.kube.plugins.module_utils._security.host.admission_policies import set_tenant_policies
from ansible_collections.quorum.kube.plugins.module_utils._security.tenant_policies import TENANT_POLICIES
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cli import command
from ansible_collections.quorum.kube.tests.kubernetes.client import object_path
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import must
from ansible_collections.quorum.kube.tests.kubernetes.hostile_tenant import MERGE
from ansible_collections.quorum.kube.tests.kubernetes.shared_plane import blank_plane
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeHost

ROLE, ENFORCE = "node-role.kubernetes.io/control-plane", "pod-security.kubernetes.io/enforce"
NAMESPACES = {
    "baseline": {ENFORCE: "baseline"},
    "restricted": {ENFORCE: "restricted"},
    "privileged": {ENFORCE: "privileged"},
    **{name: {f"admission.quorum.kube/{name}": "allow"} for name in TENANT_POLICIES},
}
RESTRICTED = {
    "allowPrivilegeEscalation": False,
    "capabilities": {"drop": ["ALL"]},
    "runAsNonRoot": True,
    "seccompProfile": {"type": "RuntimeDefault"},
}
EVERY_TAINT, CRITICAL = {"tolerations": [{"operator": "Exists"}]}, {"priorityClassName": "system-node-critical"}


def manifest(kind, name, namespace=None, labels=None, **spec):
    metadata = {"name": name, "labels": labels or {}, **({"namespace": namespace} if namespace else {})}
    return {"apiVersion": "v1", "kind": kind, "metadata": metadata, "spec": spec}


def pod(namespace="default", name="web", **spec):
    containers = [{"name": "web", "image": "web:1", "securityContext": RESTRICTED}]
    return manifest("Pod", name, namespace, containers=containers, **spec)


def service(namespace="default", name="web", **spec):
    return manifest("Service", name, namespace, ports=[{"port": 22}], **spec)


# Each object, with the policy that rejects it.
CASES = [
    (service(), ""),
    (service(externalIPs=[]), ""),
    (service(externalIPs=["10.0.0.1"]), "external-ips"),
    (service(externalIPs=["10.0.0.1"], type="LoadBalancer"), "external-ips"),
    (service("privileged", externalIPs=["10.0.0.1"]), "external-ips"),
    (service("external-ips", externalIPs=["10.0.0.1"]), ""),
    (pod(), ""),
    (pod(**EVERY_TAINT), "control-plane"),
    (pod(tolerations=[{"operator": "Exists", "effect": "NoSchedule"}]), "control-plane"),
    (pod(tolerations=[{"key": ROLE}]), "control-plane"),
    (pod(tolerations=[{"key": ROLE, "operator": "Exists", "effect": "NoSchedule"}]), "control-plane"),
    (pod(tolerations=[{"key": ROLE, "value": "another"}]), ""),
    (pod(tolerations=[{"operator": "Exists", "effect": "NoExecute"}]), ""),
    (pod(tolerations=[{"key": "gpu", "operator": "Exists"}]), ""),
    (pod(nodeName="tainted"), "control-plane"),
    (pod(nodeName="schedulable"), ""),
    (pod(nodeName="preferred"), ""),
    (pod(nodeName="worker"), ""),
    (pod("baseline", **EVERY_TAINT), "control-plane"),
    (pod("restricted", **EVERY_TAINT), "control-plane"),
    (pod("priority-classes", **EVERY_TAINT), "control-plane"),
    (pod("control-plane", **EVERY_TAINT), ""),
    (pod(**CRITICAL), "priority-classes"),
    (pod(priorityClassName="system-cluster-critical"), "priority-classes"),
    (pod("priority-classes", **CRITICAL), ""),
    (pod("privileged", nodeName="tainted", **EVERY_TAINT, **CRITICAL), ""),
    (pod("kube-system", nodeName="tainted", **EVERY_TAINT, **CRITICAL), ""),
]


def rejecting(response):
    """Return the policy that has rejected a request, any other error, or ""."""
    match = re.search("ValidatingAdmissionPolicy 'quorum-kube-([a-z-]+)'.* an administrator can", response.message)
    return match[1] if match else response.message


@pytest.fixture(scope="module")
def plane(binaries):
    with blank_plane(binaries, scheduler=False) as started:
        for item in (
            *(manifest("Namespace", name, labels=labels) for name, labels in NAMESPACES.items()),
            manifest("Node", "tainted", labels={ROLE: ""}, taints=[{"key": ROLE, "effect": "NoSchedule"}]),
            manifest("Node", "schedulable", labels={ROLE: ""}, taints=[{"key": "gpu", "effect": "NoSchedule"}]),
            manifest("Node", "preferred", labels={ROLE: ""}, taints=[{"key": ROLE, "effect": "PreferNoSchedule"}]),
            manifest("Node", "worker"),
            service(name="older", externalIPs=["10.0.0.1"]),
            pod(name="older", nodeName="tainted", **EVERY_TAINT, **CRITICAL),
            pod(name="pending"),
        ):
            must(started.client.create(item))
        yield started


@pytest.fixture(scope="module")
def host(binaries, plane, tmp_path_factory):
    node, binary = FakeHost(tmp_path_factory.mktemp("host")), binaries.kube_apiserver.with_name("kubectl")
    node.add_script("kubectl", f'exec {binary} "$@" --kubeconfig={plane.write_kubeconfig()} --cache-dir=cache')
    node.clock = time
    return node


def assert_soon(plane, host, cases):
    """The API server loads a policy about a second after it has stored it."""
    expected = [policy for _item, policy in cases]

    def results():
        return [rejecting(plane.client.create(item, dry_run=True)) for item, _policy in cases]

    assert expected == host.poll(results, lambda found: found == expected, 60, interval=0.5)


@pytest.fixture
def client(plane, host):
    set_tenant_policies(host, TENANT_POLICIES, "baseline")
    assert_soon(plane, host, CASES)
    return plane.client


def test_the_operator_exists_also_tolerates_a_taint_with_a_value(plane, host, client, request):
    def set_value(value):
        taints = [{"key": ROLE, "value": value, "effect": "NoSchedule"}]
        must(client.request("PATCH", "/api/v1/nodes/tainted", {"spec": {"taints": taints}}, MERGE))

    request.addfinalizer(lambda: set_value(""))
    set_value("true")

    assert_soon(plane, host, [(pod(tolerations=[{"key": ROLE}]), ""), (pod(**EVERY_TAINT), "control-plane")])


def test_an_update_keeps_what_an_object_has_but_adds_nothing(client):
    def patch(item, **body):
        return rejecting(client.request("PATCH", object_path(item), body, MERGE, dryRun="All"))

    older, labels = service(name="older"), {"labels": {"a": "b"}}
    tolerations = [*must(client.get(pod(name="pending")))["spec"]["tolerations"], {"operator": "Exists"}]

    assert ["", ""] == [patch(older, metadata=labels), patch(pod(name="older"), metadata=labels)]
    assert "" == patch(older, spec={"externalIPs": None})
    assert "external-ips" == patch(older, spec={"externalIPs": ["10.0.0.1", "10.0.0.2"]})
    assert "control-plane" == patch(pod(name="pending"), spec={"tolerations": tolerations})


@pytest.mark.usefixtures("client")
@pytest.mark.filterwarnings("ignore:Unverified HTTPS request")
def test_the_gate_rejects_the_same_objects(plane, tmp_path, capsys):
    items = {f"case-{number}": case for number, case in enumerate(CASES)}
    template = {"metadata": {"labels": {"app": "web"}}, "spec": pod(**EVERY_TAINT)["spec"]}
    workload = manifest("DaemonSet", "", "default", selector={"matchLabels": {"app": "web"}}, template=template)
    items["workload"] = ({**workload, "apiVersion": "apps/v1"}, "control-plane")
    items["older"] = (service(externalIPs=["10.0.0.1"]), "")
    named = [{**item, "metadata": {**item["metadata"], "name": name}} for name, (item, _policy) in items.items()]
    (tmp_path / "release.yml").write_text(yaml.safe_dump_all(named))

    command.run(["-f", str(tmp_path / "release.yml"), "--kubeconfig", str(plane.kubeconfig), "-o", "json"])

    findings = [entry for entry in json.loads(capsys.readouterr().out)["findings"] if "admission-" in entry["rule"]]
    assert {(name, "error", f"'quorum-kube-{policy}'") for name, (_item, policy) in items.items() if policy} == {
        (entry["object"]["name"], entry["severity"], entry["message"].split()[1]) for entry in findings
    }


@pytest.mark.usefixtures("client")
def test_without_a_default_level_only_labeled_namespaces_are_limited(plane, host):
    assert 2 == len(set_tenant_policies(host, None, ""))

    assert_soon(plane, host, [(pod(**EVERY_TAINT, **CRITICAL), ""), (pod("baseline", **CRITICAL), "priority-classes")])


@pytest.mark.usefixtures("client")
def test_a_cluster_keeps_its_policies_until_others_are_requested(plane, host):
    def run(requested, check_mode=False):
        host.check_mode = check_mode
        return list(set_tenant_policies(host, requested, "baseline").values())

    assert [] == run(None)
    assert ["is obsolete"] * 3 == run([], check_mode=True) == run([])
    assert [] == run(None)
    assert ["is missing or differs"] == run(["external-ips"], check_mode=True) == run(["external-ips"])
    assert_soon(plane, host, [(item, policy if policy == "external-ips" else "") for item, policy in CASES])


def test_the_documented_network_policy_closes_only_the_metadata_address(plane):
    page = (Path(__file__).parents[2] / "docs/security.md").read_text(encoding="utf-8")
    policy = yaml.safe_load(re.search(r"```yaml\n(apiVersion: networking.*?)```", page, re.DOTALL)[1])
    path = "/apis/networking.k8s.io/v1/namespaces/default/networkpolicies"
    policy["metadata"]["namespace"] = "default"
    stored = must(plane.client.request("POST", path, policy, dryRun="All", fieldValidation="Strict"))

    def is_open(address):
        (rule,) = parse_policy(stored).rules[EGRESS]
        blocks = [peer for peer in rule.peers[1:] if peer.ip_version == address.version]
        return any(first <= int(address) <= last for peer in blocks for first, last in peer.ranges)

    addresses = map(ip_address, ("169.254.169.254", "fd00:ec2::254", "10.0.0.1", "2001:db8::1"))
    assert [False, False, True, True] == list(map(is_open, addresses))
