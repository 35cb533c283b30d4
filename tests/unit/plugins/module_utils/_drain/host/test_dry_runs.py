# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The limits of the dry runs, and hostile input. tests/kubernetes/test_replacements.py has the real API server."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._drain.admission import (
    held_revision,
    parse_error,
    replacement_pod,
)
from ansible_collections.quorum.kube.plugins.module_utils._drain.host import admission
from ansible_collections.quorum.kube.plugins.module_utils._drain.replacements import DryRuns, losses, waits_for_quota
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import Fail
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import items, kube_object

FORBIDDEN = 'Error from server (Forbidden): pods "web-x" is forbidden: '
FULL = Fail(f"{FORBIDDEN}exceeded quota: q, requested: pods=1, used: pods=1, limited: pods=1")


def workload(name, namespace="shop", cpu="1", old_cpu="1", **metadata):
    """Return a ReplicaSet and its pod on n1."""

    def spec(amount):
        return {"containers": [{"name": "c", "resources": {"requests": {"cpu": amount}}}]}

    owner = [{"kind": "ReplicaSet", "name": name, "uid": name, "controller": True}]
    fields = {"namespace": namespace, "ownerReferences": owner, **metadata}
    return [
        kube_object("ReplicaSet", name, namespace=namespace, spec={"template": {"spec": spec(cpu)}}),
        kube_object("Pod", f"{name}-1", ready=True, spec={"nodeName": "n1", **spec(old_cpu)}, **fields),
    ]


def rehearse(host, objects, used=None, hard=None, webhooks=()):
    host.on("webhookconfigurations", items({"webhooks": list(webhooks)}))
    host.on("--raw=/version", {"gitVersion": "v1.34.3"})
    host.on("resourcequotas", items(kube_object("ResourceQuota", "q", status={"used": used, "hard": hard})))
    dry_runs = admission.try_replacements(host, admission.pods_on(objects, ["n1"]), objects)
    return losses(DryRuns.from_json(dry_runs.to_json()), [["n1"]])


@pytest.mark.parametrize(
    ("error", "verdict"),
    [
        ('Error from server: admission webhook "a" denied the request: no', "rejected"),
        ('Error from server (BadRequest): admission webhook "a" denied the request: exceeded quota: q', "rejected"),
        ('The Pod "a" is invalid: \n* spec.containers: Required value', "rejected"),
        (f"Warning: does not support dry run\n{FORBIDDEN}no", "rejected"),
        ('Error from server (Forbidden): pods is forbidden: User "a" cannot create resource "pods"', "unknown"),
        ('Error from server (Forbidden): serviceaccounts "a" is forbidden: User "b" cannot impersonate', "unknown"),
        (f"{FORBIDDEN}status unknown for quota: q, resources: pods", "unknown"),
        ("Error from server (Timeout): request did not complete within the allotted timeout", "unknown"),
        ("Error from server (InternalError): etcdserver: leader changed", "unknown"),
        ("The connection to the server 10.0.0.1:6443 was refused", "unknown"),
    ],
)
def test_only_a_decision_about_the_pod_rejects_it(error, verdict):
    assert verdict == parse_error(error).verdict.value


def test_one_tenant_cannot_use_up_the_requests(server, monkeypatch):
    monkeypatch.setattr(admission, "MAX_DRY_RUNS", 3)
    server.on("namespaces/bank/pods", Fail(f"{FORBIDDEN}no"))
    objects = [item for number in range(9) for item in workload(f"w{number}")] + workload("db", "bank")

    lost, unknown = rehearse(server, objects)

    assert (3, ("ReplicaSet", "bank", "db"), True) == (len(server.asked("dryRun")), lost.workload, lost.blocks)
    assert (False, True) == (unknown.blocks, "w5 and 3 more can be created again is not known" in unknown.message)


def test_no_dry_run_starts_after_the_time_limit(server, monkeypatch):
    monkeypatch.setattr(admission, "PARALLEL", 1)
    server.on("dryRun", lambda _call: server.clock.sleep(40))

    (unknown,) = rehearse(server, [item for name in "abc" for item in workload(name)])

    assert (2, "c", False) == (len(server.asked("dryRun")), unknown.workload[2], unknown.blocks)


