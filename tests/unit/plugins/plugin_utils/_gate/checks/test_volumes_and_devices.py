# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Provisioned volumes, devices, and rollouts that start from unready pods."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import prune_object
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.device_selectors import (
    DRIVER,
    selects_device,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.devices import (
    ALLOCATIONS,
    GPU,
    GPU_CLASS,
    OWN,
    claim_template,
    device_slice,
    request,
)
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
    volume,
)

ZONE, EBS, WAIT = "topology.kubernetes.io/zone", "ebs.csi.aws.com", "WaitForFirstConsumer"
MOUNTS = {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}


def check(release, cluster, **params):
    return run_default(definition=release, cluster_objects=cluster, **params)


def problems(result):
    return [f"{each.severity} {each.rule}" for each in result.findings if each.severity != "note"]


def csi_node(name, driver, keys):
    return resource("storage.k8s.io/v1", "CSINode", name, spec={"drivers": [{"name": driver, "topologyKeys": keys}]})


@pytest.mark.parametrize("classes", [[storage_class("c", "block.example.com")], []], ids=["Immediate", "unknown"])
def test_a_pod_with_a_new_claim_takes_room(classes):
    release = [claim(storageClassName="c"), app(1, "3", "db", "StatefulSet", pod=MOUNTS), app(1, "3")]

    assert ["error unschedulable"] == problems(check(release, [node("n1"), *classes]))


def test_an_immediate_volume_is_in_the_allowed_topologies():
    allowed = [{"matchLabelExpressions": [{"key": ZONE, "values": ["b"]}]}]
    cluster = [node("n1", **{ZONE: "a"}), node("n2", **{ZONE: "b"}), storage_class("c", EBS, allowedTopologies=allowed)]

    (workload,) = check([claim(storageClassName="c"), app(pod=MOUNTS)], cluster).workloads

    assert ["n2"] == workload.placements[0].feasible


@pytest.mark.parametrize("mode", ["Immediate", WAIT])
@pytest.mark.parametrize(
    ("driver", "keys", "second_zone", "survives"),
    [
        ("x.example.com", [], "b", True),
        ("x.example.com", [ZONE], "a", True),
        ("x.example.com", [ZONE], "b", False),
        ("x.example.com", [HOSTNAME], "a", False),
        (EBS, None, "a", True),
        (EBS, None, "b", False),
        ("rook-ceph.rbd.csi.ceph.com", None, "b", True),
        ("rancher.io/local-path", None, "a", False),
    ],
)
def test_a_new_volume_has_the_topology_of_its_driver(driver, keys, second_zone, survives, mode):
    cluster = [node("n1", **{ZONE: "a"}), node("n2", **{ZONE: second_zone})]
    cluster += [storage_class("c", driver, volumeBindingMode=mode)]
    cluster += [] if keys is None else [csi_node(name, driver, keys) for name in ("n1", "n2")]

    result = check([claim(storageClassName="c"), app(kind="StatefulSet", pod=MOUNTS)], cluster, survive=1)

    assert ([] if survives else ["warning loss-not-survived"]) == problems(result)


@pytest.mark.parametrize("mode", ["Immediate", WAIT])
@pytest.mark.parametrize(
    ("driver", "spec", "volumes", "expected"),
    [
        (EBS, {}, [], ["error claim-never-binds"]),
        ("kubernetes.io/gce-pd", {}, [], ["error claim-never-binds"]),
        ("rook-ceph.rbd.csi.ceph.com", {}, [], ["error claim-never-binds"]),
        ("rancher.io/local-path", {}, [], ["warning claim-never-binds"]),
        ("rook-ceph.rbd.csi.ceph.com", {"volumeMode": "Block"}, [], []),
        ("rook-ceph.cephfs.csi.ceph.com", {}, [], []),
        ("x.example.com", {}, [], []),
        (EBS, {}, [volume(storageClassName="c", accessModes=["ReadWriteMany"])], []),
    ],
)
def test_a_disk_driver_provisions_no_shared_file_system(driver, spec, volumes, expected, mode):
    release = [*volumes, claim(storageClassName="c", accessModes=["ReadWriteMany"], **spec), app(2, pod=MOUNTS)]

    assert expected == problems(check(release, [node("n1"), storage_class("c", driver, volumeBindingMode=mode)]))


