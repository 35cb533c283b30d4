# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of unmanage, and the check of its result."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.adoption.unmanage import plan_unmanage, summarize
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.hostvars import read_inventory
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.topology import parse_topology

GUIDE = "docs/guides/existing-cluster.md#leave-the-collection"
CLEAN = {"m1": {"paths": [], "objects": []}, "n1": {"paths": []}}
RECORDS = "/var/lib/quorum.kube"
ADVICE = "You must renew the certificates and take the backups yourself. Existing backups stay."


def topology(**settings):
    variables = {"kube_ha_mode": "none", "kube_adopted": True, **settings}
    hostvars = {name: {**variables, "ansible_host": f"10.0.0.{number}"} for number, name in enumerate(CLEAN, 1)}
    return parse_topology(read_inventory(hostvars, {"kube_control_plane": ["m1"], "kube_node": ["n1"]}))[0]


def test_the_plan_names_what_goes_and_why_the_rest_stays():
    control_plane = [
        RECORDS,
        "/etc/quorum.kube",
        "/etc/quorum.kube/certificates.json",
        "/etc/cron.d/quorum-kube-backup.sh",
    ]
    worker = [RECORDS, "/etc/quorum.kube/kubelet.conf.d", "/etc/containerd/quorum-kube.env"]
    worker.append("/etc/quorum.kube/kubelet.conf.d/10-quorum-kube.conf")
    results = {
        "m1": {"paths": control_plane, "objects": ["delete ConfigMap quorum-kube-nodes"]},
        "n1": {"paths": worker, "objects": ["a worker is no witness"], "requests_certificate": True},
    }

    assert [
        "unmanage leaves the cluster kubernetes to plain kubeadm, and stops no workload:",
        "  delete ConfigMap quorum-kube-nodes",
        "  m1: remove the timer that renews certificates",
        "  m1, n1: remove the records, scripts and downloads",
        "  n1: remove the kubelet's drop-ins; their settings move to its own files",
        (
            "The kubelet restarts on n1. The next kubeadm upgrade replaces its config.yaml: "
            "to keep these settings, put them into the ConfigMap kubelet-config, or into a patch."
        ),
        "Stays on m1 (unmanage does not know these; remove them yourself unless you need them):",
        "  /etc/cron.d/quorum-kube-backup.sh",
        "Stays on n1 (containerd runs with these settings):",
        "  /etc/containerd/quorum-kube.env",
        f"You must approve the serving certificates of the kubelets on n1; see {GUIDE}.",
        ADVICE,
    ] == plan_unmanage(topology(), results).lines


@pytest.mark.parametrize("settings", [{}, {"kube_adopted": False, "kube_unmanaged": ["coredns"]}])
def test_a_second_run_has_no_work_also_after_a_restore_on_blank_hosts(settings):
    assert [] == plan_unmanage(topology(**settings), CLEAN).hosts


@pytest.mark.parametrize(
    ("settings", "results", "expected"),
    [
        ({"kube_adopted": False}, CLEAN, f"the collection has created it: .*{GUIDE}"),
        ({"kube_bootstrap": "none"}, CLEAN, "kube_bootstrap: none"),
        ({}, {"m1": CLEAN["m1"]}, "--limit: it excludes n1"),
        ({}, {**CLEAN, "n1": {"msg": "no route"}}, "n1: no route"),
        ({}, {**CLEAN, "n1": {"paths": ["/etc/quorum.kube/pods.routes"]}}, "n1: the built-in pod network"),
        ({}, {**CLEAN, "n1": {"paths": ["/etc/etcd/initial.env"]}}, f"n1: an external etcd .*{GUIDE}"),
        ({}, {**CLEAN, "m1": {**CLEAN["m1"], "unfinished_nodes": ["n1"]}}, "n1: an interrupted run"),
    ],
)
def test_it_refuses(settings, results, expected):
    with pytest.raises(InputError, match=expected):
        plan_unmanage(topology(**settings), results)


def test_the_run_succeeds_only_if_nothing_is_left_to_remove():
    assert ["The collection no longer manages the cluster kubernetes.", ADVICE] == summarize(topology(), CLEAN)
    with pytest.raises(InputError, match="still to do: n1: remove the records"):
        summarize(topology(), {**CLEAN, "n1": {"paths": [RECORDS]}})
    with pytest.raises(InputError, match="n1: no response"):
        summarize(topology(), {**CLEAN, "n1": {}})
