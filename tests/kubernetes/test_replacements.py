# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether evicted pods can be created again: the dry runs, and then the real controllers after a forced drain."""

from __future__ import annotations

import base64
import itertools
import json
import time
import urllib.request
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._nodes.host.membership import read_nodes
from ansible_collections.quorum.kube.plugins.modules.internal import node_drain
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.nodes.rehearsal import rehearse_rollout
from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeHost
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.nodes import test_node_plans as plans

Manifest = dict[str, Any]
DEFAULT = "/api/v1/namespaces/default"
MERGE = "application/merge-patch+json"
ADMISSION = "admissionregistration.k8s.io/v1"
POD_CREATION = {"operations": ["CREATE"], "apiGroups": [""], "apiVersions": ["v1"], "resources": ["pods"]}
LOSES = "because the API server would reject a new pod: "
NUMBERS = itertools.count()


def eventually(condition: Callable[[], Any]) -> None:
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.1)


class Tenant:
    """A namespace and a node of the same name. The pods have no grace period, so they need no kubelet to disappear."""

    def __init__(self, plane: ControlPlane, root: Path) -> None:
        self.plane, self.client, self.host, self.name = plane, plane.client, FakeHost(root), f"t{next(NUMBERS)}"
        kubectl = plane.binaries.kube_apiserver.with_name("kubectl")
        self.host.add_script("kubectl", f'exec {kubectl} "$@" --kubeconfig={plane.kubeconfig} --cache-dir=cache')
        self.path, self.selector = f"/api/v1/namespaces/{self.name}", {"kubernetes.io/metadata.name": self.name}
        must(self.client.request("POST", "/api/v1/namespaces", {"metadata": {"name": self.name}}))
        status = {"allocatable": {"cpu": "64", "memory": "64Gi", "pods": "110"}}
        must(self.client.request("POST", "/api/v1/nodes", {"metadata": {"name": self.name}, "status": status}))
        self.account = self.create("v1", "ServiceAccount", "default")

    def create(self, version: str, kind: str, name: str = "", **fields: Any) -> Manifest:
        """Without a name, the object belongs to no namespace."""
        metadata = {"name": name, "namespace": self.name} if name else {"name": self.name}
        manifest = {"apiVersion": version, "kind": kind, "metadata": metadata, **fields}
        if version == ADMISSION:
            resource = f"{kind.lower()}s".replace("policys", "policies")
            return must(self.client.request("POST", f"/apis/{ADMISSION}/{resource}", manifest))
        return must(self.client.create(manifest))

    def run(self, kind: str = "Deployment", name: str = "web", count: int = 2, cpu: str = "", **pod: Any) -> None:
        """Start a workload. Its pods run on the tenant's node."""
        container = {"name": "c", "image": "i", "resources": {"requests": {"cpu": cpu} if cpu else {}}}
        own, labels = pod.pop("own", {}), {"app": name}
        pod = {"terminationGracePeriodSeconds": 0, "containers": [container], **pod}
        spec = {"replicas": count, "selector": {"matchLabels": labels}}
        if kind == "Job":
            spec, pod["restartPolicy"] = {"parallelism": count, "completions": count}, "Never"
        elif kind == "ReplicationController":
            spec["selector"] = labels
        version = {"Job": "batch/v1", "ReplicationController": "v1"}.get(kind, "apps/v1")
        before = len(self.pods())
        self.create(
            version, kind, name, spec={**spec, **own, "template": {"metadata": {"labels": labels}, "spec": pod}}
        )
        eventually(lambda: len(self.start_pods()) == before + count)

    def start_pods(self) -> list[Manifest]:
        pods = self.pods()
        for name in (pod["metadata"]["name"] for pod in pods if "nodeName" not in pod["spec"]):
            binding = {"metadata": {"name": name}, "target": {"name": self.name}}
            must(self.client.request("POST", f"{self.path}/pods/{name}/binding", binding))
            self.set_ready(name, True)
        return pods

    def set_ready(self, name: str, ready: bool) -> None:
        status = {"phase": "Running", "conditions": [{"type": "Ready", "status": str(ready)}]}
        self.patch(f"{self.path}/pods/{name}/status", {"status": status})

    def patch(self, path: str, change: Manifest) -> None:
        must(self.client.request("PATCH", path, change, MERGE))

    def pods(self) -> list[Manifest]:
        return self.client.list("Pod", namespace=self.name)

    def wait_for_admission(self, reason: str, path: str = "") -> None:
        """Admission reads from caches. Wait until it rejects a plain pod."""
        pod = {"metadata": {"name": "probe"}, "spec": {"containers": [{"name": "c", "image": "i"}]}}
        eventually(
            lambda: reason in self.client.request("POST", f"{path or self.path}/pods", pod, dryRun="All").message
        )

    def quota(self, name: str, hard: Manifest, **spec: Any) -> None:
        """A cache gets changes in order, so it has this quota once a later one takes effect."""

        def add(path: str, name: str, spec: Manifest) -> None:
            must(self.client.request("POST", f"{path}/resourcequotas", {"metadata": {"name": name}, "spec": spec}))
            eventually(lambda: must(self.client.request("GET", f"{path}/resourcequotas/{name}"))["status"].get("used"))

        add(self.path, name, {"hard": hard, **spec})
        add(DEFAULT, f"{self.name}-{name}", {"hard": {"pods": "0"}})
        self.wait_for_admission(f"exceeded quota: {self.name}-{name},", DEFAULT)
        must(self.client.request("DELETE", f"{DEFAULT}/resourcequotas"))

    def default_cpu(self, cpu: str) -> None:
        limits = {"limits": [{"type": "Container", "defaultRequest": {"cpu": cpu}}]}
        for old in self.client.list("LimitRange", namespace=self.name):
            must(self.client.request("DELETE", f"{self.path}/limitranges/{old['metadata']['name']}"))
        self.create("v1", "LimitRange", "defaults", spec=limits)

    def policy(self, expression: str, message: str = "denied by the policy") -> None:
        """The policy also rejects the plain pod, which shows that it is in effect."""
        match = {"resourceRules": [POD_CREATION], "namespaceSelector": {"matchLabels": self.selector}}
        validation = {"expression": f"object.metadata.name != 'probe' && ({expression})", "message": message}
        self.create(
            ADMISSION, "ValidatingAdmissionPolicy", spec={"matchConstraints": match, "validations": [validation]}
        )
        binding = {"policyName": self.name, "validationActions": ["Deny"]}
        self.create(ADMISSION, "ValidatingAdmissionPolicyBinding", spec=binding)
        self.wait_for_admission(message)

    def webhook(self, **fields: Any) -> Manifest:
        """Return a webhook without a backend."""
        return {
            "name": "dead.example.com",
            "admissionReviewVersions": ["v1"],
            "sideEffects": "None",
            "failurePolicy": "Fail",
            "clientConfig": {"url": "https://127.0.0.1:1"},
            "rules": [POD_CREATION],
            "namespaceSelector": {"matchLabels": self.selector},
            **fields,
        }

    def add_dead_webhook(self, **fields: Any) -> None:
        self.create(ADMISSION, "ValidatingWebhookConfiguration", webhooks=[self.webhook(**fields)])
        self.wait_for_admission("failed calling webhook")

    def drain(self, **options: Any) -> Manifest:
        return self.host.run_module(node_drain, name=self.name, **{"timeout_seconds": 1, **options})

    def refusal(self) -> str:
        """Return why a drain does not start, and check that it leaves all as it is."""
        before, result = self.pods(), self.drain()
        assert (before, {}) == (self.pods(), must(self.client.request("GET", f"/api/v1/nodes/{self.name}"))["spec"])
        return str(result["msg"])

    def doubts(self) -> list[str]:
        """Return the warnings of a drain that would start."""
        before, result = self.pods(), self.drain(check_mode=True)
        assert (None, before) == (result.get("msg"), self.pods())
        return self.host.warnings

    def force(self, remaining: int, reason: str = "") -> None:
        """Drain the node, and check what the real controller can create."""
        assert self.drain(force=True, timeout_seconds=60)["changed"]
        self.wait_for_replacements(remaining, reason)

    def force_with_quota(self, remaining: int, reason: str) -> None:
        """Like force(), but the replacements wait until the quota controller has counted the evictions.

        Otherwise its count can overwrite the usage of a pod that it has not seen yet, and one pod too many is admitted.
        """

        def usage() -> set[str]:
            quotas = self.client.list("ResourceQuota", namespace=self.name)
            return {amount for quota in quotas for amount in quota["status"]["used"].values()}

        self.quota("hold", {"pods": "0"})
        assert self.drain(force=True, timeout_seconds=60)["changed"]
        eventually(lambda: usage() == {"0"})
        must(self.client.request("DELETE", f"{self.path}/resourcequotas/hold"))
        self.wait_for_replacements(remaining, reason)

    def wait_for_replacements(self, remaining: int, reason: str) -> None:
        eventually(lambda: len(self.pods()) == remaining)
        eventually(lambda: any(reason in event["message"] for event in self.client.list("Event", namespace=self.name)))


