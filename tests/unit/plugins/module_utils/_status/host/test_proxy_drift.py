# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An edit with which kube-proxy could not start is a problem. The errors are those of kubeadm 1.34."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.drift import KEPT, OVERRIDE, RESTORED
from ansible_collections.quorum.kube.plugins.module_utils._settings.host import stored
from ansible_collections.quorum.kube.plugins.module_utils._system_pods.addons import Difference
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import Fail

WRONG_TYPE = "json: cannot unmarshal number into Go struct field nftables.syncPeriod of type string"


@pytest.mark.parametrize(
    ("edit", "error", "kinds"),
    [
        ({}, WRONG_TYPE, []),
        ({"nftables": {"syncPeriod": 30}}, WRONG_TYPE, [OVERRIDE]),
        ({"nftables": {"syncPeriod": "30"}}, 'time: missing unit in duration "30"', [OVERRIDE]),
        ({"typo": 1}, 'strict decoding error: unknown field "typo"', [KEPT]),
    ],
)
def test_kubeadm_decides_whether_an_edit_can_stay(node, monkeypatch, edit, error, kinds):
    class Edited(stored.StoredComparison):
        cluster, working_proxy = {}, "edited"
        _objects, _current_proxy = {}, {"kind": "KubeProxyConfiguration", **edit}

    monkeypatch.setattr(stored, "compare", lambda *_args: [])
    node.on("kubeadm config validate", Fail(error))

    assert kinds == [entry.kind for entry in Edited(node).addon_drift()]


def test_an_add_on_is_a_problem_only_if_a_run_would_repair_it(node, monkeypatch):
    found = [Difference("Service", "kube-dns", "differs", {"kind": "Service"}), Difference("ConfigMap", "a", "differs")]
    monkeypatch.setattr(stored, "compare", lambda _host, addon, *_args: found if addon == "coredns" else [])

    assert [RESTORED, KEPT] == [entry.kind for entry in stored.StoredComparison(node).addon_drift()]


@pytest.mark.parametrize("code", [1, 124], ids=["not YAML", "kubectl times out"])
def test_a_configuration_is_unreadable_only_if_kubectl_says_so(node, monkeypatch, code):
    node.config_maps["kube-proxy"] = {"config.conf": "typo: ["}
    monkeypatch.setattr(stored, "enabled_addons", lambda *_args: [])
    monkeypatch.setattr(stored.StoredComparison, "cluster", {})
    node.on("patch --local", Fail(rc=code))
    found = stored.StoredComparison(node).addon_drift()

    if code == 1:
        assert [OVERRIDE] == [entry.kind for entry in found]
    else:
        with pytest.raises(OSError, match="refused"):
            list(found)
