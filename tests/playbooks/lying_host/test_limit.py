# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""--limit limits: an excluded host is not changed, and a negated one is not contacted."""

from __future__ import annotations

import json
import re

import pytest
from ansible_collections.quorum.kube.tests.playbooks.lying_host.answers import (
    ADDRESSES,
)
from ansible_collections.quorum.kube.tests.playbooks.lying_host.controller import (
    RUNS,
    errors,
    run,
)

UNLIMITED_RUNS = [run for run in RUNS if "--limit" not in run]
# What an excluded host may get, besides the modules named *_info: reads, the lock, and calls of the API.
HARMLESS = {
    *("cluster_identity", "shell", "slurp", "kubeadm_endpoint verify", "node_certificates sign"),
    *("cluster_lock", "kubeadm_join_credentials", "kubeadm_objects", "kubelet_certificates", "metrics_server"),
    "node_drain",
}


def changing_calls(received, host):
    calls = set()
    for entry in received:
        if entry["host"] == host and not entry["kind"].endswith("_info"):
            calls.add(f"{entry['kind']} {entry['options'].get('step') or entry['options'].get('record') or ''}".strip())
    return calls - HARMLESS


@pytest.mark.parametrize("arguments", UNLIMITED_RUNS)
def test_no_playbook_changes_an_excluded_control_plane_node(controller, arguments):
    process, received = run(controller, *f"quorum.kube.{arguments}".split(), "--limit=node-1,lb-1,etcd-1")

    assert set() == changing_calls(received, "master-1")
    assert "would change (expected a limit" not in process.stdout, "a playbook must not rely on the action's refusal"


# These have delegates besides the control plane. test_foreign_modules.py lists those of other collections' modules.
@pytest.mark.parametrize("arguments", [run for run in RUNS if re.match("(site|add_node|reset|maint|failover)", run)])
def test_no_playbook_contacts_a_negated_host(controller, arguments):
    received = run(controller, *f"quorum.kube.{arguments}".split(), "--limit=!node-1,!lb-1,!etcd-1")[1]

    assert {entry["host"] for entry in received} <= {"master-1"}


def test_site_changes_only_the_hosts_that_it_lists_and_warns_about_the_others(controller):
    listing = run(controller, "quorum.kube.site", "--limit=node-1", "--list-hosts")[0].stdout

    process, received = run(controller, "quorum.kube.site", "--limit=node-1")

    assert {"node-1"} == {host for host in ADDRESSES if host in listing.split()}
    assert {"node-1"} == {host for host in ADDRESSES if changing_calls(received, host)}
    assert "The hosts files of etcd-1, lb-1, master-1 were not updated" in process.stdout
    assert "Their keys stay authorized" in process.stdout


def test_the_control_plane_does_not_log_in_to_a_negated_host(controller):
    received = run(controller, "quorum.kube.ssh_trust", "-essh_trust_rotate=true", "--limit=!node-1")[1]
    received += run(controller, "quorum.kube.status", "--limit=!node-1")[1]

    skipped = [entry["options"]["skip"] for entry in received if entry["kind"] == "ssh_trust_logins_info"]
    assert {("node-1",)} == set(map(tuple, skipped))


def test_a_limit_to_a_worker_still_reads_the_cluster_from_the_control_plane(controller):
    received = run(controller, "quorum.kube.status", "--limit=node-1")[1]

    assert {"master-1", "node-1"} == {entry["host"] for entry in received if entry["kind"] == "health_info"}


def test_a_run_that_needs_a_negated_host_stops(controller):
    process, received = run(controller, "quorum.kube.site", "--skip-tags=preflight,download", "--limit=!master-1")

    assert "cannot lock the cluster on master-1: --limit negates master-1" in errors(process)
    assert {("node-1", "cluster_identity")} == {
        (entry["host"], entry["kind"]) for entry in received if entry["host"] in ("master-1", "node-1")
    } - {("node-1", "shell")}


