# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each step of an upgrade on a control plane node: what it waits for, and what it rolls back."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import (
    API_MANIFEST,
    KUBELET_CONFIG,
    MANIFESTS,
    ROLLBACK_DIR,
    STACKED_ETCD_MANIFEST,
    manifest_path,
)
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.static_pods import COMPONENTS
from ansible_collections.quorum.kube.plugins.module_utils._upgrade.host.release import STAGING
from ansible_collections.quorum.kube.plugins.modules.internal import kubeadm_upgrade
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import USUAL, Fail, error, ignored_failures
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import (
    SERVERS,
    SimulatedEtcd,
    kube_object,
    manifest,
)

STAGED = f"{STAGING}/kubernetes-v1.34.3"
ADDRESSES = {server["name"]: server["address"] for server in SERVERS}
HEARTBEAT = "kubectl get --namespace=kube-node-lease lease/m1 node/m1"
NODE_CONTACT = [
    f"wait 120 s: {HEARTBEAT}",
    "wait 120 s: kubectl get --raw=/api/v1/nodes/m1",
]
OLD_ETCD, NEW_ETCD = manifest("etcd", tag="3.6.5-0"), manifest("etcd", tag="3.6.14-0")


def node_object(version="v1.34.3", ready=True):
    return kube_object("Node", "m1", ready=ready, status={"nodeInfo": {"kubeletVersion": version}})


def set_up(node, *flags):
    """Stage a release whose kubeadm writes manifests with these flags."""

    def write_manifests(_call):
        for name in COMPONENTS:
            node.put(manifest_path(name), manifest(name, *flags, tag="v1.34.3"))

    for name in ("kubeadm", "kubectl", "kubelet"):
        node.put(f"{STAGED}/{name}", "new", 0o755)
        node.put(f"/usr/local/bin/{name}", "old", 0o755)
    node.put(KUBELET_CONFIG, "old", 0o600)
    node.on("images list", "r/etcd:3.6.14-0 r/coredns:2 r/kube-proxy:2")
    node.on("phase control-plane", write_manifests)
    node.on("phase etcd", lambda _call: node.put(STACKED_ETCD_MANIFEST, NEW_ETCD))
    node.on("upgrade (node|apply --skip)", lambda _call: node.put(KUBELET_CONFIG, "new", 0o600))
    node.on("/nodes/m1", node_object())
    return node


def stack(node, etcd_manifest=OLD_ETCD):
    node.put(STACKED_ETCD_MANIFEST, etcd_manifest)
    node.tick()
    return SimulatedEtcd(node, leader=1)


def run(node, step, **options):
    result = node.run_module(
        kubeadm_upgrade, step=step, version="1.34.3", node_name="m1", control_plane=ADDRESSES, **options
    )
    node.events[:] = [
        event.replace(f"{STAGED}/", "staged ") for event in node.events if f"{ROLLBACK_DIR}.tmp" not in event
    ]
    return result


def upgrade(step):
    def scenario(node):
        stack(set_up(node), OLD_ETCD if step == "etcd" else NEW_ETCD)
        return run(node, step)

    return scenario


def test_a_member_hands_over_and_its_api_server_stops_before_it_is_upgraded(node):
    assert {"changed": True} == upgrade("etcd")(node)
    assert [
        "lock",
        "write /tmp/kubeadm.yaml 600",
        "wait 120 s: 10.0.0.1:6443/readyz, 10.0.0.2:6443/readyz, 10.0.0.3:6443/readyz",
        '10.0.0.1:2379/v3/maintenance/transfer-leadership < {"targetID": "2"}',
        "wait 10 s: 10.0.0.1:2379/v3/maintenance/status",
        "write /tmp/kubeadm.yaml 600",
        "remove /etc/kubernetes/manifests/kube-apiserver.yaml",
        "wait 120 s: tcp 10.0.0.1:6443",
        "staged kubeadm init phase etcd local --config=/tmp/kubeadm.yaml",
        "wait 120 s: localhost:2379/v3/maintenance/status",
        "remove /var/lib/quorum.kube/kubeadm-release/rollback/%2Fetc%2Fkubernetes%2Fmanifests%2Fetcd.yaml",
        "write /etc/kubernetes/manifests/kube-apiserver.yaml 600",
        "wait 120 s: 10.0.0.1:6443/readyz, 10.0.0.2:6443/readyz, 10.0.0.3:6443/readyz",
        *NODE_CONTACT,
        "changed /etc/kubernetes/manifests/etcd.yaml",
    ] == node.events
    assert {
        (
            "/etc/kubernetes/pki/etcd/ca.crt",
            "/etc/kubernetes/pki/etcd/healthcheck-client.crt",
            "/etc/kubernetes/pki/etcd/healthcheck-client.key",
        )
    } == {tuple(call.tls) for call in node.asked(":2379/")}


