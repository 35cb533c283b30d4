# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A user who copies the value of a fix is rid of its finding.

This file has the fixes that are computed. The others are tried at run time: see test_advice.py, the edits in
lint/test_tables.py, and why/test_demand.py.
"""

from __future__ import annotations

import re

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.edits import value_at, with_changes
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.checks.pod_answers import with_written_paths
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.policy.requirements.qos import NO_AMOUNTS
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.reports.text import render
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.reports.workloads import explain_class
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.fixes.test_advice import (
    workers,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import run_default
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.updates import (
    HOSTNAME,
    app,
    claim,
    node,
    pod_of,
    quota,
    resource,
    storage_class,
    volume,
)

CONTAINER = "spec.template.spec.containers[0]"
GUARANTEED = {"rules": [{"name": "guaranteed", "require": {"qos": "Guaranteed"}}]}


def fixes(rule, release, cluster=(), **params):
    result = run_default(definition=release, cluster_objects=list(cluster), **params)
    return [finding.fix for finding in result.findings if finding.rule == rule]


def sized(requests, limits, replicas=2, **more):
    return app(replicas, container={"resources": {"requests": requests, "limits": limits}}, **more)


def test_guaranteed_has_a_price_and_an_alternative():
    web = sized({"cpu": "100m", "memory": "256Mi"}, {"cpu": "3", "memory": "256Mi"})

    assert (
        "raise the requests, which reserves 5800m more cpu for its 2 pods: set requests.cpu=3 in c. "
        "Or lower the limits, which throttles the CPU at that limit: set limits.cpu=100m in c"
    ) == fixes("policy/guaranteed", [web], policy=GUARANTEED)[0]


RAISE, LOWER = "raise the requests", "lower the limits"
BURSTING = sized({"cpu": "100m", "memory": "256Mi"}, {"cpu": "3", "memory": "256Mi"})


def with_memory(count):
    return [with_changes(each, {"status.allocatable.memory": "8Gi"}) for each in workers(count)]


def ways(release, cluster, policy=GUARANTEED):
    (fix,) = fixes("policy/guaranteed", release, cluster, policy=policy)
    return [way.partition(", which ")[0] for way in fix.split(". Or ")]


@pytest.mark.parametrize(
    ("release", "cluster", "expected"),
    [
        ([BURSTING], with_memory(3), [RAISE, LOWER]),
        ([BURSTING], with_memory(1), [LOWER]),
        ([BURSTING], [*with_memory(3), quota(cpu="2")], [LOWER]),
        ([app(container={"resources": {}})], workers(1), [NO_AMOUNTS]),
    ],
    ids=["room", "no room", "a quota", "no memory"],
)
def test_a_way_to_guaranteed_must_pass_its_trial(release, cluster, expected):
    assert expected == ways(release, cluster)


def test_the_ways_are_tried_in_the_templates_of_an_operator():
    pod = with_changes(BURSTING["spec"]["template"], {"spec.containers[0].name": "pytorch"})
    roles = {role: {"replicas": 1, "template": pod} for role in ("Master", "Worker")}
    job = resource("kubeflow.org/v1", "PyTorchJob", "train", spec={"pytorchReplicaSpecs": roles})

    found = fixes("policy/guaranteed", [job], with_memory(3), policy=GUARANTEED)

    assert [
        f"{setting} in pytorch of spec.pytorchReplicaSpecs.{role}.template"
        for role in roles
        for setting in ("requests.cpu=3", "limits.cpu=100m")
    ] == [way.partition(": set ")[2] for fix in found for way in fix.split(". Or ")]


@pytest.mark.parametrize("kind", [("postgresql.cnpg.io/v1", "Cluster"), ("monitoring.coreos.com/v1", "Prometheus")])
def test_the_ways_are_tried_in_the_settings_of_an_operator(kind):
    custom = resource(*kind, "main", spec={"resources": value_at(BURSTING, f"{CONTAINER}.resources")})

    (fix,) = fixes("policy/guaranteed", [custom], with_memory(3), policy=GUARANTEED)

    assert ["requests.cpu=3", "limits.cpu=100m"] == re.findall(r"set (\S+) in spec.resources", fix)


def test_the_text_report_gives_each_way_its_own_lines():
    text = render(run_default(definition=[BURSTING], policy=GUARANTEED))

    assert [("fix", RAISE), ("or", LOWER)] == re.findall(r"^ +(fix|or): (\w+ the \w+)", text, re.MULTILINE)


@pytest.mark.parametrize("has_cluster", [False, True])
def test_the_explanation_of_a_class_says_that_it_was_not_tried(has_cluster):
    qos = run_default(definition=[BURSTING]).workloads[0].qos

    assert has_cluster == dict(explain_class(qos, has_cluster))["for Guaranteed: "].endswith("not tried on the nodes")


@pytest.mark.parametrize(
    ("limits", "fields"),
    [({"cpu": "1", "memory": "1Gi"}, ["requests.cpu", "limits.cpu"]), ({"cpu": "2", "memory": "1Gi"}, [])],
    ids=["a Guaranteed sidecar", "a Burstable sidecar"],
)
def test_both_ways_have_the_paths_of_the_manifest_after_a_dry_run(limits, fields):
    sidecar = {"name": "mesh", "image": "mesh:1", "resources": {"requests": {"cpu": "1"}, "limits": limits}}
    containers = "spec.template.spec.containers"
    admitted = with_changes(BURSTING, {containers: [sidecar, *value_at(BURSTING, containers)]})

    qos = with_written_paths(*(run_default(definition=[each]).workloads[0].qos for each in (BURSTING, admitted)))

    changes = [*qos.to_guaranteed, *qos.by_lower_limits]
    assert [f"{CONTAINER}.resources.{field}" for field in fields] == [change.field for change in changes]


@pytest.mark.parametrize(
    ("web", "price", "risk"),
    [
        (
            sized({"cpu": "1", "memory": "256Mi"}, {"memory": "1Gi"}, 3),
            "reserves 2304Mi more memory for its 3 pods",
            "kills a container that needs more memory",
        ),
        (
            sized({"cpu": "1", "memory": "1Gi"}, {"cpu": "2", "memory": "2Gi"}, kind="DaemonSet"),
            "reserves 1 more cpu and 1Gi more memory for each pod",
            "throttles the CPU at that limit, and kills a container that needs more memory",
        ),
        (
            app(pod={"resources": {"requests": {"cpu": "1"}, "limits": {"cpu": "4", "memory": "1Gi"}}}),
            "reserves 3 more cpu",
            "throttles the CPU at that limit",
        ),
    ],
)
def test_both_ways_to_guaranteed_work(web, price, risk):
    (fix,) = fixes("policy/guaranteed", [web], policy=GUARANTEED)

    assert [price, risk] == re.findall(r", which (.*?): set ", fix)
    for way in fix.split(". Or "):
        owner = f"{CONTAINER}.resources" if way.endswith(" in c") else "spec.template.spec.resources"
        changed = with_changes(web, {f"{owner}.{key}": value for key, value in re.findall(r"(\S+)=(\w+)", way)})
        assert [] == fixes("policy/guaranteed", [changed], policy=GUARANTEED)


def test_limits_that_equal_the_requests_are_free():
    (fix,) = fixes("policy/guaranteed", [sized({"cpu": "1", "memory": "1Gi"}, {})], policy=GUARANTEED)

    assert "set limits.cpu=1, limits.memory=1Gi in c" == fix


def test_the_maximum_of_an_autoscaler_fits():
    def release(maximum):
        spec = {
            "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"},
            "maxReplicas": maximum,
        }
        return [app(None), resource("autoscaling/v2", "HorizontalPodAutoscaler", "web", spec=spec)]

    assert ["lower maxReplicas to 4, or add nodes"] == fixes("autoscaler-exceeds-capacity", release(9), workers(1))
    assert [] == fixes("autoscaler-exceeds-capacity", release(4), workers(1))


def test_both_sizes_for_a_heap_fit():
    def java(heap, limit):
        variable = {"name": "JAVA_TOOL_OPTIONS", "value": f"-Xmx{heap}"}
        return [app(container={"env": [variable], "resources": {"limits": {"memory": limit}}})]

    (fix,) = fixes("heap-exceeds-limit", java("2g", "1Gi"))
    heap, limit = re.findall(r"to (\d+)Mi", fix)

    assert [] == fixes("heap-exceeds-limit", java(f"{heap}m", "1Gi"))
    assert [] == fixes("heap-exceeds-limit", java("2g", f"{limit}Mi"))


@pytest.mark.parametrize(("kind", "length"), [("StatefulSet", 60), ("StatefulSet", 63)])
def test_a_name_of_the_advised_length_is_valid(kind, length):
    def named(count):
        return [with_changes(app(kind=kind), {"metadata.name": "a" * count})]

    limits = re.findall(r"at most (\d+)", " ".join(fixes("generated-name-invalid", named(length))))

    assert [] == fixes("generated-name-invalid", named(min(map(int, limits))))


def cron_job(name):
    template = with_changes(app()["spec"]["template"], {"spec.restartPolicy": "Never"})
    job = {"completionMode": "Indexed", "completions": 1000, "template": template}
    return resource("batch/v1", "CronJob", name, spec={"schedule": "0 0 * * *", "jobTemplate": {"spec": job}})


def stateful(field, value):
    return with_changes(app(kind="StatefulSet"), {field: value})


@pytest.mark.parametrize(
    ("named", "length", "limit"),
    [
        (cron_job, 52, 50),
        (lambda name: stateful("metadata.name", name), 60, 52),
        (lambda name: with_changes(app(), {"metadata.name": name}), 250, 242),
        (lambda name: stateful("spec.serviceName", name), 70, 63),
        (lambda name: stateful("spec.volumeClaimTemplates", [claim(name)]), 70, 63),
    ],
    ids=["CronJob", "StatefulSet", "Deployment", "serviceName", "volumeClaimTemplates"],
)
def test_the_advised_length_is_the_longest_valid_one(named, length, limit):
    def advised(count):
        found = fixes("generated-name-invalid", [named("a" * count)], kubernetes_version="1.28")
        return [int(re.search(r"at most (\d+)", fix)[1]) for fix in found]

    assert ([limit], [limit], []) == (advised(length), advised(limit + 1), advised(limit))


def problems(release, cluster):
    found = run_default(definition=release, cluster_objects=cluster, snapshot_complete=True).findings
    return [(each.rule, each.fix) for each in found if each.severity != "note"]


SMALL = volume(storageClassName="slow", accessModes=["ReadOnlyMany"])
DRIVERS = {"block": "ebs.csi.aws.com", "absent": "efs.csi.aws.com", "shared": "nfs.csi.k8s.io"}
CLASSES = [
    *(storage_class(name, driver) for name, driver in DRIVERS.items()),
    *(resource("storage.k8s.io/v1", "CSIDriver", DRIVERS[name], spec={}) for name in ("block", "shared")),
]
TO_SMALL = 'set resources.requests.storage: 1Gi and storageClassName: "slow" and accessModes: [ReadOnlyMany]'
FOR_SMALL = claim(volumeName="disk", storageClassName="slow", accessModes=["ReadOnlyMany"])


@pytest.mark.parametrize(
    ("before", "cluster", "fix", "after"),
    [
        (claim(size="2Gi", volumeName="disk"), [SMALL], f"{TO_SMALL} in the claim", FOR_SMALL),
        (
            claim(size="2Gi", volumeName="disk1"),
            [SMALL],
            f"set volumeName to disk, which is not bound, and {TO_SMALL} in the claim; or add the volume",
            FOR_SMALL,
        ),
        (
            claim(volumeName="disk1"),
            [volume(), with_changes(volume("disk12"), {"metadata.deletionTimestamp": "2026-01-01T00:00:00Z"})],
            "set volumeName to disk, which is not bound; or add the volume",
            claim(volumeName="disk"),
        ),
        (
            claim(volumeName="disk"),
            [volume(volumeMode="Block", volumeAttributesClassName="fast")],
            (
                'set volumeAttributesClassName: "fast" and volumeMode: Block in the claim, '
                "and use volumeDevices in its pods"
            ),
            claim(volumeName="disk", volumeMode="Block", volumeAttributesClassName="fast"),
        ),
        (
            claim(storageClassName="block", accessModes=["ReadWriteMany"]),
            CLASSES,
            "set storageClassName to shared; or give each pod its own ReadWriteOnce claim",
            claim(storageClassName="shared", accessModes=["ReadWriteMany"]),
        ),
    ],
    ids=["three mismatches", "a similar volume", "a deleted volume", "a block device", "a class without its driver"],
)
def test_the_advised_claim_binds(before, cluster, fix, after):
    assert [("claim-never-binds", fix)] == problems([before], [*workers(1), *cluster])
    assert [] == problems([after], [*workers(1), *cluster])


def ingress(name):
    spec = {"ingressClassName": name, "defaultBackend": {"service": {"name": "web", "port": {"number": 80}}}}
    return resource("networking.k8s.io/v1", "Ingress", "shop", spec=spec)


def test_an_ingress_class_that_a_policy_denies_is_not_advised():
    cluster = [
        *workers(1),
        *(resource("networking.k8s.io/v1", "IngressClass", name) for name in ("internal", "public")),
        resource("v1", "Service", "web", spec={"ports": [{"port": 80}]}),
    ]
    policy = {"rules": [{"name": "private", "deny": "spec.ingressClassName == 'public'"}]}

    assert ["set spec.ingressClassName to internal, or install an ingress controller with the class nginx"] == fixes(
        "reference-missing", [ingress("nginx")], cluster, policy=policy, snapshot_complete=True
    )


def test_the_excess_over_a_maximum_is_a_lower_bound():
    """An init container counts alone, so it and the others may each have to shrink."""

    def advised(cpu, init):
        first = {"name": "first", "image": "app:2", "resources": {"requests": {"cpu": init}}}
        policy = {"rules": [{"name": "small", "require": {"max_requests": {"cpu": 2}}}]}
        return fixes("policy/small", [app(cpu=cpu, pod={"initContainers": [first]})], policy=policy)

    assert ["lower the requests of its containers by at least 2 in total"] == advised("3", "4")
    assert [] == advised("2", "2")


def network_policy(**rule):
    spec = {"podSelector": {"matchLabels": {"app": "web"}}, "ingress": [rule]}
    return resource("networking.k8s.io/v1", "NetworkPolicy", "web", spec=spec)


POD = "spec.template.spec"
PORTS = {"ports": [{"containerPort": 8080}]}
SERVICE = resource(
    "v1", "Service", "web", spec={"selector": {"app": "web"}, "ports": [{"port": 80, "targetPort": 8080}]}
)
TAINTED = with_changes(node("n1"), {"spec.taints": [{"key": "gpu", "effect": "NoSchedule"}]})
DATA = {"name": "data", "persistentVolumeClaim": {"claimName": "data"}}
FROM_SHOP = {"from": [{"namespaceSelector": {"matchLabels": {"name": "shop"}}}]}


@pytest.mark.parametrize(
    ("rule", "release", "cluster", "fix", "changes"),
    [
        (
            "invalid",
            [with_changes(cron_job("report"), {"spec.timeZone": "asia/shanghai"})],
            [],
            "use Asia/Shanghai",
            {"spec.timeZone": "Asia/Shanghai"},
        ),
        (
            "node-label-misspelled",
            [app(pod={"nodeSelector": {"kubernetes.io/arch": "x86_64"}})],
            [],
            "write amd64",
            {f"{POD}.nodeSelector": {"kubernetes.io/arch": "amd64"}},
        ),
        (
            "daemon-set-without-nodes",
            [app(kind="DaemonSet", pod={"nodeSelector": {"disk": "sdd"}})],
            [node("n1", disk="ssd")],
            "select disk=ssd",
            {f"{POD}.nodeSelector.disk": "ssd"},
        ),
        (
            "daemon-set-without-nodes",
            [app(kind="DaemonSet")],
            [TAINTED],
            "tolerate gpu:NoSchedule",
            {f"{POD}.tolerations": [{"key": "gpu", "effect": "NoSchedule"}]},
        ),
        (
            "claim-never-binds",
            [app(pod={"nodeName": "n1", "volumes": [DATA]}), claim(storageClassName="local")],
            [node("n1"), storage_class("local", "example.com/local", volumeBindingMode="WaitForFirstConsumer")],
            f"replace nodeName with nodeSelector: {{{HOSTNAME}: n1}}",
            {f"{POD}.nodeName": None, f"{POD}.nodeSelector": {HOSTNAME: "n1"}},
        ),
        (
            "network-policy-blocks-backend",
            [network_policy(ports=[{"port": 9090}]), app(container=PORTS), SERVICE, ingress("public")],
            [],
            "add an ingress rule for port 8080/TCP of the pods",
            {"spec.ingress[1].ports": [{"port": 8080}]},
        ),
        (
            "probe-port-missing",
            [app(container={**PORTS, "readinessProbe": {"tcpSocket": {"port": 81}}})],
            [],
            "correct the port, or add 81 to ports",
            {f"{CONTAINER}.ports[1].containerPort": 81},
        ),
        (
            "network-policy-matches-nothing",
            [network_policy(ports=[{"port": 80}]), app(container=PORTS), SERVICE],
            [],
            "allow port 8080",
            {"spec.ingress[0].ports[0].port": 8080},
        ),
        (
            "network-policy-matches-nothing",
            [network_policy(**FROM_SHOP), app()],
            [node("n1"), *(resource("v1", "Namespace", name) for name in ("default", "shop"))],
            "select kubernetes.io/metadata.name: shop",
            {"spec.ingress[0].from[0].namespaceSelector.matchLabels": {"kubernetes.io/metadata.name": "shop"}},
        ),
    ],
)
def test_a_corrected_value_resolves_its_finding(rule, release, cluster, fix, changes):
    params = {"snapshot_complete": bool(cluster)}

    assert [fix] == fixes(rule, release, cluster, **params)
    assert [] == fixes(rule, [with_changes(release[0], changes), *release[1:]], cluster, **params)


@pytest.mark.parametrize(("prefers_two", "fix"), [(False, "run at least 3 replicas"), (True, "")])
def test_more_replicas_are_advised_only_if_they_outlast_the_loss(prefers_two, fix):
    term = {"key": HOSTNAME, "operator": "In", "values": ["n1", "n2"]}
    preferred = [{"weight": 100, "preference": {"matchExpressions": [term]}}] if prefers_two else []
    web = app(2, pod={"affinity": {"nodeAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": preferred}}})

    assert [fix] == fixes("replicas-not-spread", [web], workers(3), survive=2)


def test_the_maximum_after_the_removal_of_a_node_fits():
    def advised(maximum):
        web, target = app(1), {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}
        spec = {"scaleTargetRef": target, "maxReplicas": maximum}
        cluster = [
            *workers(2),
            web,
            pod_of(web, 0),
            resource("autoscaling/v2", "HorizontalPodAutoscaler", "web", spec=spec),
        ]
        return fixes("drain-pod-waits", None, cluster, drain=["n2"], drain_remove=True)

    assert (["keep more nodes, or lower maxReplicas to 4"], []) == (advised(8), advised(4))


def drain_fix(web, waiting, **spec):
    budget = resource(
        "policy/v1", "PodDisruptionBudget", "web", spec={"selector": {"matchLabels": {"app": "web"}}, **spec}
    )
    pods = [pod_of(web, number, f"n{number + 1}", reason) for number, reason in enumerate(waiting)]
    return "".join(fixes("drain-blocked", None, [*workers(2), web, *pods, budget], drain=["n1"]))


@pytest.mark.parametrize(
    ("kind", "waiting", "before", "after"),
    [
        ("StatefulSet", ["Error", "Error"], {"minAvailable": 1}, {"unhealthyPodEvictionPolicy": "AlwaysAllow"}),
        ("StatefulSet", ["Error", ""], {"minAvailable": 2}, {"unhealthyPodEvictionPolicy": "AlwaysAllow"}),
        ("StatefulSet", ["", ""], {"maxUnavailable": 0}, {"maxUnavailable": 1}),
        ("Job", ["", ""], {"minAvailable": 2}, {"minAvailable": 1}),
    ],
)
def test_the_advised_budget_lets_the_drain_finish(kind, waiting, before, after):
    web, ((name, value),) = app(2, kind=kind), after.items()

    assert f"{name}: {value}" in drain_fix(web, waiting, **before)
    assert "" == drain_fix(web, waiting, **{**before, **after})


@pytest.mark.parametrize(
    ("kind", "before", "fix"),
    [
        ("StatefulSet", {"minAvailable": "80%"}, "to maxUnavailable: 1 in place of minAvailable"),
        ("StatefulSet", {"maxUnavailable": 0}, "to maxUnavailable: 1"),
        ("Job", {"minAvailable": 2}, "to minAvailable: 1"),
        ("Job", {"maxUnavailable": 1}, "minAvailable with an integer in place of maxUnavailable, or remove the budget"),
    ],
)
def test_the_advised_budget_has_only_one_of_the_two_fields(kind, before, fix):
    assert drain_fix(app(2, kind=kind), ["", ""], **before).endswith(fix)


def test_no_value_is_advised_for_a_budget_that_an_unready_pod_would_use_up():
    web = app(2, kind="StatefulSet")

    assert drain_fix(web, ["", "Error"], maxUnavailable=0).endswith("are Pending, and relax the budget")
    assert drain_fix(web, ["", "Error"], maxUnavailable=1).startswith("repair the pods that are not ready")