def test_the_failover_test_takes_another_client_than_a_negated_worker(controller):
    process = run(controller, "quorum.kube.failover_test", "--check", "--limit=!node-1")[0]

    assert "a client on master-1" in process.stdout


def test_the_removal_of_a_negated_etcd_member_warns_about_its_keys(controller):
    process = run(controller, "quorum.kube.etcd_remove", "-ekube_etcd_remove=etcd-1", "--limit=!etcd-1")[0]

    assert "etcd-1 is outside --limit and still has keys for etcd" in process.stdout


def test_a_limit_from_a_file_negates_too(controller):
    (controller / "limit").write_text("all\n!master-1\n")

    received = run(controller, "quorum.kube.hosts", "--limit=@limit")[1]

    assert ADDRESSES.keys() - {"master-1"} == {entry["host"] for entry in received}


def test_a_load_balancer_does_not_get_the_ca_from_a_negated_host(controller):
    received = run(controller, "quorum.kube.load_balancer", "--limit=!master-1", "-ekube_break_lock=true")[1]

    assert "haproxy_host_info" in {entry["kind"] for entry in received}
    assert "master-1" not in {entry["host"] for entry in received}


def test_a_worker_does_not_join_through_a_negated_host(controller):
    process, received = run(
        controller, "quorum.kube.site", "--tags=kubeadm", "--limit=!master-1", "-ekube_break_lock=true"
    )

    assert "node-1 cannot join" in errors(process)
    assert "master-1" not in {entry["host"] for entry in received}


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        ("etcd --limit=!node-1", "etcd_ca_host: --limit negates node-1"),
        ("etcd_rotate_ca --limit=!node-1", "node-1 excluded"),
        ("backup --limit=!node-1", ""),
    ],
)
def test_a_negated_host_is_not_asked_for_the_etcd_ca(controller, arguments, expected):
    process, received = run(controller, *f"quorum.kube.{arguments}".split(), "-eetcd_ca_host=node-1")

    assert "node-1" not in {entry["host"] for entry in received}
    assert expected in errors(process)


def test_an_excluded_host_gets_no_etcd_ca_key(controller):
    arguments = ("quorum.kube.etcd_restore_ca", "-ekube_restore_from=saved.vault", "-eetcd_ca_host=node-1")

    process, received = run(controller, *arguments, "--limit=etcd")

    assert "etcd_ca_host: --limit excludes node-1" in errors(process)
    assert set() == changing_calls(received, "node-1")


DELEGATING_PLAYBOOK = """
- hosts: node-1
  gather_facts: false
  tasks:
    - {quorum.kube.internal.swap: {}, delegate_to: master-1}
"""


def test_a_module_does_not_change_an_excluded_delegate(controller):
    (controller / "own.yml").write_text(DELEGATING_PLAYBOOK)

    process, received = run(controller, "own.yml", "--limit=node-1")

    assert "--limit excludes master-1, which quorum.kube.internal.swap would change" in errors(process)
    assert [] == received


@pytest.mark.parametrize(
    ("identity", "is_down", "expected"),
    [
        ({"name": "", "ca_cert_hash": ""}, False, "no node that responds has the cluster example"),
        ({"pending_rollback": True}, False, "repeat quorum.kube.upgrade"),
        ({}, True, "kube_add_node: node-1 does not respond"),
    ],
)
def test_add_node_stops_before_the_lock(controller, identity, is_down, expected):
    variables = {"kube_add_node": "node-1", "simulated_down": f"{{{{ {is_down} and ansible_host == '10.0.0.2' }}}}"}
    identities = json.dumps({"master-1": identity})

    process, received = run(controller, "quorum.kube.add_node", f"-e{json.dumps(variables)}", IDENTITIES=identities)

    assert expected in " ".join(process.stdout.split())
    assert {entry["kind"] for entry in received} <= {"cluster_identity", "host_info", "pod_network_probe", "shell"}
