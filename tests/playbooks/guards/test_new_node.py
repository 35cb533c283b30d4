# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a first site sends to a new node. tests/bench/bench_site.py counts the calls on a real one."""

from __future__ import annotations

import json

from ansible_collections.quorum.kube.tests.playbooks.guards.test_guards import write_cluster
from ansible_collections.quorum.kube.tests.playbooks.lying_host.controller import errors, run

BLANK = {
    "master-1 host_info": {
        "identity": {"name": "", "ca_cert_hash": ""},
        "roles": {"kubeadm": {"state": "clean", "pod_network": ""}},
    },
    "master-1 kubeadm_info": {"next_step": "init", "state": "clean"},
    "master-1 kubeadm init": {"changed": True},
}
OTHER_ROLES = "container_runtime,etcd,external_lb,haproxy,hosts,keepalived,node_labels,ssh_trust"
CALLS = [
    "host_info",
    "pod_network_probe bind",
    "config_files",  # of needrestart
    "kubeadm_info",
    "originals",
    "config_files",
    "kubeadm_images",
    "kubeadm init",
    "kubeadm_info",
    "service_config quorum-kube-network-watch",
    "certificate_timer",
]


def describe(call):
    options = call["options"]
    return " ".join([call["module"], *(options[name] for name in ("step", "command", "name") if options.get(name))])


def test_the_only_node_of_a_new_cluster_gets_no_repair_no_restart_and_no_needless_check(controller):
    write_cluster(controller, 1, 0, workers=0)
    faults = json.dumps({"answers": BLANK, "each_step_fails": False})

    process = run(controller, "quorum.kube.site", f"--skip-tags={OTHER_ROLES}", FAULTS=faults)[0]

    calls = [describe(call) for call in json.loads((controller / "calls.json").read_text())]
    calls = [call for call in calls if call not in ("cluster_identity", "cluster_lock", "shell")]
    assert 0 == process.returncode, errors(process)
    assert CALLS == calls[: calls.index("control_plane_settings_info")]