def test_the_static_pods_are_upgraded_while_all_api_servers_are_ready(node):
    assert {"changed": True} == upgrade("control_plane")(node)
    assert [
        "lock",
        "write /tmp/kubeadm.yaml 600",
        "wait 120 s: 10.0.0.1:6443/readyz, 10.0.0.2:6443/readyz, 10.0.0.3:6443/readyz",
        "write /tmp/kubeadm.yaml 600",
        "staged kubeadm upgrade apply phase control-plane --config=/tmp/kubeadm.yaml",
        "wait 120 s: 10.0.0.1:6443/readyz, 127.0.0.1:10257/healthz, 127.0.0.1:10259/healthz",
        *NODE_CONTACT,
        "changed /etc/kubernetes/manifests/kube-apiserver.yaml",
        "changed /etc/kubernetes/manifests/kube-controller-manager.yaml",
        "changed /etc/kubernetes/manifests/kube-scheduler.yaml",
    ] == node.events
    assert {
        "apiVersion": "kubeadm.k8s.io/v1beta4",
        "kind": "UpgradeConfiguration",
        "apply": {
            "certificateRenewal": False,
            "etcdUpgrade": False,
            "ignorePreflightErrors": [],
            "kubernetesVersion": "v1.34.3",
            "allowExperimentalUpgrades": True,
        },
        "node": {"certificateRenewal": False, "etcdUpgrade": False, "ignorePreflightErrors": []},
    } == json.loads(node.read("/tmp/kubeadm.yaml"))


def test_the_control_plane_stops_gracefully_before_the_new_kubelet_starts(node):
    assert {"changed": True} == upgrade("kubelet")(node)
    assert [
        "lock",
        "wait 120 s: 10.0.0.1:6443/readyz, 10.0.0.2:6443/readyz, 10.0.0.3:6443/readyz",
        "write /tmp/kubeadm.yaml 600",
        ("staged kubeadm upgrade apply --skip-phases=preflight,control-plane,addon --config=/tmp/kubeadm.yaml < y"),
        "write /usr/local/bin/kubelet 755",
        "systemctl stop kubelet",
        "sh -c kill -TERM 102",
        "sh -c kill -TERM 103",
        "sh -c kill -TERM 104",
        "wait 120 s",
        "sleep 2 s",
        "sh -c kill -KILL 102",
        "sh -c kill -TERM 105",
        "wait 120 s",
        "systemctl reset-failed kubelet",
        "systemctl restart kubelet",
        (
            "wait 120 s: kubectl --kubeconfig=/etc/kubernetes/kubelet.conf get --raw=/api/v1/nodes/m1, "
            "systemctl show kubelet"
        ),
        "wait 120 s: 10.0.0.1:6443/readyz, 127.0.0.1:10257/healthz, 127.0.0.1:10259/healthz",
        "write /usr/local/bin/kubectl 755",
        "write /usr/local/bin/kubeadm 755",
        "changed /var/lib/kubelet/config.yaml",
    ] == node.events


def test_a_worker_node_stops_nothing_but_its_kubelet(server):
    assert {"changed": True} == run(set_up(server), "kubelet")
    assert [
        "staged kubeadm upgrade node --config=/tmp/kubeadm.yaml < y",
        "write /usr/local/bin/kubelet 755",
        "systemctl reset-failed kubelet",
        "systemctl restart kubelet",
        "write /usr/local/bin/kubectl 755",
        "write /usr/local/bin/kubeadm 755",
        "changed /var/lib/kubelet/config.yaml",
    ] == server.changes


