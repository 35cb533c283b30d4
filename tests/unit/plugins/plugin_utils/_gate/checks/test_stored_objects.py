# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks see the fields that an apply keeps. tests/kubernetes/test_stored_objects.py compares the merge itself."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.applied_fields import LAST_APPLIED
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.apply_methods import (
    ARGO_CD,
    FLUX,
    HELM_3,
    method_for,
)
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import prune_object
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.stored_object import after_apply
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import run_default

LIMITS = {"resources": {"limits": {"cpu": "3", "memory": "1Gi"}}}
SET_LIMITS = {"f:containers": {'k:{"name":"web"}': {"f:resources": {"f:limits": {"f:cpu": {}, "f:memory": {}}}}}}
SSD, SET_SELECTOR = {"nodeSelector": {"disk": "ssd"}}, {"f:nodeSelector": {}}
NODES = [
    {"kind": "Node", "metadata": {"name": name}, "status": {"allocatable": {"cpu": 4, "memory": "8Gi", "pods": 110}}}
    for name in ("n1", "n2")
]


def deployment(pod=None, container=None, annotations=None, **spec):
    containers = [{"name": "web", "image": "web:1", **(container or {})}]
    template = {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": containers, **(pod or {})}}
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": "web", "annotations": annotations or {}},
        "spec": {"selector": {"matchLabels": {"app": "web"}}, "template": template, **spec},
    }


def stored(value, pod_fields=None, applied=None, manager="kubectl-set", **spec_fields):
    """Return what a snapshot has of a Deployment that kubectl has applied, and in which a manager has set fields."""
    fields = {"f:template": {"f:spec": pod_fields or {}}, **{f"f:{name}": each for name, each in spec_fields.items()}}
    entries = [
        {"manager": "kubectl-client-side-apply", "operation": "Update", "fieldsV1": {"f:spec": {"f:selector": {}}}},
        {"manager": manager, "operation": "Update", "fieldsV1": {"f:spec": fields}},
    ]
    annotations = {LAST_APPLIED: json.dumps(applied or deployment())}
    return prune_object({**value, "metadata": {"name": "web", "annotations": annotations, "managedFields": entries}})


def check(manifest, *cluster, **params):
    return run_default(definition=[manifest], cluster_objects=[*NODES, *cluster], **params)


def severities(result):
    return {finding.rule: finding.severity for finding in result.findings}


@pytest.mark.parametrize("server_side", [False, True])
def test_limits_that_were_set_by_hand_decide_the_class_and_the_nodes(server_side):
    manifest = deployment(replicas=3)

    result = check(manifest, stored(deployment(container=LIMITS), SET_LIMITS), server_side=server_side)

    assert "Guaranteed" == result.workloads[0].qos.qos_class
    assert {"unschedulable": "error", "apply-keeps-field": "note"} == severities(result)
    assert [manifest] == [document.value for document in result.documents]


def test_a_kept_limit_can_make_a_new_request_invalid():
    manifest = deployment(container={"resources": {"requests": {"memory": "2Gi"}}})

    assert "invalid" in severities(check(manifest, stored(deployment(container=LIMITS), SET_LIMITS)))


def test_a_deleted_line_goes_although_it_was_changed_by_hand():
    before = stored(deployment(SSD), SET_SELECTOR, applied=deployment({"nodeSelector": {"disk": "hdd"}}))

    assert {} == severities(check(deployment(), before))


def test_a_patch_keeps_the_other_keys_of_a_selector_and_server_side_apply_conflicts():
    manifest = deployment({"nodeSelector": {"os": "a"}})
    before = stored(deployment({"nodeSelector": {"disk": "ssd", "os": "a"}}), SET_SELECTOR, applied=manifest)

    assert {"disk": "ssd", "os": "a"} == check(manifest, before).workloads[0].template.spec["nodeSelector"]
    assert "apply-conflict" in severities(check(manifest, before, server_side=True))


def test_a_field_without_a_manager_goes():
    assert {} == severities(check(deployment(), stored(deployment(SSD))))


