# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No module writes to an unmanaged part, and a reset leaves what an adopted node had before."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.unmanaged import PARTS
from ansible_collections.quorum.kube.plugins.module_utils._container_runtime.fixed_settings import differences
from ansible_collections.quorum.kube.plugins.module_utils._container_runtime.host.takeover import read_takeover
from ansible_collections.quorum.kube.plugins.module_utils._container_runtime.own_settings import lost_settings
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.cluster_state import RECORD, is_adopted
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.node_files import lost_files, wrong_permissions
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.pods import sandbox_image
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import (
    ADMIN_CONF,
    KUBELET_CONFIG,
    manifest_path,
)
from ansible_collections.quorum.kube.plugins.module_utils._settings.host.state import Comparison
from ansible_collections.quorum.kube.plugins.module_utils._settings.request import (
    Request,
    cluster_changes,
    cluster_defaults,
)
from ansible_collections.quorum.kube.plugins.module_utils._status.host.drift import drift
from ansible_collections.quorum.kube.plugins.module_utils._status.host.resilience import missing_protections
from ansible_collections.quorum.kube.plugins.modules.internal import (
    cluster_identity,
    etcd_backup_info,
    etcd_host_info,
    kubeadm,
)
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._system_pods.host.test_objects import (
    DEPLOYMENT,
    SERVICE,
    configure,
    dns,
)
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import Fail
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import items, manifest

API_SERVER = "kube-apiserver"
CRI = '[plugins."io.containerd.grpc.v1.cri"'
DEFAULTS = f"""version = 2
root = "/var/lib/containerd"
{CRI}]
  max_concurrent_downloads = 3
  sandbox_image = "registry.k8s.io/pause:3.8"
{CRI}.containerd.runtimes.runc.options]
  SystemdCgroup = false
{CRI}.registry]
  config_path = ""
"""
OWN = f"""version = 2
root = "/data/containerd"
{CRI}]
  max_concurrent_downloads = 10
  sandbox_image = "mirror/pause:3.9"
{CRI}.containerd.runtimes.kata]
  runtime_type = "io.containerd.kata.v2"
  privileged_without_host_devices = true
{CRI}.containerd.runtimes.runc.options]
  BinaryName = ""
  SystemdCgroup = true
{CRI}.registry]
  config_path = "/etc/containerd/certs.d"
{CRI}.registry.configs."registry.example.com".auth]
  password = "secret"
"""


def adopt(host, unmanaged=PARTS):
    host.write(RECORD, json.dumps({"action": "adopt", "done": True, "networks": [], "unmanaged": list(unmanaged)}))


@pytest.mark.parametrize(
    ("managed", "expected"),
    [
        ("hosts", []),
        ("admission_policies", ["ValidatingAdmissionPolicy quorum-kube-node-records"]),
        ("control_plane_defaults", ["ConfigMap kubeadm-config"]),
        ("coredns", ["DaemonSet coredns", "Service kube-dns", "Deployment coredns"]),
        ("kube_proxy", ["DaemonSet kube-proxy"]),
    ],
)
def test_only_the_objects_of_a_managed_part_change(node, managed, expected):
    unmanaged = [part for part in PARTS if part != managed]

    assert expected == configure(node, items(DEPLOYMENT, SERVICE), dns(2), unmanaged=unmanaged)["objects"]


@pytest.mark.parametrize(("manages_defaults", "expected"), [(True, ["token-auth-file", "v"]), (False, ["v"])])
def test_an_explicit_flag_undoes_no_edit_by_hand(node, manages_defaults, expected):
    node.put(manifest_path(API_SERVER), manifest(API_SERVER, "--token-auth-file=/tokens"))
    node.put("/tmp/kube-apiserver.yaml", manifest(API_SERVER, "--v=2"))
    request = Request({"apiServer": {"extraArgs": [{"name": "v", "value": "2"}]}}, manages_defaults=manages_defaults)

    assert expected == sorted(
        change.path[1] for change in Comparison(node, "m1", request).pod_update(API_SERVER).changes
    )


def test_unmanaged_defaults_neither_harden_kubeadm_config_nor_replace_a_dropped_flag():
    request, dropped = Request(manages_defaults=False), ("controllerManager", "extraArgs", "node-monitor-period")
    current = {
        "apiServer": {"extraArgs": [{"name": "profiling", "value": "true"}]},
        "controllerManager": {"extraArgs": [{"name": dropped[2], "value": "9s"}]},
    }

    changes = cluster_changes(current, request, [dropped], cluster_defaults(request, {}, False))

    assert [(dropped, None)] == [(change.path, change.new) for change in changes]


@pytest.mark.parametrize(("manages_defaults", "count"), [(True, 2), (False, 0)])
def test_a_takeover_adds_the_flags_of_the_controller_manager(node, manages_defaults, count):
    adopt(node)

    changes = Comparison(node, "m1", Request(manages_defaults=manages_defaults)).cluster_changes

    assert ["controllerManager"] * count == [change.path[0] for change in changes]


