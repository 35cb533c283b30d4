# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`manifest` takes over, installs and deletes releases that others have written."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import must
from ansible_collections.quorum.kube.tests.kubernetes.faulty_proxy import FaultyProxy
from ansible_collections.quorum.kube.tests.kubernetes.shared_plane import blank_plane
from ansible_collections.quorum.kube.tests.kubernetes.tasks import Tasks
from ansible_collections.quorum.kube.tests.kubernetes.test_applying import workload
from ansible_collections.quorum.kube.tests.kubernetes.test_controllers import settle
from ansible_collections.quorum.kube.tests.kubernetes.test_custom_resources import definition
from ansible_collections.quorum.kube.tests.kubernetes.test_manifest import ALL_APPLIED, rules_of
from ansible_collections.quorum.kube.tests.kubernetes.test_manifest_edits import HOST, HOSTNAME, Deployer, node, simple

PROBE = {"httpGet": {"port": 80}}
ADMISSION = "admissionregistration.k8s.io/v1"


@pytest.fixture(scope="module")
def plane(binaries):
    with blank_plane(binaries, scheduler=False) as running:
        must(running.client.create(node("n1")))
        yield running


@pytest.fixture(scope="module")
def tasks():
    with Tasks() as running:
        yield running


@pytest.fixture(scope="module")
def cluster(plane, tasks, tmp_path_factory):
    return Deployer(plane, tmp_path_factory.mktemp("kubectl"), tasks)


@pytest.fixture
def proxy(plane):
    with FaultyProxy(plane) as running:
        yield running


def managers(cluster, manifest):
    return sorted(entry["manager"] for entry in cluster.stored(manifest)["metadata"]["managedFields"])


@pytest.mark.parametrize("tool", ["kubectl", "server-side", "helm", "core"])
def test_after_one_apply_a_deleted_line_goes_and_nothing_restarts(cluster, tasks, tool):
    old = workload("Deployment", tool, {}, args=["--debug"], env=[HOST], readinessProbe=PROBE)
    secret = simple("Secret", tool, data={"a": "YQ==", "b": "Yg=="})
    flags = {"kubectl": [], "server-side": ["--server-side"], "helm": ["--field-manager=helm"]}
    for manifest in ({**old, "spec": {**old["spec"], "replicas": 3}}, {**secret, "data": {**secret["data"], "c": ""}}):
        if tool == "core":
            options = {"kubeconfig": str(cluster.kubeconfig), "namespace": "default", "definition": manifest}
            assert tasks.run("kubernetes.core.k8s", options)["changed"]
        else:
            cluster.apply(manifest, *flags[tool])
    generation, before = cluster.stored(old)["metadata"]["generation"], managers(cluster, old)

    cluster.deploy([old, secret], check=True)
    assert before == managers(cluster, old)
    taken = cluster.deploy([old, secret])

    assert (True, False, []) == (taken["passed"], taken["changed"], rules_of(taken, "warning"))
    assert generation == cluster.stored(old)["metadata"]["generation"]
    variable = {"name": HOST["name"], "valueFrom": {"fieldRef": {"apiVersion": "v1", "fieldPath": "metadata.name"}}}
    assert cluster.deploy([workload("Deployment", tool, {}, env=[variable]), {**secret, "data": {"a": "YQ=="}}])[
        "passed"
    ]
    spec = cluster.stored(old)["spec"]
    (container,) = spec["template"]["spec"]["containers"]
    assert [None, None, [variable]] == [container.get(field) for field in ("args", "readinessProbe", "env")]
    assert (3, ["a", "c"]) == (spec["replicas"], sorted(cluster.stored(secret)["data"]))


def test_other_managers_stay(cluster):
    manifest = workload("Deployment", "shared", {"replicas": 1})
    cluster.run(["kubectl", "create", "--filename=-"], manifest)
    cluster.apply(manifest, "--server-side", "--field-manager=another-release")
    for command in ("rollout restart {}", "set env {} A=b", "scale {} --replicas=2 --current-replicas=1"):
        cluster.run(["kubectl", *command.format("deployment/shared").split()])
    others = ["another-release", "kubectl", "kubectl-rollout", "kubectl-set"]
    assert sorted([*others, "kubectl-create"]) == managers(cluster, manifest)

    assert cluster.deploy(workload("Deployment", "shared", {"replicas": 2}))["passed"]

    assert [*others, "quorum.kube.manifest"] == managers(cluster, manifest)


