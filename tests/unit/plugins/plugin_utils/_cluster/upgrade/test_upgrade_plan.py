# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of an upgrade and its checks."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._base.minors import MINORS
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import manifest_path
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.static_pods import COMPONENTS, edited_flags
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.versions import NEWEST, OLDEST
from ansible_collections.quorum.kube.plugins.module_utils._upgrade.state import NodeState
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.variables.addons import Addon
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.topology_fact import topology
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.upgrade.checks import MAX_HOPS, check_upgrade
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.upgrade.context import UpgradeContext
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.upgrade.plan import describe_defaults
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.nodes.test_node_plans import rejected

CONTROL_PLANE, WORKERS = ["m1", "m2", "m3"], ["n1", "n2", "n3"]
ADDRESSES = {name: f"10.0.0.{number}" for number, name in enumerate(CONTROL_PLANE + WORKERS, 1)}
READY = {"conditions": [{"type": "Ready", "status": "True"}], "nodeInfo": {"kubeletVersion": "v1.33.4"}}
READY["allocatable"] = {"pods": "110"}


def node(kubelet="1.33.4", pods="1.33.4", etcd="", **fields):
    tags = dict.fromkeys(COMPONENTS, f"v{pods}") | ({"etcd": f"{etcd}-0"} if etcd else {})
    files = {manifest_path(name): f"    image: mirror:5000/{name}:{tag}\n" for name, tag in tags.items()}
    return NodeState({"kubelet": kubelet}, files, {}, {}, [], "2.4.2", True, 2**40, 2**41)._replace(**fields)


def edited(fields, resources):
    manifest = "spec:\n  containers:\n  - name: kube-apiserver\n    image: api:v1.33.4\n    resources: {}\n"
    files = {**node().files, manifest_path("kube-apiserver"): manifest.format(resources) + fields}
    return node(files=files, generated_manifests={"kube-apiserver": manifest.format("{cpu: 1, memory: 1Gi}")})


def cluster(target="1.34.3", nodes=None, objects=(), etcd="3.6.14", **variables):
    variables.update(kube_version=target, kube_ha_address="10.0.0.100", kube_ha_name="api.example.com")
    hostvars = {name: {"ansible_host": address, **variables} for name, address in ADDRESSES.items()}
    groups = {"all": list(ADDRESSES), "kube_control_plane": CONTROL_PLANE, "kube_node": WORKERS}
    members = [
        {"name": name, "learner": False, "peer_urls": [f"https://{ADDRESSES[name]}:2380"], "status": {"version": etcd}}
        for name in CONTROL_PLANE
    ]
    states = dict.fromkeys(ADDRESSES, node(etcd=etcd if "kube_etcd" in variables else "")) | (nodes or {})
    return UpgradeContext(
        topology(hostvars, groups, ["container_runtime"]),
        {name: state for name, state in states.items() if state},
        {},
        [*({"kind": "Node", "metadata": {"name": name}, "spec": {}, "status": READY} for name in ADDRESSES), *objects],
        {"healthy": True, "members": members},
    )


def found(context):
    return [f"{each.severity} {each.host}: {each.found}" for each in check_upgrade(context)[1]]


def turns(context):
    return ["{step} {host}".format(**turn) for turn in check_upgrade(context)[0][0].as_dict(context)["turns"]]


@pytest.mark.parametrize("nodes", [1, 2])
def test_a_control_plane_node_is_drained_only_for_its_kubelet(nodes):
    context = cluster()
    hop = check_upgrade(context)[0][0].as_dict(context._replace(objects=context.objects[:nodes]))

    assert ["kubelet"] == [turn["step"] for turn in hop["turns"] if turn["host"] == "m1" and turn["drains"]]


def kubeadm_config(**fields):
    return {
        "kind": "ConfigMap",
        "metadata": {"name": "kubeadm-config"},
        "data": {"ClusterConfiguration": json.dumps(fields)},
    }


def stacked(**fields):
    return kubeadm_config(etcd={"local": fields})


def api_flag(name, value):
    return kubeadm_config(apiServer={"extraArgs": [{"name": name, "value": value}]})


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ({"target": "1.33.9"}, "1.33.9"),
        ({"target": "1.37.1"}, "1.34.3 1.35.4 1.36.3 1.37.1"),
        ({"target": "1.35.0", "kube_upgrade_via": ["1.34.9"]}, "1.34.9 1.35.0"),
        ({"target": "1.35.0", "nodes": {"m2": node(pods="1.34.1")}}, "1.34.1 1.35.0"),
    ],
)
def test_O2_the_path_skips_no_minor_version(options, expected):
    assert expected.split() == [str(hop.version) for hop in check_upgrade(cluster(**options))[0]]


