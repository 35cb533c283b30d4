# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every fix for a lack of room resolves its finding and causes no error, and a new node comes last."""

from __future__ import annotations

import re

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.checks import validation
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.fixes import capacity, trials
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import run_default
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.updates import (
    HOSTNAME,
    app,
    claim,
    node,
    old,
    pod_of,
    resource,
    storage_class,
)

ZONE, ROLE = "topology.kubernetes.io/zone", "node-role.kubernetes.io/control-plane"
LIKE = "like n1 (4 CPUs allocatable)"
APART = {
    "affinity": {
        "podAntiAffinity": {
            "requiredDuringSchedulingIgnoredDuringExecution": [
                {"topologyKey": HOSTNAME, "labelSelector": {"matchLabels": {"app": "web"}}}
            ]
        }
    }
}


def tainted(name, key, **labels):
    return {**node(name, **labels), "spec": {"taints": [{"key": key, "effect": "NoSchedule"}]}}


def spread(*keys):
    constraint = {"maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": {"matchLabels": {"app": "web"}}}
    return {"topologySpreadConstraints": [{**constraint, "topologyKey": key} for key in keys]}


def fixes(release, cluster, **params):
    """Return the alternatives of the first finding."""
    return run_default(definition=release, cluster_objects=cluster, **params).findings[0].fix.split("; or ")


def workers(count):
    return [node(f"n{number + 1}") for number in range(count)]


CONTROL_PLANE = tainted("cp", ROLE, **{ROLE: ""})


@pytest.mark.parametrize("survive", [None, 1, 2])
@pytest.mark.parametrize(
    "release",
    [[app(3, "4")], [app(23, "1500m")], [app(5, pod=APART)], [app(4, "3"), app(9, name="api")]],
    ids=["whole nodes", "many pods", "anti-affinity", "two workloads"],
)
def test_the_number_of_nodes_is_the_smallest_that_passes(release, survive):
    def rules(added):
        result = run_default(definition=release, cluster_objects=workers(2 + added), survive=survive)
        return {each.rule for each in result.findings}

    fix = fixes(release, workers(2), survive=survive)[-1]
    counts = [int(count) for count in re.findall(r"(?:add|with) (\d+) node", fix)]

    assert (2 if survive else 1) == len(counts)
    assert bool(survive) == ("the pods also survive the loss of" in fix)
    assert [True, False] == ["unschedulable" in rules(counts[0] + each) for each in (-1, 0)]
    assert [True, False] == [bool(rules(counts[-1] + each)) for each in (-1, 0)]


def test_an_application_is_never_sent_to_the_control_plane():
    result = run_default(definition=[app(2, "4")], cluster_objects=[CONTROL_PLANE, node("n1")])

    assert [f"add 1 node {LIKE}"] == [each.fix for each in result.findings]
    assert [[], []] == [each["suggestions"] for each in result.as_dict()["results"]]


@pytest.mark.parametrize(
    ("pod", "cluster"),
    [({"nodeSelector": {ROLE: ""}}, [CONTROL_PLANE, node("n1")]), ({}, [CONTROL_PLANE])],
    ids=["it selects the control plane", "there is no other node"],
)
def test_a_pod_for_the_control_plane_may_tolerate_it(pod, cluster):
    assert f"tolerate {ROLE}:NoSchedule" == fixes([app(pod=pod)], cluster)[0]


def test_a_new_node_also_runs_the_daemon_sets():
    running = [pod_of(app(cpu="1", kind="DaemonSet", name="agent"), 0)]
    release = [app(cpu="1", kind="DaemonSet", name="logs"), app(4, "2")]

    assert f"add 3 nodes {LIKE}" == fixes(release, [node("n1"), *running])[0]


def test_nodes_are_added_to_the_zone_that_lacks_them():
    cluster = [node("n1", **{ZONE: "a"}), node("n2", **{ZONE: "a"}), node("n3", **{ZONE: "b"})]

    assert f"add 1 node like n3 (4 CPUs allocatable, {ZONE}=b)" == fixes([app(4, "3", pod=spread(ZONE))], cluster)[-1]


