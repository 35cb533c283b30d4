# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether pods run and updates finish: the cases from public reports, and others of their kinds."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.reports.text import render
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import CHECKOUT, run_case, run_default
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.updates import (
    BINDINGS,
    DEFAULT_CLASS,
    HOSTNAME,
    UPDATES,
    app,
    claim,
    node,
    old,
    quota,
    resource,
    storage_class,
    volume,
)

MOUNT = {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}
LINUX, WINDOWS = (node(name, **{"kubernetes.io/os": name}) for name in ("linux", "windows"))
NODES = [node("n1"), node("n2")]


def problems(result):
    return [f"{each.severity} {each.rule}" for each in result.findings if each.severity != "note"]


def report(result):
    return render(result, width=1000)


def pods_of(workload, *nodes):
    """Return the running pods of a workload, by default all on n1."""
    name, spec = workload["metadata"]["name"], workload["spec"]
    kind, owner = ("ReplicaSet", f"{name}-h") if workload["kind"] == "Deployment" else (workload["kind"], name)
    metadata = {
        "labels": {"app": name, "pod-template-hash": "h"},
        "ownerReferences": [{"kind": kind, "name": owner, "controller": True}],
    }
    return [
        {
            "apiVersion": "v1",
            "kind": "Pod",
            "metadata": {**metadata, "name": f"{owner}-{index}"},
            "spec": {**spec["template"]["spec"], "nodeName": on},
            "status": {"phase": "Running"},
        }
        for index, on in enumerate(nodes or ["n1"] * spec.get("replicas", 1))
    ]


def autoscaler(minimum=2, name="web", **target):
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": name, **target}
    spec = {"scaleTargetRef": target, "minReplicas": minimum, "maxReplicas": 9}
    return resource("autoscaling/v2", "HorizontalPodAutoscaler", name, spec=spec)


# By case and version: the errors and warnings, and a part of the report.
CASES = {
    "update-within-quota": ([], "gate: accepted"),
    "default-class-blocks-binding": (["error claim-never-binds"], 'fix: set storageClassName: "" in the claim'),
    "node-name-blocks-binding": (["error claim-never-binds"], "nodeSelector: {kubernetes.io/hostname: n1}"),
    "scale-target-without-group 1.33": (
        ["warning autoscaler-without-target"],
        'no matches for kind "Deployment" in group ""',
    ),
    "windows-pod-on-linux": (["error kubelet-rejects-pod"], "fix: set nodeSelector: {kubernetes.io/os: windows}"),
    "host-port-on-one-node": (["error unschedulable"], "  1 of 2 pods run\n"),
    "daemon-set-on-a-full-node": (["error unschedulable"], "  1 of 2 nodes\n"),
    "daemon-set-on-a-full-node 1.34": (["error unschedulable"], "fix: remove default/other from n2, or add capacity\n"),
    "surge-with-a-host-port": (["error rollout-needs-free-domain"], "host port 80"),
    "missing-keys": (
        ["error configuration-key-missing"] * 3,
        "couldn't find key LOG_LEVEL in ConfigMap default/settings",
    ),
    "root-init-container": (
        ["error container-never-starts"],
        "container's runAsUser breaks non-root policy (container: chown)",
    ),
    "hpa-of-zero-replicas": (
        ["error autoscaler-disabled"],
        "ScalingDisabled: scaling is disabled since the replica count",
    ),
    "missing-storage-class": (
        ["error claim-never-binds"],
        "StorageClass standard does not exist; the cluster has block",
    ),
    "deferred-resize": (["error unschedulable"], "A pending resize of default/database-0 occupies room."),
    "shrinking-pod 1.32": ([], "gate: accepted"),
    "shrinking-pod 1.33": (["error unschedulable"], "1 Insufficient cpu"),
    "min-domains-in-a-soft-spread": (["error invalid"], "can only use minDomains if whenUnsatisfiable=DoNotSchedule"),
    "uninitialized-taint": (["error unschedulable"], "fix: tolerate node.cloudprovider.kubernetes.io/uninitialized"),
    "never-preempts": (["error unschedulable"], "not eligible due to preemptionPolicy=Never"),
    "hpa-of-a-custom-resource": ([], "gate: accepted"),
    "budget-of-bare-pods": (["warning budget-without-scale"], "node drains wait until the pods finish"),
    "probes-with-two-handlers": (["error invalid"] * 2, "may not specify more than 1 handler type"),
    "hpa-with-a-native-sidecar 1.29": ([], "missing request for cpu in container proxy"),
    "hpa-with-pod-requests": ([], "missing request for cpu in container worker"),
    "volume-in-a-cordoned-zone": (["error unschedulable"], "fix: uncordon a1; or add 1 node like a1"),
    "conflicting-spreads": (["error unschedulable"], "  5 of 7 pods run\n"),
    "scaled-pods-keep-their-room": (["error unschedulable"], "request 2 instead of 4 cpu"),
    "no-room-for-a-surge-pod": (["error rollout-stuck"], "the rollout hangs after 0 of 1 pods"),
}


