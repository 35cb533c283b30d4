# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Drains, and the deletion of a Node. tests/kubernetes has them with the real API server."""

from __future__ import annotations

import itertools
import json
import re

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._drain.availability import EVICTED_ANNOTATION
from ansible_collections.quorum.kube.plugins.module_utils._drain.drain import CORDON_ANNOTATION
from ansible_collections.quorum.kube.plugins.modules.internal import node_drain
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import USUAL, Fail, error, ignored_failures
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import items, kube_object

OWNER = [{"kind": "ReplicaSet", "name": "web", "uid": "web", "controller": True}]
POD = kube_object(
    "Pod", "web-1", ready=True, spec={"nodeName": "n1"}, status={"phase": "Running"}, ownerReferences=OWNER
)
TERMINATING = {**POD, "metadata": {**POD["metadata"], "deletionTimestamp": "2027-01-01T00:00:00Z"}}
BARE_POD = kube_object("Pod", "bare", status={"phase": "Running"})
AGENT = kube_object("Pod", "agent", ownerReferences=[{"kind": "DaemonSet", "uid": "agent", "controller": True}])
WORKLOAD = kube_object("ReplicaSet", "web", spec={"replicas": 3, "template": {"spec": {}}})
BUDGET = kube_object(
    "PodDisruptionBudget",
    "web",
    spec={"selector": {}},
    status={"currentHealthy": 1, "desiredHealthy": 1, "expectedPods": 3, "disruptionsAllowed": 0},
)
WEBHOOK_DOWN = Fail("Error from server (InternalError): failed calling webhook")
DRY_RUNS = "wait 120 s: kubectl create --raw=/api/v1/namespaces/shop/pods?dryRun=All"
CORDON = {CORDON_ANNOTATION: "true"}
EVICTED = {EVICTED_ANNOTATION: json.dumps({"shop/web": 2})}


def add_node(host, name="n1", pods=(POD, AGENT), ready=True, **fields):
    """Serve a Node that keeps its patches, and a workload with one ready pod."""
    node = kube_object("Node", name, ready=ready, **{"annotations": {}, **fields})

    def patch(call):
        change = json.loads(call.argv[-1].removeprefix("--patch="))
        annotations = {**node["metadata"]["annotations"], **change["metadata"]["annotations"]}
        node["metadata"]["annotations"] = {key: value for key, value in annotations.items() if value}
        node["spec"].update(change.get("spec", {}))

    def remove(call):
        left[:] = [pod for pod in left if not re.search(rf"[ /]{pod['metadata']['name']}[ /]", call.line)]

    renewals, left = itertools.count(), list(pods)
    host.on("/eviction|delete pod ", remove)
    host.on("get lease", lambda _call: str(next(renewals)))
    host.on(f"nodes/{name}$", node)
    host.on(f"patch node {name}", patch)
    host.on("/nodes$", items(node))
    host.on(rf"pods\?fieldSelector=spec.nodeName={name}$", lambda _call: items(*left))
    host.on("get pods,replicasets.* --namespace=shop", items(WORKLOAD, POD))
    host.on("poddisruptionbudgets|resourcequotas|webhookconfigurations|volumeattachments", items())
    host.on("--raw=/version", {"gitVersion": "v1.34.3"})
    host.on(f"get node {name} --ignore-not-found --output=name", name)
    return node


def run(host, state="drained", **options):
    return host.run_module(node_drain, name="n1", state=state, **{"timeout_seconds": 300, **options})


def test_a_drain_checks_the_replacements_and_records_the_workloads_before_it_evicts(server):
    add_node(server)

    assert {"changed": True, "pods": ["shop/web-1"]} == run(server)
    assert [
        "wait 120 s: kubectl get lease kube-controller-manager --namespace=kube-system --ignore-not-found",
        DRY_RUNS,
        (
            'kubectl patch node n1 --type=merge --patch={"metadata": {"annotations": {"quorum.kube/cordoned": '
            '"true"}}, "spec": {"unschedulable": true}}'
        ),
        (
            'kubectl patch node n1 --type=merge --patch={"metadata": {"annotations": {"quorum.kube/evicted": '
            '"{\\"shop/web\\": 1}"}}}'
        ),
        (
            "kubectl create --raw=/api/v1/namespaces/shop/pods/web-1/eviction --filename=- < "
            '{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "web-1"}, '
            '"deleteOptions": {"preconditions": {"uid": "web-1"}}}'
        ),
    ] == [DRY_RUNS if event.startswith(DRY_RUNS) else event for event in server.events if "wait 300" not in event]
    assert [] == server.shown