def test_the_loss_of_a_zone_needs_nodes_in_the_others():
    cluster = [node("n1", **{ZONE: "a"}), node("n2", **{ZONE: "b"})]

    (fix,) = fixes([app(2, "3")], cluster, survive=1, survive_key=ZONE)

    assert (2, True) == (fix.count("1 node like"), fix.endswith(f"covers the loss of 1 {ZONE} domain"))


def test_nodes_are_advised_even_if_a_local_volume_survives_no_loss():
    local = storage_class("c", "topolvm.io", volumeBindingMode="WaitForFirstConsumer")
    database = app(2, "3", kind="StatefulSet")
    database["spec"]["volumeClaimTemplates"] = [claim(storageClassName="c")]

    assert f"add 1 node {LIKE}" == fixes([database], [node("n1"), CONTROL_PLANE, local], survive=1)[-1]


@pytest.mark.parametrize(
    ("workload", "cluster", "expected"),
    [
        (
            app(pod=spread(HOSTNAME, ZONE)),
            [CONTROL_PLANE, *workers(2)],
            [f"label the nodes with {ZONE}, which no node has", f"only prefer to spread over {ZONE} (maxSkew 1)"],
        ),
        (
            app(pod={"nodeSelector": {"disk": "ssd"}}),
            workers(1),
            [
                "label the nodes that suit the pod with disk=ssd, which no node has",
                "drop the nodeSelector disk=ssd",
                f"add 1 node {LIKE}, but with the label disk=ssd",
            ],
        ),
        (
            app(pod={"nodeSelector": {"kubernetes.io/arch": "arm64"}}),
            [node("n1", **{"kubernetes.io/arch": "amd64"})],
            [f"add 1 node {LIKE}, but with the label kubernetes.io/arch=arm64"],
        ),
        (
            app(cpu="6"),
            workers(1),
            ["request 4 instead of 6 cpu (2 short)", f"add 1 node {LIKE}, but with at least 6 cpu"],
        ),
        (
            app(),
            [tainted("n1", "node.kubernetes.io/disk-pressure")],
            ["repair n1 (node.kubernetes.io/disk-pressure)", f"add 1 node {LIKE}"],
        ),
        (app(), [{**node("n1"), "spec": {"unschedulable": True}}], ["uncordon n1", f"add 1 node {LIKE}"]),
        (app(2, "4"), [node("n1"), tainted("g1", "gpu")], ["tolerate gpu:NoSchedule", f"add 1 node {LIKE}"]),
        (
            app(2, "4", pod={"nodeSelector": {"gpu": "true"}}),
            [node("n1", gpu="true"), node("n2")],
            [f"add 1 node {LIKE}"],
        ),
        (
            app(container={"resources": {"limits": {"example.com/gpu": "1"}}}),
            workers(1),
            [
                "install or repair the device plugin for example.com/gpu on a node that has the device",
                f"add 1 node {LIKE}, but with at least 1 example.com/gpu",
            ],
        ),
    ],
    ids=[
        "a spread without zones",
        "a missing label",
        "another platform",
        "a large pod",
        "an unhealthy node",
        "a cordon",
        "a taint",
        "the selected nodes are full",
        "a device that no node offers",
    ],
)
def test_the_order_of_fixes(workload, cluster, expected):
    assert expected == fixes([workload], cluster)


def test_no_nodes_are_advised_for_a_loss_that_they_cannot_make_up_for():
    database = app(kind="StatefulSet", container={"volumeMounts": [{"name": "data", "mountPath": "/data"}]})
    database["spec"]["volumeClaimTemplates"] = [claim(storageClassName="c")]
    pinned = app(pod={"nodeSelector": {HOSTNAME: "n1"}})

    assert fixes([database], [*workers(2), storage_class("c", "topolvm.io")], survive=1)[0].startswith(
        "use storage that"
    )
    assert ["widen the nodeSelector or node affinity, which allows only the lost nodes"] == fixes(
        [pinned], workers(2), survive=1
    )


def test_a_typo_in_a_selector_comes_first():
    found = fixes([app(pod={"nodeSelector": {"diskType": "SSD"}})], [node("n1", disktype="ssd")])

    assert "select disktype=ssd instead of diskType=SSD, which no node has" == found[0]


