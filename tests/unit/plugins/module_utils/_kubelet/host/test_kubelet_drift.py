# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The kubelet gets its security settings back, and counts as converged only if its process has its files' settings."""

from __future__ import annotations

import os

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.drift import KEPT, OVERRIDE, RESTORED
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import KUBELET_CONFIG, KUBELET_DROP_IN
from ansible_collections.quorum.kube.plugins.module_utils._kubelet.host.kubelet_files import KubeletFiles
from ansible_collections.quorum.kube.plugins.module_utils._kubelet.kubelet_files import overriding_flags
from ansible_collections.quorum.kube.plugins.module_utils._linux.binaries import record_binary, runs_replaced_binary
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kubelet.host import (
    test_kubelet_restart as kubelet,
)
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import USUAL, Fail, error

WRITTEN = {
    **kubelet.OLD,
    "authentication": {
        "anonymous": {"enabled": False},
        "webhook": {"enabled": True, "cacheTTL": "0s"},
        "x509": {"clientCAFile": "/etc/kubernetes/pki/ca.crt"},
    },
    "authorization": {"mode": "Webhook"},
    "clusterDNS": ["10.96.0.10"],
    "podPidsLimit": 16384,
    "rotateCertificates": True,
    "staticPodPath": "/etc/kubernetes/manifests",
}
DIRECTORY = os.path.dirname(KUBELET_DROP_IN)
FLAGS = f"--config-dir={DIRECTORY}"
ENVIRONMENT = "/etc/default/kubelet"


def start(node, *flags):
    node.put("/proc/7/cmdline", "\0".join(("kubelet", *flags)))
    node.put("/proc/7/comm", "kubelet\n")
    node.put("/proc/7/stat", "7 (kubelet) " + "0 " * 30)
    node.put("/proc/uptime", "100 100")
    node.on("^localhost:10250", 401)
    for path in (KUBELET_CONFIG, DIRECTORY):
        os.utime(node.path(path), (0, 0))
    return USUAL


@pytest.fixture
def node(node):
    kubelet.set_up(node)
    node.put(KUBELET_CONFIG, WRITTEN)
    node.put("/etc/systemd/system/kubelet.service", f"EnvironmentFile=-{ENVIRONMENT}\n")
    node.on("configmaps/kubelet-config", {"data": {"kubelet": yaml.safe_dump(WRITTEN)}})
    node.on("^systemctl restart kubelet", lambda _call: start(node, FLAGS))
    start(node, FLAGS)
    return node


def config(node):
    return yaml.safe_load(node.read(KUBELET_CONFIG))


def test_security_settings_and_missing_fields_return_and_other_edits_stay(node):
    assert not kubelet.update(node)["changed"]
    edited = {**WRITTEN, "authorization": {"mode": "AlwaysAllow"}, "readOnlyPort": 10255, "maxOpenFiles": 5}
    node.put(KUBELET_CONFIG, {**edited, "clusterDNS": None, "podPidsLimit": -1})

    assert "rolling" == kubelet.update(node, check_mode=True)["pending"]
    assert "" == error(kubelet.update(node))
    assert ({**WRITTEN, "readOnlyPort": 0, "maxOpenFiles": 5}, 1) == (config(node), len(node.asked("restart kubelet")))
    assert [(KEPT, KUBELET_CONFIG, "differs in maxOpenFiles")] == list(KubeletFiles(node, kubelet.OLD).drift())
    assert not kubelet.update(node)["changed"]


def test_a_kubelet_that_does_not_start_with_the_repair_gets_its_file_back(node):
    node.put(KUBELET_CONFIG, {**WRITTEN, "readOnlyPort": 1})
    node.crashing.add("kubelet")

    assert "it has exited" in error(kubelet.update(node))
    assert 1 == config(node)["readOnlyPort"]


def test_a_weakened_config_map_is_named_and_reaches_no_node(node):
    node.on("configmaps/kubelet-config", {"data": {"kubelet": yaml.safe_dump({**WRITTEN, "readOnlyPort": 1})}})

    assert [(OVERRIDE, "ConfigMap kubelet-config")] == [entry[:2] for entry in KubeletFiles(node, {}).drift()]
    assert not kubelet.update(node)["changed"]


def test_the_inventory_can_open_the_read_only_port(node):
    node.put(ENVIRONMENT, "KUBELET_EXTRA_ARGS=--read-only-port=10255")

    assert "" == error(kubelet.update(node, {"readOnlyPort": 10255}))