@pytest.mark.parametrize("state", ["drained", "recovered", "schedulable", "out_of_service", "absent"])
def test_no_failed_request_goes_unnoticed(new_host, state):
    def scenario(host):
        add_node(host, annotations={**CORDON, EVICTED_ANNOTATION: '{"shop/web": 1}'}, spec={"unschedulable": True})
        return run(host, state)

    # A policy can reject the test pod, so only certain errors of that request count.
    assert [] == [line for line in ignored_failures(new_host, scenario) if "dryRun=All" not in line]


@pytest.mark.parametrize("state", ["drained", "recovered", "schedulable", "out_of_service", "absent"])
def test_check_mode_neither_changes_nor_waits(server, state):
    add_node(server, annotations={**CORDON, **EVICTED}, ready=False)

    result = run(server, state, check_mode=True)

    assert ("", state != "recovered", []) == (error(result), result["changed"], server.events)


@pytest.mark.parametrize(
    ("pattern", "answer", "expected"),
    [
        pytest.param(
            "nodeName=n1",
            items(POD, BARE_POD),
            "pod shop/bare on n1: no controller would recreate it",
            id="a pod without a controller",
        ),
        pytest.param(
            "get lease", "never renewed", "kube-controller-manager: none is active", id="no controller manager leads"
        ),
        pytest.param(
            "dryRun=All",
            WEBHOOK_DOWN,
            "ReplicaSet shop/web: draining n1 loses web-1, because the API server would reject a new pod: "
            "failed calling webhook",
            id="a webhook is down",
        ),
    ],
)
def test_no_pod_is_evicted_that_cannot_come_back(server, pattern, answer, expected):
    add_node(server)
    server.on(pattern, answer)

    assert expected == error(run(server))
    assert [] == server.changes


@pytest.mark.parametrize(
    ("pattern", "answers"),
    [
        pytest.param("dryRun=All", [WEBHOOK_DOWN, USUAL], id="a webhook that moves"),
        pytest.param("get lease", [""], id="no leader election"),
        pytest.param("poddisruptionbudgets", [items(BUDGET)], id="a budget that may allow it later"),
    ],
)
def test_a_drain_goes_on_despite(server, pattern, answers):
    add_node(server)
    server.on(pattern, *answers)

    assert ("", []) == (error(run(server)), server.asked("delete pod"))


@pytest.mark.parametrize(
    ("is_cordoned", "expected"),
    [
        (
            False,
            ("n0: its evicted workloads have not recovered within 300 s\nReplicaSet shop/web: 1 ready: see its events"),
        ),
        (True, ""),
    ],
)
def test_a_drain_waits_for_the_workloads_of_an_earlier_one_unless_that_is_in_its_batch(server, is_cordoned, expected):
    earlier = add_node(server, "n0", annotations=EVICTED, spec={"unschedulable": is_cordoned})
    server.on("/nodes$", items(earlier, add_node(server), kube_object("Node", "n2")))

    assert expected == error(run(server))
    assert is_cordoned == bool(server.changes)


def test_an_empty_cordoned_node_needs_no_checks_and_keeps_the_cordon_of_its_owner(server):
    add_node(server, pods=[AGENT], spec={"unschedulable": True})

    assert not run(server, timeout_seconds=0)["changed"]
    assert ([], []) == (server.changes, server.asked("get lease"))
    assert (False, []) == (run(server, "schedulable")["changed"], server.changes)


@pytest.mark.parametrize(("pods", "spec"), [([], {}), ([POD], {"unschedulable": True})])
def test_a_cordon_alone_or_an_eviction_alone_is_a_change(server, pods, spec):
    add_node(server, pods=pods, spec=spec)

    assert run(server)["changed"]


def test_a_resumed_drain_keeps_the_higher_numbers_of_the_first_attempt(server):
    earlier = {"shop/web": 3, "shop/db": 1}
    node = add_node(server, annotations={EVICTED_ANNOTATION: json.dumps(earlier)}, spec={"unschedulable": True})

    run(server)

    assert earlier == json.loads(node["metadata"]["annotations"][EVICTED_ANNOTATION])


@pytest.mark.parametrize(
    ("budgets", "expected"),
    [
        ([BUDGET], "pod shop/web-1 on n1: the PodDisruptionBudget web requires 1 of 3 pods, with 1 healthy"),
        ([], "pod shop/web-1 on n1: its eviction fails: denied"),
    ],
)
def test_a_failed_drain_lifts_its_cordon_and_deletes_nothing(server, budgets, expected):
    node = add_node(server)
    server.on("poddisruptionbudgets", items(*budgets))
    server.on("/eviction", Fail("a warning\ndenied"))

    assert expected == error(run(server))
    assert (False, []) == (node["spec"]["unschedulable"], server.asked("delete pod"))