@pytest.mark.parametrize(
    ("step", "expected"),
    [
        (
            "etcd",
            [
                "10.0.0.1:2379/v3/cluster/member/list",
                "10.0.0.1:2379/v3/maintenance/status",
                HEARTBEAT,
                "tcp 10.0.0.1:6443",
            ],
        ),
        ("control_plane", [HEARTBEAT]),  # The check for Ready follows.
        ("kubelet", ["sh -c kill -KILL 102"]),
        ("preflight", []),
    ],
)
def test_no_failed_command_goes_unnoticed(new_node, step, expected):
    assert expected == ignored_failures(new_node, upgrade(step))


@pytest.mark.parametrize("step", ["etcd", "control_plane", "kubelet"])
def test_no_second_control_plane_node_goes_out_of_service(node, step):
    node.on("10.0.0.3:6443", Fail())

    assert ("kube-apiserver: m3: refused", []) == (error(upgrade(step)(node)), node.changes)


@pytest.mark.parametrize("step", ["etcd", "control_plane", "kubelet"])
def test_no_step_follows_the_wait_for_another_api_server_in_the_same_start(node, step):
    node.on("10.0.0.3:6443", lambda _call: Fail() if node.clock.monotonic() < 1 else USUAL)
    changes = []
    node.on_return = lambda: changes.append(node.changes)

    assert {"changed": True} == upgrade(step)(node)
    assert [[], []] == changes
    assert "m3: refused" in node.shown[0]


@pytest.mark.parametrize("step", ["etcd", "control_plane"])
def test_a_node_that_keeps_its_pods_must_be_ready_before_the_next_one_changes(node, step):
    stack(set_up(node), OLD_ETCD if step == "etcd" else NEW_ETCD)
    node.on("/nodes/m1", node_object(ready="Unknown"))

    assert "m1: it is not Ready; see journalctl -u kubelet" == error(run(node, step))


@pytest.mark.parametrize("step", ["etcd", "control_plane"])
def test_no_member_restarts_while_another_is_down(node, step):
    stack(set_up(node)).members[3].is_up = False

    assert (True, []) == ("m3: https://10.0.0.3:2379: refused" in error(run(node, step)), node.changes)


@pytest.mark.parametrize(
    "text",
    [None, NEW_ETCD, manifest("etcd", tag="3.7.0-0"), manifest("etcd", tag="custom")],
    ids=["external", "the same", "newer", "unknown"],
)
def test_only_an_older_stacked_member_is_upgraded(node, text):
    if text:
        stack(node, text)

    assert ({"changed": False}, []) == (run(set_up(node), "etcd"), node.changes)


def test_the_requested_tag_outranks_the_choice_of_kubeadm(node):
    stack(set_up(node))

    run(node, "etcd", etcd_tag="3.6.14-1")

    assert '"imageTag": "3.6.14-1"' in node.read("/tmp/kubeadm.yaml")


@pytest.mark.parametrize(
    ("status", "expected"),
    [({"version": "3.6.5"}, "etcd: it still runs 3.6.5"), ({"version": "3.6.14", "leader": 0}, "etcd: no leader")],
)
def test_a_member_that_is_old_or_unhealthy_is_rolled_back_with_its_api_server(node, status, expected):
    stack(set_up(node))
    before = node.files(MANIFESTS)
    node.on("localhost:2379", {"leader": 2, **status})

    assert expected == error(run(node, "etcd")).splitlines()[0]
    assert (before, True, False) == (node.files(MANIFESTS), "kube-apiserver" in node.pods, node.exists(ROLLBACK_DIR))


def test_a_healthy_new_member_is_never_rolled_back(node):
    stack(set_up(node))
    node.on("10.0.0.3:6443", USUAL, Fail())

    assert f"Rolled back: {API_MANIFEST}." in error(run(node, "etcd"))
    assert NEW_ETCD == node.read(STACKED_ETCD_MANIFEST)