@pytest.fixture(scope="module")
def plane(binaries: Binaries) -> Iterator[ControlPlane]:
    with ControlPlane(binaries, scheduler=False, admission_off="TaintNodesByCondition") as running:
        controllers = ("deployment", "job", "replicaset", "replicationcontroller", "resourcequota", "statefulset")
        running.start_controllers(*controllers, flags=("--use-service-account-credentials",))
        must(running.client.request("POST", f"{DEFAULT}/serviceaccounts", {"metadata": {"name": "default"}}))
        yield running


@pytest.fixture
def tenant(plane: ControlPlane, tmp_path: Path) -> Tenant:
    return Tenant(plane, tmp_path)


def lower_the_quota(tenant: Tenant) -> str:
    tenant.run()
    tenant.quota("small", {"pods": "0"})
    return "exceeded quota: small, requested: pods=1"


def enforce_restricted(tenant: Tenant) -> str:
    tenant.run()
    tenant.patch(tenant.path, {"metadata": {"labels": {"pod-security.kubernetes.io/enforce": "restricted"}}})
    tenant.wait_for_admission("violates PodSecurity")
    return 'violates PodSecurity "restricted:latest": allowPrivilegeEscalation != false'


def delete_the_service_account(tenant: Tenant) -> str:
    tenant.run()
    must(tenant.client.delete(tenant.account))
    tenant.wait_for_admission("not found")
    return f'error looking up service account {tenant.name}/default: serviceaccount "default" not found'


