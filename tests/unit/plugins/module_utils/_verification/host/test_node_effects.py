# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which checks a node runs, for how long, and what they take for a failure."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host import pods
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import ADMIN_CONF, API_MANIFEST
from ansible_collections.quorum.kube.plugins.module_utils._verification.checks import CHECKS
from ansible_collections.quorum.kube.plugins.module_utils._verification.host import checks as effects
from ansible_collections.quorum.kube.plugins.module_utils._verification.host import read_only
from ansible_collections.quorum.kube.plugins.module_utils._verification.host.regressions import read_regressions
from ansible_collections.quorum.kube.plugins.modules.internal import node_effects
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._verification.host.test_effects_on_pods import (
    DNS,
    PROXY,
    SHOP,
    check_worker,
    error_of,
    only,
    restart_container,
    run_static_pods,
    start_pod,
    uid_of,
)
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import USUAL, Fail, error
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import items, kube_object


def run_only(node, check, **options):
    return node.run_module(node_effects, node_name="m1", ignore=sorted(set(CHECKS) - {check}), **options)


@pytest.mark.parametrize("options", [{"required": ["all"]}, {"status_regressions": ["hosts.units"]}])
def test_check_mode_starts_and_records_nothing(node, options):
    run_static_pods(node)

    assert "" == error(node.run_module(node_effects, node_name="m1", check_mode=True, **options))
    assert ([], []) == (node.events, node.history)


def test_a_control_plane_node_also_checks_the_api(node):
    node.on("--raw=/apis$", {"groups": []})

    assert "m1 fails the check apis" in error(run_only(node, "apis", required=["all"]))


def test_an_old_failure_neither_passes_nor_counts_against_the_next_run(server):
    server.on("10.96.0.10:53", Fail())

    result = check_worker(server)

    assert (False, [], []) == ("dns" in result["passing"], result["regressions"], read_regressions(server))


@pytest.mark.parametrize("required", [[], ["pod-start", "dns"]])
def test_only_the_first_failure_gets_the_long_wait(server, required):
    server.crashing.add("pods")
    server.on("10.96.0.10:53", Fail())
    check_worker(server, required=required)

    assert 1 == sum(event.startswith("wait 90 s") for event in server.events)


def test_a_control_plane_node_takes_the_endpoint_from_admin_conf(node):
    node.put(ADMIN_CONF, "    server: https://vip:8443\n")
    node.on("vip:8443", Fail())

    assert "a new connection to vip:8443 fails" in error(run_only(node, "endpoint", required=["all"]))


def test_a_kube_proxy_without_rules_fails_but_no_other_pod_counts_as_one(node, monkeypatch):
    monkeypatch.setattr(pods, "_metrics", lambda *_target: b"go_threads 9")
    for name, is_stuck in ((SHOP, False), (PROXY, True)):
        node.put(f"/proc/{start_pod(node, name) + 2}/root/var/lib/kube-proxy/config.conf", "mode: nftables")

        assert is_stuck == ("has written no rules" in error(run_only(node, "proxy", required=["all"])))


def test_a_new_token_does_not_excuse_the_rejected_ones_of_running_pods(node):
    node.on("default/token", {"status": {"token": "new"}})
    node.on("tokenreviews", lambda call: {"status": {"authenticated": "new" in call.stdin}})
    checks = only(node, "token", "kube-apiserver")
    start_pod(node, DNS, token="old")

    assert "the API rejects the tokens of the running pods" == error_of(checks)


@pytest.mark.parametrize("name", ["containerd", "kubelet"])
def test_no_pod_starts_without_its_services(node, name):
    run_static_pods(node)
    checks = only(node, "pod-start")
    del node.units[name]

    assert f"{name} does not run" == error_of(checks)


@pytest.mark.parametrize("is_earlier", [True, False], ids=["an earlier test pod", "a tenant's new pod"])
def test_only_the_new_test_pod_shows_that_pods_start(node, is_earlier):
    run_static_pods(node)
    node.crashing.add("pods")
    if is_earlier:
        start_pod(node, f"kube-system/{pods.TEST_POD}-m1")
    else:
        node.later(lambda: start_pod(node, SHOP))

    assert not pods.starts_pod(node, 5)


def test_a_container_outside_kubernetes_is_no_pod(node):
    start_pod(node, SHOP, cgroup="0::/system.slice/docker-1.scope\n")

    assert [] == pods.running_pods(node)


def test_a_tenant_that_keeps_running_does_not_excuse_the_restart_of_the_system_pods(node):
    node.on("/pods", items())
    shims = [start_pod(node, name) for name in (DNS, SHOP)]
    checks = only(node, "restarts")
    restart_container(node, shims[0])

    assert f"the change has restarted {DNS}" == error_of(checks)


def test_a_pod_that_has_not_failed_is_not_stopped(node):
    status = {"phase": "Running", "reason": "NodeLost"}
    node.on("/pods", items(kube_object("Pod", "db-0", uid=uid_of(SHOP), status=status)))
    start_pod(node, SHOP)

    assert ("", []) == (error_of(only(node, "restarts")), node.warnings)


def test_a_ready_node_has_no_pressure(node):
    node.on("/nodes/m1", kube_object("Node", "m1", ready=True))

    assert ["pressure"] == only(node, "pressure").passing


@pytest.mark.parametrize(("is_control_plane", "expected"), [(True, "kubectl logs fails: refused"), (False, "")])
def test_only_a_control_plane_node_asks_for_logs(node, is_control_plane, expected):
    if not is_control_plane:
        node.remove(API_MANIFEST)
    node.on("/log.limitBytes", USUAL, Fail())

    assert expected == error_of(only(node, "logs"))


def test_a_later_process_requires_only_what_has_passed_before(node):
    assert ["dns"] == effects.Effects(node, "kubelet", "m1", saved={"passing": ["dns"], "pods": []}).passing


def test_a_kube_proxy_with_outdated_rules_fails_after_a_change(node, monkeypatch):
    monkeypatch.setattr(read_only, "proxy_liveness_error", lambda: "outdated")

    assert "fails the check proxy: outdated" in error(run_only(node, "proxy", required=["all"]))