@pytest.mark.parametrize("case", CASES)
def test_a_public_report(case):
    name, _space, version = case.partition(" ")
    expected, text = CASES[case]

    result = run_case(name, kubernetes_version=version or None)

    assert expected == problems(result)
    assert text in report(result).replace("\n              ", " ")  # A message may wrap anywhere.


@pytest.mark.parametrize("name", UPDATES)
def test_an_update(name):
    before, release, error = UPDATES[name]
    cluster = [each for value in before for each in (pods_of(value) if "template" in value["spec"] else [value])]

    result = run_default(definition=release, cluster_objects=[node("n1"), *cluster])

    assert ([error] if error else []) == [each.rule for each in result.findings if each.is_blocking]


@pytest.mark.parametrize(("objects", "cause"), BINDINGS, ids=[each[0]["metadata"]["name"] for each, _cause in BINDINGS])
def test_a_claim_that_never_binds_is_reported_with_its_cause(objects, cause):
    volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": objects[0]["metadata"]["name"]}}]

    result = run_default(
        definition=[*objects, app(kind="ReplicaSet", pod={"volumes": volumes})],
        cluster_objects=[LINUX, DEFAULT_CLASS],
        snapshot_complete=True,
    )

    assert (["error claim-never-binds"] if cause else []) == problems(result)
    assert (cause or "yes    linux") in report(result)