def test_a_forced_drain_tries_eviction_first_and_then_deletes(server):
    add_node(server, pods=[POD, BARE_POD])
    server.on("dryRun=All", WEBHOOK_DOWN)
    server.on("/eviction", Fail())

    assert "" == error(run(server, force=True, timeout_seconds=10))
    assert [
        "kubectl delete pod bare --namespace=shop --ignore-not-found --wait=false",
        "kubectl create --raw=/api/v1/namespaces/shop/pods/web-1/eviction --filename=-",
        "kubectl delete pod web-1 --namespace=shop --ignore-not-found --wait=false",
    ] == list(dict.fromkeys(change.partition(" < ")[0] for change in server.changes[2:]))


def test_a_forced_drain_that_succeeds_respects_the_budgets(server):
    add_node(server)

    assert ("", []) == (error(run(server, force=True)), server.asked("delete pod"))


@pytest.mark.parametrize("is_ready", [True, False])
def test_a_forced_drain_gives_up_a_pod_that_does_not_stop_only_on_a_ready_node(server, is_ready):
    add_node(server, ready=is_ready)
    server.on("/eviction", lambda _call: server.on("nodeName=n1", items(TERMINATING)))

    expected = "" if is_ready else "pod shop/web-1 on n1: it is still terminating"
    assert expected == error(run(server, force=True, timeout_seconds=1))
    assert is_ready == any("or n1 reboots" in warning for warning in server.warnings)
    assert [] == server.asked("delete pod .*(--force|--grace-period)")  # Its replacement would run next to it.


@pytest.mark.parametrize(
    ("force", "is_covered"),
    [("shop", True), (["shop/rs/web"], True), ("blog,shop/rs/db", False), (["blog/rs/web"], False)],
)
def test_a_limited_force_gives_up_only_its_own_workloads(server, force, is_covered):
    add_node(server, annotations=EVICTED)
    assert is_covered != bool(error(run(server, "recovered", force=force)))

    add_node(server)
    server.on("/eviction", Fail())
    run(server, force=force, timeout_seconds=1)
    assert is_covered == bool(server.asked("delete pod"))

    add_node(server)
    server.on("dryRun=All", WEBHOOK_DOWN)
    assert is_covered != bool(error(run(server, force=force)))


def test_a_quota_whose_use_has_thousands_of_digits_does_not_stop_a_drain(server):
    add_node(server)
    status = {"hard": {"memory": "1Gi"}, "used": {"memory": "9" * 5000}}
    server.on("resourcequotas", items(kube_object("ResourceQuota", "all", status=status)))

    assert "" == error(run(server, force="shop"))


def test_the_record_goes_once_the_workloads_have_recovered(server):
    add_node(server, annotations={**CORDON, **EVICTED})
    server.on("get pods,replicasets", Fail(), USUAL, items(WORKLOAD, POD, POD))

    assert "" == error(run(server, "recovered"))
    assert [
        (
            "wait 300 s: kubectl get pods,replicasets.apps,replicationcontrollers,statefulsets.apps,jobs.batch"
            " --namespace=shop"
        ),
        ('kubectl patch node n1 --type=merge --patch={"metadata": {"annotations": {"quorum.kube/evicted": null}}}'),
    ] == list(dict.fromkeys(server.events))
    assert ("", []) == (error(run(server, "recovered")), server.events)


@pytest.mark.parametrize(("force", "kept"), [(False, EVICTED), (True, CORDON)])
def test_workloads_that_do_not_recover_get_their_node_back_and_stop_the_run(server, force, kept):
    node = add_node(server, annotations={**CORDON, **EVICTED})

    result = run(server, "recovered", force=force)

    assert (not force, force, kept) == (bool(error(result)), bool(server.warnings), node["metadata"]["annotations"])


def test_a_node_gets_pods_only_once_it_is_ready(server):
    node = add_node(server, annotations=CORDON, ready="Unknown")

    assert ("n1: it is not Ready", []) == (error(run(server, "schedulable")), server.changes)

    server.on("nodes/n1$", Fail(), USUAL)
    server.later(lambda: node["status"].update(conditions=[{"type": "Ready", "status": "True"}]))
    assert run(server, "schedulable")["changed"]
    assert [
        "wait 300 s: kubectl get --raw=/api/v1/nodes/n1",
        (
            'kubectl patch node n1 --type=merge --patch={"metadata": {"annotations": {"quorum.kube/cordoned": '
            'null}}, "spec": {"unschedulable": false}}'
        ),
    ] == list(dict.fromkeys(server.events))