def test_the_defaults_of_the_creator_are_not_named():
    strategy = {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": "25%"}}
    fields = {"f:type": {}, "f:rollingUpdate": {"f:maxSurge": {}}}

    assert {} == severities(check(deployment(), stored(deployment(strategy=strategy), strategy=fields)))


def test_a_pause_by_hand_is_a_warning_with_the_command_that_ends_it():
    result = check(deployment(), stored(deployment(paused=True), paused={}))

    (finding,) = (each for each in result.findings if each.rule == "update-held-back")
    assert ("warning", "run: kubectl rollout resume deployment/web -n default") == (finding.severity, finding.fix)


@pytest.mark.parametrize(
    ("method", "manager", "annotations", "is_kept"),
    [
        (FLUX, "kubectl-patch", {}, False),
        (FLUX, "kubectl-patch", {"kustomize.toolkit.fluxcd.io/ssa": "Merge"}, True),
        (FLUX, "flux-client-side-apply", {}, True),
        (ARGO_CD, "kubectl-patch", {}, True),
        (ARGO_CD, "kubectl-patch", {"argocd.argoproj.io/sync-options": "Replace=true"}, False),
        (HELM_3, "kubectl-patch", {}, True),
        (HELM_3, "kubectl-patch", {"helm.sh/hook": "post-upgrade"}, False),
    ],
)
def test_tools_differ_in_what_they_keep(method, manager, annotations, is_kept):
    manifest, before = deployment(annotations=annotations), stored(deployment(SSD), SET_SELECTOR, manager=manager)

    value, _kept = after_apply(manifest, before, method_for(manifest, before, method, method))

    assert is_kept == ("nodeSelector" in value["spec"]["template"]["spec"])


def exported(value, applied=None):
    """Return a Deployment as `kubectl get` prints it: with the annotation of the last apply, and without managers."""
    annotations = {LAST_APPLIED: json.dumps(applied or deployment())}
    return {**value, "metadata": {"name": "web", "annotations": annotations}}


@pytest.mark.parametrize("server_side", [False, True])
def test_an_export_without_managers_keeps_what_the_last_apply_has_not_set(server_side):
    result = check(deployment(), exported(deployment(container=LIMITS)), server_side=server_side)

    (note,) = result.findings
    assert "Guaranteed" == result.workloads[0].qos.qos_class
    assert note.message.endswith("resources.limits.memory, which the last apply has not set")


def test_an_export_without_managers_loses_what_the_last_apply_has_set():
    before = deployment(SSD, LIMITS)

    (workload,) = check(deployment(), exported(before, applied=before)).workloads

    assert deployment()["spec"]["template"]["spec"] == workload.template.spec


def test_an_export_without_managers_keeps_an_added_container():
    before = deployment()
    before["spec"]["template"]["spec"]["containers"].append({"name": "debug", "image": "debug:1", **LIMITS})

    (workload,) = check(deployment(), exported(before)).workloads

    assert before["spec"]["template"]["spec"] == workload.template.spec


def test_the_defaults_in_an_export_are_not_named():
    token = {"serviceAccountToken": {"path": "token"}}
    manifest = deployment(
        {"volumes": [{"name": "a", "projected": {"sources": [token]}}]}, {"ports": [{"containerPort": 80}]}
    )
    before = deployment(
        {
            "volumes": [{"name": "a", "projected": {"defaultMode": 420, "sources": [token]}}],
            "schedulerName": "default-scheduler",
            "securityContext": {},
        },
        {"ports": [{"containerPort": 80, "protocol": "TCP"}], "resources": {}},
        strategy={"type": "RollingUpdate", "rollingUpdate": {"maxSurge": "25%", "maxUnavailable": "25%"}},
    )

    assert {} == severities(check(manifest, exported(before, applied=manifest)))


def test_the_annotation_in_an_export_is_outdated_for_helm():
    assert deployment() == after_apply(deployment(), exported(deployment(container=LIMITS)), HELM_3).value