def delete_the_priority_class(tenant: Tenant) -> str:
    priority = tenant.create("scheduling.k8s.io/v1", "PriorityClass", value=1)
    tenant.run(priorityClassName=tenant.name)
    must(tenant.client.delete(priority))
    return f"no PriorityClass with name {tenant.name} was found"


def delete_the_runtime_class(tenant: Tenant) -> str:
    runtime = tenant.create("node.k8s.io/v1", "RuntimeClass", handler="runc")
    tenant.run(runtimeClassName=tenant.name)
    must(tenant.client.delete(runtime))
    return f'pod rejected: RuntimeClass "{tenant.name}" not found'


def raise_the_minimum(tenant: Tenant) -> str:
    tenant.run(cpu="100m")
    tenant.create("v1", "LimitRange", "large", spec={"limits": [{"type": "Container", "min": {"cpu": "1"}}]})
    return "minimum cpu usage per Container is 1, but request is 100m"


def admit_only_the_administrator(tenant: Tenant) -> str:
    tenant.run()
    tenant.policy("request.userInfo.username == 'admin'")
    return f"ValidatingAdmissionPolicy '{tenant.name}' with binding '{tenant.name}' denied request"


def stop_a_webhook(tenant: Tenant) -> str:
    tenant.run()
    tenant.add_dead_webhook()
    return 'Internal error occurred: failed calling webhook "dead.example.com"'


@pytest.mark.parametrize(
    "damage",
    [
        lower_the_quota,
        enforce_restricted,
        delete_the_service_account,
        delete_the_priority_class,
        delete_the_runtime_class,
        raise_the_minimum,
        admit_only_the_administrator,
        stop_a_webhook,
    ],
)
def test_only_force_evicts_pods_that_cannot_be_created_again(tenant: Tenant, damage: Callable[[Tenant], str]) -> None:
    reason = damage(tenant)
    names = ", ".join(pod["metadata"]["name"] for pod in tenant.pods())

    message = tenant.refusal()

    assert message.startswith(f"Deployment {tenant.name}/web: draining {tenant.name} loses {names}, {LOSES}{reason}")
    assert message.endswith(f"; or accept that with -e kube_drain_force={tenant.name})")
    tenant.force(remaining=0, reason=reason)


