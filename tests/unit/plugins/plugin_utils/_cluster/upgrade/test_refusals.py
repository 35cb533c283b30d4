# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No upgrade starts on a cluster that could not survive it, and one member or binary does not stand for all."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._drain.drain import CORDON_ANNOTATION
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import manifest_path
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.variables.addons import Addon
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.upgrade import objects
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.upgrade.checks import check_upgrade
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.upgrade.plan import plan_hops
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.upgrade.test_upgrade_plan import (
    ADDRESSES,
    READY,
    cluster,
    found,
    kubeadm_config,
    node,
    stacked,
)

GIB = 2**30


def patch(**options):
    """A new patch version needs no run of the gate."""
    return cluster("1.33.9", **options)


def with_node(name="n1", annotations=(), **fields):
    context = patch()
    changed = {
        "kind": "Node",
        "metadata": {"name": name, "annotations": dict(annotations)},
        "spec": {},
        "status": READY,
        **fields,
    }
    return context._replace(objects=[changed, *(item for item in context.objects if item["metadata"]["name"] != name)])


def with_member(context, **fields):
    context.etcd["members"][1].update(fields)
    return context


def config_map(name, key, **fields):
    return {"kind": "ConfigMap", "metadata": {"name": name}, "data": {key: json.dumps(fields)}}


def left_behind(version):
    status = {**READY, "nodeInfo": {"kubeletVersion": version}}
    return with_node("other", status=status)


def all_at(version, **fields):
    return dict.fromkeys(ADDRESSES, node(version, version, **fields))


def disk(free, **kubelet):
    state = node(free_bytes=free * GIB, disk_bytes=100 * GIB)
    return patch(nodes={"n1": state}, objects=[kubeadm_config(), config_map("kubelet-config", "kubelet", **kubelet)])


def with_manifest(current, generated):
    path = manifest_path("kube-scheduler")
    files = {**node().files, path: f"spec:\n{node().files[path]}metadata: {current}"}
    manifests = {"kube-scheduler": f"spec:\n{node().files[path]}metadata: {generated}"}
    return patch(nodes={"m1": node(files=files, generated_manifests=manifests)})