@pytest.mark.parametrize(("is_up", "expected"), [(True, NEW_ETCD), (False, OLD_ETCD)], ids=["healthy", "down"])
def test_after_a_killed_step_only_an_unhealthy_member_is_rolled_back(node, is_up, expected):
    stack(node, NEW_ETCD).members[1].is_up = is_up
    node.put(f"{ROLLBACK_DIR}/{STACKED_ETCD_MANIFEST.replace('/', '%2F')}", OLD_ETCD)
    node.put(f"{ROLLBACK_DIR}/{API_MANIFEST.replace('/', '%2F')}", node.read(API_MANIFEST))

    assert {"changed": True} == run(node, "recover")
    assert (expected, []) == (node.read(STACKED_ETCD_MANIFEST), node.asked("systemctl"))


def test_recovery_without_a_killed_step_does_nothing(node):
    assert ({"changed": False}, ["lock"]) == (run(node, "recover"), node.events)


def test_crashing_static_pods_stop_kubeadm_and_are_rolled_back(node):
    before = node.files(MANIFESTS)

    assert [
        "kube-apiserver: it keeps crashing: Error: it is broken",
        "kube-controller-manager: it keeps crashing: Error: it is broken",
        "kube-scheduler: it keeps crashing: Error: it is broken",
        (
            "Rolled back: /etc/kubernetes/manifests/kube-apiserver.yaml, "
            "/etc/kubernetes/manifests/kube-controller-manager.yaml, "
            "/etc/kubernetes/manifests/kube-scheduler.yaml. Fix the cause and repeat the run."
        ),
    ] == error(run(set_up(node, "--broken"), "control_plane")).splitlines()
    assert before == {f"{name}.yaml": text for name, (_pid, text) in node.pods.items()}


def test_the_rollback_of_an_unhealthy_pod_waits_for_the_old_version(node):
    before = node.files(MANIFESTS)
    node.on(":10259", lambda _call: 500 if "v1.34.3" in node.read(API_MANIFEST) else USUAL)

    assert "Rolled back" in error(run(set_up(node), "control_plane"))
    assert before == {f"{name}.yaml": text for name, (_pid, text) in node.pods.items()}


def test_files_of_an_incomplete_backup_are_not_restored(node):
    node.put(f"{ROLLBACK_DIR}.tmp/%2Fetc%2Fstale", "stale")

    run(set_up(node, "--broken"), "control_plane")

    assert not node.exists("/etc/stale")


@pytest.mark.parametrize(
    ("pattern", "answers", "expected"),
    [
        pytest.param(
            "/nodes/m1",
            [node_object("v1.33.4")],
            "kubelet 1.34.3: it has not reported Ready; see journalctl -u kubelet",
            id="the old version",
        ),
        pytest.param(
            "/nodes/m1",
            [node_object(ready=False)],
            "kubelet 1.34.3: it has not reported Ready; see journalctl -u kubelet",
            id="not ready",
        ),
        pytest.param(
            "systemctl show",
            ["ActiveState=active\nMainPID=1", USUAL],
            "kubelet 1.34.3: it has exited: ",
            id="systemd has replaced the process",
        ),
        pytest.param(
            "systemctl restart", [Fail(), USUAL], "kubelet 1.34.3: systemctl restart: refused", id="systemctl fails"
        ),
    ],
)
def test_a_kubelet_is_rolled_back_and_the_other_binaries_stay(server, pattern, answers, expected):
    server.start_units("kubelet")
    set_up(server).on(pattern, *answers)

    assert expected == error(run(server, "kubelet")).splitlines()[0]
    assert {"old"} == {server.read(KUBELET_CONFIG), *server.files("/usr/local/bin").values()}
    assert (0o600, "systemctl restart kubelet") == (
        server.file(KUBELET_CONFIG).stat().st_mode & 0o777,
        server.changes[-1],
    )


def test_a_control_plane_that_crashes_with_the_new_kubelet_fails_early(node):
    node.crashing.add("kube-scheduler")

    assert error(run(set_up(node), "kubelet")).startswith("kube-scheduler: it keeps crashing")
    assert "old" == node.read("/usr/local/bin/kubelet")


def test_the_preflight_of_kubeadm_gets_a_second_attempt(node):
    node.on("phase preflight", Fail(), USUAL)

    assert ("", 2) == (error(run(set_up(node), "preflight")), len(node.asked("phase preflight")))


@pytest.mark.parametrize("step", kubeadm_upgrade.STEPS)
def test_check_mode_runs_nothing(node, step):
    run(set_up(node), step, check_mode=True)

    assert ([], []) == (node.events, node.history)