def test_the_plan_asks_once_for_each_workload_of_the_drained_nodes(tenant: Tenant) -> None:
    reason = delete_the_service_account(tenant)
    _nodes, snapshot, dry_runs = read_nodes(tenant.host, [tenant.name])

    def rehearse(force: bool) -> Any:
        topology = plans.topology(plans.hostvars(kube_drain_force=force), plans.GROUPS)
        return rehearse_rollout(snapshot, dry_runs, topology, {"n1": tenant.name})

    assert (1, tenant.plane.version) == (
        sum("dryRun=All" in call for call in tenant.host.calls),
        snapshot[0]["release"],
    )
    assert [(f"Deployment {tenant.name}/web", True)] == [
        (problem.place, problem.found.endswith(reason)) for problem in rehearse(False).problems
    ]
    assert ([], True) == (rehearse(True).problems, reason in rehearse(True).lines[-1])
    assert not read_nodes(tenant.host, ["another"])[2].replacements


def test_a_terminating_namespace_takes_no_new_pod(tenant: Tenant) -> None:
    tenant.run()
    must(tenant.client.request("DELETE", tenant.path))
    tenant.wait_for_admission("being terminated")

    assert f"{LOSES}unable to create new content in namespace {tenant.name}" in tenant.refusal()


def test_a_full_quota_has_room_after_the_eviction(tenant: Tenant) -> None:
    tenant.default_cpu("500m")
    tenant.run()
    tenant.quota("full", {"pods": "2", "requests.cpu": "1"})

    assert [] == tenant.doubts()
    tenant.force(remaining=2)


def test_a_full_quota_hides_no_other_one(tenant: Tenant) -> None:
    """The API server names only one quota."""
    tenant.run(cpu="1")
    for name in "abc":
        tenant.quota(name, {"pods": "2"})
    tenant.quota("small", {"cpu": "1"})
    tenant.quota("others", {"pods": "0"}, scopes=["BestEffort"])

    lost = tenant.pods()[1]["metadata"]["name"]

    reason = "exceeded quota: small, requested: cpu=1, used after the eviction: 1, limited: 1"
    assert f"loses {lost}, {LOSES}{reason} (expected" in tenant.refusal()
    tenant.force_with_quota(remaining=1, reason="exceeded quota: small")


@pytest.mark.parametrize("hard", ["1300m", "1"], ids=["the dry run passes", "the dry run exceeds the quota"])
def test_larger_replacements_need_more_than_the_eviction_frees(tenant: Tenant, hard: str) -> None:
    tenant.default_cpu("100m")
    tenant.run()
    tenant.default_cpu("1")
    tenant.quota("cpu", {"requests.cpu": hard})

    assert "requested: requests.cpu=1, used after the eviction: 1, limited: " in tenant.refusal()
    tenant.force_with_quota(remaining=1, reason="exceeded quota: cpu")


def test_a_workload_that_waits_for_the_quota_makes_the_result_unknown(tenant: Tenant) -> None:
    tenant.run()
    tenant.run("ReplicaSet", "rival", count=0)
    tenant.quota("full", {"pods": "2"})
    rival = f"/apis/apps/v1/namespaces/{tenant.name}/replicasets/rival"
    tenant.patch(rival, {"spec": {"replicas": 1}})
    eventually(lambda: must(tenant.client.request("GET", rival))["status"].get("conditions"))

    assert ["ReplicaSet rival also waits for the full quota full"] == [line.split(": ")[-1] for line in tenant.doubts()]


