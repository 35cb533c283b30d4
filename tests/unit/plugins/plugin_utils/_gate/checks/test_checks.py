# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""All checks of the gate on one input."""

from __future__ import annotations

from datetime import date

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.findings import ERROR, Finding, Subject
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import run_default

TODAY = date(2026, 11, 30)
NODE = {
    "apiVersion": "v1",
    "kind": "Node",
    "metadata": {"name": "n"},
    "status": {"allocatable": {"cpu": "2", "memory": "4Gi", "pods": "10"}},
}
CONFIG = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "c"}, "data": {}}


def pod(name="p", cpu="1", **more):
    container = {"name": "c", "image": "i", "resources": {"requests": {"cpu": cpu}}}
    metadata = {"name": name, **more.pop("metadata", {})}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"containers": [container], **more}}


def check(definition, **more):
    return run_default(TODAY, definition=definition, **more)


def rules(result):
    return [(each.severity, each.rule, each.object.name) for each in result.findings]


def test_an_undecodable_workload_still_exists_for_related_objects():
    labels, template = {"app": "web"}, pod()
    template["spec"]["containers"][0]["resources"]["requests"]["memory"] = "1GB"
    template["metadata"] = {"labels": labels}
    web = {"kind": "Deployment", "apiVersion": "apps/v1", "metadata": {"name": "web"}}
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}
    own = {"metadata": {"name": "neighbor"}}
    neighbors = [
        {"kind": "Service", "apiVersion": "v1", **own, "spec": {"selector": labels, "ports": [{"port": 80}]}},
        {
            "kind": "HorizontalPodAutoscaler",
            "apiVersion": "autoscaling/v2",
            **own,
            "spec": {"scaleTargetRef": target, "maxReplicas": 3},
        },
        {
            "kind": "PodDisruptionBudget",
            "apiVersion": "policy/v1",
            **own,
            "spec": {"maxUnavailable": 1, "selector": {"matchLabels": labels}},
        },
    ]

    result = check([{**web, "spec": {"selector": {"matchLabels": labels}, "template": template}}, *neighbors])

    assert [("error", "invalid", "web")] == rules(result)


def test_no_scheduling_without_a_cluster():
    result = check([pod(), CONFIG])

    assert [] == rules(result)
    assert not result.has_errors
    assert ([], [], {}) == tuple(result.as_dict()[name] for name in ("results", "nodes", "skipped_kinds"))
    assert {
        "errors": 0,
        "warnings": 0,
        "notes": 0,
        "waived": 0,
        "pods": 1,
        "classes": {"Guaranteed": 0, "Burstable": 1, "BestEffort": 0},
        "schedulable": {"yes": 0, "no": 0, "unknown": 0, "waiting": 0},
    } == result.as_dict()["summary"]


@pytest.mark.parametrize(
    "wrong",
    [
        {"priority": "high"},
        {"priority": [1]},
        {"priority": "9" * 5000},
        {"priorityClassName": ["high"]},
        {"priorityClassName": {"name": "high"}},
    ],
)
def test_a_mistyped_priority_is_invalid(wrong):
    result = check([pod(**wrong)], cluster_objects=[NODE])

    (field,) = wrong
    assert [("error", "invalid", f"spec.{field}")] == [
        (each.severity, each.rule, each.field) for each in result.findings
    ]


@pytest.mark.parametrize(
    ("expected", "definition"),
    [
        ([], pod()),
        ([("error", "invalid", "p")], pod(restartPolicy="Sometimes")),
        ([("error", "unschedulable", "p")], pod(cpu="3")),
        ([("error", "unschedulable", "b")], [pod("a"), pod("b", cpu="1500m")]),
        ([("error", "unreadable", "")], "kind: Pod\na: ["),
        ([("error", "invalid", ""), ("error", "unreadable", "")], "kind: Pod\nkind: Pod\n"),
        ([("note", "waiting", "p")], pod(schedulingGates=[{"name": "example.com/wait"}])),
        ([("note", "unknown", "p")], pod(schedulerName="other")),
        ([("warning", "trap", "p")], pod(nodeName="n")),
    ],
)
def test_every_check_reports_its_findings(expected, definition):
    assert expected == rules(check(definition, cluster_objects=[NODE]))


@pytest.mark.parametrize(
    ("version", "kind", "exists"),
    [
        ("apps/v1", "Deploymnt", False),
        ("v1", "configmap", False),
        ("apps/v1", "Job", False),
        ("v1", "ConfigMap", True),
        ("apps/v1", "ControllerRevision", True),
        ("v1", "PodList", True),
        ("example.org/v1", "Deploymnt", True),
    ],
)
def test_a_kind_that_its_group_lacks_is_rejected(version, kind, exists):
    found = check({"apiVersion": version, "kind": kind, "metadata": {"name": "a"}})

    messages = [each.message for each in found.findings if each.rule == "invalid"]
    assert exists is (messages == [])
    assert all(f'no matches for kind "{kind}" in version "{version}"' in message for message in messages)


