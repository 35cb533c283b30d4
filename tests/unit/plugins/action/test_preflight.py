# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action preflight: its table and its return values."""

from __future__ import annotations

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.playbook.play_context import PlayContext
from ansible.playbook.task import Task
from ansible.plugins.loader import connection_loader
from ansible.template import Templar
from ansible.utils.display import Display
from ansible_collections.quorum.kube.plugins.action.internal import preflight

ADDRESSES = {"m1": "10.77.0.11", "m2": "10.77.0.12", "m3": "10.77.0.13"}
SITE = {"kube_ha_address": "10.77.0.100", "kube_ha_name": "api.k8s.lan", "kube_ha_mode": "external"}


@pytest.fixture
def shown(monkeypatch):
    lines = []
    monkeypatch.setattr(Display, "display", lambda _, text, color=None: lines.extend(text.splitlines()))
    return lines


def run(hostvars, **options):
    task = Task.load({"action": "quorum.kube.internal.preflight", "args": options})
    context = PlayContext()
    loader = DataLoader()
    action = preflight.ActionModule(
        task, connection_loader.get("local", context), context, loader, Templar(loader=loader), None
    )
    return action.run(task_vars={"hostvars": hostvars, "groups": {"kube_control_plane": list(hostvars)}})


def hostvars(**more):
    return {name: {**SITE, "ansible_host": address, **more} for name, address in ADDRESSES.items()}


def test_a_valid_inventory_prints_one_line(shown):
    assert {
        "changed": False,
        "msg": "preflight: no problems found",
        "error_count": 0,
        "warning_count": 0,
        "findings": [],
        "endpoint_change": None,
        "edits": [],
    } == run(hostvars())
    assert ["preflight: no problems found"] == shown


def test_probes_are_found_by_the_name_of_their_variable(shown):
    probe = {"unreachable": True, "msg": "no route"}
    skipped = {"changed": False, "skipped": True}
    variables = hostvars(probe=skipped)
    variables["m2"]["probe"] = probe

    result = run(variables, probe="probe")

    assert [("reach", "m2", "error")] == [
        (finding["check"], finding["host"], finding["severity"]) for finding in result["findings"]
    ]
    assert "preflight: 1 error; no host has been changed" == shown[-1] == result["msg"]


def test_an_inventory_without_cluster_groups_has_a_table(shown):
    result = run({})

    assert (1, 0) == (result["error_count"], result["warning_count"])
    assert any("kube_control_plane" in line for line in shown)


def test_role_variables_are_checked(shown):
    result = run(hostvars(haproxy_keepalive_seconds="x", haproxy_bnd_port=3))

    assert [("spelling", "inventory", "haproxy_bnd_port"), ("value", "inventory", "haproxy_keepalive_seconds")] == [
        (finding["check"], finding["host"], finding["variable"]) for finding in result["findings"]
    ]


def test_ansible_merges_the_variables_of_each_host_once(shown):
    merged = []

    class HostVars(dict):
        def __getitem__(self, name):
            merged.append(name)
            return super().__getitem__(name)

    run(HostVars(hostvars(probe={"unreachable": True, "msg": "no route"})), probe="probe")

    assert list(ADDRESSES) == merged