def test_a_node_releases_its_pods_and_volumes_before_it_is_deleted(server):
    add_node(server)
    server.on("volumeattachments", items(kube_object("VolumeAttachment", "other", spec={"nodeName": "n2"})))

    assert ({"changed": True}, []) == (run(server, "absent"), server.warnings)
    assert [
        "kubectl taint node n1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute --overwrite",
        (
            "kubectl delete pods --field-selector=spec.nodeName=n1 --all-namespaces --force --ignore-not-found "
            "--wait=false"
        ),
        "wait 120 s: kubectl get --raw=/apis/storage.k8s.io/v1/volumeattachments",
        "kubectl delete node n1 --wait=false",
        "wait 120 s: kubectl get node n1 --ignore-not-found",
        (
            "kubectl delete pods --field-selector=spec.nodeName=n1 --all-namespaces --force --ignore-not-found "
            "--wait=false"
        ),
    ] == server.events


def test_an_attachment_that_stays_is_reported(server):
    add_node(server)
    server.on("volumeattachments", items(kube_object("VolumeAttachment", "disk", spec={"nodeName": "n1"})))

    assert ("", 1) == (error(run(server, "absent")), len(server.warnings))


def test_a_finalizer_fails_the_deletion_and_stays(server):
    add_node(server)
    server.on("metadata.finalizers", "example.com/storage")

    assert "n1: the finalizers example.com/storage block its deletion" == error(run(server, "absent"))


def test_a_missing_node_is_not_deleted(server):
    assert ({"changed": False}, []) == (run(server, "absent"), server.events)


@pytest.mark.parametrize(
    ("keys", "changed"), [(["other"], True), (["other", "node.kubernetes.io/out-of-service"], False)]
)
def test_only_the_first_taint_is_a_change(server, keys, changed):
    add_node(server, spec={"taints": [{"key": key} for key in keys]})

    assert ({"changed": changed}, []) == (run(server, "out_of_service"), server.asked("delete node"))


@pytest.mark.parametrize(("is_ready", "fails"), [(True, True), (False, False)])
def test_a_dead_webhook_is_waited_for_and_stops_only_the_drain_of_a_ready_pod(server, is_ready, fails):
    pod = kube_object(
        "Pod", "web-1", ready=is_ready, spec=POD["spec"], status={"phase": "Running"}, ownerReferences=OWNER
    )
    add_node(server, pods=[pod])
    server.on("dryRun", WEBHOOK_DOWN)

    assert fails == ("would reject a new pod" in error(run(server)))
    assert (fails, not fails) == (len(server.asked("dryRun")) > 1, "not ready even now" in "".join(server.warnings))


def test_a_webhook_that_returns_lets_the_drain_go_on(server):
    add_node(server)
    server.on("dryRun", WEBHOOK_DOWN, "")

    assert "" == error(run(server))


def add_job(host, seconds=float("inf"), on=("n1",), cordoned=(), status=None, ready=True, **spec):
    """Serve a node with the pod of a Job, which finishes after some time."""
    node, end = add_node(host, ready=ready), host.clock.monotonic() + seconds
    job = kube_object("Job", "train", spec={"backoffLimit": 0, "template": {"spec": {}}, **spec})
    owner = [{"kind": "Job", "name": "train", "uid": "train", "controller": True}]

    def pods():
        own = (status or {"phase": "Running"}) if host.clock.monotonic() < end else {"phase": "Succeeded"}
        return [
            kube_object("Pod", f"train-{name}", spec={"nodeName": name}, status=own, ownerReferences=owner)
            for name in on
        ]

    host.on(
        r"pods\?fieldSelector=spec.nodeName=n1$", lambda _call: items() if host.asked("/eviction") else items(pods()[0])
    )
    host.on("get pods,replicasets.* --namespace=shop", lambda _call: items(job, *pods()))
    host.on("spec.unschedulable=true", items(*(kube_object("Node", name) for name in cordoned)))
    return node


def test_a_drain_cordons_and_lets_a_job_finish_that_an_eviction_would_end(server):
    node, start, seen = add_job(server, seconds=200), server.clock.monotonic(), []
    server.on("/eviction", lambda _call: seen.append((server.clock.monotonic() - start >= 200, dict(node["spec"]))))

    run(server)

    assert [(True, {"unschedulable": True})] == seen