BUDGET = {"apiVersion": "policy/v1beta1", "kind": "PodDisruptionBudget", "metadata": {"name": "b"}}
DEFINITION = {
    "apiVersion": "apiextensions.k8s.io/v1",
    "kind": "CustomResourceDefinition",
    "metadata": {"name": "poddisruptionbudgets.policy"},
    "spec": {
        "group": "policy",
        "names": {"kind": "PodDisruptionBudget"},
        "versions": [{"name": "v1beta1", "served": True}],
    },
}
DELEGATED = {
    "apiVersion": "apiregistration.k8s.io/v1",
    "kind": "APIService",
    "metadata": {"name": "v1beta1.policy"},
    "spec": {"group": "policy", "version": "v1beta1", "groupPriorityMinimum": 1, "versionPriority": 1},
}
STOPPED = {**DEFINITION, "spec": {**DEFINITION["spec"], "versions": [{"name": "v1beta1", "served": False}]}}


@pytest.mark.parametrize(
    ("served", "beside", "cluster"),
    [
        (False, [], [NODE]),
        (False, [STOPPED], []),
        (True, [DEFINITION], []),
        (True, [], [NODE, DEFINITION]),
        (True, [DELEGATED], []),
        (True, [], [NODE, {**BUDGET, "metadata": {"name": "other"}}]),
    ],
)
def test_a_version_that_is_gone_is_rejected_unless_something_else_serves_it(served, beside, cluster):
    result = check([BUDGET, *beside], cluster_objects=cluster)

    of_budget = (each for each in result.findings if each.object.kind == BUDGET["kind"])
    found = [(each.severity, each.field) for each in of_budget if each.rule == "invalid"]
    assert ([] if served else [("error", "apiVersion")]) == found


WRONG = {
    "a service without a name": (
        {"apiVersion": "v1", "kind": "Service", "spec": {"ports": [{"port": 80}]}},
        "metadata.name",
    ),
    "metadata that is a list": ({"apiVersion": "v1", "kind": "Namespace", "metadata": ["a"]}, "metadata"),
    "a limit range": (
        {"apiVersion": "v1", "kind": "LimitRange", "metadata": {"name": "l"}, "spec": {"limits": [{"max": 5}]}},
        "spec.limits[0].max",
    ),
    "a runtime class": (
        {
            "apiVersion": "node.k8s.io/v1",
            "kind": "RuntimeClass",
            "metadata": {"name": "r"},
            "handler": "r",
            "overhead": {"podFixed": {"cpu": []}},
        },
        "overhead.podFixed[cpu]",
    ),
    "a budget": (
        {
            "apiVersion": "policy/v1",
            "kind": "PodDisruptionBudget",
            "metadata": {"name": "b"},
            "spec": {"minAvailable": 1, "selector": "x"},
        },
        "spec.selector",
    ),
}


@pytest.mark.parametrize(("wrong", "field"), WRONG.values(), ids=WRONG)
@pytest.mark.parametrize("cluster", [[], [NODE]])
def test_an_invalid_object_does_not_stop_the_checks(wrong, field, cluster):
    result = check([wrong, pod("large", cpu="3"), pod("odd", restartPolicy="Sometimes")], cluster_objects=cluster)

    expected = {(wrong["kind"], "invalid", field), ("Pod", "invalid", "spec.restartPolicy")}
    placed = {("Pod", "unschedulable", "")} if cluster else set()
    assert expected | placed == {(each.object.kind, each.rule, each.field) for each in result.findings}
    assert 2 == result.as_dict()["summary"]["pods"]
    assert wrong["kind"] not in result.as_dict()["skipped_kinds"]


def test_replicas_are_placed_in_turn_and_reported_once():
    template = {"metadata": {"labels": {"a": "b"}}, "spec": pod()["spec"]}
    spec = {"replicas": 4, "selector": {"matchLabels": {"a": "b"}}, "template": template}
    value = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "w"}, "spec": spec}

    result = check(value, cluster_objects=[NODE])

    assert [("error", "unschedulable", "w")] == rules(result)
    assert result.findings[0].message.startswith("2 of 4 pods run; w-2: no node fits. On n: 1 cpu short")
    assert result.findings[0].scheduler_message.startswith("0/1 nodes are available")
    assert {"yes": 2, "no": 2, "unknown": 0, "waiting": 0} == result.as_dict()["summary"]["schedulable"]


