# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A host that is down while a run begins can respond later, and may belong to another cluster."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.tests.playbooks.lying_host.answers import (
    ADDRESSES,
    LIARS,
)
from ansible_collections.quorum.kube.tests.playbooks.lying_host.controller import (
    RUNS,
    errors,
    run,
)

LATE = {"simulated_down": "{{ inventory_hostname == 'node-1' and __run is not defined }}"}
# These only read, and so do the commands with which Ansible finds Python.
READS = {"cluster_identity", "ping", "shell", "slurp"}
# Down until __run exists, also as a delegate.
ALL_LATE = {"simulated_down": "{{ ansible_host != '10.0.0.1' and hostvars['master-1'].__run is not defined }}"}


@pytest.mark.parametrize(
    ("identity", "expected"),
    [
        pytest.param({"name": "prod"}, "prod with CA sha256:a", id="another name"),
        pytest.param({"ca_cert_hash": "sha256:" + "b" * 64}, "example with CA sha256:b", id="another CA"),
    ],
)
def test_a_late_host_of_another_cluster_fails_with_both_clusters(controller, identity, expected):
    identities = json.dumps({"node-1": identity})

    process = run(controller, "quorum.kube.hosts", f"-e{json.dumps(LATE)}", IDENTITIES=identities)[0]

    assert f"node-1: the host belongs to the cluster {expected}" in errors(process)
    assert "(expected the cluster example with CA sha256:a" in errors(process)


@pytest.mark.parametrize("arguments", [run for run in RUNS if "--limit" not in run])
def test_no_playbook_changes_a_late_host_of_another_cluster(controller, arguments):
    """Only the collection's modules repeat the check, so one of them must come before any other that changes a host."""
    identities = json.dumps({host: {"name": "prod"} for host in LIARS})

    received = run(controller, *f"quorum.kube.{arguments}".split(), f"-e{json.dumps(ALL_LATE)}", IDENTITIES=identities)[
        1
    ]

    assert set() == {
        (entry["host"], entry["kind"]) for entry in received if entry["host"] in LIARS and entry["kind"] not in READS
    }


@pytest.mark.parametrize(
    ("name", "variables", "skipped"),
    [
        pytest.param("example", LATE, set(), id="late"),
        pytest.param("prod", {**LATE, "kube_preflight_ignore": ["even-members", "other-cluster"]}, set(), id="ignored"),
        pytest.param("example", {"simulated_down": "{{ inventory_hostname == 'node-1' }}"}, {"node-1"}, id="down"),
    ],
)
def test_a_run_continues_after_a_host_has_missed_the_check(controller, monkeypatch, name, variables, skipped):
    monkeypatch.setenv("IDENTITIES", json.dumps({"node-1": {"name": name}}))

    received = run(controller, "quorum.kube.hosts", f"-e{json.dumps(variables)}")[1]

    assert ADDRESSES.keys() - skipped == {entry["host"] for entry in received if entry["kind"] == "hosts_file"}