def test_each_controller_sends_its_template_under_its_own_name(tenant: Tenant) -> None:
    """The policy rejects the administrator, an old pod with its token volume, and an incomplete replacement."""
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1"}}}
    tenant.run("StatefulSet", "db", own={"volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": claim}]})
    tenant.run("Job", "job", count=1, own={"completionMode": "Indexed"})
    tenant.run("ReplicationController", "old", count=1)
    tenant.policy(
        "!has(object.spec.nodeName) && {"
        "'system:serviceaccount:kube-system:replication-controller': object.metadata.name.startsWith('old-'),"
        "'system:serviceaccount:kube-system:job-controller': object.spec.?hostname.orValue('') == 'job-0',"
        "'system:serviceaccount:kube-system:statefulset-controller': object.metadata.name in ['db-0', 'db-1']"
        " && object.spec.volumes.exists(volume, volume.name == 'data')"
        "}[request.userInfo.username]"
    )

    assert [] == tenant.doubts()
    assert tenant.drain(timeout_seconds=60)["changed"]
    eventually(lambda: len(tenant.start_pods()) == 4)


def test_a_partition_keeps_pods_at_their_old_template(tenant: Tenant) -> None:
    strategy = {"type": "OnDelete"}
    tenant.run("StatefulSet", "db", own={"updateStrategy": strategy, "podManagementPolicy": "Parallel"})
    path = f"/apis/apps/v1/namespaces/{tenant.name}/statefulsets/db"

    def change(spec: Manifest) -> None:
        tenant.patch(path, {"spec": spec})
        eventually(lambda: len({*map(must(tenant.client.request("GET", path))["status"].get, revisions)}) == 2)

    revisions = ("currentRevision", "updateRevision")
    change({"template": {"spec": {"priorityClassName": "missing"}}})
    assert f"loses db-0, db-1, {LOSES}no PriorityClass" in tenant.refusal()
    change({"updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": 2}}})
    assert [] == tenant.doubts()
    tenant.force(remaining=2)


def test_a_workload_that_is_broken_already_does_not_block(tenant: Tenant) -> None:
    reason = delete_the_service_account(tenant)
    for pod in tenant.pods():
        tenant.set_ready(pod["metadata"]["name"], False)

    assert [True] == [line.endswith(f"(not ready even now), {LOSES}{reason}") for line in tenant.doubts()]


def test_a_dead_webhook_that_skips_the_controllers_does_not_block(tenant: Tenant) -> None:
    tenant.run()
    tenant.add_dead_webhook(matchConditions=[{"name": "a", "expression": "request.userInfo.username == 'admin'"}])

    assert [] == tenant.doubts()
    tenant.force(remaining=2)


def test_a_webhook_without_dry_runs_makes_the_result_unknown(tenant: Tenant) -> None:
    """Only the removed version v1beta1 could create such a webhook, so the test writes it to etcd."""
    tenant.run()
    webhook = tenant.webhook(sideEffects="Some", failurePolicy="Ignore")
    stored = {"apiVersion": ADMISSION, "kind": "ValidatingWebhookConfiguration", "metadata": {"name": tenant.name}}
    entry = {"key": f"/registry/validatingwebhookconfigurations/{tenant.name}"}
    entry["value"] = json.dumps({**stored, "webhooks": [webhook]})
    body = json.dumps({name: base64.b64encode(value.encode()).decode() for name, value in entry.items()})
    urllib.request.urlopen(f"{tenant.plane.etcd_address}/v3/kv/put", body.encode(), timeout=60).close()
    tenant.wait_for_admission("does not support dry run")

    assert [
        (
            f"Deployment {tenant.name}/web: whether its evicted pods can be created again is not known: "
            'admission webhook "dead.example.com" does not support dry run'
        )
    ] == tenant.doubts()
    tenant.force(remaining=2)


def test_the_pod_of_an_operator_is_unknown_unless_a_webhook_is_down(tenant: Tenant) -> None:
    owner = {"apiVersion": "v1", "kind": "Db\x1b[2J", "name": "../../x\n", "uid": "1", "controller": True}
    pod = {"metadata": {"name": "a", "ownerReferences": [owner]}, "spec": {"containers": [{"name": "c", "image": "i"}]}}
    must(tenant.client.request("POST", f"{tenant.path}/pods", pod))
    tenant.start_pods()

    assert [
        (
            rf"Db\x1b[2J {tenant.name}/../../x\n: whether its evicted pods can be created again is not known: "
            "their controller has no pod template that Kubernetes defines"
        )
    ] == tenant.doubts()
    tenant.add_dead_webhook()
    assert "failed calling webhook" in tenant.refusal()
    assert [] == [call for call in tenant.host.calls if "../" in call or "Db" in call]
