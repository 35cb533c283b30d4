# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A new containerd counts only once it starts a pod, and an image only once it is on disk."""

from __future__ import annotations

import io
import json
import tarfile

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._container_runtime.runtime import (
    RuntimeState,
    runtime_problems,
)
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import KUBELET_CONF
from ansible_collections.quorum.kube.plugins.module_utils._linux.services import Service, fingerprint_files
from ansible_collections.quorum.kube.plugins.modules.internal import (
    container_images,
    container_runtime_info,
    container_runtime_test,
    kernel_settings,
)
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._verification.host.test_effects_on_pods import (
    SHOP,
    run_static_pods,
    start_pod,
)
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import Fail, error

CONFIG, PROXY = "/etc/containerd/config.toml", "/etc/containerd/proxy.env"
ROLLED_BACK = "\nnew settings: rolled back on this node"
STATE = RuntimeState("x86_64", "runc", "1.0.0", "")


@pytest.mark.parametrize(
    ("state", "version", "source", "places"),
    [
        (STATE, "2.1", "packages", []),
        (STATE, "2.0.9", "urls", ["container_runtime_version"]),
        (STATE._replace(packaged_version="1.7.1"), "2.1.0", "packages", ["container_runtime_package"]),
        (STATE._replace(packaged_version="1.7.1"), "2.1.0", "urls", []),
        (STATE._replace(packaged_version="2.1.0"), "2.1.0", "packages", []),
        (STATE._replace(architecture="armv7l"), "2.1.0", "urls", ["architecture"]),
        (STATE._replace(oci_runtime="crun", oci_version="1.14.2"), "2.1.0", "urls", ["container_runtime_oci_runtime"]),
    ],
)
def test_a_runtime_that_cannot_work_is_rejected(state, version, source, places):
    assert places == [problem.place for problem in runtime_problems(state, version, source)]


def test_the_module_fails_for_such_a_runtime(server):
    assert "container_runtime_version: 1.7.0" == error(server.run_module(container_runtime_info, version="1.7.0"))


@pytest.mark.parametrize(
    ("joined", "pid", "expected"), [(True, 1, True), (True, 0, True), (True, None, False), (False, 1, False)]
)
def test_a_host_with_a_kubelet_needs_a_careful_restart(server, joined, pid, expected):
    server.put(KUBELET_CONF if joined else "/other")
    server.units["kubelet"] = pid

    assert expected == server.run_module(container_runtime_info)["is_node"]


@pytest.mark.parametrize(
    ("ready", "path", "expected"),
    [
        pytest.param("Unknown", "/other", False, id="it is still not ready"),
        pytest.param("True", "/other", True, id="it has recovered"),
        pytest.param("False", "/marker", True, id="a rollout has broken it"),
    ],
)
def test_a_worker_that_was_not_ready_leaves_the_rollout(node, ready, path, expected):
    node.put(path)
    node.on("/nodes/m1", {"status": {"conditions": [{"type": "Ready", "status": ready}]}})

    assert expected == node.run_module(container_runtime_info, unready_node="m1", marker="/marker")["is_node"]


def verify(host, step="after", ready="True", **options):
    host.put("/etc/cni/net.d/10.conflist")
    host.on("whoami", "system:node:n1")
    host.on("/pods", {"items": []})
    conditions = [
        {"type": "DiskPressure", "status": "False", "message": "no"},
        {"type": "Ready", "status": ready, "message": "CNI"},
    ]
    host.on("get node n1", {"status": {"conditions": conditions}})
    options = {"files": [CONFIG, PROXY], "marker": "/marker", "verify_ignore": ["dns", "endpoint"], **options}
    return host.run_module(container_runtime_test, step=step, **options)


@pytest.fixture
def changed(server):
    """A node with a pod, whose settings have changed after the first call."""
    run_static_pods(server)
    start_pod(server, SHOP)
    verify(server, "before")
    server.put(CONFIG, 'sandbox = "pause:2"\n')
    server.put(PROXY, "HTTP_PROXY=proxy")
    return server


def test_the_marker_goes_after_a_test_pod_has_run_and_the_node_is_ready(changed):
    assert 0o600 == changed.file("/marker").stat().st_mode & 0o777
    assert {"changed": True} == verify(changed)
    assert [
        "write /etc/kubernetes/manifests/quorum-kube-runtime-test.yaml 600",
        "remove /etc/kubernetes/manifests/quorum-kube-runtime-test.yaml",
        "remove /marker",
    ] == [event for event in changed.changes if not event.startswith(("changed /", "gone /"))]


@pytest.mark.parametrize(
    ("harm", "options", "cause"),
    [
        (lambda host: host.crashing.add("pods"), {}, "a new pod does not start"),
        (lambda host: host.crashing.add("pods"), {"verify_ignore": ["pod-start"]}, "a test pod did not start"),
        (lambda host: start_pod(host, SHOP), {}, "these pods run twice"),
        (lambda _host: None, {"ready": "False"}, "the node is not ready: CNI"),
    ],
)
def test_harmful_settings_are_rolled_back(changed, harm, options, cause):
    harm(changed)

    message = error(verify(changed, **options))

    assert (True, True) == (cause in message, message.endswith(ROLLED_BACK))
    assert ('sandbox = "pause:1"\n', False, False) == (changed.read(CONFIG), *map(changed.exists, (PROXY, "/marker")))
    assert changed.asked("systemctl restart containerd")
    assert fingerprint_files(changed, [CONFIG, PROXY]) == Service(changed, "containerd").loaded_fingerprint()


