# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No step loses a key, or restarts an API server while another one is down."""

from __future__ import annotations

import json
import signal

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import API_MANIFEST
from ansible_collections.quorum.kube.plugins.module_utils._security.host.security import (
    RESTART_MARKER,
    REWRITE_MARKER,
    record_default_level,
    secure_new_cluster,
    stored_keys,
)
from ansible_collections.quorum.kube.plugins.module_utils._security.security import (
    AUDIT_LOG,
    ENCRYPTION,
    FILES,
    POD_SECURITY,
    Settings,
    admission_file,
    encryption_file,
)
from ansible_collections.quorum.kube.plugins.modules.internal import (
    control_plane_settings,
    control_plane_settings_info,
    pod_security_info,
)
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import USUAL, Fail, error, ignored_failures
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import (
    SERVERS,
    items,
    kube_object,
    manifest,
)

ROTATED = Settings([1, 2], 2, True, "baseline")
FLAG = f"--encryption-provider-config={FILES[ENCRYPTION]}"


def run(node, step="server", settings=ROTATED, keys=("1:one", "2:two"), **options):
    if not node.exists(FILES[ENCRYPTION]):
        node.put(FILES[ENCRYPTION], encryption_file({1: "one"}, 1))
    options = {"settings": settings._asdict(), "encryption_keys": list(keys), "api_servers": SERVERS, **options}
    return node.run_module(control_plane_settings, step=step, node_name="m1", **options)


def test_the_markers_are_on_disk_before_the_api_server_gets_a_new_key(node):
    assert "" == error(run(node))
    assert [
        "lock",
        "wait 120 s: 10.0.0.2:6443/readyz, 10.0.0.3:6443/readyz",
        "write /etc/kubernetes/pki/quorum-kube/restart-due 600",
        "write /etc/kubernetes/pki/quorum-kube/rewrite-due 600",
        "write /etc/kubernetes/pki/quorum-kube/encryption.yaml 600",
        "write /etc/kubernetes/pki/quorum-kube/audit-policy.yaml 600",
        "write /etc/kubernetes/pki/quorum-kube/admission.yaml 600",
        "write /etc/kubernetes/manifests/kube-apiserver.yaml 600",
        "wait 120 s: 10.0.0.1:6443/readyz",
        "remove /etc/kubernetes/pki/quorum-kube/restart-due",
        "kubectl label namespace kube-system --overwrite pod-security.quorum.kube/default=baseline",
        "wait 120 s: kubectl get --namespace=kube-node-lease lease/m1 node/m1",
    ] == node.events
    assert ({1: "one", 2: "two"}, True) == (stored_keys(node), FLAG in node.pods["kube-apiserver"][1])


@pytest.mark.parametrize(("new_keys", "is_rolled_back"), [([1, 2], True), ([1, 2, 3], False)])
def test_a_harmful_setting_is_rolled_back_unless_the_keys_change(node, new_keys, is_rolled_back):
    run(node)
    before = (node.read(API_MANIFEST), node.read(FILES[POD_SECURITY]))
    is_restricted = admission_file("restricted").__eq__
    node.on("10.0.0.1:6443/readyz", lambda _call: Fail() if is_restricted(node.read(FILES[POD_SECURITY])) else USUAL)

    result = run(node, settings=Settings(new_keys, 2, True, "restricted"), keys=("1:one", "2:two", "3:three"))

    assert is_rolled_back == error(result).endswith("new settings: rolled back on this node")
    assert is_rolled_back == (before == (node.read(API_MANIFEST), node.read(FILES[POD_SECURITY])))
    assert is_rolled_back != node.exists(RESTART_MARKER)


def test_a_level_that_keeps_system_pods_out_is_rolled_back(node):
    run(node)
    pod = {"spec": {"volumes": [{"name": "kube-api-access-a"}]}}
    node.on("pods.dryRun", lambda _call: Fail("forbidden") if "restricted" in node.read(FILES[POD_SECURITY]) else pod)

    assert [
        "kube-apiserver on m1: a request fails: forbidden",
        "new settings: rolled back on this node",
    ] == error(run(node, settings=ROTATED._replace(pod_security="restricted"))).splitlines()


def test_the_policies_for_tenants_follow_a_new_default_level(node):
    node.on(
        "get validatingadmissionpolicybindings",
        items(kube_object("ValidatingAdmissionPolicy", "quorum-kube-control-plane")),
    )

    assert "" == error(run(node))
    assert [True] == ['"NotIn", "values": ["privileged"]' in call.stdin for call in node.asked("kubectl apply")]


def test_no_failed_step_goes_unnoticed(new_node):
    assert [
        "kubectl get --namespace=kube-node-lease lease/m1 node/m1",
        "kubectl label namespace kube-system --overwrite pod-security.quorum.kube/default=baseline",
    ] == ignored_failures(new_node, run)