def near(name):
    term = {"topologyKey": HOSTNAME, "labelSelector": {"matchLabels": {"app": name}}}
    return {"affinity": {"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}}


def job(name, cpu, **spec):
    template = app(cpu=cpu, name=name, pod={"restartPolicy": "Never"})["spec"]["template"]
    return resource("batch/v1", "Job", name, spec={"template": template, **spec})


CRITICAL = {"priorityClassName": "system-cluster-critical"}
DELAYED = storage_class("local", volumeBindingMode="WaitForFirstConsumer")
LOCAL = [DELAYED, volume(storageClassName="local"), claim(storageClassName="local")]
ATTACHED = [*NODES, volume(), claim(volumeName="disk", storageClassName=""), *pods_of(old(pod=MOUNT))]
ATTACHED[3]["metadata"]["annotations"] = {"pv.kubernetes.io/bind-completed": "yes"}
NO_ATTACH = resource("storage.k8s.io/v1", "CSIDriver", "disk.example.com", spec={"attachRequired": False})
BUDGET = resource(
    "policy/v1", "PodDisruptionBudget", "web", spec={"minAvailable": 1, "selector": {"matchLabels": {"app": "web"}}}
)
PRESSURE = {**node("n2"), "spec": {"taints": [{"key": "node.kubernetes.io/disk-pressure", "effect": "NoSchedule"}]}}
CORDONED = {**node("n1"), "spec": {"unschedulable": True}}
SYSCTL = {"securityContext": {"sysctls": [{"name": "net.core.somaxconn", "value": "1024"}]}}
# The release, the cluster, and the errors and warnings.
VARIANTS = {
    "a claim grows": (
        [claim(size="3Gi")],
        [LINUX, claim(), {**quota(**{"requests.storage": "2Gi"}), "status": {"used": {"requests.storage": "1Gi"}}}],
        ["error quota-exceeded"],
    ),
    "a local volume in the release": ([*LOCAL, app(pod=MOUNT)], [LINUX], []),
    "a scheduled pod binds the claim": (
        [*LOCAL, app(name="pinned", pod={**MOUNT, "nodeName": "linux"}), app(pod=MOUNT)],
        [LINUX],
        ["warning trap"],
    ),
    "an autoscaler for a removed group": (
        [app(None), autoscaler(apiVersion="extensions/v1beta1")],
        [],
        ["warning autoscaler-without-target"],
    ),
    "an autoscaler for a DaemonSet": (
        [app(kind="DaemonSet"), autoscaler(kind="DaemonSet")],
        [],
        ["warning autoscaler-without-target"],
    ),
    "an autoscaler with a request of zero": (
        [app(None, "0"), autoscaler()],
        [],
        ["warning autoscaler-without-requests"],
    ),
    "a Windows pod on mixed nodes": (
        [app(pod={"os": {"name": "windows"}})],
        [LINUX, WINDOWS],
        ["warning kubelet-rejects-pod"],
    ),
    "disk pressure": ([app(kind="DaemonSet")], [LINUX, PRESSURE], ["error kubelet-rejects-pod"]),
    "disk pressure and a critical pod": ([app(kind="DaemonSet", pod=CRITICAL)], [LINUX, PRESSURE], []),
    "a running pod has the sysctl": ([app(pod=SYSCTL)], [*NODES, *pods_of(old(pod=SYSCTL))], []),
    "affinity to a later manifest": ([app(pod=near("db")), app(name="db")], NODES, []),
    "Jobs take turns": ([job("a", "3"), job("b", "3")], [LINUX], []),
    "the pods of a Job take turns": ([job("a", "3", parallelism=2)], [LINUX], ["warning unschedulable"]),
    "a memory limit without a unit": (
        [app(container={"resources": {"limits": {"memory": "512"}}})],
        [],
        ["error container-never-starts"],
    ),
    "one victim for two pods": (
        [app(2, "3", pod=CRITICAL)],
        [node("n1"), *pods_of(old(1, "3", "low"))],
        ["error preempts", "error unschedulable"],
    ),
    "a surge pod preempts": (
        [app(1, "2", pod=CRITICAL)],
        [node("n1"), *pods_of(old(1, "2", pod={"priority": 2_000_000_000})), *pods_of(old(1, "2", "low"))],
        ["warning preempts"],
    ),
    "an update on a cordoned node": ([app()], [CORDONED, *pods_of(old())], ["error unschedulable"]),
    "no change on a cordoned node": ([app()], [CORDONED, *pods_of(app())], ["warning rollout-stuck"]),
    "the autoscaler's minimum": ([app(None), autoscaler(5)], [LINUX], ["error unschedulable"]),
    "an autoscaler of the cluster": ([app(None)], [LINUX, autoscaler(5)], ["error unschedulable"]),
    "running pods satisfy a budget": ([app(None), BUDGET], [*NODES, *pods_of(old(3))], []),
    "a budget of the cluster": (
        [app(1)],
        [*NODES, BUDGET, *pods_of(old(3))],
        ["warning budget-allows-no-disruption"],
    ),
    "tightly packed nodes": (
        [app(2, "2", kind="ReplicaSet"), app(1, "4", "db", "ReplicaSet")],
        [*NODES, *pods_of(app(2, "2", kind="ReplicaSet")), *pods_of(app(1, "4", "db", "ReplicaSet"), "n2")],
        [],
    ),
    "no visible change on a full node": ([app(1, "3")], [node("n1"), *pods_of(app(1, "3"))], ["warning rollout-stuck"]),
    "ReadWriteOnce": ([app(pod=MOUNT)], ATTACHED, ["error rollout-stuck"]),
    "ReadWriteOnce without attachment": ([app(pod=MOUNT)], [*ATTACHED, NO_ATTACH], []),
    "ReadWriteOnce without a cluster": ([claim(), app(pod=MOUNT)], [], ["warning claim-of-one-node"]),
    "an unknown claim": ([app(pod=MOUNT)], [*NODES, *pods_of(old(pod=MOUNT))], []),
}


@pytest.mark.parametrize("name", VARIANTS)
def test_a_variant(name):
    release, cluster, expected = VARIANTS[name]

    assert expected == problems(run_default(definition=release, cluster_objects=cluster))


def test_overlapping_selectors_disable_autoscalers():
    canary = app(None, name="canary")
    canary["spec"]["selector"]["matchLabels"] = canary["spec"]["template"]["metadata"]["labels"] = {
        "app": "web",
        "a": "b",
    }

    result = run_default(definition=[app(None), canary, autoscaler(), autoscaler(name="canary")])

    assert "so neither scales (AmbiguousSelector)" in report(result)


def test_the_result_counts_the_pods_that_run():
    assert [(1, 2)] == [
        (each["running"], each["wanted"]) for each in run_case("host-port-on-one-node").as_dict()["pods"]
    ]


def test_preemption_names_its_victims():
    result = run_case("never-preempts", src=[], definition=app(1, "2", pod={"priorityClassName": "pushy"}))

    assert ["it runs only after the scheduler evicts kube-system/pause-1; no controller recreates it"] == [
        each.message for each in result.findings
    ]
    assert "  after preemption\n" in report(result)


def test_the_predictions_that_the_cluster_scenario_compares_with_a_kubelet():
    result = run_default(src=[str(CHECKOUT / "molecule/faults/steps/rejected.yml")], cluster_objects=[LINUX])

    assert ["runs"] == [each.subject.name for each in result.workloads if each.running]
