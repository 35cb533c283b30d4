# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The extra flags of a running kubelet take effect, or are refused."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import KUBELET_UNIT_DROP_IN
from ansible_collections.quorum.kube.plugins.module_utils._kubelet.host import kubelet_flags
from ansible_collections.quorum.kube.plugins.module_utils._kubelet.kubelet_flags import UNINITIALIZED_TAINT
from ansible_collections.quorum.kube.plugins.module_utils._linux.processes import Process
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kubelet.host import (
    test_kubelet_restart as restarts,
)
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import error
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import kube_object

CLOUD = "--cloud-provider=external --provider-id=a://1"


def unit(flags):
    return f'[Service]\nEnvironment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml {flags}"\n'


def set_up(node, spec=()):
    restarts.set_up(node).put(KUBELET_UNIT_DROP_IN, unit(""))
    status = {"capacity": restarts.AMOUNTS, "allocatable": restarts.AMOUNTS}
    node.on("/nodes/m1", {**kube_object("Node", "m1", status=status), "spec": dict(spec)})
    return node


def update(node, flags, **options):
    return restarts.update(node, others=[{"path": KUBELET_UNIT_DROP_IN, "content": unit(flags)}], **options)


def test_the_plan_names_a_new_flag(node):
    result = update(set_up(node), "--v=4", check_mode=True)

    assert [["--v the default → 4", "restarts the kubelet", "restart"]] == result["differences"]


@pytest.mark.parametrize(
    ("flags", "spec", "expected"),
    [
        ("--cloud-provider=external", {}, "kube_kubelet_extra_flags of m1: cloud-provider: external"),
        ("--cloud-provider=external", {"taints": [{"key": UNINITIALIZED_TAINT}]}, ""),
        ("--provider-id=a://1", {}, "kube_kubelet_extra_flags of m1: provider-id: a://1"),
        (CLOUD, {"providerID": "a://2"}, "kube_kubelet_extra_flags of m1: provider-id: a://1"),
        (CLOUD, {"providerID": "a://1"}, ""),
    ],
)
def test_a_flag_that_the_registered_node_would_ignore_changes_nothing(node, flags, spec, expected):
    result = update(set_up(node, spec), flags)

    assert (expected, not expected) == (error(result), "systemctl restart kubelet" in node.changes)


def test_a_flag_that_another_file_overrides_changes_nothing(node):
    set_up(node).put("/etc/systemd/system/kubelet.service", "EnvironmentFile=-/etc/default/kubelet\n")
    node.put("/etc/default/kubelet", "KUBELET_EXTRA_ARGS=--v=1\n")

    assert ("/etc/default/kubelet on m1: --v=1", []) == (error(update(node, "--v=4")), node.changes)


def test_a_flag_that_the_new_process_lacks_is_rolled_back(node, monkeypatch):
    monkeypatch.setattr(kubelet_flags, "find_host_processes", lambda *_args: [Process(7, ["kubelet"], 0)])

    assert "after its restart, it lacks --v=4" in error(update(set_up(node), "--v=4"))
    assert (unit(""), 2) == (node.read(KUBELET_UNIT_DROP_IN), node.changes.count("systemctl restart kubelet"))


def test_a_deleted_control_plane_node_registers_as_its_kubelet_would(node, monkeypatch):
    created = []
    set_up(node).on("/nodes/m1", restarts.NOT_FOUND)
    run = node.run

    def record(argv, **options):
        if "create" in argv:
            created.append(json.loads(options["stdin"])["spec"])
        return run(argv, **options)

    monkeypatch.setattr(node, "run", record)

    assert "" == error(update(node, CLOUD, pod_network=restarts.NETWORK))
    taint = {"key": UNINITIALIZED_TAINT, "value": "true", "effect": "NoSchedule"}
    assert [{"providerID": "a://1", "taints": [taint]}] == created


def test_a_running_kubelet_gets_the_name_of_its_node_without_a_drain(node):
    result = update(set_up(node), "--hostname-override=m1", check_mode=True)

    assert [["--hostname-override the default → m1", "restarts the kubelet", "restart"]] == result["differences"]
    assert not result["drain"]