def test_a_tool_that_keeps_a_field_of_the_pods_stays_visible(cluster):
    cluster.apply(workload("Deployment", "keeps", {}, {"nodeSelector": {HOSTNAME: "n1"}}))
    manifest = workload("Deployment", "keeps", {})

    assert cluster.deploy(manifest, policy=ALL_APPLIED)["passed"]

    assert ["apply-keeps-field"] == rules_of(cluster.deploy(manifest))


def test_a_takeover_notices_that_the_managers_have_moved(cluster, proxy):
    cluster.apply(manifest := simple("ConfigMap", "moved", data={"a": "1"}))
    other = simple("ConfigMap", "moved", data={"b": "2"})
    proxy.fail("PATCH", None, None, lambda: cluster.apply(other, "--server-side", "--field-manager=other"))

    assert [] == cluster.deploy(manifest, **proxy.access)["findings"]
    assert ["other", "quorum.kube.manifest"] == managers(cluster, manifest)


def test_a_failed_takeover_is_a_warning(cluster, proxy):
    cluster.apply(manifest := simple("ConfigMap", "denied", data={"a": "1"}))
    proxy.fail("PATCH", None, None, 403, 403)

    result = cluster.deploy(manifest, **proxy.access)

    assert (True, ["not-taken-over"]) == (result["passed"], rules_of(result, "warning"))


def job(name, hook="", **spec):
    template = {"spec": {"restartPolicy": "Never", "containers": [{"name": "job", "image": "job:1"}]}}
    metadata = {"name": name, "annotations": {"helm.sh/hook": hook} if hook else {}}
    return {"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata, "spec": {"template": template, **spec}}


@pytest.mark.parametrize(
    ("name", "spec", "errors", "is_noted"),
    [
        ("unseen", {"ttlSecondsAfterFinished": 0}, [], True),
        ("failed", {"ttlSecondsAfterFinished": 0}, ["rollout-hangs"], False),
        ("deleted", {}, ["rollout-hangs"], False),
    ],
)
def test_a_job_may_delete_itself(cluster, proxy, name, spec, errors, is_noted):
    manifest, other = job(name, **spec), job(f"{name}-other", ttlSecondsAfterFinished=0)

    def fail():
        condition = {"type": "FailureTarget", "status": "True", "reason": "BackoffLimitExceeded", "message": "no luck"}
        status = {"startTime": "2026-01-01T00:00:00Z", "conditions": [condition]}
        must(cluster.client.replace({**cluster.stored(manifest), "status": status}, "status"))

    def delete():
        for each in (manifest, other):
            must(cluster.client.delete(each))

    proxy.fail("GET /namespaces/default/jobs?", fail if name == "failed" else None, delete)

    result = cluster.deploy([manifest, other], wait=True, wait_sleep=0, **proxy.access)

    noted = [each["object"]["name"] for each in result["findings"] if each["rule"] == "result-unknown"]
    assert len(noted) == rules_of(result, "warning").count("result-unknown")
    assert (errors, is_noted) == (rules_of(result), name in noted)


@pytest.mark.parametrize(
    ("hook", "is_refused"),
    [
        ("pre-delete", True),
        ("post-delete, pre-rollback", True),
        ("pre-install,pre-delete", False),
        ("post-install", False),
    ],
)
def test_a_hook_that_uninstalls_is_refused(cluster, hook, is_refused):
    manifest = job(f"hook-{len(hook)}", hook)

    result = cluster.deploy(manifest)

    assert (["delete-hook"] if is_refused else []) == rules_of(result)
    assert (is_refused, is_refused) == ("--no-hooks" in json.dumps(result), cluster.client.get(manifest).status == 404)
    assert cluster.deploy(manifest, state="absent")["passed"]


def test_a_release_extends_its_crd_and_uses_the_new_field(cluster):
    fields = {"size": {"type": "integer"}}
    thing = {"apiVersion": "grow.example.com/v1", "kind": "Thing", "metadata": {"name": "a"}, "spec": {"size": 1}}
    assert cluster.deploy([definition("grow.example.com", fields), thing])["passed"]
    release = [definition("grow.example.com", {**fields, "mode": {"type": "string"}}), {**thing, "spec": {"mode": "a"}}]

    assert ["not-asked"] == rules_of(cluster.deploy(release, check=True), "note")
    assert cluster.deploy(release)["passed"]

    assert {"mode": "a"} == must(cluster.client.request("GET", "/apis/grow.example.com/v1/things/a"))["spec"]
    unknown = cluster.deploy({**thing, "spec": {"color": "red"}}, live=False)
    assert (["refused"], None) == (rules_of(unknown), unknown["applied"])


def test_a_policy_against_default_does_not_refuse_a_new_namespace(cluster):
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "resources": ["serviceaccounts"], "operations": ["CREATE"]}
    validations = [{"expression": "object.metadata.namespace != 'default'"}]
    for kind, spec in (
        ("ValidatingAdmissionPolicy", {"matchConstraints": {"resourceRules": [rule]}, "validations": validations}),
        ("ValidatingAdmissionPolicyBinding", {"policyName": "no-default", "validationActions": ["Deny"]}),
    ):
        cluster.apply({**simple(kind, "no-default", spec=spec), "apiVersion": ADMISSION})
    account = simple("ServiceAccount", "app")
    settle(cluster.client, lambda: cluster.client.create(account, dry_run=True).status == 422, 0)

    result = cluster.deploy(account, namespace="fresh", create_namespace=True)

    assert (True, True) == (result["passed"], result["changed"]), result["findings"]