@pytest.mark.parametrize(
    ("path", "text", "expected"),
    [
        (ENVIRONMENT, 'KUBELET_EXTRA_ARGS="--v=2 --max-pods=20"', "--max-pods=20"),
        (
            ENVIRONMENT,
            "KUBELET_EXTRA_ARGS=--anonymous_auth --authorization-mode AlwaysAllow",
            "--anonymous-auth, --auth",
        ),
        (ENVIRONMENT, "KUBELET_EXTRA_ARGS=--feature-gates=A=false,B=true", "--feature-gates"),
        ("/run/systemd/system/kubelet.service.d/99.conf", "ExecStart=kubelet \\\n --config=/own", "--config=/own"),
        (f"{DIRECTORY}/20.conf", {**kubelet.OLD, "maxPods": 20}, "maxPods"),
        (f"{DIRECTORY}/00.conf", {**kubelet.OLD, "maxPods": 20, "readOnlyPort": 1}, "readOnlyPort"),
        (ENVIRONMENT, "# KUBELET_EXTRA_ARGS=--max-pods=20\nA=--max-pods=150 --feature-gates=B=false", ""),
        (f"{DIRECTORY}/20.conf", {**kubelet.OLD, "maxOpenFiles": 20}, ""),
    ],
)
def test_a_file_that_overrides_a_setting_is_named_although_nothing_changes(node, path, text, expected):
    fields = {"maxPods": 150, "featureGates": {"A": True}}
    kubelet.update(node, fields)
    node.put(path, text)

    found = error(kubelet.update(node, fields, check_mode=True))

    assert found.startswith(f"{path} on m1: {expected}") if expected else not found
    drift = KubeletFiles(node, {**kubelet.OLD, **fields}).drift()
    assert bool(expected) == any(entry[:2] == (OVERRIDE, path) for entry in drift)


def touch(node, path):
    os.utime(node.path(path), (node.clock.time() - 1,) * 2)


def replace_binary(node):
    node.put("/usr/local/bin/kubelet", "new")
    node.put("/usr/local/bin/kubelet (deleted)", "old")
    node.file("/proc/7/exe").symlink_to(node.file("/usr/local/bin/kubelet (deleted)"))


def listen(node):
    node.put("/proc/net/tcp", "header\n0: 00000000:280F 0 0A 0 0 0 0 0 77\n")
    node.file("/proc/7/fd").mkdir()
    node.file("/proc/7/fd/3").symlink_to("socket:[77]")


@pytest.mark.parametrize(
    ("damage", "expected"),
    [
        (lambda node: start(node, FLAGS, "--read-only-port=10255"), "runs with --read-only-port=10255"),
        (start, "does not read /etc/quorum.kube/kubelet.conf.d"),
        (lambda node: node.on("^localhost:10250", 200), "answers without a login"),
        (listen, "listens on the read-only port 10255"),
        (replace_binary, "runs from a binary that has been replaced"),
        (lambda node: touch(node, KUBELET_CONFIG), "has started before /var/lib/kubelet/config.yaml changed"),
        (lambda node: touch(node, DIRECTORY), "has started before a file was removed from"),
    ],
)
def test_a_process_that_lacks_what_its_files_say_is_due_for_a_restart(node, damage, expected):
    node.clock.elapsed = os.path.getctime(node.path(KUBELET_DROP_IN)) - node.clock.time() + 50
    damage(node)

    assert f"process: {expected}" in kubelet.update(node, check_mode=True)["diff"][0]["before"]


def test_an_edit_that_the_kubelet_has_not_loaded_is_left_to_its_author(node):
    node.put(KUBELET_CONFIG, {**WRITTEN, "cpuManagerPolicy": "static"})
    touch(node, KUBELET_CONFIG)

    assert not kubelet.update(node)["changed"]


def test_a_restart_that_does_not_help_fails(node):
    node.on(
        "^systemctl restart kubelet",
        lambda _call: node.put("/proc/7/cmdline", "kubelet") or node.start_units("kubelet"),
    )
    start(node)

    assert f"kubelet on m1: after its restart, it still does not read {DIRECTORY}" == error(kubelet.update(node))