def test_a_release_candidate_is_upgraded_to_its_release():
    context = cluster("1.37.0", dict.fromkeys(ADDRESSES, node("1.37.0-rc.1", "1.37.0-rc.1")))

    assert [("1.37.0", list(ADDRESSES))] == [(str(hop.version), hop.hosts) for hop in check_upgrade(context)[0]]


def test_a_release_candidate_keeps_its_name_and_lacks_the_apis_of_its_release():
    api = {"group": "a", "version": "v1beta1", "resource": "b", "removed_release": "1.34"}
    context = cluster("1.34.0-rc.1", {"m1": node(deprecated_apis=[api])})

    assert ["1.34.0-rc.1"] == [hop.as_dict(context)["version"] for hop in check_upgrade(context)[0]]
    assert ["warning cluster: clients use this API, which 1.34 has removed"] == found(context)


def test_a_path_without_room_in_the_playbook_is_rejected():
    assert [f"error {host}: 1.38.0, but the node has 1.33.4" for host in ADDRESSES] == found(cluster("1.38.0"))


def test_the_playbook_has_room_for_the_longest_path():
    plays = yaml.safe_load((Path(__file__).resolve().parents[6] / "playbooks/upgrade.yml").read_text(encoding="utf-8"))

    assert list(range(OLDEST[1], NEWEST[1] + 1)) == [minor for _major, minor in MINORS]
    assert list(range(MAX_HOPS)) == [play["vars"]["__index"] for play in plays if "__index" in play.get("vars", {})]


def test_O13_an_interrupted_upgrade_continues_one_node_at_a_time():
    expected = ["control_plane m2", "control_plane m3", "kubelet m1", "kubelet m2", "kubelet m3"]

    assert expected == turns(cluster(nodes={"m1": node(pods="1.34.3")}))
    assert [] == turns(cluster("1.33.4"))


@pytest.mark.parametrize(("running", "expected"), [("1.34.3", CONTROL_PLANE), ("1.35.4", [])])
def test_O13_an_interrupted_upgrade_repeats_the_addons_of_the_running_version(running, expected):
    context = cluster("1.36.3", nodes=dict.fromkeys(CONTROL_PLANE, node(running, running)))

    assert expected == check_upgrade(context)[0][0].as_dict(context)["control_plane"]


def test_O5_all_stacked_members_get_the_last_patch_version_first():
    assert ["etcd m1", "etcd m2", "etcd m3", "control_plane m1"] == turns(cluster(etcd="3.5.21", kube_etcd="stacked"))[
        :4
    ]
    assert "control_plane m1" == turns(cluster(etcd="3.5.33", kube_etcd="stacked"))[0]


def test_O6_an_unknown_member_prevents_the_upgrade():
    context = cluster()
    context.etcd["members"][2].update(name="old", peer_urls=["https://10.0.0.99:2380"])

    assert ["error cluster: old is not in the inventory"] == found(context)


@pytest.mark.parametrize(("batch", "expected"), [(2, 2), ("1%", 1), ("34%", 2), ("100%", 3)])
def test_a_percentage_of_the_workers_is_rounded_up(batch, expected):
    assert expected == cluster(kube_batch=batch).topology["batch"]


