# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pod that differs from its template, and causes that only a condition records."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_why import node

NODES = [node("n1"), node("n2")]
UNSCHEDULABLE = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": "no node"}
RUNNING = {"type": "Ready", "status": "True"}
NOWHERE = {"nodeSelector": {"pool": "none"}}


def pod_spec(memory="1Gi", **fields):
    return {"containers": [{"name": "db", "image": "db:1", "resources": {"requests": {"memory": memory}}}], **fields}


def workload(kind, template, status=None, **spec):
    spec.update(
        selector={"matchLabels": {"app": "db"}}, template={"metadata": {"labels": {"app": "db"}}, "spec": template}
    )
    metadata = {"name": "db", "namespace": "default", "uid": "db"}
    return {
        "apiVersion": "apps/v1",
        "kind": kind,
        "metadata": metadata,
        "spec": {"replicas": 1, **spec},
        "status": status,
    }


def pod(spec, *conditions, kind="StatefulSet"):
    owner = {
        "apiVersion": "apps/v1",
        "kind": kind,
        "name": "db-a" if kind == "ReplicaSet" else "db",
        "controller": True,
    }
    labels = {"app": "db", "pod-template-hash" if kind == "ReplicaSet" else "controller-revision-hash": "a"}
    metadata = {"name": "db-0", "namespace": "default", "labels": labels, "ownerReferences": [owner]}
    status = {
        "phase": "Running" if "nodeName" in spec else "Pending",
        "conditions": list(conditions or [UNSCHEDULABLE]),
    }
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec, "status": status}


@pytest.mark.parametrize("old", [pod_spec("100Gi"), pod_spec(**NOWHERE)], ids=["a request", "a selector"])
def test_a_pod_of_a_corrected_stateful_set_only_needs_to_be_deleted(why, old):
    _code, output = why([*NODES, workload("StatefulSet", pod_spec(), {"updateRevision": "b"}), pod(old)], "db-0")

    assert "1. Delete the pod db-0. The replacement gets the current template, and then n1 or n2." in output
    assert "patch" not in output
    assert " 2. " not in output


@pytest.mark.parametrize(
    ("template", "spec", "fix"),
    [
        (pod_spec("90Gi"), {}, "fix: delete the pod db-0, and ask again"),
        (pod_spec(), {"updateStrategy": {"rollingUpdate": {"partition": 1}}}, "fix: lower the partition"),
    ],
)
def test_no_deletion_is_confirmed_that_does_not_help(why, template, spec, fix):
    stored = workload("StatefulSet", template, {"updateRevision": "b"}, **spec)

    _code, output = why([*NODES, stored, pod(pod_spec("100Gi"))], "db-0")

    assert fix in output
    assert "Confirmed" not in output


def test_no_plan_for_an_old_pod_overwrites_the_corrected_template(why):
    nodes = [node("n1", disk="ssd"), node("n2", disk="nvme")]
    template, strategy = pod_spec(nodeSelector={"disk": "nvme"}), {"rollingUpdate": {"partition": 1}}
    stored = workload("StatefulSet", template, {"updateRevision": "b"}, updateStrategy=strategy)

    _code, output = why([*nodes, stored, pod(pod_spec(nodeSelector={"disk": "sdd"}))], "db-0")

    assert "fix: lower the partition" in output
    assert "ssd" not in output.partition("earlier template")[2]


def test_a_paused_deployment_with_a_corrected_template_is_resumed(why):
    stored = workload("Deployment", pod_spec(), {"observedGeneration": 2}, paused=True)

    _code, output = why([*NODES, stored, pod(pod_spec(**NOWHERE), kind="ReplicaSet")], "db-0")

    assert "rollout resume deployment/db" in output
    assert "patch" not in output


def test_a_pod_of_the_current_revision_gets_a_patch(why):
    stored = workload("StatefulSet", pod_spec("100Gi"), {"updateRevision": "a"})

    assert "patch statefulset/db" in why([*NODES, stored, pod(pod_spec("100Gi"))], "db-0")[1]


def test_no_patch_removes_a_selector_that_admission_has_added(why):
    stored = workload("StatefulSet", pod_spec(), {"updateRevision": "a"})

    _code, output = why([*NODES, stored, pod(pod_spec(**NOWHERE))], "db-0")

    assert "no node has the label pool=none" in output
    assert "patch" not in output


def test_an_error_of_the_scheduler_is_quoted(why):
    condition = {**UNSCHEDULABLE, "reason": "SchedulerError", "message": "extender: connection refused"}

    _code, output = why([*NODES, workload("StatefulSet", pod_spec()), pod(pod_spec(), condition)])

    assert "the scheduler fails with an error: extender: connection refused" in output
    assert "wait for" not in output


@pytest.mark.parametrize(("reason", "code"), [("Error", 1), ("", 0)])
def test_only_a_resize_that_has_failed_is_a_problem(why, reason, code):
    resize = {"type": "PodResizeInProgress", "status": "True", "reason": reason, "message": "cannot decrease"}

    result = why([*NODES, workload("StatefulSet", pod_spec()), pod(pod_spec(nodeName="n1"), RUNNING, resize)], "db-0")

    assert (code, bool(code)) == (result[0], "its resize has failed: cannot decrease" in result[1])