@pytest.mark.parametrize("version", ["1.33", "1.37"])  # Only the message of 1.37 mentions the preemption.
def test_a_pod_that_preempts_a_bare_pod_is_an_error(version):
    low = {**pod("low"), "spec": {**pod("low")["spec"], "nodeName": "n", "priority": 0}}
    low["spec"]["containers"][0]["resources"]["requests"]["cpu"] = "1900m"
    high = pod("high", priorityClassName="system-cluster-critical")

    result = check(high, cluster_objects=[NODE, low], kubernetes_version=version)

    assert [("error", "preempts", "high")] == rules(result)


def test_a_float_without_fraction_is_the_number_that_it_is_everywhere():
    low = {**pod("low"), "spec": {**pod("low")["spec"], "nodeName": "n", "priority": 4.0}}
    low["spec"]["containers"][0]["resources"]["requests"]["cpu"] = "1900m"
    classes = {
        "apiVersion": "scheduling.k8s.io/v1",
        "kind": "PriorityClass",
        "metadata": {"name": "five"},
        "value": 5.0,
    }
    high, five = pod("high", priority=5.0), pod("five", priorityClassName="five")

    result = check([high, five, classes], cluster_objects=[NODE, low], mode="each")

    assert [5, 5] == [each["priority"] for each in result.as_dict()["pods"]]
    assert [("warning", "preempts", "five"), ("warning", "preempts", "high")] == sorted(rules(result))


def test_a_limit_range_of_the_cluster_changes_the_class():
    limits = {"type": "Container", "default": {"cpu": "1", "memory": "1Gi"}}
    ranges = {
        "apiVersion": "v1",
        "kind": "LimitRange",
        "metadata": {"name": "l", "namespace": "default"},
        "spec": {"limits": [limits]},
    }

    result = check(pod(), cluster_objects=[NODE, ranges])

    assert ["Guaranteed"] == [each["qos_class"] for each in result.as_dict()["pods"]]


def test_waivers_apply_after_the_policy():
    waiver = "[{rules: [policy/guaranteed], reason: a cache, until: 2026-12-31}]"
    waived = pod("waived", metadata={"annotations": {"quorum.kube/waive": waiver}})
    policy = {
        "rules": [{"name": "guaranteed", "require": {"qos": "Guaranteed"}}],
        "findings": {"unschedulable": "warning"},
    }

    result = check([pod(), waived, pod("large", cpu="3")], policy=policy, cluster_objects=[NODE])

    assert result.has_errors
    assert [
        ("error", "policy/guaranteed", "large", False),
        ("error", "policy/guaranteed", "p", False),
        ("error", "policy/guaranteed", "waived", True),
        ("warning", "unschedulable", "large", False),
    ] == sorted((each.severity, each.rule, each.object.name, each.waived is not None) for each in result.findings)
    assert (2, 1) == tuple(result.as_dict()["summary"][name] for name in ("errors", "waived"))


def test_an_expired_waiver_waives_nothing():
    waiver = "[{rules: [unschedulable], reason: soon, until: 2026-11-29}]"
    late = pod("late", cpu="3", metadata={"annotations": {"quorum.kube/waive": waiver}})

    result = check(late, cluster_objects=[NODE])

    assert {"unschedulable", "waiver-expired"} == {rule for _severity, rule, _name in rules(result)}
    assert 2 == result.as_dict()["summary"]["errors"]


@pytest.mark.parametrize(("expected", "expect"), [([], ["small"]), (["policy-test"], [])])
def test_policy_tests_run_on_request(expected, expect):
    policy = {
        "rules": [{"name": "small", "require": {"max_requests": {"cpu": "1"}}}],
        "policy_test": [{"name": "a giant", "objects": [pod("giant", cpu="64")], "expect": expect}],
    }

    assert [] == check(pod(), policy=policy).findings
    tested = check(pod(), policy=policy, policy_test=True)
    assert expected == [each.rule for each in tested.findings]
    assert {"cases": 1, "rules": 1, "unexpected": len(expected)} == tested.as_dict()["summary"]["policy_test"]


def test_a_policy_without_cases_is_not_tested_silently():
    with pytest.raises(InputError, match="policy_test: the policy has no case"):
        check(pod(), policy={"extends": "baseline"}, policy_test=True)