def test_the_last_step_removes_the_staged_files(node):
    assert [True, False] == [run(set_up(node), "clean")["changed"], run(node, "clean")["changed"]]


def test_a_member_is_not_upgraded_while_its_api_server_still_listens(node):
    stack(set_up(node))
    node.on("tcp 10.0.0.1:6443", "")

    assert error(run(node, "etcd")).startswith("kube-apiserver: it still listens")
    assert [] == node.asked("phase etcd")


def test_a_node_with_an_external_etcd_asks_nobody_in_the_step_for_etcd(node):
    result = run(set_up(node), "etcd")

    assert (False, [], []) == (result["changed"], node.changes, node.asked("configmap"))


def test_the_kubelet_of_a_worker_node_does_not_wait_for_each_api_server(node):
    set_up(node).remove(manifest_path("kube-apiserver"))
    node.on("10.0.0.3:6443", Fail())

    assert "" == error(run(node, "kubelet"))


OLD_STAGED = f"{STAGING}/kubernetes-v1.30.3"


def run_old(node, step, *flags, tag="v1.30.3"):
    """Run a step with a kubeadm that has no phases, and puts the files of a dry run into a directory of its own."""

    def generate(_call):
        for name in COMPONENTS:
            node.put(f"/tmp/tmp/kubeadm-init-dryrun1/{name}.yaml", manifest(name, *flags, tag=tag))

    set_up(node).on("control-plane all --dry-run", generate)
    node.on("/nodes/m1", node_object("v1.30.3"))
    for name in ("kubeadm", "kubectl", "kubelet"):
        node.put(f"{OLD_STAGED}/{name}", "new", 0o755)
    return node.run_module(kubeadm_upgrade, step=step, version="1.30.3", node_name="m1", control_plane=ADDRESSES)


def test_without_phases_each_static_pod_is_healthy_before_the_next_is_replaced(node):
    assert {"changed": True} == run_old(node, "control_plane")
    assert [
        "write /etc/kubernetes/manifests/kube-apiserver.yaml 600",
        "wait 120 s: 10.0.0.1:6443/readyz",
        "write /etc/kubernetes/manifests/kube-controller-manager.yaml 600",
        "wait 120 s: 127.0.0.1:10257/healthz",
        "write /etc/kubernetes/manifests/kube-scheduler.yaml 600",
        "wait 120 s: 127.0.0.1:10259/healthz",
    ] == node.events[-9:-3]


def test_without_phases_a_crashing_api_server_is_rolled_back(node):
    before = node.files(MANIFESTS)

    result = run_old(node, "control_plane", "--broken")

    assert (True, before) == ("Rolled back" in result["msg"], node.files(MANIFESTS))


def test_without_phases_a_manifest_of_another_version_is_not_written(node):
    assert "kubeadm: it has generated no manifest for kube-apiserver" in error(run_old(node, "control_plane", tag="v1"))


@pytest.mark.parametrize(
    ("fixture", "step", "expected"),
    [
        ("node", "preflight", ["upgrade plan v1.30.3"]),
        ("node", "kubelet", ["init phase upload-config kubeadm", "upgrade node phase kubelet-config"]),
        ("server", "kubelet", ["upgrade node phase kubelet-config"]),
    ],
)
def test_without_phases_other_commands_of_kubeadm_do_the_work(request, fixture, step, expected):
    host = request.getfixturevalue(fixture)

    assert "" == error(run_old(host, step))
    assert expected == [call.line.split(" ", 1)[1].partition(" --config")[0] for call in host.asked(OLD_STAGED)]


def test_without_phases_kube_proxy_keeps_its_configuration(node):
    addon = {"spec": {"template": {"spec": {"containers": [{"image": "old"}]}}}}
    node.on("kubectl get .*(deployment coredns|daemonset kube-proxy)", addon)

    assert {"changed": True} == run_old(node, "addons")
    assert [
        f"{OLD_STAGED}/kubeadm init phase addon coredns --config=/tmp/kubeadm.yaml < y",
        "kubectl set image --namespace=kube-system daemonset/kube-proxy kube-proxy=r/kube-proxy:2",
    ] == node.changes