@pytest.mark.parametrize(
    ("unmanaged", "expected"),
    [([], [ADMIN_CONF, KUBELET_CONFIG]), (["kubelet"], [ADMIN_CONF]), (["control_plane_defaults"], [KUBELET_CONFIG])],
)
def test_the_files_of_an_unmanaged_part_keep_their_modes(host, unmanaged, expected):
    for path in (ADMIN_CONF, KUBELET_CONFIG):
        host.write(path, "kind: any", 0o644)

    assert expected == sorted(wrong_permissions(host, unmanaged))


def test_the_files_of_an_unmanaged_kubelet_are_not_written_again(host):
    assert (2, []) == (len(lost_files(host)), lost_files(host, ["kubelet"]))


def test_status_misses_no_protection_of_an_unmanaged_part(host):
    host.write("/etc/kubernetes/kubelet.conf", "")

    assert 2 == len(list(missing_protections(host, True)))
    assert [] == list(missing_protections(host, True, ["kube_proxy", "kubelet"]))


def test_status_accepts_a_patched_kubeadm_beside_an_unmanaged_kubelet(host):
    host.write("/usr/bin/kubeadm", "")
    host.add_script("dpkg-query", "echo kubeadm: /usr/bin/kubeadm")
    host.add_script("dpkg", "echo '??5??????   /usr/bin/kubeadm'")

    assert ["/usr/bin/kubeadm"] == [entry.place for entry in drift(host, {}, False, False)]
    assert () == drift(host, {}, False, False, ["kubelet"])


def test_site_replaces_only_the_parts_in_the_record(host):
    adopt(host)

    runs = [host.run_module(cluster_identity, unmanaged=["hosts"], check_mode=check) for check in (True, False, False)]

    assert [True, True, False] == [result["changed"] for result in runs]
    assert {"action": "adopt", "done": True, "networks": [], "unmanaged": ["hosts"]} == json.loads(host.read(RECORD))


def test_a_reset_keeps_the_cni_files_and_remembers_the_adoption(host):
    adopt(host)
    host.write("/etc/cni/net.d/10-calico.conflist", "{}")
    host.add_script("rm")

    results = [host.run_module(kubeadm, command="reset") for _run in range(2)]

    assert [(True, True), (False, True)] == [(result["changed"], result["adopted"]) for result in results]
    assert [] == [call for call in host.calls if call.startswith("rm")]
    assert (False, True) == (host.exists(RECORD), is_adopted(host))


@pytest.mark.parametrize(
    ("description", "is_recorded", "is_refused"),
    [("My backup", False, True), ("My backup", True, False), ("Snapshots of etcd", False, False)],
)
def test_the_backup_timer_of_another_tool_is_not_replaced_or_removed(host, description, is_recorded, is_refused):
    host.write("/etc/systemd/system/etcd-backup.timer", f"[Unit]\nDescription={description}\n")
    if is_recorded:
        host.write("/var/lib/quorum.kube/etcd-backup.timer.taken", "")

    assert is_refused == ("an unmanaged unit" in host.run_module(etcd_backup_info, check_units=True).get("msg", ""))
    assert is_refused == bool(host.run_module(etcd_backup_info)["unmanaged_units"])
    assert is_refused == bool(host.run_module(etcd_host_info)["unmanaged_units"])


def test_a_takeover_names_each_lost_setting_of_containerd_without_its_value():
    expected = ["containerd.runtimes.kata", "max_concurrent_downloads", "registry.configs.registry.example.com"]

    assert expected == lost_settings(OWN, DEFAULTS)


def test_a_default_of_the_distribution_that_the_role_replaces_is_lost():
    dump = f'{CRI}.cni]\n  bin_dir = "/usr/lib/cni"\n  conf_dir = "/etc/cni/net.d"\n'

    assert ["cni.bin_dir"] == lost_settings(dump, dump)


def test_a_file_with_all_defaults_is_one_line_of_the_plan():
    old = {"version": 3, **{f"field{number}": 0 for number in range(40)}}

    assert [
        (
            "40 fields of containerd's config.toml change, which --diff shows",
            "drains the node and restarts containerd",
            "drain",
        )
    ] == list(differences(old, {"version": 3}))


def test_settings_that_containerd_cannot_list_are_unknown(node):
    node.on("containerd .*config dump", Fail())

    assert read_takeover(node)["lost"] is None


@pytest.mark.parametrize("line", ['sandbox = "pause:3"', "  sandbox = 'pause:3'", '\tsandbox_image="pause:3"'])
def test_each_format_of_containerd_has_its_sandbox_image(line):
    assert "pause:3" == sandbox_image(f"# sandbox = 'old'\n{line}\n")