@pytest.mark.parametrize(
    ("spec", "installed", "cause"),
    [
        ({}, [], "needs the CSI driver ebs.csi.aws.com, which is not installed"),
        ({}, [resource("storage.k8s.io/v1", "CSIDriver", EBS, spec={})], None),
        (
            {"selector": {"matchLabels": {"a": "b"}}},
            [resource("storage.k8s.io/v1", "CSIDriver", EBS, spec={})],
            "selector",
        ),
    ],
)
def test_a_driver_must_be_installed_and_takes_no_selector(spec, installed, cause):
    cluster = [node("n1"), storage_class("gp2", "kubernetes.io/aws-ebs", volumeBindingMode=WAIT)]
    release = [*installed, claim(storageClassName="gp2", **spec), app(kind="StatefulSet", pod=MOUNTS)]

    result = check(release, cluster, snapshot_complete=True)

    errors = [each for each in result.findings if each.severity == "error"]
    assert ([("claim-never-binds", True)] if cause else []) == [(each.rule, cause in each.message) for each in errors]


@pytest.mark.parametrize(
    ("classes", "ending"),
    [([], "volumeClaimTemplates"), ([storage_class("efs", "efs.csi.aws.com")], "ReadWriteMany claim of class efs")],
)
def test_read_write_many_is_advised_only_with_a_class_that_provisions_it(classes, ending):
    cluster = [node("n1"), node("n2"), storage_class("c", EBS), *classes]

    (finding,) = check([claim(storageClassName="c"), app(2, pod=MOUNTS)], cluster).findings

    assert finding.fix.endswith(ending)


@pytest.mark.parametrize(
    ("expression", "expected"),
    [
        ("device.driver == 'gpu.example.com'", True),
        ('device.driver != "gpu.example.com"', False),
        ("device.driver == 'gpu.example.com' &&\n device.attributes['x'].cores == 4", True),
        ("device.attributes['x']['fast'] == false", False),
        ("device.attributes['x'].cores > 4", False),
        ("device.attributes['x'].cores == '4'", None),
        ("device.attributes['x'].other == 4", None),
        ("device.driver == 'other' && device.capacity['x'].memory.isGreaterThan(quantity('1Gi'))", False),
        ("device.driver == 'gpu.example.com' && (true || false)", None),
        ("device.driver == 'other' && true || true", None),
        ("device.driver == 'other' && true ? true : true", None),
        ("!(true && device.driver == 'other' && true)", None),
        ("device.driver == 'a && b'", False),
        ("", None),
    ],
)
def test_a_device_selector_is_true_false_or_unknown(expression, expected):
    assert expected is selects_device([expression], {DRIVER: GPU, ("x", "cores"): 4, ("x", "fast"): True})


@pytest.mark.parametrize("case", ALLOCATIONS.values(), ids=ALLOCATIONS)
def test_devices_are_counted(case):
    result = check(
        [*case.claims, app(3, "10m", pod=case.pod)], [node("n1"), GPU_CLASS, device_slice("n1", *case.models)]
    )

    assert ["yes"] * case.running + ["no"] * (3 - case.running) == [
        each.outcome for each in result.workloads[0].placements
    ]


def test_enough_devices_are_unknown_with_an_unknown_selector():
    template = claim_template(request(expression="device.driver.startsWith('gpu')"))

    result = check([template, app(2, pod=OWN)], [node("n1"), GPU_CLASS, device_slice("n1", "a")])

    assert ["unknown", "no"] == [each.outcome for each in result.workloads[0].placements]


def test_devices_are_unknown_if_the_release_installs_their_driver():
    result = check([GPU_CLASS, claim_template(request()), app(pod=OWN)], [node("n1")], snapshot_complete=True)

    assert ["unknown"] == [each.outcome for each in result.workloads[0].placements]