@pytest.mark.parametrize(
    ("damage", "expected"),
    [
        (lambda node: node.put(KUBELET_CONFIG, {**WRITTEN, "readOnlyPort": 1}), (RESTORED, KUBELET_CONFIG)),
        (lambda node: node.put(ENVIRONMENT, "A=--read-only-port=1"), (OVERRIDE, ENVIRONMENT)),
        (
            lambda node: node.put(f"{DIRECTORY}/20.conf", {**kubelet.OLD, "readOnlyPort": 1}),
            (OVERRIDE, f"{DIRECTORY}/20.conf"),
        ),
        (lambda _node: None, (RESTORED, "the kubelet")),
    ],
)
def test_status_names_the_file_that_has_opened_a_port_or_else_the_process(node, damage, expected):
    listen(node)
    damage(node)

    assert [expected] == [entry[:2] for entry in KubeletFiles(node, kubelet.OLD).drift()]


def test_a_drop_in_that_only_adds_is_listed_and_restarts_nothing(node):
    node.clock.elapsed = os.path.getctime(node.path(KUBELET_DROP_IN)) - node.clock.time() + 50
    node.put(f"{DIRECTORY}/20.conf", {**kubelet.OLD, "maxOpenFiles": 20})
    touch(node, DIRECTORY)

    assert [(KEPT, f"{DIRECTORY}/20.conf")] == [entry[:2] for entry in KubeletFiles(node, kubelet.OLD).drift()]


@pytest.mark.parametrize("age", [50, 500], ids=["with the managed drop-in", "before the start"])
def test_a_directory_that_has_changed_for_another_reason_restarts_nothing(node, age):
    written = os.path.getctime(node.path(KUBELET_DROP_IN))
    node.clock.elapsed = written - node.clock.time() + age
    os.utime(node.path(DIRECTORY), (written + age - 50 - (age > 50) * 200,) * 2)

    assert "" == KubeletFiles(node, kubelet.OLD).outdated_process()


@pytest.mark.parametrize(
    "fields", [{"readOnlyPort": 10255}, {"healthzPort": 10255}, {"authentication": {"anonymous": {"enabled": True}}}]
)
def test_what_the_inventory_opens_is_no_reason_for_a_restart(node, fields):
    if "authentication" in fields:
        node.on("^localhost:10250", 200)
    else:
        listen(node)

    assert "" == KubeletFiles(node, fields).outdated_process()


def test_a_repair_that_the_kubelet_would_reject_is_not_attempted(node):
    node.put(KUBELET_CONFIG, {**WRITTEN, "readOnlyPort": 1, "typo": 1})
    node.on("kubeadm config validate", Fail("unknown field typo"))

    assert ("unknown field typo" in error(kubelet.update(node)), []) == (True, node.changes)


@pytest.mark.parametrize(
    ("name", "text", "field", "value", "overrides"),
    [
        ("anonymous-auth", "0", ("authentication", "anonymous", "enabled"), False, False),
        ("rotate-certificates", "", ("rotateCertificates",), True, False),
        ("rotate-certificates", "false", ("rotateCertificates",), True, True),
        ("tls-cipher-suites", "a,b", ("tlsCipherSuites",), ["a", "b"], False),
        ("tls-cipher-suites", "a", ("tlsCipherSuites",), ["a", "b"], True),
    ],
)
def test_a_flag_may_repeat_a_value_in_its_own_notation(name, text, field, value, overrides):
    assert overrides == bool(list(overriding_flags({name: text}, {field: value})))


@pytest.mark.parametrize(("new", "expected"), [("release", True), ("old", False), ("damaged", False)])
def test_a_process_restarts_only_for_other_bytes_that_a_role_has_installed(node, new, expected):
    replace_binary(node)
    for text in ("old", "release"):
        node.write("/usr/local/bin/kubelet", text)
        record_binary(node, "/usr/local/bin/kubelet")
    node.write("/usr/local/bin/kubelet", new)

    assert expected == runs_replaced_binary(node, 7)


@pytest.mark.parametrize(
    ("damage", "restarts"),
    [
        pytest.param(lambda _node: None, 0, id="nothing else"),
        pytest.param(lambda node: node.put(KUBELET_CONFIG, {**WRITTEN, "podPidsLimit": -1}), 1, id="a repair"),
        pytest.param(start, 1, id="an outdated process"),
    ],
)
def test_a_setting_that_only_moves_to_the_drop_in_restarts_for_another_reason(node, damage, restarts):
    damage(node)

    assert "" == error(kubelet.update(node, {"rotateCertificates": True}))
    assert restarts == len(node.asked("restart kubelet"))


def test_another_dns_server_stays(node):
    node.put(KUBELET_CONFIG, {**WRITTEN, "clusterDNS": ["169.254.20.10"]})

    assert not kubelet.update(node)["changed"]