PAUSE = 'ARGS="--v=2 --pod-infra-container-image=pause"'
EVICTION = "evictionHard: {imagefs.available: 15%}"
DROP_INS = {"b.conf": "evictionHard: {imagefs.available: 1Gi}", "a.conf": EVICTION}
CASES = {
    "healthy": ({}, ""),
    "O1 removed flag": (
        {"nodes": {"n1": node(files={"/etc/default/kubelet": PAUSE})}},
        "error n1: --pod-infra-container-image, which 1.35 has removed",
    ),
    "O1 not removed yet": ({"target": "1.34.3", "nodes": {"n1": node(files={"/etc/default/kubelet": PAUSE})}}, ""),
    "O1 comment": ({"nodes": {"n1": node(files={"/etc/default/kubelet": f"#{PAUSE}"})}}, ""),
    "O1 kubeadm removes it": ({"nodes": {"n1": node(files={"/var/lib/kubelet/kubeadm-flags.env": PAUSE})}}, ""),
    "O7 cgroup v1": ({"nodes": {"n1": node(has_cgroup_v2=False)}}, "error n1: 1.35.4 with cgroup v1"),
    "removed feature gate": (
        {"objects": [api_flag("feature-gates", "AllAlpha=false,ComponentSLIs=true")]},
        "error cluster: ComponentSLIs: Kubernetes 1.35 has no such feature gate",
    ),
    "locked feature gate": (
        {"objects": [api_flag("feature-gates", "InPlacePodVerticalScaling=false")]},
        "error cluster: InPlacePodVerticalScaling: locked to true in Kubernetes 1.35",
    ),
    "removed API": (
        {"objects": [api_flag("runtime-config", "storage.k8s.io/v1alpha1=true,storage.k8s.io/v1beta1,api/all=true")]},
        "error cluster: --runtime-config names the removed API storage.k8s.io/v1alpha1",
    ),
    "edited manifest": (
        {"nodes": {"m1": node(edited_flags={"kube-apiserver": ["--v"]})}},
        "error m1: the upgrade would drop or change --v",
    ),
    "dead webhook": (
        {"nodes": {"m3": node(admission_error="failed calling webhook")}},
        "error cluster: the API cannot create pods: failed calling webhook",
    ),
    "a pod that cannot be created again": (
        {"nodes": {"m3": node(dry_runs=rejected(on="n1"))}},
        "error cluster: draining n1 loses web-a, because the API server would reject a new pod: no",
    ),
    "dry runs that a worker has forged": ({"nodes": {"n1": node(dry_runs=rejected(on="n1"))}}, ""),
    "other edits of a manifest": (
        {"nodes": {"m1": edited("  hostAliases: [{ip: 10.0.0.9}]\n", "{cpu: 2}")}},
        "warning m1: the upgrade drops or changes spec.containers.kube-apiserver.resources.cpu, spec.hostAliases",
    ),
    "no edits": ({"nodes": {"m1": edited("", "{cpu: 1}")}}, ""),
    "stray files": (
        {"nodes": {"m1": node(stray_manifests={"kube-vip.yaml": "", "etcd.yaml.bak": "etcd"})}},
        "error m1: a second manifest of etcd\nwarning m1: the kubelet reads it as a static pod",
    ),
    "full disk": (
        {"nodes": {"n1": node(free_bytes=2**31, disk_bytes=0)}},
        "error n1: 2.0 GiB free until the kubelet evicts pods",
    ),
    "disk near DiskPressure": (
        {"nodes": {"n1": node(free_bytes=16 * 2**30, disk_bytes=100 * 2**30, files={"a.conf": EVICTION})}},
        "error n1: 1.0 GiB free until the kubelet evicts pods",
    ),
    "default eviction threshold": (
        {"nodes": {"n1": node(free_bytes=16 * 2**30, disk_bytes=100 * 2**30)}},
        "error n1: 1.0 GiB free until the kubelet evicts pods",
    ),
    "threshold of the last drop-in": (
        {"nodes": {"n1": node(free_bytes=2 * 2**30, disk_bytes=100 * 2**30, files=DROP_INS)}},
        "error n1: 1.0 GiB free until the kubelet evicts pods",
    ),
    "stacked etcd 3.5": (
        {"target": "1.36.3", "etcd": "3.5.33", "kube_etcd": "stacked", "objects": [stacked(imageTag="3.5.33-0")]},
        "error cluster: 3.5.33 with Kubernetes 1.36.3",
    ),
    "flag of a stacked etcd": (
        {"target": "1.37.2", "kube_etcd": "stacked", "objects": [stacked(extraArgs=[{"name": "experimental-x"}])]},
        "error cluster: --experimental-x, which etcd 3.7 has removed",
    ),
    "downgrade": ({"nodes": {"m1": node(pods="1.36.0")}}, "error m1: 1.35.4, but the node has 1.36.0"),
    "O13 unhealthy node": ({"nodes": {"m2": node(errors={"kube-apiserver": "down"})}}, "error m2: down"),
    "excluded control plane node": ({"nodes": {"m1": None}}, "error m1: excluded"),
    "excluded worker node": ({"nodes": {"n1": None}}, "warning n1: not in this run, so it keeps 1.33.4"),
    "old external etcd": ({"etcd": "3.5.23"}, "error cluster: 3.5.23"),
    "two minor versions of etcd": (
        {"target": "1.37.2", "etcd": "3.5.33", "kube_etcd": "stacked"},
        "error cluster: 3.5.33 would become 3.7.0",
    ),
}


@pytest.mark.parametrize(("options", "expected"), CASES.values(), ids=CASES)
def test_findings(options, expected):
    assert expected == "\n".join(found(cluster(**{"target": "1.35.4", **options})))