@pytest.mark.parametrize(
    ("workload", "expected"),
    [
        (app(pod=OWN), ["error rollout-stuck"]),
        (app(pod=OWN, rolling={"maxUnavailable": 1}), []),
        (app(pod=OWN, name="other"), ["error unschedulable"]),
    ],
    ids=["a surge pod", "a replacement", "another workload"],
)
def test_a_running_pod_keeps_its_device(workload, expected):
    config = [{"opaque": {"driver": GPU, "parameters": {"token": "hunter2"}}}]
    template = claim_template(request())
    template["spec"]["spec"]["devices"]["config"] = config
    results = [{"driver": GPU, "pool": "n1", "device": "gpu-0"}]
    status = {"allocation": {"devices": {"results": results, "config": config}}, "reservedFor": [{"name": "web-0"}]}
    held = resource("resource.k8s.io/v1", "ResourceClaim", "web-0-gpu", spec=template["spec"]["spec"], status=status)
    objects = [node("n1"), GPU_CLASS, device_slice("n1", "a"), template, held, pod_of(old(pod=OWN), 0)]
    snapshot = list(map(prune_object, objects))

    assert expected == problems(check([template, workload], snapshot))
    assert "hunter2" not in json.dumps(snapshot)


@pytest.mark.parametrize(
    ("spec", "image", "waits"),
    [
        ({}, "app:2", True),
        ({}, "app:1", False),
        ({"podManagementPolicy": "Parallel"}, "app:2", False),
        ({"updateStrategy": {"type": "OnDelete"}}, "app:2", False),
        ({"replicas": 1}, "app:2", False),
        ({"replicas": 3}, "app:1", True),
    ],
    ids=["OrderedReady", "unchanged", "Parallel", "OnDelete", "the pod is removed", "a pod is added"],
)
def test_a_stateful_set_waits_for_its_unready_pod(spec, image, waits):
    before, after = old(2, kind="StatefulSet"), app(2, kind="StatefulSet", container={"image": image})
    after["spec"].update(spec)
    pods = [pod_of(before, 0), pod_of(before, 1, waiting="CrashLoopBackOff")]

    result = check([after], [node("n1"), *map(prune_object, pods)])

    assert (["warning rollout-stuck"] if waits else []) == problems(result)
    assert waits == any("web-1 (CrashLoopBackOff)" in each.message for each in result.rollouts if not each.finishes)


@pytest.mark.parametrize(
    ("ordinals", "unready", "waits"),
    [((0, 1, 2), 0, True), ((0, 1, 2), 2, False), ((1,), 1, False)],
    ids=["a later pod is removed", "that pod is removed", "an earlier pod is added"],
)
def test_an_unready_pod_keeps_a_stateful_set_from_scaling_past_it(ordinals, unready, waits):
    web = app(2, kind="StatefulSet")
    pods = [pod_of(web, each, waiting="CrashLoopBackOff" if each == unready else "") for each in ordinals]

    assert (["warning rollout-stuck"] if waits else []) == problems(check([web], [node("n1"), *pods]))


def test_the_wait_of_this_release_comes_before_the_trouble_of_a_later_one():
    web, cordoned = app(2, "3", kind="StatefulSet"), {**node("n1"), "spec": {"unschedulable": True}}

    (finding,) = check([web], [cordoned, node("n2"), pod_of(web, 0, waiting="CrashLoopBackOff")]).findings

    assert "waits for web-0 (CrashLoopBackOff)" in finding.message


def test_a_stateful_set_waits_for_a_pod_without_a_node():
    pending = {**pod_of(old(1, "100", kind="StatefulSet"), 0, on=""), "status": {"phase": "Pending"}}

    (finding,) = check([app(kind="StatefulSet")], [node("n1"), pending]).findings

    assert finding.fix.endswith("apply it and then run: kubectl delete pod -n default web-0")


def test_a_deployment_removes_its_unready_pod_first():
    pods = [pod_of(old(1, "3"), 0, waiting="ImagePullBackOff"), pod_of(old(1, "1"), 1)]

    assert [] == problems(check([app(1, "2")], [node("n1"), *pods]))