def claim(name, namespace, **metadata):
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    return {
        **simple("PersistentVolumeClaim", name, spec=spec),
        "metadata": {"name": name, "namespace": namespace, **metadata},
    }


@pytest.mark.parametrize("way_on", ["list", "delete"])
def test_a_deletion_loses_no_claim_that_the_release_does_not_name(cluster, way_on):
    namespace, own, foreign = simple("Namespace", way_on), claim("own", way_on), claim("data-db-0", way_on)
    pod = {"apiVersion": "v1", "kind": "Pod", "name": "web", "uid": "1"}
    for manifest in (namespace, own, foreign, claim("web-scratch", way_on, ownerReferences=[pod])):
        must(cluster.client.create(manifest))
    release = [namespace, own]

    for check in (True, False):
        refused = cluster.deploy(release, check=check, state="absent")
        assert (["deletes-claims"], False) == (rules_of(refused), refused["changed"])
        assert refused["findings"][0]["message"].endswith("with their data: data-db-0")
    assert [None, None] == [cluster.stored(each)["metadata"].get("deletionTimestamp") for each in release]

    if way_on == "list":
        release.append(foreign)
    else:
        must(cluster.client.delete(foreign))
    assert cluster.deploy(release, state="absent")["passed"]
    assert "Terminating" == cluster.stored(namespace)["status"]["phase"]


def test_a_crd_takes_no_claim_with_it_whose_owner_the_release_does_not_name(cluster):
    crd, unused = definition("db.example.com", {}), definition("unused.example.com", {})
    database = {"apiVersion": "db.example.com/v1", "kind": "Thing", "metadata": {"name": "db"}}
    assert cluster.deploy([crd, unused, database])["passed"]
    owner = {"apiVersion": "db.example.com/v1", "kind": "Thing", "name": "db", "uid": "1"}
    must(cluster.client.create(claim("db-1", "default", ownerReferences=[owner])))

    refused = cluster.deploy([crd, unused], state="absent")

    assert (["deletes-claims"], False) == (rules_of(refused), refused["changed"])
    assert refused["findings"][0]["message"].endswith("with their data: default/db-1")
    assert cluster.deploy([crd, unused, database], state="absent")["passed"]