def test_a_case_is_checked_in_the_namespace_and_by_the_kinds_of_the_task():
    rules = [{"name": "small", "require": {"max_requests": {"cpu": "1"}}}]
    giant = {"kind": "Job", "apiVersion": "example.org/v1", "spec": {"pod": pod("giant", cpu="64")}}
    case = {"name": "a giant", "objects": [giant], "expect": ["small"]}
    given = {"namespace": "shop", "pod_template_paths": {"example.org/v1/Job": "spec.pod"}}

    assert [] == check(CONFIG, policy={"rules": rules, "policy_test": [case]}, policy_test=True, **given).findings


def test_a_case_without_a_cluster_ignores_cluster_options():
    policy = {"policy_test": [{"name": "a pod", "objects": [pod()], "expect": []}]}
    nodes = [{**NODE, "metadata": {"name": name, "labels": {"kubernetes.io/hostname": name}}} for name in "nm"]
    given = {"survive": 1, "rollout": True, "cluster_objects": nodes}

    assert [] == check(pod(), policy=policy, policy_test=True, **given).findings


def test_an_invalid_cluster_fails_its_case():
    case = {"name": "c", "objects": [pod()], "cluster": [{"kind": "Namespace"}], "expect": []}

    (found,) = check(pod(), policy={"policy_test": [case]}, policy_test=True).findings

    assert (
        "policy-test",
        "test case c: snapshot: no nodes (expected at least one object of kind Node)",
    ) == (found.rule, found.message)


def test_problems_of_a_policy_are_problems_of_the_input():
    with pytest.raises(InputError, match="rules"):
        check(pod(), policy={"rule": []})


def test_deletion_only_needs_readable_manifests():
    assert [] == rules(check([pod("P", cpu="3")], state="absent", cluster_objects=[NODE]))
    assert [("error", "unreadable", "")] == rules(check("a: b", state="absent"))


def test_later_findings_are_counted_with_the_earlier():
    result = check(pod(restartPolicy="Sometimes"))

    later = result.with_findings([Finding("refused", ERROR, Subject("Pod", "v1", "default", "p"), "no")])

    assert (1, 2) == (result.as_dict()["summary"]["errors"], later.as_dict()["summary"]["errors"])
    assert ["invalid", "refused"] == sorted(each["rule"] for each in later.as_dict()["findings"])


def test_the_order_of_eviction_on_each_node():
    def limited(name, **more):
        value = pod(name, cpu="100m", **more)
        value["spec"]["containers"][0]["resources"] = {"requests": {"memory": "1Gi"}, "limits": {"memory": "2Gi"}}
        return value

    important = {"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "metadata": {"name": "i"}, "value": 7}
    free = pod("free", cpu="100m")
    critical = pod("critical", cpu="100m", priorityClassName="system-node-critical")

    result = check(
        [critical, limited("first"), limited("later", priorityClassName="i"), free], cluster_objects=[NODE, important]
    )

    assert [
        {
            "node": "n",
            "order": [
                {
                    "namespace": "default",
                    "name": "free",
                    "reason": "has no limit and requests nothing; priority 0",
                },
                {
                    "namespace": "default",
                    "name": "first",
                    "reason": "may use 2Gi and requests 1Gi, 1Gi over; priority 0",
                },
                {
                    "namespace": "default",
                    "name": "later",
                    "reason": "may use 2Gi and requests 1Gi, 1Gi over; priority 7",
                },
            ],
            "never_evicted": [{"namespace": "default", "name": "critical"}],
        }
    ] == result.as_dict()["eviction"]
    assert [] == check(pod()).as_dict()["eviction"]


@pytest.mark.parametrize(("zone", "expected"), [("a", []), ("b", [("error", "unschedulable", "p")])])
def test_a_volume_of_the_input_keeps_its_pods_in_its_zone(zone, expected):
    key = "topology.kubernetes.io/zone"
    term = {"matchExpressions": [{"key": key, "operator": "In", "values": ["a"]}]}
    volume = {
        "accessModes": ["ReadWriteOnce"],
        "capacity": {"storage": "1Gi"},
        "csi": {"driver": "d", "volumeHandle": "h"},
        "claimRef": {"namespace": "default", "name": "data"},
        "nodeAffinity": {"required": {"nodeSelectorTerms": [term]}},
    }
    storage = {"resources": {"requests": {"storage": "1Gi"}}, "accessModes": ["ReadWriteOnce"]}
    claim = {**storage, "storageClassName": "", "volumeName": "disk"}
    volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]
    release = [
        {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "disk"}, "spec": volume},
        {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}, "spec": claim},
        pod(volumes=volumes, nodeSelector={key: zone}),
    ]
    nodes = [{**NODE, "metadata": {"name": name, "labels": {key: name}}} for name in "ab"]

    assert expected == rules(check(release, cluster_objects=nodes))