@pytest.mark.parametrize(("force", "severity"), [(False, "error"), (True, "warning")])
def test_O8_a_budget_that_blocks_a_drain_is_named(force, severity):
    metadata = {"name": "db", "namespace": "shop"}
    owned = {**metadata, "ownerReferences": [{"kind": "StatefulSet", "name": "db", "controller": True}]}
    status = {"currentHealthy": 1, "desiredHealthy": 1, "expectedPods": 1, "observedGeneration": 1}
    objects = [
        {"kind": "Pod", "metadata": owned, "spec": {"nodeName": "n2"}, "status": READY},
        {"kind": "PodDisruptionBudget", "metadata": metadata, "spec": {"selector": {}}, "status": status},
    ]
    expected = (
        f"{severity} cluster: draining n2 hangs at db: the PodDisruptionBudget db requires 1 of 1 pods, with 1 healthy"
    )

    assert [expected] == found(cluster("1.33.9", objects=objects, kube_drain_force=force))


def test_a_pod_that_waits_for_its_node_gets_one_line():
    owner = {"kind": "StatefulSet", "name": "db", "controller": True}
    own_node = {"nodeSelectorTerms": [{"matchFields": [{"key": "metadata.name", "operator": "In", "values": ["n2"]}]}]}
    spec = {
        "nodeName": "n2",
        "affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": own_node}},
    }
    pod = {"kind": "Pod", "metadata": {"name": "db-0", "ownerReferences": [owner]}, "spec": spec, "status": READY}

    dummy, findings, notes = check_upgrade(cluster("1.33.9", objects=[pod]))

    assert [] == findings
    assert [
        "StatefulSet default/db: db-0 is down during the drain of n2, because no other node fits",
        "largest safe kube_batch: 3 of 3 worker nodes",
    ] == notes


def test_the_gate_reports_only_what_the_upgrade_breaks():
    objects = [
        {
            "apiVersion": "autoscaling/v2",
            "kind": "HorizontalPodAutoscaler",
            "metadata": {"name": name, "namespace": "shop"},
            "spec": {
                "maxReplicas": replicas,
                "scaleTargetRef": {"apiVersion": api, "kind": "Deployment", "name": name},
            },
        }
        for name, api, replicas in (("breaks", "", 2), ("broken", "apps/v1", -1))
    ]
    findings = check_upgrade(cluster(objects=objects))[1]

    assert [("error", "HorizontalPodAutoscaler shop/breaks")] == [(each.severity, each.variable) for each in findings]


def test_an_addon_stops_the_upgrade_only_with_an_error_of_the_target_version():
    def scaler(name, api):
        spec = {"maxReplicas": 2, "scaleTargetRef": {"apiVersion": api, "kind": "Deployment", "name": name}}
        return {
            "apiVersion": "autoscaling/v2",
            "kind": "HorizontalPodAutoscaler",
            "metadata": {"name": name},
            "spec": spec,
        }

    addons = [
        Addon("breaks", definition=[scaler("a", "")]),
        Addon("works", definition=[scaler("b", "apps/v1")]),
        Addon("lost", src=["/nope"]),
        Addon("gone", src=["/nope"], state="absent"),
    ]
    findings = check_upgrade(cluster()._replace(addons=addons))[1]

    assert [("add-on breaks", "error"), ("add-on lost", "warning")] == [(f.variable, f.severity) for f in findings]


def test_O4_the_order_of_flags_is_no_change():
    assert [] == edited_flags("- --a=1,2\n- --b\n", "- --b\n- --a=2,1\n- --new=1\n")
    assert ["--a", "--b"] == edited_flags("- --a=1\n- '--b=x: y'\n", "- --a=2\n")


def test_O11_the_sandbox_image_needs_a_tag():
    with pytest.raises(InputError, match="a tag or a digest"):
        cluster(container_runtime_sandbox_image="mirror:5000/pause")


def test_a_worker_does_not_choose_a_version_of_the_path():
    hops = check_upgrade(cluster(target="1.35.0", nodes={"n1": node(kubelet="1.34.0")}))[0]

    assert ["1.34.3", "1.35.0"] == [str(hop.version) for hop in hops]


@pytest.mark.parametrize(
    ("target", "objects", "expected"),
    [
        ("1.33.5", [], []),
        ("1.33.5", ["DaemonSet coredns", "Role new"], ["DaemonSet coredns", "Role new"]),
        ("1.34.3", ["Service kube-dns"], ["Service kube-dns"]),
        ("1.36.3", [], ["Service kube-dns", "MutatingAdmissionPolicy quorum-kube-dns"]),
    ],
)
def test_the_plan_names_each_default_that_the_upgrade_sets(target, objects, expected):
    lines = describe_defaults(cluster(target), {"objects": objects})

    assert expected == [line.strip().partition(":")[0] for line in lines[1:]]