@pytest.mark.parametrize(
    "job",
    [{}, {"backoffLimit": 1, "on": ("n1", "n2"), "cordoned": ["n2"]}],
    ids=["alone", "with the rest of its batch"],
)
def test_a_job_that_outlasts_the_timeout_stops_the_run_and_keeps_its_pod(server, job):
    node = add_job(server, **job)

    result = run(server)

    assert "Job shop/train: its pod train-n1 still runs on n1" in error(result)
    assert "kube_drain_force=shop/job/train" in result["msg"]
    assert (False, []) == (node["spec"]["unschedulable"], server.asked("/eviction"))


NO_IMAGE = {"phase": "Pending", "containerStatuses": [{"state": {"waiting": {"reason": "ImagePullBackOff"}}}]}


@pytest.mark.parametrize(
    ("job", "force"),
    [
        ({"backoffLimit": 1, "on": ("n1", "n2")}, False),
        ({}, True),
        ({}, "shop/job/train"),
        ({"ready": False}, False),
        ({"status": NO_IMAGE}, False),
    ],
    ids=["a retry", "force", "force for the Job", "a dead node", "a pod that cannot start"],
)
def test_a_drain_waits_for_no_other_job(server, job, force):
    add_job(server, **job)
    start = server.clock.monotonic()

    assert run(server, force=force)["changed"]
    assert server.clock.monotonic() - start < 300


def test_the_operator_sees_the_job_before_the_wait_and_only_once(server):
    add_job(server, seconds=200)
    start, times = server.clock.monotonic(), []
    server.on_return = lambda: times.append(server.clock.monotonic() - start)

    run(server)

    assert 0 == times[0]
    assert [
        (
            "waiting up to 300 s for the Jobs on n1 to finish:\n  Job shop/train: its pod train-n1 still runs on n1, "
            "and an eviction would end it, because its backoffLimit is 0"
        )
    ] == server.shown


def test_the_operator_sees_the_budget_and_the_pods_that_terminate(server):
    other = kube_object("Pod", "web-2", ready=True, status={"phase": "Running"}, ownerReferences=OWNER)
    add_node(server, pods=[TERMINATING, other])
    server.on("poddisruptionbudgets", items(BUDGET))
    server.on("/eviction", Fail())

    run(server)

    assert [
        (
            "waiting up to 300 s for the pods to leave n1:\n"
            "  pod shop/web-2: the PodDisruptionBudget web requires 1 of 3 pods, with 1 healthy\n"
            "  terminating: shop/web-1"
        )
    ] == server.shown


def test_a_replacement_that_returns_to_the_cordoned_node_stays(server):
    add_node(server)
    returned = {**POD, "metadata": {**POD["metadata"], "uid": "new"}}
    server.on("/eviction", lambda _call: server.on("nodeName=n1", items(TERMINATING), items(returned)))

    assert {"changed": True, "pods": ["shop/web-1"]} == run(server)
    assert 1 == len(server.asked("/eviction"))


def test_the_checks_follow_the_wait_for_a_job_and_their_refusal_lifts_the_cordon(server):
    node = add_job(server, seconds=200)
    server.on_return = lambda: server.on("get lease", "never renewed")

    assert "kube-controller-manager: none is active" == error(run(server))
    assert (False, []) == (node["spec"]["unschedulable"], server.asked("/eviction"))


def wait_for_a_job(host):
    add_job(host, seconds=100)


def wait_for_a_budget(host):
    add_node(host)
    host.on("/eviction", lambda _call: Fail() if host.clock.monotonic() < 100 else USUAL)


def wait_for_an_earlier_drain(host):
    host.on("/nodes$", items(add_node(host, "n0", annotations=EVICTED), add_node(host)))
    host.on("get pods,replicasets", lambda _call: USUAL if host.clock.monotonic() < 100 else items(WORKLOAD, POD, POD))


def wait_for_a_webhook(host):
    add_node(host)
    host.on("dryRun", lambda _call: WEBHOOK_DOWN if host.clock.monotonic() < 100 else USUAL)


def wait_for_a_leader(host):
    add_node(host)
    host.on("get lease", lambda _call: str(max(100, host.clock.monotonic())))


@pytest.mark.parametrize(
    "arrange", [wait_for_a_job, wait_for_a_budget, wait_for_an_earlier_drain, wait_for_a_webhook, wait_for_a_leader]
)
def test_no_cordon_and_no_eviction_follows_a_wait_in_the_same_start(server, arrange):
    arrange(server)
    starts, delays = [0], []
    server.on_return = lambda: starts.append(server.clock.monotonic())
    server.on("patch node n1|/eviction", lambda _call: delays.append(server.clock.monotonic() - starts[-1]) or USUAL)

    assert "" == error(run(server))
    assert starts[-1] >= 95
    assert max(delays) <= 5  # The check of the leader needs a moment.
