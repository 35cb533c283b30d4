# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""schedule_info with workloads that already run. tests/integration has its other cases."""

from __future__ import annotations

import pytest
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible_collections.quorum.kube.plugins.modules import schedule_info

NODE = {
    "apiVersion": "v1",
    "kind": "Node",
    "metadata": {"name": "n"},
    "status": {"allocatable": {"cpu": "4", "memory": "4Gi", "pods": "10"}},
}


def deployment(name, cpu):
    container = {"name": "c", "image": "i", "resources": {"requests": {"cpu": cpu}}}
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [container]}}
    spec = {"replicas": 1, "selector": {"matchLabels": {"app": name}}, "template": template}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name}, "spec": spec}


def running(name, cpu):
    owner = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": f"{name}-5d8", "controller": True}
    labels = {"app": name, "pod-template-hash": "5d8"}
    metadata = {"name": f"{name}-5d8-x", "namespace": "default", "labels": labels, "ownerReferences": [owner]}
    spec = {**deployment(name, cpu)["spec"]["template"]["spec"], "nodeName": "n"}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec, "status": {"phase": "Running"}}


def predict(definition, **options):
    given = {"definition": definition, "cluster_objects": [NODE, running("web", "3")], **options}
    validated = ArgumentSpecValidator(**schedule_info.SPECIFICATION).validate(given)
    return schedule_info.work(None, validated.validated_parameters)


@pytest.mark.parametrize("mode", ["each", "sequence"])
@pytest.mark.parametrize(
    ("cpus", "expected"),
    [
        pytest.param({"web": "3"}, {"web": "yes"}, id="it runs unchanged"),
        pytest.param({"web": "5"}, {"web": "no"}, id="its update is too large"),
        pytest.param({"other": "3"}, {"other": "no"}, id="another workload"),
        pytest.param({"other": "3", "web": "3"}, {"other": "no", "web": "yes"}, id="it keeps its node"),
    ],
)
def test_the_pods_of_a_running_workload_count_once(mode, cpus, expected):
    result = predict([deployment(*entry) for entry in cpus.items()], mode=mode)

    assert expected == {each["name"]: each["schedulable"] for each in result["results"]}


@pytest.mark.parametrize(("rollout", "finishes"), [(False, []), (True, [False])])
def test_the_rollout_of_an_update_is_returned_on_request(rollout, finishes):
    result = predict(deployment("web", "3500m"), rollout=rollout)

    assert finishes == [each["finishes"] for each in result["rollouts"]]