def test_the_plan_says_if_it_does_not_know_those_defaults():
    assert "could not be compared" in describe_defaults(cluster(), {"msg": "no API"})[0]


def old_cluster(target, runtime="containerd://2.1.9", objects=(), **fields):
    context = cluster(target, dict.fromkeys(ADDRESSES, node("1.29.4", "1.29.4", **fields)), objects)
    return with_runtime(context, runtime)


def with_runtime(context, runtime):
    status = {**READY, "nodeInfo": {**READY["nodeInfo"], "containerRuntimeVersion": runtime}}
    first, *others = context.objects
    return context._replace(objects=[{**first, "status": status}, *others])


def test_an_old_cluster_reaches_a_supported_version_in_one_run():
    hops, findings, _notes = check_upgrade(old_cluster("1.33.4"))

    assert (["1.30.3", "1.31.4", "1.32.3", "1.33.4"], []) == ([str(hop.version) for hop in hops], findings)


def test_the_plan_names_what_later_versions_need_from_the_hosts():
    assert [
        "a later upgrade to 1.35 needs cgroup v2 on m1, m2, m3 and 3 more",
        "a later upgrade to 1.35 needs containerd 1.7 or newer on m1",
        "a later upgrade to 1.36 needs containerd 2.0 or newer on m1",
    ] == check_upgrade(old_cluster("1.33.4", "containerd://1.6.20~ds1", has_cgroup_v2=False))[2][-3:]


@pytest.mark.parametrize(
    ("target", "runtime", "expected"),
    [
        ("1.34.3", "containerd://1.6.39", []),
        ("1.35.4", "containerd://1.6.39", ["error m1: 1.35.4 with containerd 1.6.39"]),
        ("1.35.4", "containerd://1.7.28", []),
        ("1.36.3", "containerd://1.6.39", ["error m1: 1.36.3 with containerd 1.6.39"]),
        ("1.36.3", "containerd://1.7.28", ["error m1: 1.36.3 with containerd 1.7.28"]),
        ("1.36.3", "containerd://2.0.0", []),
        ("1.36.3", "cri-o://1.33.0", []),
    ],
)
def test_a_version_of_the_path_needs_a_containerd_that_supports_it(target, runtime, expected):
    assert expected == found(with_runtime(cluster(target), runtime))


def test_the_flags_of_an_old_kubeadm_config_are_checked_or_named_as_not_checked():
    flags = {"volume-host-cidr-denylist": "10.0.0.0/8", "feature-gates": "KMSv2=true"}
    config = kubeadm_config(apiVersion="kubeadm.k8s.io/v1beta3", controllerManager={"extraArgs": flags})

    assert [
        "error cluster: --volume-host-cidr-denylist, which 1.31 has removed",
        "warning cluster: not checked: the feature gate KMSv2, which 1.33 may lack",
    ] == found(old_cluster("1.31.4", objects=[config]))


def test_an_upgrade_to_an_old_version_sets_no_defaults():
    assert [] == describe_defaults(old_cluster("1.32.3"), {})


def test_an_old_cluster_whose_parts_are_unmanaged_gets_no_defaults_with_a_supported_version():
    context = old_cluster("1.33.4")
    context.topology["unmanaged"] = ["admission_policies", "control_plane_defaults", "coredns", "kube_proxy"]

    assert [] == describe_defaults(context, {})


def test_a_newer_patch_version_is_never_downgraded():
    context = cluster("1.33.5", {"n1": node("1.33.7"), "n2": node("1.33.9")})

    assert ["error n1: 1.33.5, but the node has 1.33.7", "error n2: 1.33.5, but the node has 1.33.9"] == found(context)
    assert {"set it to 1.33.9 or newer"} == {finding.fix for finding in check_upgrade(context)[1]}


def test_only_the_node_with_an_older_patch_version_is_upgraded():
    assert ["n2"] == check_upgrade(cluster("1.33.4", {"n2": node("1.33.2")}))[0][0].hosts


def test_a_kubelet_that_has_not_restarted_since_its_update_is_upgraded():
    assert WORKERS == check_upgrade(cluster("1.33.9", {"n1": node("1.33.9")}))[0][0].workers


@pytest.mark.parametrize(("stored", "expected"), [("v1.33.2", ["kubelet m1"]), ("v1.33.4", [])])
def test_kubeadm_config_is_updated_even_if_all_binaries_are_new(stored, expected):
    assert expected == turns(cluster("1.33.4", objects=[kubeadm_config(kubernetesVersion=stored)]))
