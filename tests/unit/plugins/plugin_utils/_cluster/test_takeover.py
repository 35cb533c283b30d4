# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What preflight, status and the plan of an upgrade say about unmanaged parts, and about their takeover."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.data import as_data
from ansible_collections.quorum.kube.plugins.module_utils._base.unmanaged import PARTS
from ansible_collections.quorum.kube.plugins.module_utils._identity.identity import CONTROL_PLANE, Identity
from ansible_collections.quorum.kube.plugins.module_utils._status.health import (
    ClusterHealth,
    HostHealth,
    Pod,
    UnitHealth,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.identity import Expected, parse_identity
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.topology import parse_topology
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.context import PreflightContext
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.engine import run_checks
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.probes import host_options
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.takeover import describe_takeover
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.cluster import problems, render, warnings
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.context import StatusContext, host_status
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.topology_fact import topology
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.upgrade.plan import describe_defaults
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.preflight.test_hosts import (
    ADDRESSES,
    healthy,
    inventory,
    socket,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.status.test_checks import NODE, VARIABLES
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.upgrade import (
    test_upgrade_plan as upgrade,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.upgrade.test_refusals import config_map

ADOPTED = {
    "kube_bootstrap": "kubeadm",
    "kube_ha_mode": "none",
    "kube_network": "none",
    "kube_unmanaged": list(PARTS),
    "kube_adopted": True,
}
RECORDED = {"adopted": True, "unmanaged": list(PARTS)}


def without(*parts):
    return [part for part in PARTS if part not in parts]


def probes(**fields):
    return {name: {**healthy(name), "identity": RECORDED, **fields} for name in ADDRESSES}


def findings(host_info, per_host=None, **settings):
    found = run_checks(inventory(per_host, **{**ADOPTED, **settings}), host_info)
    return [(finding.check, finding.variable) for finding in found]


def plan(host_info, per_host=None, **settings):
    parsed = parse_topology(inventory(per_host, **{**ADOPTED, **settings}))[0]
    return describe_takeover(PreflightContext(parsed, host_info)).splitlines()


def status(health, **settings):
    fact = topology({"m1": {**VARIABLES, **ADOPTED, **settings}}, {"all": ["m1"], "kube_control_plane": ["m1"]})
    return StatusContext(fact, [host_status("m1", {"host": {"health": json.loads(json.dumps(as_data(health)))}})])


@pytest.mark.parametrize(
    ("unmanaged", "adopted", "expected"),
    [
        (PARTS, ["m1"], []),
        (without("coredns"), ["m1"], [("kube_unmanaged", "coredns")]),
        (PARTS, [], [("kube_adopted", "container_runtime, hosts, kubelet")]),
    ],
)
def test_a_part_that_leaves_the_inventory_waits_for_site(unmanaged, adopted, expected):
    identities = {"m1": parse_identity({**RECORDED, "node_role": CONTROL_PLANE})}
    run = Expected("prod", "", unmanaged=unmanaged, adopted=adopted)

    found = [(finding.variable, finding.found) for finding in run.findings(identities, ["m1"], [])]

    assert [
        (name, f"the inventory manages {parts}, which site has not taken over yet") for name, parts in expected
    ] == found
    assert [] == run._replace(allows_takeover=True).findings(identities, ["m1"], [])


def test_a_host_reports_only_known_parts():
    assert ("hosts",) == parse_identity({"unmanaged": ["hosts", "\x1b[2J", {}]}).unmanaged
    assert () == parse_identity({"unmanaged": "hosts"}).unmanaged


def test_a_blank_host_cannot_be_adopted():
    host_info = {**probes(), "n1": healthy("n1")}

    assert [("not-adopted", "kube_adopted")] == findings(host_info)
    assert [] == findings(host_info, {"n1": {"kube_adopted": False}})


@pytest.mark.parametrize(
    "fields",
    [
        {"versions": {"containerd": "1.6.20", "runc": "1.0.0"}},
        {"cgroup": "v1"},
        {"processors": 1, "memory_bytes": 1600 * 2**20},
        {"swap_excess_bytes": 2**30},
        {"nftables_lacks_fib": True},
        {"fips": True},
        {"listening": [socket(10256, "cilium-agent")]},
        {"sshd": {**healthy("n1")["sshd"], "permit_root_login": "no"}},
        {"firewall": {"chains": [{"owner": "", "name": "FORWARD", "drops": True, "commands": ["accept"]}]}},
    ],
    ids=lambda fields: next(iter(fields)),
)
def test_preflight_demands_nothing_of_an_unmanaged_part(fields):
    assert [] == findings(probes(**fields))
    assert [] != findings(probes(**fields, identity={}), kube_unmanaged=[])


def test_preflight_neither_reads_nor_downloads_an_unmanaged_part():
    options = host_options(inventory(**ADOPTED))["n1"]

    assert set() == options["roles"].keys() & {"container_runtime", "data_dir", "hosts", "ssh_trust"}
    assert ["kubernetes"] == [archive["project"] for archive in options["sources"]["archives"]]


@pytest.mark.parametrize(
    ("name", "value", "suits_a_new_host"),
    [
        ("container_runtime_settings", {"oom_score": 1}, True),
        ("kube_data_dir", "/data", True),
        ("kube_mirrors", {"docker.io": "https://mirror.example.com"}, True),
        ("kube_swap", "disable", True),
        ("kubeadm_kubelet_configuration", {"maxPods": 50}, True),
        ("kubeadm_proxy_mode", "iptables", False),
        ("ssh_trust_mesh", "full", False),
    ],
)
def test_a_variable_must_take_effect_on_a_host_that_has_it(name, value, suits_a_new_host):
    refusal, new = [("overridden", name)], {"kube_adopted": False}

    assert refusal == findings(probes(), **{name: value})
    assert ([] if suits_a_new_host else refusal) == findings(probes(), {"n1": new}, **{name: value})
    assert refusal == findings(probes(), {"n1": new, "n2": {name: value}})


@pytest.mark.parametrize(
    "settings",
    [
        {"container_runtime_settings": {}},
        {"container_runtime_image_archives": ["/images/*.tar"]},
        {"kube_mirrors": {"dl.k8s.io": "https://mirror.example.com"}},
        {"kubeadm_cluster_configuration": {"imageRepository": "mirror.example.com"}},
    ],
    ids=lambda settings: next(iter(settings)),
)
def test_a_variable_with_an_effect_or_with_its_default_passes(settings):
    assert [] == findings(probes(), **settings)


@pytest.mark.parametrize("part", PARTS)
def test_the_plan_has_only_the_part_that_is_taken_over(part):
    lines = plan(probes(), kube_unmanaged=without(part))

    assert [part] == [line.split()[0].rstrip(":") for line in lines[1:] if not line.startswith("    - ")]
    assert [] == plan(probes())


def test_the_plan_names_the_settings_that_containerd_loses():
    roles = {
        "container_runtime": {"takeover": {"lost": ["containerd.runtimes.kata", "oom_score"], "serves_docker": True}}
    }
    kata = {"plugins": {"io.containerd.cri.v1.runtime": {"containerd": {"runtimes": {"kata": {"runtime_type": "a"}}}}}}
    own = {"n1": {"kube_adopted": False, "container_runtime_settings": kata}}

    assert [
        "    - n1: Docker uses this containerd, so its containers can restart, too",
        "    - n1: loses oom_score, unless you add it to container_runtime_settings",
    ] == [line for line in plan(probes(roles=roles), own) if "- n1" in line]


def test_status_advises_site_for_no_unmanaged_part():
    pods = (Pod("coredns-a", "kube-dns", "m1", "", False),)
    cluster = ClusterHealth(
        nodes=(NODE, NODE._replace(name="n1")),
        pods=pods,
        outdated_dns=("DaemonSet coredns",),
        sandbox_errors=(("m1", "no"),),
    )
    health = HostHealth(
        units=(UnitHealth("kubelet", "active", "active", edited_files=("/etc/kubelet",), crashing=True),),
        swap=True,
        kubelet_open=True,
        unloaded_files=(("kubelet", "/etc/kubernetes/kubelet.conf"),),
        exposed_files=("/etc/kubernetes/admin.conf", "/var/lib/kubelet/config.yaml"),
        missing_binaries=("runc", "/usr/bin/kubelet"),
        missing_files=("/var/lib/kubelet/kubeadm-flags.env",),
        cluster=cluster,
    )

    def advice(context):
        return {line for line in problems(context) if "quorum.kube.site" in line} - set(
            problems(status(HostHealth(units=())))
        )

    assert 9 <= len(advice(status(health, kube_unmanaged=[])))
    assert set() == advice(status(health))
    assert any(line.startswith("all CoreDNS pods run on m1") for line in warnings(status(health)))
    assert not any("kubelet.conf" in line for line in warnings(status(health)))


def test_status_names_the_parts_that_it_does_not_compare_and_a_pending_takeover():
    health = HostHealth(identity=Identity(node_role=CONTROL_PLANE, unmanaged=("coredns", "hosts", "kubelet")))
    context = status(health, kube_unmanaged=["coredns", "kubelet"])

    assert "\nleft alone, as kube_unmanaged says: coredns, kubelet\n" in render(context)
    assert any(line.startswith("m1: the inventory manages hosts, which") for line in problems(context))


def test_an_upgrade_plans_no_default_of_an_unmanaged_coredns():
    assert [] == describe_defaults(upgrade.cluster(**ADOPTED), {"objects": []})
    assert [] != describe_defaults(upgrade.cluster(), {"objects": []})


@pytest.mark.parametrize(
    ("is_adopted", "version", "target", "count"),
    [
        pytest.param(True, "v1.33.4", "1.33.9", 1, id="an unmanaged kubelet"),
        pytest.param(False, "v1.33.4", "1.33.9", 0, id="a managed kubelet"),
        pytest.param(True, "v1.33.9", "1.33.9", 1, id="an older patch version than the cluster"),
        pytest.param(True, "v1.33.2", "1.33.9", 1, id="a newer patch version than the cluster"),
        pytest.param(True, "v1.33.2", "1.33.4", 0, id="a node that has the target"),
        pytest.param(True, "v1.34.3", "1.34.3", 0, id="the defaults of a newer kubeadm"),
    ],
)
def test_an_upgrade_drops_no_edit_of_an_unmanaged_kubelet(is_adopted, version, target, count):
    objects = [upgrade.kubeadm_config(kubernetesVersion=version), config_map("kubelet-config", "kubelet", port=1)]
    nodes = {"n1": upgrade.node(kubelet_config="port: 1\nmaxPods: 200\nresolvConf: /run/resolv.conf")}
    context = upgrade.cluster(target, nodes, objects, **{**ADOPTED, "kube_adopted": is_adopted})

    assert ["error n1: the upgrade would drop or change maxPods"] * count == upgrade.found(context)
