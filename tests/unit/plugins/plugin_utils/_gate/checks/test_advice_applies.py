# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No finding advises what the manifest has, or reports what the tool that applies it takes care of."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.edits import with_changes
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.fixes.test_advice import ZONE, spread
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.fixes.test_autoscalers import MEMBER, pool
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import run_default
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.training import (
    gpu_nodes,
    running,
    template,
    volcano,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.updates import (
    app,
    node,
    old,
    pod_of,
    resource,
)


def found(release, cluster=(), rule="", **params):
    findings = run_default(definition=release, cluster_objects=list(cluster), **params).findings
    return [each for each in findings if each.rule == rule or (not rule and each.severity != "note")]


def verdicts(release, cluster=()):
    return [f"{each.severity} {each.rule}" for each in found(release, cluster)]


def test_a_hard_spread_that_a_rollout_leaves_uneven_gets_match_label_keys():
    before, web = old(3, pod=spread(ZONE)), app(3, pod=spread(ZONE))
    cluster = [node(f"n{number}", **{ZONE: zone}) for number, zone in enumerate("abc")]
    cluster += [before, *(pod_of(before, number, f"n{number}") for number in range(3))]
    keys = {"spec.template.spec.topologySpreadConstraints[0].matchLabelKeys": ["pod-template-hash"]}

    (finding,) = found([web], cluster, "replicas-not-spread")

    assert finding.fix.startswith("add pod-template-hash to the constraint's matchLabelKeys")
    assert [] == found([with_changes(web, keys)], cluster, "replicas-not-spread")


@pytest.mark.parametrize(
    ("annotations", "severities"),
    [
        ({}, ["error"]),
        ({"helm.sh/hook": "pre-upgrade"}, []),
        ({"helm.sh/hook": "pre-upgrade", "helm.sh/hook-delete-policy": "hook-failed,before-hook-creation"}, []),
        ({"helm.sh/hook": "pre-upgrade", "helm.sh/hook-delete-policy": "hook-succeeded"}, ["note"]),
        ({"argocd.argoproj.io/hook": "Sync", "argocd.argoproj.io/hook-delete-policy": "BeforeHookCreation"}, []),
        ({"kustomize.toolkit.fluxcd.io/force": "enabled"}, ["note"]),
    ],
)
def test_no_field_of_a_hook_that_is_deleted_first_is_immutable(annotations, severities):
    stored = resource("batch/v1", "Job", "migrate", spec={"template": template(0, restartPolicy="Never")})
    job = with_changes(stored, {"metadata.annotations": annotations, "spec.template.spec.containers[0].image": "app:2"})

    assert severities == [each.severity for each in found([job], [*gpu_nodes(1), stored], "immutable-field")]


@pytest.mark.parametrize(
    ("limits", "expected"),
    [({"cpu": "65"}, ["error unschedulable"]), ({"memory": "257Gi"}, ["error unschedulable"]), ({"cpu": "64"}, [])],
)
def test_no_scheduler_places_a_pod_that_is_larger_than_each_node(limits, expected):
    pod = with_changes(template(0), {"spec.containers[0].resources.limits": limits})
    cluster = [*gpu_nodes(1), running("other", "g1", "Service/other", 0)]

    assert expected == [each for each in verdicts([volcano(1, pod)], cluster) if each.endswith("unschedulable")]


def test_an_autoscaler_may_add_a_larger_node_for_another_scheduler():
    job = volcano(1, with_changes(template(0), {"spec.containers[0].resources.limits": {"cpu": "8"}}))

    assert "error unschedulable" in verdicts([job], [MEMBER])
    assert "error unschedulable" not in verdicts([job], [MEMBER, pool()])


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        ("${CPUS}", "warning unknown-value"),
        ("$CPUS", "warning unknown-value"),
        ("$(CPUS)", "error invalid"),
        ("$$CPUS", "error invalid"),
        ("$1", "error invalid"),
    ],
)
def test_a_variable_needs_no_braces(value, expected):
    assert [expected] == verdicts([app(cpu=value)])


@pytest.mark.parametrize(("value", "severity"), [("$HUNTER2", "warning"), ("my$HUNTER2", "error")])
def test_a_secret_that_looks_like_a_variable_is_never_shown(value, severity):
    (finding,) = found([resource("v1", "Secret", "db", data={"password": value})])

    assert severity == finding.severity
    assert "HUNTER" not in finding.message


def test_a_variable_in_the_status_of_an_exported_pod_is_no_placeholder():
    pod = pod_of(app(), 0, waiting="RunContainerError")
    pod["status"]["containerStatuses"][0]["state"]["waiting"]["message"] = "executable file not found in $PATH"
    del pod["metadata"]["ownerReferences"]

    assert "$PATH" in found([pod], rule="pod-status")[0].message
