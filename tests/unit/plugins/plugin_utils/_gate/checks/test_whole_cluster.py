# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The effects of a release on the pods of others, and on its own pods later."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import run_default
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.updates import (
    HOSTNAME,
    app,
    node,
    old,
    pod_of,
    quota,
    resource,
)

DB = app(2, name="db")
N1 = {**node("n1"), "status": {"allocatable": {"cpu": "4", "memory": "8Gi", "pods": "110"}}}
RUNNING = [N1, DB, pod_of(DB, 0), pod_of(DB, 1)]
HIGH = resource("scheduling.k8s.io/v1", "PriorityClass", "high", value=10)
TERM = {"topologyKey": HOSTNAME, "labelSelector": {"matchLabels": {"app": "web"}}}
PREFERRED = {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 100, "podAffinityTerm": TERM}]}


def messages(rule, release, cluster, **options):
    result = run_default(definition=release, cluster_objects=cluster, **options)
    return [finding.message for finding in result.findings if finding.rule == rule]


def limit_range(**bounds):
    return resource("v1", "LimitRange", "guard", spec={"limits": [{"type": "Container", **bounds}]})


def policy(expression):
    rules = [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}]
    spec = {"matchConstraints": {"resourceRules": rules}, "validations": [{"expression": expression, "message": "no"}]}
    group, binding = "admissionregistration.k8s.io/v1", {"policyName": "rules", "validationActions": ["Deny"]}
    return [
        resource(group, "ValidatingAdmissionPolicy", "rules", spec=spec),
        resource(group, "ValidatingAdmissionPolicyBinding", "rules", spec=binding),
    ]


BLOCKING = {
    "a LimitRange": ([limit_range(min={"cpu": "2"})], "LimitRange guard rejects the pods: minimum cpu usage"),
    "a default below the request": ([limit_range(default={"cpu": "500m"})], "LimitRange guard rejects the pods"),
    "a quota that needs limits": ([quota(**{"limits.memory": "8Gi"})], "must specify limits.memory for c"),
    "a quota below the usage": ([quota(cpu="1")], "limits cpu to 1, and the pods that exist use 2"),
    "a policy": (policy("'team' in object.metadata.labels"), "with binding 'rules' denies the pods: no"),
}
HARMLESS = {
    "a LimitRange with room": ([limit_range(max={"cpu": "2"})], []),
    "a quota that is just full": ([quota(cpu="2")], []),
    "a quota and the defaults that it needs": (
        [quota(**{"limits.memory": "8Gi"}), limit_range(default={"memory": "1Gi"})],
        [],
    ),
    "a LimitRange that relaxes the old one": ([limit_range(min={"cpu": "1"})], [limit_range(min={"cpu": "2"})]),
    "the cluster has blocked it before": ([limit_range(min={"cpu": "2"})], [limit_range(min={"cpu": "2"})]),
    "the release updates the workload": ([limit_range(min={"cpu": "2"}), app(2, "2", name="db")], []),
    "a policy about what snapshots omit": (policy("object.spec.containers.all(c, has(c.livenessProbe))"), []),
}


@pytest.mark.parametrize(("release", "reason"), BLOCKING.values(), ids=BLOCKING)
def test_a_running_workload_that_could_get_no_new_pod_is_named(release, reason):
    (message,) = messages("blocks-running-workloads", release, RUNNING, snapshot_complete=True)

    assert message.startswith("Deployment default/db keeps running")
    assert reason in message


@pytest.mark.parametrize(("release", "stored"), HARMLESS.values(), ids=HARMLESS)
def test_a_release_that_blocks_nothing_new_is_quiet(release, stored):
    assert [] == messages("blocks-running-workloads", release, [*RUNNING, *stored], snapshot_complete=True)


def test_a_pod_stands_in_for_the_template_of_an_operator():
    pod = pod_of({**DB, "kind": "Cluster"}, 0)

    (message,) = messages("blocks-running-workloads", [limit_range(min={"cpu": "2"})], [node("n1"), pod])

    assert message.startswith("Cluster default/db keeps running")