MINIMUM = resource("v1", "LimitRange", "l", spec={"limits": [{"type": "Container", "min": {"cpu": "5"}}]})
JOB_TEMPLATE = app(name="job", pod={"restartPolicy": "Never"})["spec"]["template"]
LATER_JOB = resource("batch/v1", "Job", "job", spec={"template": JOB_TEMPLATE})
GUARANTEED = {"resources": {"limits": {"cpu": "6", "memory": "1Mi"}}}


@pytest.mark.parametrize(
    ("release", "policy"),
    [
        ([app(cpu="6"), MINIMUM], None),
        ([app(container=GUARANTEED)], [{"name": "fixed-size", "require": {"qos": "Guaranteed"}}]),
        ([app(cpu="6"), LATER_JOB], None),
        ([app(2, "6")], None),
    ],
    ids=["a LimitRange", "the policy", "another workload", "the second replica"],
)
def test_a_lower_request_is_hidden_if_it_causes_another_error(release, policy):
    cluster = [{**node("n1"), "status": {"allocatable": {"cpu": "4", "memory": "8Gi", "pods": "110"}}}]

    result = run_default(definition=release, cluster_objects=cluster, policy=policy)

    assert [False] == ["request" in each.fix for each in result.findings if each.rule == "unschedulable"]


def test_a_stuck_rollout_goes_on_before_it_gets_a_node():
    assert [
        "set spec.strategy.rollingUpdate.maxUnavailable to 1, which stops the only pod during each rollout",
        f"add 1 node {LIKE}",
    ] == fixes([app(1, "3")], [node("n1"), pod_of(old(1, "3"), 0)])


def test_the_words_of_a_policy_do_not_select_the_advice():
    policy = [{"name": "few", "deny": "kind == 'Deployment'", "reason": "only two nodes are available"}]

    assert ["change the object, or waive the finding"] == fixes([app()], workers(2), policy=policy)


def test_the_policy_gets_the_number_of_nodes():
    policy = [{"name": "spare", "require": {"survive_node_loss": 1}}]

    assert [f"add 1 node {LIKE}"] == fixes([app(2, "3")], workers(2), policy=policy)


def test_only_tried_fixes_are_shown_when_the_trials_run_out(monkeypatch):
    assert 2 == len(fixes([app(cpu="6")], workers(1)))
    monkeypatch.setattr(trials, "MAX_TRIALS", 0)

    assert [f"remove other pods, or add capacity; {trials.AT_LIMIT}"] == fixes([app(cpu="6")], workers(1))
    assert [trials.AT_LIMIT] == fixes([app(), budget()], workers(1))


def test_a_number_of_nodes_that_may_be_too_high_says_so(monkeypatch):
    monkeypatch.setattr(trials, "MAX_TRIALS", 1)

    expected = f"add 2 nodes {LIKE}; fewer may do, as the search has reached its limit"
    assert expected == fixes([app(3, "4")], workers(1))[-1]


def test_the_nodes_for_very_many_pods_are_estimated_and_the_verdict_is_complete():
    result = run_default(definition=[app(2104, "1")], cluster_objects=workers(1))

    assert f"add about 525 nodes {LIKE}; that is an estimate, for so many pods" == result.findings[0].fix
    assert {"yes": 4, "no": 2100, "unknown": 0, "waiting": 0} == result.summary().schedulable