@pytest.mark.parametrize("value", ["1024\t60999", "\n"])
def test_a_harmful_sysctl_gets_its_previous_value(server, value):
    sysctl, options = "/proc/sys/net/ports", {"files": [CONFIG, "/etc/sysctl.d/a.conf"], "verify_ignore": ["dns"]}
    run_static_pods(server)
    server.put(sysctl, value)
    server.on("/readyz", lambda _call: Fail() if server.read(sysctl) == "1 2" else 200)
    verify(server, "before", sysctls=["net.ports", "net.missing"], **options)
    server.put(sysctl, "1 2")
    server.put("/etc/sysctl.d/a.conf", "-net.ports = 1 2")

    assert error(verify(server, **options)).endswith(ROLLED_BACK)
    assert (value, False) == (server.read(sysctl), server.exists("/etc/sysctl.d/a.conf"))


@pytest.mark.parametrize(
    ("modules", "sysctls", "expected"), [(["a"], {"b": 1}, False), (["c"], {}, True), ([], {"b": 2}, True)]
)
def test_only_a_new_module_or_value_needs_a_careful_change(server, modules, sysctls, expected):
    server.run_module(kernel_settings, name="own", modules=["a"], sysctls={"b": 1})
    kernel = {"name": "own", "modules": modules, "sysctls": sysctls}

    assert expected == server.run_module(container_runtime_info, kernel=kernel)["kernel_changes"]


def test_a_repeated_run_returns_to_the_state_before_the_interrupted_one(changed):
    changed.crashing.add("pods")
    verify(changed, "before")

    assert "a new pod does not start" in error(verify(changed))
    assert 'sandbox = "pause:1"\n' == changed.read(CONFIG)


def test_binaries_that_do_not_work_keep_the_marker_and_no_test_pod(server):
    run_static_pods(server)
    verify(server, "before")
    server.crashing.add("pods")

    assert not error(verify(server)).endswith(ROLLED_BACK)
    assert (True, {}) == (server.exists("/marker"), server.files("/etc/kubernetes"))


@pytest.mark.parametrize(("options", "expected"), [({"check_mode": True}, []), ({"timeout": 0}, ["remove /marker"])])
def test_no_test_pod_starts(changed, options, expected):
    verify(changed, **options)

    assert expected == changed.events


def import_image(host, digest="sha256:old"):
    index = json.dumps({"manifests": [{"digest": "sha256:new", "annotations": {"io.containerd.image.name": "r/a:1"}}]})
    with tarfile.open(host.file("/image.tar"), "w") as archive:
        entry = tarfile.TarInfo("index.json")
        entry.size = len(index)
        archive.addfile(entry, io.BytesIO(index.encode()))
    host.on("images list", f"REF TYPE DIGEST\nr/a:1 type {digest}" if digest else Fail())
    return host.run_module(container_images, archives=["/image.tar"])


def test_an_image_with_another_digest_is_imported_and_flushed(server):
    assert ["r/a:1"] == import_image(server)["imported"]
    assert "ctr --namespace k8s.io images import --local /image.tar" in server.changes
    assert "sync --file-system /var/lib/containerd" == server.changes[-1]


def test_a_failed_list_or_import_fails(server):
    server.on("import", Fail("no space"))

    assert ["/image.tar: no space", "ctr: refused"] == [error(import_image(server)), error(import_image(server, ""))]


def test_a_rollback_that_leaves_containerd_down_keeps_the_marker(changed):
    changed.crashing.update(("pods", "containerd"))

    message = error(verify(changed))

    assert (False, True) == (message.endswith(ROLLED_BACK), changed.exists("/marker"))


def test_a_sysctl_that_cannot_be_restored_keeps_the_marker(changed, monkeypatch):
    monkeypatch.setattr(f"{container_runtime_test.work.__module__}.update_kernel", lambda *_args: ([], ["read-only"]))
    changed.crashing.add("pods")

    assert ("read-only" in error(verify(changed)), changed.exists("/marker")) == (True, True)


def test_a_timeout_of_zero_measures_nothing(server):
    run_static_pods(server)
    verify(server, "before", timeout=0)

    assert ["write /marker 600"] == server.changes


def test_a_sysctl_that_the_kernel_lacks_is_not_saved(server):
    verify(server, "before", timeout=0, sysctls=["net.bridge.bridge-nf-call-iptables"])

    assert {} == json.loads(server.read("/marker"))["sysctls"]


@pytest.mark.parametrize("has_network", [True, False])
def test_only_a_node_with_a_pod_network_must_be_ready_after_the_next_report(changed, monkeypatch, has_network):
    glob, asked = changed.glob, []
    monkeypatch.setattr(changed, "glob", lambda pattern: glob(pattern) if has_network or "cni" not in pattern else [])
    monkeypatch.setattr(
        f"{container_runtime_test.work.__module__}.not_ready_reason", lambda *_args: asked.append(changed.clock.elapsed)
    )
    started = changed.clock.elapsed

    assert "" == error(verify(changed))
    assert [True] * has_network == [time - started >= 15 for time in asked]


def test_a_pod_in_the_network_of_the_host_is_enough_if_no_other_has_started_before(changed):
    assert "" == error(verify(changed, verify_ignore=["dns", "endpoint", "pod-start"]))