@pytest.mark.parametrize(
    ("options", "down", "expected"),
    [
        pytest.param({}, "10.0.0.2", "the other API servers: m2: refused", id="another API server is down"),
        pytest.param(
            {"keys": ["1:other", "2:two"]},
            "none",
            "/etc/kubernetes/pki/quorum-kube/encryption.yaml: changed during the run",
            id="a stored key differs",
        ),
        pytest.param(
            {"settings": ROTATED._replace(read_keys=[2])},
            "none",
            "/etc/kubernetes/pki/quorum-kube/encryption.yaml: changed during the run",
            id="a stored key would be dropped",
        ),
        pytest.param({"keys": ["1:one"]}, "none", "keys: version 2 is missing", id="the new key is missing"),
    ],
)
def test_the_api_server_keeps_its_files(node, options, down, expected):
    node.on(down, Fail())

    assert expected == error(run(node, **options))
    assert [] == node.changes


def test_an_api_server_that_does_not_come_back_stays_marked(node):
    node.crashing.add("kube-apiserver")

    assert "kube-apiserver: refused" == error(run(node))
    assert (True, True) == (node.exists(RESTART_MARKER), node.exists(REWRITE_MARKER))


@pytest.mark.parametrize(
    "settings", [ROTATED._replace(write_key=1), Settings(None, 0, None, "baseline")], ids=["read only", "unmanaged"]
)
def test_no_rewrite_is_due_without_a_new_write_key_and_an_edited_audit_policy_stays(node, settings):
    node.put(FILES[AUDIT_LOG], "edited")

    assert "" == error(run(node, settings=settings))
    assert (False, "edited") == (node.exists(REWRITE_MARKER), node.read(FILES[AUDIT_LOG]))


@pytest.mark.parametrize("step", ["server", "configuration", "secrets", "finish"])
def test_check_mode_changes_nothing(node, step):
    node.put(REWRITE_MARKER)

    assert (True, ["lock"]) == (run(node, step, check_mode=True)["changed"], node.events)


def test_kubeadm_config_gets_the_flags_for_later_joins(node):
    run(node, "configuration")

    assert (1, True) == (
        len(node.changes),
        FILES[ENCRYPTION] in node.config_maps["kubeadm-config"]["ClusterConfiguration"],
    )


def test_the_marker_outlasts_the_rewrite_of_all_secrets(node):
    node.put(REWRITE_MARKER)
    node.on("get secrets --all-namespaces --no-headers", "".join(f"shop s{number} Opaque\n" for number in range(401)))
    node.on("kubectl patch", Fail("Warning: old\nError from server (NotFound): gone"), USUAL)

    assert 401 == run(node, "secrets")["count"]
    sent = [item["metadata"] for call in node.asked("kubectl patch") for item in json.loads(call.stdin)["items"]]
    assert [{"namespace": "shop", "name": f"s{number}"} for number in range(401)] == sent
    assert "kubectl patch --filename=- --type=merge --patch={} < ..." == node.changes[0]
    assert node.exists(REWRITE_MARKER)
    assert ("", [f"remove {REWRITE_MARKER}"]) == (error(run(node, "finish")), node.changes)


def test_a_line_separator_in_the_type_of_a_secret_is_no_row(node):
    node.put(REWRITE_MARKER)
    node.on("get secrets --all-namespaces --no-headers", "shop login a\u2028\u2028b c 1 2d\n")

    assert 1 == run(node, "secrets")["count"]


def test_a_secret_that_is_too_large_to_store_again_is_a_warning(node):
    node.put(REWRITE_MARKER)
    node.on("get secrets", "shop full Opaque\n")
    node.on("kubectl patch", Fail("Error from server: etcdserver: request is too large"))

    assert ("", 1) == (error(run(node, "secrets")), len(node.warnings))


def test_only_a_requested_key_is_generated(node):
    assert ["1:one"] == run(node, "keys")["encryption_keys"]
    assert 2 == len(run(node, "keys", new_version=2)["encryption_keys"])


def test_a_repeated_init_with_another_version_keeps_the_earlier_key(server):
    config = [{"kind": "ClusterConfiguration"}]
    secure_new_cluster(server, config, {})
    first = stored_keys(server)

    documents = secure_new_cluster(server, config, {"encryption_key_version": 2})

    assert (first[1], [1, 2]) == (stored_keys(server)[1], sorted(stored_keys(server)))
    assert FILES[ENCRYPTION] in json.dumps(documents)


def read_state(node):
    return node.run_module(control_plane_settings_info, node_name="m1")["state"]