def test_the_only_writes_are_dry_runs_as_the_controller(server):
    rehearse(server, workload("web"))

    (call,) = server.asked("^kubectl (?!get)")
    assert (
        "kubectl create --raw=/api/v1/namespaces/shop/pods?dryRun=All --filename=- "
        "--as=system:serviceaccount:kube-system:replicaset-controller"
    ) == call.line
    assert "nodeName" not in json.loads(call.stdin)["spec"]


def test_a_terminating_pod_has_been_replaced_already(server):
    assert ([], []) == (rehearse(server, workload("web", deletionTimestamp="now")), server.history)


def test_a_reason_is_escaped_and_short(server):
    server.on("dryRun", Fail(f"{FORBIDDEN}\x1b[2J ##[error]{'x' * 10**6}"))

    (loss,) = rehearse(server, workload("web"))

    assert (True, True) == (r"\x1b[2J \x23#[error]x" in loss.message, len(loss.message) < 1200)


@pytest.mark.parametrize(("cpu", "is_lost"), [("1", False), ("4", True)])
def test_a_resized_pod_comes_back_with_the_size_of_its_template(server, cpu, is_lost):
    server.on("dryRun", FULL)

    found = rehearse(
        server, workload("web", cpu=cpu, old_cpu="4"), {"pods": "1", "cpu": "4"}, {"pods": "1", "cpu": "2"}
    )

    assert [True] * is_lost == [loss.blocks for loss in found]


def test_a_template_without_valid_amounts_is_unknown(server):
    server.on("dryRun", FULL)

    assert [False] == [loss.blocks for loss in rehearse(server, workload("web", cpu="x"), {"cpu": "1"}, {"cpu": "1"})]


@pytest.mark.parametrize(
    ("nodes", "fields", "warns"),
    [
        (["n1"], {}, True),
        (["n1", "n2"], {}, False),
        (["n1"], {"failurePolicy": "Ignore"}, False),
        (["n1"], {"rules": []}, False),
        (["n1"], {"namespaceSelector": {"matchLabels": {"injection": "on"}}}, False),
    ],
)
def test_the_last_pod_of_a_webhook_may_need_itself(server, nodes, fields, warns):
    rule = {"operations": ["CREATE"], "apiGroups": [""], "apiVersions": ["v1"], "resources": ["pods"]}
    client = {"service": {"namespace": "shop", "name": "hook"}}
    webhook = {"name": "a.example.com", "failurePolicy": "Fail", "rules": [rule], "clientConfig": client, **fields}
    endpoints = [{"nodeName": node, "targetRef": {"name": "web-1"}} for node in nodes]
    metadata = {"labels": {"kubernetes.io/service-name": "hook"}}
    server.on("endpointslices", items({"metadata": metadata, "endpoints": endpoints}))
    server.on("namespaces/shop$", kube_object("Namespace", "shop"))

    found = rehearse(server, workload("web"), webhooks=[webhook])

    assert [(False, True)] * warns == [
        (loss.blocks, "need the webhook a.example.com" in loss.message) for loss in found
    ]


DOWN = Fail("Error from server (InternalError): failed calling webhook")
WAITING = {"conditions": [{"type": "ReplicaFailure", "message": "exceeded quota: q"}]}


@pytest.mark.parametrize(
    ("answer", "fix"),
    [
        (DOWN, "repair or delete the webhook"),
        (Fail(f"{FORBIDDEN}no"), "change the workload"),
        (FULL, "raise the quota"),
    ],
)
def test_each_cause_of_a_loss_has_its_own_fix(server, answer, fix):
    server.on("dryRun", answer)

    (loss,) = rehearse(server, workload("web"), {"pods": "2"}, {"pods": "1"})

    assert (True, True) == (loss.blocks, loss.fix.startswith(fix))


def test_the_name_of_the_evicted_pod_is_no_obstacle():
    assert "admitted" == parse_error('Error from server (AlreadyExists): pods "db-0" already exists').verdict.value


@pytest.mark.parametrize("phase", ["Succeeded", "Failed"])
def test_a_pod_that_has_ended_needs_no_replacement(server, phase):
    controller, pod = workload("web")
    pod["status"]["phase"] = phase

    assert ([], []) == (rehearse(server, [controller, pod]), server.history)


def test_only_a_pod_with_an_owner_on_a_drained_node_is_tried(server):
    (controller, elsewhere), (_other, bare) = workload("web"), workload("bare", ownerReferences=[])
    elsewhere["spec"]["nodeName"] = "n2"

    assert ([], []) == (rehearse(server, [controller, elsewhere, bare]), server.history)