EXPERIMENTAL = [{"name": "experimental-x", "value": "1"}, {"name": "quota-backend-bytes", "value": "1"}]
OWN_THRESHOLD = {"memory.available": "1Gi"}
V1BETA3_ETCD = kubeadm_config(
    apiVersion="kubeadm.k8s.io/v1beta3", etcd={"local": {"imageTag": "3.7.3-0", "extraArgs": {"experimental-x": "1"}}}
)
CASES = {
    "another bootstrap tool": (lambda: patch(kube_bootstrap="none"), ["error inventory: none"]),
    "a control plane node is down": (
        lambda: patch(nodes={"m2": None})._replace(failures={"m2": "down"}),
        ["error m2: down"],
    ),
    "a worker node is down": (
        lambda: patch(nodes={"n1": None})._replace(failures={"n1": "down"}),
        ["error n1: down", "warning n1: not in this run, so it keeps 1.33.4"],
    ),
    "both are down": (
        lambda: patch(nodes={"m2": None})._replace(failures={"m2": "down", "n1": "down"}),
        ["error n1: down", "error m2: down"],
    ),
    "one component is unhealthy": (
        lambda: patch(nodes={"m2": node(errors={"a": "", "b": "down"})}),
        ["error m2: down"],
    ),
    "a binary is missing": (lambda: patch(nodes={"n1": node("")}), ["error n1: a binary or manifest is missing"]),
    "a worker node needs no manifests": (lambda: patch(nodes={"n1": node(files={})}), []),
    "one binary is unsupported": (lambda: patch(nodes={"m1": node("1.28.0")}), ["error m1: 1.28.0"]),
    "a node is not ready": (lambda: with_node(status={**READY, "conditions": []}), ["error n1: not Ready"]),
    "a cordon of another user": (
        lambda: with_node(spec={"unschedulable": True}),
        ["error n1: cordoned by another user; it would be drained and stay cordoned"],
    ),
    "a cordon of an earlier run": (
        lambda: with_node(annotations={CORDON_ANNOTATION: ""}, spec={"unschedulable": True}),
        [],
    ),
    "a node stays three versions behind": (
        lambda: left_behind("v1.30.0"),
        ["warning other: not in this run, so it keeps 1.30.0"],
    ),
    "a node stays four versions behind": (
        lambda: left_behind("v1.29.0"),
        ["error other: not in this run, so it keeps 1.29.0"],
    ),
    "etcd is unhealthy": (
        lambda: patch()._replace(etcd={"healthy": False, "unhealthy": ["m2: down"]}),
        ["error cluster: m2: down"],
    ),
    "a learner": (lambda: with_member(patch(), learner=True), ["error cluster: m2 is a learner"]),
    "one external member is too old": (
        lambda: with_member(patch(), status={"version": "3.5.23"}),
        ["error cluster: 3.5.23"],
    ),
    "it is just new enough": (lambda: with_member(patch(), status={"version": "3.5.24"}), []),
    "a stacked member may be older": (lambda: patch(etcd="3.5.21", kube_etcd="stacked"), []),
    "etcd would skip a version": (
        lambda: patch(etcd="3.5.33", kube_etcd="stacked", objects=[stacked(imageTag="3.7.3-0")]),
        ["error cluster: 3.5.33 would become 3.7.3"],
    ),
    "etcd 3.5 with 1.36": (
        lambda: cluster(
            "1.36.3", all_at("1.36.0", etcd="3.5.33"), [stacked(imageTag="3.5.33-0")], "3.5.33", kube_etcd="stacked"
        ),
        ["error cluster: 3.5.33 with Kubernetes 1.36.3"],
    ),
    "a flag that etcd 3.7 lacks": (
        lambda: patch(kube_etcd="stacked", objects=[stacked(imageTag="3.7.3-0", extraArgs=EXPERIMENTAL)]),
        ["error cluster: --experimental-x, which etcd 3.7 has removed"],
    ),
    "etcd 3.6 has it": (lambda: patch(kube_etcd="stacked", objects=[stacked(extraArgs=EXPERIMENTAL)]), []),
    "the disk is at the default threshold": (
        lambda: disk(16),
        ["error n1: 1.0 GiB free until the kubelet evicts pods"],
    ),
    "it has just enough room": (lambda: disk(16.5), []),
    "own thresholds replace the default": (lambda: disk(2, evictionHard=OWN_THRESHOLD), []),
    "unless they merge": (
        lambda: disk(2, evictionHard=OWN_THRESHOLD, mergeDefaultEvictionSettings=True),
        ["error n1: 0.0 GiB free until the kubelet evicts pods"],
    ),
    "1.34 still runs with cgroup v1": (lambda: cluster("1.34.9", all_at("1.34.3", has_cgroup_v2=False)), []),
    "the kubelet allows cgroup v1": (
        lambda: cluster(
            "1.35.9",
            all_at("1.35.4", has_cgroup_v2=False),
            [config_map("kubelet-config", "kubelet", failCgroupV1=False)],
        ),
        [],
    ),
    "a webhook is down": (
        lambda: patch(nodes={"m1": node(admission_error="down")}),
        ["error cluster: the API cannot create pods: down"],
    ),
    "force accepts that": (
        lambda: patch(nodes={"m1": node(admission_error="down")}, kube_drain_force=True),
        ["warning cluster: the API cannot create pods: down"],
    ),
    "a second manifest": (
        lambda: patch(nodes={"m1": node(stray_manifests={"/etcd.bak": "etcd"})}),
        ["error m1: a second manifest of etcd"],
    ),
    "a flag was edited": (
        lambda: patch(nodes={"m1": node(edited_flags={"kube-scheduler": ["--v"]})}),
        ["error m1: the upgrade would drop or change --v"],
    ),
    "a feature gate of kube-proxy": (
        lambda: cluster(
            "1.35.9", all_at("1.35.4"), [config_map("kube-proxy", "config.conf", featureGates={"ComponentSLIs": True})]
        ),
        ["error cluster: ComponentSLIs: Kubernetes 1.35 has no such feature gate"],
    ),
    "a feature gate of kubeadm": (
        lambda: cluster(
            "1.35.9", all_at("1.35.0"), [kubeadm_config(featureGates={"WaitForAllControlPlaneComponents": True})]
        ),
        ["error cluster: WaitForAllControlPlaneComponents: kubeadm 1.35 has no such feature gate"],
    ),
    "flags in the form of v1beta3": (
        lambda: patch(kube_etcd="stacked", objects=[V1BETA3_ETCD]),
        ["error cluster: --experimental-x, which etcd 3.7 has removed"],
    ),
    "a deprecated API that stays": (
        lambda: patch(nodes={"m1": node(deprecated_apis=[{"removed_release": ""}, {"removed_release": "1.34"}])}),
        [],
    ),
    "an annotation and a list were edited": (
        lambda: with_manifest("{annotations: {a: b}, args: [x, y], empty: {}, command: [x]}", "{args: [x]}"),
        ["warning m1: the upgrade drops or changes metadata.annotations.a, metadata.args.1"],
    ),
    "nothing is left to upgrade": (lambda: cluster("1.33.4")._replace(etcd={}), []),
}


@pytest.mark.parametrize(("context", "expected"), CASES.values(), ids=CASES)
def test_the_findings(context, expected):
    assert expected == found(context())


def test_the_checks_run_although_the_first_version_of_the_path_is_done():
    context = cluster("1.35.4", all_at("1.34.3"))._replace(etcd={})

    assert ["etcd"] == [finding.variable for finding in check_upgrade(context)[1]]