def test_no_estimate_is_given_where_room_may_not_help(monkeypatch):
    monkeypatch.setattr(capacity, "MAX_TRIED_PODS", 0)
    term = {"topologyKey": HOSTNAME, "labelSelector": {"matchLabels": {"app": "absent"}}}
    near = {"affinity": {"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}}

    assert [] == [each for each in fixes([app(3, pod=near)], workers(1)) if "add about" in each]


def test_a_fix_that_contains_a_confirmed_one_is_left_out():
    cluster = [node("n1"), tainted("n2", "batch"), tainted("n3", "batch")]

    assert ["request 4 instead of 6 cpu (2 short)"] == fixes([app(cpu="6")], cluster)[:-1]


def test_checking_each_pod_alone_counts_the_nodes_for_all_replicas():
    assert f"add 3 nodes {LIKE}, but with at least 6 cpu" == fixes([app(3, "6")], workers(1), mode="each")[-1]


def budget(name="web", available=1):
    spec = {"minAvailable": available, "selector": {"matchLabels": {"app": name}}}
    return resource("policy/v1", "PodDisruptionBudget", name, spec=spec)


@pytest.mark.parametrize(
    ("release", "expected"),
    [
        ([app(), budget()], "use maxUnavailable: 1 in place of minAvailable, or add a replica"),
        ([app(), budget(available="51%")], "use maxUnavailable: 1 in place of minAvailable"),
        ([app(cpu="3"), budget()], "use maxUnavailable: 1 in place of minAvailable"),
    ],
    ids=["both work", "the finding stays", "the replica has no room"],
)
def test_an_edit_is_shown_only_if_it_works(release, expected):
    assert [expected] == fixes(release, workers(1))


def test_a_harmful_edit_does_not_hide_those_of_other_objects():
    cpus = {"a": "10m", "b": "3", "c": "10m", "d": "10m"}
    release = [each for name, cpu in cpus.items() for each in (app(cpu=cpu, name=name), budget(name))]

    found = run_default(definition=release, cluster_objects=workers(1)).findings

    assert ["a", "c", "d"] == [each.object.name for each in found if "add a replica" in each.fix]


def test_one_harmful_edit_among_many_costs_few_trials(monkeypatch):
    monkeypatch.setattr(trials, "MAX_TRIALS", 4)
    cpus = {"big": "3", **dict.fromkeys("abcdefg", "10m")}
    release = [each for name, cpu in cpus.items() for each in (app(cpu=cpu, name=name), budget(name))]

    found = run_default(definition=release, cluster_objects=workers(1)).findings

    assert list("abcdefg") == [each.object.name for each in found if "add a replica" in each.fix]


@pytest.mark.parametrize(("labels", "expected"), [({ZONE: "a"}, f'use "{ZONE}" instead'), ({}, "")])
def test_a_current_label_is_advised_only_if_the_nodes_have_it(labels, expected):
    retired = {"failure-domain.beta.kubernetes.io/zone": "a"}

    assert [expected] == fixes([app(pod={"nodeSelector": retired})], [node("n1", **retired, **labels)])


def test_an_edit_of_an_immutable_field_is_hidden():
    database = app(kind="StatefulSet")
    database["spec"]["volumeClaimTemplates"] = [claim()]

    def fix(*stored):
        found = run_default(definition=[database], cluster_objects=[node("n1"), *stored]).findings
        return next(each.fix for each in found if each.rule == "claim-template-without-mount")

    assert ("add it to volumeMounts, or remove the template", "add it to volumeMounts") == (fix(), fix(database))


def test_a_trial_predicts_the_qos_only_of_the_object_that_it_changes(monkeypatch):
    predicted = []
    predict = validation.pod_qos
    monkeypatch.setattr(
        validation, "pod_qos", lambda subject, *rest: predicted.append(subject.name) or predict(subject, *rest)
    )

    fixes([app(cpu="6"), app(cpu="10m", name="api")], workers(1))

    assert 1 == predicted.count("api")


def test_a_fix_that_a_policy_denies_names_the_policy():
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}
    validation = {"expression": "object.spec.?tolerations.orValue([]).all(t, t.key != 'gpu')", "message": "not here"}
    policy = {"matchConstraints": {"resourceRules": [rule]}, "validations": [validation]}
    cluster = [
        tainted("n1", "gpu"),
        {"kind": "ValidatingAdmissionPolicy", "metadata": {"name": "p"}, "spec": policy},
        {
            "kind": "ValidatingAdmissionPolicyBinding",
            "metadata": {"name": "b"},
            "spec": {"policyName": "p", "validationActions": ["Deny"]},
        },
    ]

    assert fixes([app(1)], cluster)[-1].endswith(
        "admission rules out the fix to tolerate gpu:NoSchedule: ValidatingAdmissionPolicy 'p' with binding 'b' denies"
        " its pods: not here"
    )
