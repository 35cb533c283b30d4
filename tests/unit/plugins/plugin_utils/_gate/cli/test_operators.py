# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pods that operators create for custom resources are scheduled, and replace those that run."""

from __future__ import annotations

import json

import pytest

BIG = {"requests": {"memory": "20Gi"}}
NODES = [
    {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": name, "labels": {"kubernetes.io/hostname": name}},
        "status": {"allocatable": {"cpu": "8", "memory": "32Gi", "pods": "110"}},
    }
    for name in ("a", "b")
]
TEMPLATE = {
    "metadata": {"labels": {"app": "main"}},
    "spec": {"containers": [{"name": "main", "image": "main:1", "resources": BIG}]},
}
ROLLOUT, CLUSTER = ("argoproj.io/v1alpha1", "Rollout"), ("postgresql.cnpg.io/v1", "Cluster")
PROMETHEUS = ("monitoring.coreos.com/v1", "Prometheus")
NO_ROOM, NOT_APART = "2 Insufficient memory", "2 node(s) didn't match pod anti-affinity rules"


def resource(api_version, kind, **spec):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": "main"}, "spec": spec}


@pytest.fixture
def problems(kubectl_gate):
    """Return a function from manifests and pods of the cluster to the errors and warnings."""

    def run(manifests, pods=(), arguments=""):
        files = {
            name: json.dumps({"apiVersion": "v1", "kind": "List", "items": items})
            for name, items in (("release.json", manifests), ("cluster.json", [*NODES, *pods]))
        }
        _code, output, _errors = kubectl_gate(f"-f release.json --snapshot cluster.json -o json {arguments}", files)
        findings = (each for each in json.loads(output)["findings"] if each["severity"] != "note")
        return [(each["rule"], each["object"]["kind"], each["message"]) for each in findings]

    return run


@pytest.mark.parametrize(
    ("manifest", "reason"),
    [
        (resource(*ROLLOUT, replicas=3, template=TEMPLATE), NO_ROOM),
        (resource(*PROMETHEUS, replicas=2, shards=2, resources=BIG), NO_ROOM),
        (resource(*PROMETHEUS, nodeSelector={"disk": "ssd"}), "2 node(s) didn't match Pod's node affinity/selector"),
        (resource("monitoring.coreos.com/v1", "Alertmanager", replicas=3, resources=BIG), NO_ROOM),
        (resource(*CLUSTER, instances=3, resources=BIG), NO_ROOM),
        (resource(*CLUSTER, instances=3, affinity={"podAntiAffinityType": "required"}), NOT_APART),
    ],
)
def test_pods_that_do_not_fit_are_an_error(problems, manifest, reason):
    ((rule, kind, message),) = problems([manifest])

    assert ("unschedulable", manifest["kind"]) == (rule, kind)
    assert reason in message


@pytest.mark.parametrize(
    "manifest",
    [
        resource(*CLUSTER, instances=3),
        resource(*CLUSTER, instances=3, affinity={"podAntiAffinityType": "required", "enablePodAntiAffinity": False}),
        resource(*PROMETHEUS, replicas=3, resources=BIG, paused=True),
        resource("cluster.x-k8s.io/v1beta1", "Cluster", instances=3, resources=BIG),
        resource(*CLUSTER, instances=3, affinity=[], resources="big"),
    ],
)
def test_preferences_other_groups_and_odd_values_cause_no_finding(problems, manifest):
    assert [] == problems([manifest])


def test_a_rollout_runs_the_template_of_the_deployment_that_it_refers_to(problems):
    deployment = resource(
        "apps/v1", "Deployment", replicas=0, selector={"matchLabels": {"app": "main"}}, template=TEMPLATE
    )
    rollout = resource(*ROLLOUT, replicas=3, workloadRef={"kind": "Deployment", "name": "main"})

    assert ("unschedulable", "Rollout") == problems([deployment, rollout])[0][:2]


def test_the_template_of_a_rollout_is_validated(problems):
    template = {"spec": {"containers": [{"name": "Main", "image": "main:1"}]}}

    assert [("invalid", "Rollout")] == [each[:2] for each in problems([resource(*ROLLOUT, template=template)])]


@pytest.mark.parametrize(
    ("manifest", "owner", "labels"),
    [
        (
            resource(*ROLLOUT, replicas=2, template=TEMPLATE),
            {"kind": "ReplicaSet", "name": "main-5f6d"},
            {"rollouts-pod-template-hash": "5f6d"},
        ),
        (
            resource(*PROMETHEUS, replicas=2, resources=BIG),
            {"kind": "StatefulSet", "name": "prometheus-main"},
            {
                "app.kubernetes.io/instance": "main",
                "app.kubernetes.io/name": "prometheus",
                "operator.prometheus.io/name": "main",
            },
        ),
        (resource(*CLUSTER, instances=2, resources=BIG), {"kind": "Cluster", "name": "main"}, {}),
    ],
)
def test_the_new_pods_replace_only_those_of_the_same_resource(problems, manifest, owner, labels):
    pods = [
        {
            "apiVersion": "v1",
            "kind": "Pod",
            "metadata": {"name": node, "labels": labels, "ownerReferences": [{**owner, "controller": True}]},
            "spec": {**TEMPLATE["spec"], "nodeName": node},
        }
        for node in ("a", "b")
    ]

    assert [] == problems([manifest], pods)
    assert ["unschedulable"] == [each[0] for each in problems([{**manifest, "metadata": {"name": "other"}}], pods)]


def test_a_path_takes_precedence_over_the_table(problems):
    manifest = resource(*PROMETHEUS, replicas=3, resources=BIG)

    assert [] == problems([manifest], arguments="--pod-template-paths Prometheus=spec.template")