def test_the_pods_of_a_deployment_share_one_dry_run_and_one_line(server):
    controller, pod = workload("web")
    controller["metadata"]["ownerReferences"] = [{"kind": "Deployment", "name": "site", "controller": True}]
    server.on("dryRun", Fail(f"{FORBIDDEN}no"))

    (loss,) = rehearse(server, [controller, pod, {**pod, "metadata": {**pod["metadata"], "name": "web-2"}}])

    assert (("Deployment", "shop", "site"), True) == (loss.workload, "loses web-1, web-2" in loss.message)


@pytest.mark.parametrize(("answer", "blocks"), [(DOWN, True), (Fail(f"{FORBIDDEN}no"), False)])
def test_without_a_template_only_a_dead_webhook_is_certain(server, answer, blocks):
    server.on("dryRun", answer)

    assert [blocks] == [loss.blocks for loss in rehearse(server, workload("web")[1:])]


@pytest.mark.parametrize(
    ("rival", "answer", "is_unknown"),
    [("shop", FULL, True), ("shop", "", False), ("bank", FULL, False), ("itself", FULL, False)],
)
def test_only_another_workload_that_waits_for_the_same_full_quota_is_a_rival(server, rival, answer, is_unknown):
    objects = workload("web") + workload("other", rival)[:1]
    objects[0 if rival == "itself" else 2]["status"] = WAITING
    server.on("dryRun", answer)

    assert [False] * is_unknown == [loss.blocks for loss in rehearse(server, objects, {"pods": "1"}, {"pods": "1"})]


@pytest.mark.parametrize(("kind", "message"), [("ReplicaFailure", "denied"), ("Progressing", "exceeded quota")])
def test_another_failure_is_no_wait_for_a_quota(kind, message):
    assert not waits_for_quota({"status": {"conditions": [{"type": kind, "message": message}]}})


@pytest.mark.parametrize(("pod", "update", "held"), [("db-1", "new", "old"), ("db-2", "new", ""), ("db-1", "old", "")])
def test_a_partition_holds_the_pods_below_it_at_their_revision(pod, update, held):
    spec = {"ordinals": {"start": 1}, "updateStrategy": {"rollingUpdate": {"partition": 1}}}
    controller = kube_object(
        "StatefulSet", "db", spec=spec, status={"currentRevision": "old", "updateRevision": update}
    )

    labels = replacement_pod(controller, {}, kube_object("Pod", pod))["metadata"]["labels"]

    assert (held, held or update) == (held_revision(controller, pod), labels["controller-revision-hash"])


@pytest.mark.parametrize(("cpu", "is_lost"), [("1", False), ("3", True)])
def test_an_admitted_pod_needs_the_quota_for_what_admission_has_made_of_it(server, cpu, is_lost):
    server.on("dryRun", workload("web", old_cpu=cpu)[1])
    used = {"cpu": "1", "services": "9"}

    assert is_lost == len(rehearse(server, workload("web"), used, {"cpu": "2", "services": "1", "pods": "0"}))


@pytest.mark.parametrize(
    ("service", "other", "warns"),
    [("hook", {"conditions": {"ready": False}}, True), ("other", {}, True), ("hook", {}, False)],
)
def test_only_a_ready_pod_of_the_same_service_can_stand_in_for_a_webhook(server, service, other, warns):
    def endpoint_slice(name, **endpoint):
        return {"metadata": {"labels": {"kubernetes.io/service-name": name}}, "endpoints": [endpoint]}

    rule = {"operations": ["*"], "apiGroups": ["*"], "apiVersions": ["*"], "resources": ["*"]}
    client = {"service": {"namespace": "shop", "name": "hook"}}
    own = endpoint_slice("hook", nodeName="n1", targetRef={"name": "web-1"})
    server.on("endpointslices", items(own, endpoint_slice(service, nodeName="n2", **other)))
    server.on("namespaces/shop$", kube_object("Namespace", "shop"))
    webhooks = [{"name": "a", "failurePolicy": "Fail", "rules": [rule], "clientConfig": client}]

    assert warns == len(rehearse(server, workload("web"), webhooks=webhooks))
    server.on("dryRun", Fail(f"{FORBIDDEN}no"))
    assert [True] == [loss.blocks for loss in rehearse(server, workload("web"), webhooks=webhooks)]