@pytest.mark.parametrize(
    ("context", "expected"),
    [
        pytest.param(
            lambda: cluster("1.35.4", {**all_at("1.35.4"), "n1": node()}),
            ["1.34.3 :  /  / n1", "1.35.4 :  /  / n1"],
            id="one worker node is behind",
        ),
        pytest.param(
            lambda: cluster("1.35.4", {**all_at("1.35.4"), "m2": node("1.35.4", "1.33.4")}),
            ["1.34.3 : m2 /  / ", "1.35.4 : m2 /  / "],
            id="only manifests are behind",
        ),
        pytest.param(
            lambda: cluster("1.35.4", {"n1": node("1.34.9")}),
            ["1.34.3 : m1 m2 m3 / m1 m2 m3 / n2 n3", "1.35.4 : m1 m2 m3 / m1 m2 m3 / n1 n2 n3"],
            id="a worker node does not choose the path",
        ),
        pytest.param(
            lambda: cluster("1.35.4", {"m1": node(etcd="3.5.21")}, etcd="3.5.33", kube_etcd="stacked"),
            ["1.34.3 3.5.33: m1 m2 m3 / m1 m2 m3 / n1 n2 n3", "1.35.4 : m1 m2 m3 / m1 m2 m3 / n1 n2 n3"],
            id="one member lacks the last patch",
        ),
        pytest.param(
            lambda: cluster("1.33.4", {"m2": node(etcd="3.6.5")}, [stacked(imageTag="3.6.14-0")], kube_etcd="stacked"),
            ["1.33.4 : m2 /  / "],
            id="only a member is behind its pinned tag",
        ),
    ],
)
def test_each_version_of_the_path_reaches_only_the_hosts_that_are_behind_it(context, expected):
    assert expected == [
        f"{hop.version} {hop.etcd_patch}: " + " / ".join(map(" ".join, (hop.static_pods, hop.kubelets, hop.workers)))
        for hop in plan_hops(context())
    ]


@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        pytest.param({}, {objects._NOT_BUILT: "kubeVersion"}, ["error"], id="it builds only with the running version"),
        pytest.param({objects._NOT_BUILT: "kubeVersion"}, {}, [], id="it builds only with the target"),
        pytest.param({("rule",): "old"}, {("rule",): "reworded"}, [], id="it has the error already"),
    ],
)
def test_only_a_new_error_of_an_addon_stops_the_upgrade(monkeypatch, before, after, expected):
    monkeypatch.setattr(objects, "_addon_errors", lambda _addon, version: after if version.minor == 34 else before)

    assert expected == [finding.severity for finding in objects.addon_findings(cluster()._replace(addons=[Addon("a")]))]


@pytest.mark.parametrize(
    ("context", "has_addons"),
    [
        pytest.param(lambda: cluster("1.35.4"), [True, True], id="all nodes take part"),
        pytest.param(lambda: cluster("1.35.4", {"m1": node(pods="1.34.3")}), [True, True], id="one has begun"),
        pytest.param(lambda: cluster("1.35.4", {**all_at("1.35.4"), "n1": node()}), [False, True], id="only a worker"),
        pytest.param(lambda: cluster("1.34.3", dict.fromkeys(ADDRESSES, node("1.34.3"))), [True], id="only manifests"),
    ],
)
def test_the_addons_follow_the_control_plane_and_never_return_to_an_older_version(context, has_addons):
    assert has_addons == [bool(hop.as_dict(context())["control_plane"]) for hop in plan_hops(context())]


@pytest.mark.parametrize(("etcd", "tag"), [("3.5.31", "3.5.33-0"), ("3.5.32", "")])
def test_a_member_with_the_required_patch_needs_no_step_before_its_next_minor_version(etcd, tag):
    context = cluster(etcd=etcd, kube_etcd="stacked")

    assert tag == next(plan_hops(context)).as_dict(context)["etcd_tag"]


def test_a_pinned_etcd_does_not_take_a_newer_node_back_to_an_older_version():
    nodes = {**all_at("1.35.4", etcd="3.6.5"), "n1": node()}
    context = cluster("1.35.4", nodes, [stacked(imageTag="3.6.14-0")], kube_etcd="stacked")

    assert [[], ["m1", "m2", "m3"]] == [hop.static_pods for hop in plan_hops(context)]


@pytest.mark.parametrize(("owner", "count"), [("Operator", 1), ("StatefulSet", 0)])
def test_the_gate_checks_the_live_objects_that_no_template_generates(owner, count):
    spec = {"maxReplicas": 2, "scaleTargetRef": {"kind": "Deployment", "name": "web"}}
    metadata = {"name": "web", "namespace": "shop", "ownerReferences": [{"kind": owner}]}
    scaler = {"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "metadata": metadata, "spec": spec}

    assert count == len(list(objects.gate_findings(cluster(objects=[scaler]))))


def test_the_addons_of_a_version_that_only_some_manifests_have_are_repeated():
    nodes = {**all_at("1.35.4"), "m1": node("1.35.4", "1.34.3"), "n1": node()}
    context = cluster("1.35.4", nodes)

    assert ["m1", "m2", "m3"] == next(plan_hops(context)).as_dict(context)["control_plane"]