@pytest.mark.parametrize(
    ("files", "expected"),
    [
        pytest.param({}, {}, id="converged"),
        pytest.param({RESTART_MARKER: ""}, {"needs_restart": True}, id="an interrupted restart"),
        pytest.param({REWRITE_MARKER: ""}, {"needs_rewrite": True}, id="an interrupted rewrite"),
        pytest.param(
            {FILES[ENCRYPTION]: ""}, {"key_checksums": {}, "write_key": 0, "needs_restart": True}, id="a lost key file"
        ),
        pytest.param(
            {FILES[ENCRYPTION]: "edited"},
            {"user_features": ["encryption_at_rest"], "key_checksums": {}, "write_key": 0},
            id="an edited key file",
        ),
        pytest.param(
            {FILES[POD_SECURITY]: "edited"},
            {"user_features": ["pod_security"], "level": ""},
            id="an edited admission file",
        ),
        pytest.param(
            {API_MANIFEST: manifest("kube-apiserver", "--encryption-provider-config=/own")},
            {"enabled": [], "user_features": ["encryption_at_rest"]},
            id="a flag of the user",
        ),
    ],
)
def test_the_state_shows_what_a_plan_must_repair_or_leave_alone(node, files, expected):
    node.put(API_MANIFEST, manifest("kube-apiserver", FLAG, f"--admission-control-config-file={FILES[POD_SECURITY]}"))
    node.put(FILES[ENCRYPTION], encryption_file({1: "private"}, 1))
    node.put(FILES[POD_SECURITY], admission_file("baseline"))
    before = read_state(node)
    for path, text in files.items():
        node.put(path, text)

    assert expected == {key: value for key, value in read_state(node).items() if value != before[key]}
    assert (False, False) == (before["needs_restart"], "private" in json.dumps(before))


def test_the_state_has_the_nodes_and_the_flags_of_the_cluster_only_from_a_ready_server(node):
    own = "kind: ClusterConfiguration\napiServer: {extraArgs: [{name: audit-policy-file, value: /own}]}"
    node.config_maps["kubeadm-config"]["ClusterConfiguration"] = own
    node.on(
        "get nodes --selector=node-role.kubernetes.io/control-plane",
        items(kube_object("Node", "m1"), kube_object("Node", "m2")),
    )
    fields = ("ready", "control_plane", "configured", "user_features")

    assert [True, ["m1", "m2"], [], [AUDIT_LOG]] == list(map(read_state(node).get, fields))
    node.on("10.0.0.1:6443", 500)
    assert [False, [], None, []] == list(map(read_state(node).get, fields))


@pytest.mark.parametrize("force", [False, True])
@pytest.mark.parametrize(
    "answer",
    [Fail(), items(kube_object("Pod", "agent", spec={"hostPID": True, "containers": []}))],
    ids=["no API", "a pod"],
)
def test_a_stricter_level_needs_pods_that_comply_or_force(server, answer, force):
    server.on("get namespaces,pods --all-namespaces", answer)

    result = server.run_module(pod_security_info, current="privileged", level="baseline", version="1.34.3", force=force)

    assert (not force, force) == (bool(error(result)), bool(server.warnings))


def test_an_api_server_restarts_with_the_keys_that_it_has(node):
    assert "" == error(run(node, settings=Settings([1], 1, True, "baseline")))


def test_check_mode_does_not_record_the_level(node):
    node.on("namespaces/kube-system$", {"metadata": {"labels": {"pod-security.quorum.kube/default": "baseline"}}})
    node.check_mode = True

    assert (True, []) == (record_default_level(node), node.changes)


def fail_with_restricted(node):
    node.on("10.0.0.1:6443/readyz", lambda _call: Fail() if "restricted" in node.read(FILES[POD_SECURITY]) else USUAL)


def test_encryption_that_is_turned_on_with_existing_keys_is_not_rolled_back(node):
    node.put(FILES[ENCRYPTION], encryption_file({1: "one", 2: "two"}, 2))
    fail_with_restricted(node)

    assert run(node, settings=ROTATED._replace(pod_security="restricted"))["failed"]
    assert FLAG in node.read(API_MANIFEST)


def test_a_rollback_waits_for_the_server_and_keeps_a_restart_that_was_due(node):
    run(node, settings=ROTATED._replace(audit_log=False))
    node.put(RESTART_MARKER)
    fail_with_restricted(node)

    assert error(run(node, settings=ROTATED._replace(pod_security="restricted"))).endswith("rolled back on this node")
    assert (True, node.read(API_MANIFEST)) == (node.exists(RESTART_MARKER), node.pods["kube-apiserver"][1])
    assert node.events[-1].startswith("wait")
    assert signal.SIG_IGN == signal.getsignal(signal.SIGHUP)