@pytest.mark.parametrize(
    ("other_nodes", "fate"), [([node("n2")], "its replacement runs on n2"), ([], "its replacement stays Pending")]
)
def test_the_victim_of_a_preemption_is_followed(other_nodes, fate):
    urgent = app(cpu="3", pod={"priorityClassName": "high", "nodeSelector": {HOSTNAME: "n1"}})

    (message,) = messages("preempts", [urgent], [*RUNNING, HIGH, *other_nodes])

    assert message.endswith(f"evicts default/db-1; {fate}")


def test_a_rollout_that_spreads_the_pods_ends_the_warning():
    stored = old(2)
    cluster = [node("n1"), node("n2"), node("n3"), stored, pod_of(stored, 0), pod_of(stored, 1)]
    spread = app(2, pod={"affinity": {"podAntiAffinity": PREFERRED}})

    assert 1 == len(messages("replicas-not-spread", [stored], cluster, survive=1))
    assert [] == messages("replicas-not-spread", [spread], cluster, survive=1)


def test_the_loss_of_a_zone_stops_all_replicas():
    nodes = [node("n1", zone="a"), node("n2", zone="a"), node("n3", zone="b")]

    (message,) = messages(
        "replicas-not-spread", [DB], [*nodes, pod_of(DB, 0), pod_of(DB, 1, "n2")], survive=1, survive_key="zone"
    )

    assert message.startswith("losing a stops all 2 pods, which run on n1, n2")


@pytest.mark.parametrize(("maximum", "count"), [(2, 0), (3, 1)])
def test_an_autoscaler_gets_only_the_room_that_other_pods_leave(maximum, count):
    spec = {"scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}, "maxReplicas": maximum}
    autoscaler = resource("autoscaling/v2", "HorizontalPodAutoscaler", "web", spec=spec)

    assert count == len(messages("autoscaler-exceeds-capacity", [app(None), autoscaler], RUNNING))


@pytest.mark.parametrize(("spec", "count"), [({}, 0), ({"maxReplicaCount": 2}, 0), ({"maxReplicaCount": 3}, 1)])
def test_the_maximum_of_keda_is_scheduled_too_unless_it_is_the_default(spec, count):
    scaled = resource("keda.sh/v1alpha1", "ScaledObject", "web", spec={"scaleTargetRef": {"name": "web"}, **spec})

    result = run_default(definition=[app(None), scaled], cluster_objects=RUNNING)

    fields = [finding.field for finding in result.findings if finding.rule == "autoscaler-exceeds-capacity"]
    assert ["spec.maxReplicaCount"] * count == fields


def test_the_class_is_that_of_the_pod_with_its_sidecar():
    guaranteed = app(container={"resources": {"limits": {"cpu": "1", "memory": "1Gi"}}})
    pod = pod_of(guaranteed, 0)
    pod["spec"]["containers"] = [*pod["spec"]["containers"], {"name": "proxy", "image": "proxy"}]

    (workload,) = run_default(definition=[guaranteed], cluster_objects=[node("n1"), guaranteed, pod]).workloads

    assert "Burstable" == workload.qos.qos_class
    assert ["c"] == [container.name for container in workload.qos.containers]
    assert [] == workload.qos.to_guaranteed


def test_the_scheduler_of_the_version_has_to_accept_its_configuration():
    config = {"profiles": [{"plugins": {"placementScore": {}}}]}

    with pytest.raises(InputError, match="placementScore"):
        messages("", [DB], RUNNING, scheduler_config=config, kubernetes_version="1.35")


def test_a_cron_job_is_blocked_unless_the_release_updates_it():
    def cron_job(cpu):
        template = app(cpu=cpu, pod={"restartPolicy": "Never"})["spec"]["template"]
        spec = {"schedule": "@daily", "jobTemplate": {"spec": {"template": template}}}
        return resource("batch/v1", "CronJob", "report", spec=spec)

    guard, cluster = limit_range(min={"cpu": "2"}), [node("n1"), cron_job("1")]

    assert 1 == len(messages("blocks-running-workloads", [guard], cluster))
    assert [] == messages("blocks-running-workloads", [guard, cron_job("2")], cluster)
