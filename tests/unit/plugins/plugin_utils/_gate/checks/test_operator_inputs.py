# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the gate reads of an operator's resource: its counts, the volumes that it gets, and the pods that it owns."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.checks.test_operator_jobs import (
    check,
    problems,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.training import (
    custom,
    gpu_nodes,
    job_set,
    leader_set,
    pytorch,
    ray_spec,
    replicated,
    running,
    template,
    volcano,
)


@pytest.mark.parametrize(
    ("manifest", "field"),
    [
        (pytorch("6"), "spec.pytorchReplicaSpecs.Worker.replicas"),
        (pytorch(2, elasticPolicy={"minReplicas": 1.5}), "spec.elasticPolicy.minReplicas"),
        (volcano("6"), "spec.tasks[0].replicas"),
        (job_set(replicated("a", True, 1)), "spec.replicatedJobs[0].replicas"),
        (leader_set(1, "6"), "spec.leaderWorkerTemplate.size"),
        (custom("ray.io/v1", "RayCluster", **ray_spec(replicas="6")), "spec.workerGroupSpecs[0].replicas"),
        (custom("postgresql.cnpg.io/v1", "Cluster", instances="3"), "spec.instances"),
    ],
)
def test_a_count_that_is_no_integer_is_an_error(manifest, field):
    errors = [each for each in check(manifest).findings if each.is_blocking]

    assert [("invalid", field)] == [(each.rule, each.field) for each in errors]
    assert errors[0].message.endswith("must be of type integer")


def test_a_count_that_flux_fills_in_is_no_error():
    assert not check(pytorch("${WORKERS}")).has_errors


@pytest.mark.parametrize(
    ("volume", "has_token", "is_valid"),
    [("ray-token", True, True), ("ray-token", False, False), ("scratch", True, False)],
)
def test_kuberay_adds_only_the_volume_with_its_token(volume, has_token, is_valid):
    spec = {**ray_spec(), "authOptions": {"mode": "token", "enableK8sTokenAuth": has_token}}
    spec["headGroupSpec"]["template"]["spec"]["containers"][0]["volumeMounts"] = [{"name": volume, "mountPath": "/a"}]

    assert is_valid != check(custom("ray.io/v1", "RayCluster", **spec)).has_errors


def owned(api_version, kind, name, owner):
    owner_kind, _slash, owner_name = owner.partition("/")
    value = custom(api_version, kind, name)
    value["metadata"]["ownerReferences"] = [{"kind": owner_kind, "name": owner_name, "controller": True}]
    return value


@pytest.mark.parametrize(
    ("between", "expected"),
    [
        ([owned("apps/v1", "StatefulSet", "pool", "Server/train")], []),
        (
            [owned("apps/v1", "StatefulSet", "pool", "Group/a"), owned("example.com/v1", "Group", "a", "Server/train")],
            [],
        ),
        ([owned("apps/v1", "StatefulSet", "pool", "Server/other")], ["error"]),
        ([owned("apps/v1", "StatefulSet", "pool", "StatefulSet/pool")], ["error"]),
    ],
    ids=["through a StatefulSet", "through a custom resource", "of another resource", "in a cycle"],
)
def test_the_pods_that_a_resource_owns_through_other_objects_count_once(between, expected):
    server = custom("example.com/v1", "Server", replicas=2, template=template())
    cluster = [*gpu_nodes(1), *between, *(running(f"pool-{n}", "g1", "StatefulSet/pool") for n in range(2))]

    found = problems(server, cluster, pod_template_paths={"Server": "spec.template"})

    assert expected == [each.partition(":")[0] for each in found]


def test_the_running_pods_of_a_ray_service_count_once_with_paths_of_the_user():
    service = custom("ray.io/v1", "RayService", rayClusterConfig=ray_spec(replicas=2))
    cluster = [*gpu_nodes(1), *(running(f"p{n}", "g1", "RayCluster/train-x7k2p") for n in range(2))]
    paths = {"RayService": "spec.rayClusterConfig.workerGroupSpecs[*].template"}

    assert [] == problems(service, cluster, pod_template_paths=paths)
