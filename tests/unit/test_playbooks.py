# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What playbooks compute themselves, through the real template engine."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from ansible_collections.quorum.kube.plugins.plugin_utils.inventory.variables import VARIABLES

PLAYBOOKS = Path(__file__).resolve().parents[2] / "playbooks"


def plays(name):
    return yaml.safe_load((PLAYBOOKS / f"{name}.yml").read_text(encoding="utf-8"))


def templated(text, variables):
    return Templar(loader=DataLoader(), variables=variables).template(trust_as_template(text))


@pytest.mark.parametrize(
    ("playbook", "variable"),
    [
        ("etcd", "kube_etcd_serial"),
        ("haproxy", "kube_load_balancer_serial"),
        ("keepalived", "kube_load_balancer_serial"),
    ],
)
def test_the_inventory_sets_the_batch_size(playbook, variable):
    first, second = plays(playbook)[0], next(play for play in plays(playbook) if "serial" in play)
    site = {"groups": {"kube_control_plane": ["m1"]}, "hostvars": {"m1": {}}}

    # Ansible has no hostvars for the first play of a run.
    assert "serial" not in first
    assert "100%" == templated(second["serial"], site)
    assert 1 == templated(second["serial"], {**site, "hostvars": {"m1": {variable: 1}}})
    assert 2 == templated(second["serial"], {**site, "hostvars": {"m1": {variable: 1}}, variable: 2})


@pytest.mark.parametrize(
    ("result", "expected"),
    [
        pytest.param(
            {"downtime": 0.64, "failed_count": 3, "connections": 310},
            "measured 0.64 s of downtime, and 3 of 310 connections failed",
            id="measured",
        ),
        pytest.param({"msg": "no connection"}, "returned no result", id="lost"),
    ],
)
def test_the_failover_test_reports_the_result_of_its_client(result, expected):
    site = {"__topology": {"address": "10.77.0.100"}, "__active": ["m1"], "__new": ["m2"], "__client": "n1"}
    texts = plays("failover_test")[0]["tasks"][-1]["vars"]
    measured = trust_as_template(texts["__measured"])

    assert f"10.77.0.100 moved from m1 to m2; the client on n1 {expected}" == templated(
        texts["__summary"], {**site, "__failover_result": result, "__measured": measured}
    )


def test_reset_removes_the_etcd_record_of_this_cluster():
    """The role etcd does not create a cluster while a record with its name exists."""
    role = next(
        task
        for task in plays("reset")[0]["tasks"]
        if task.get("ansible.builtin.include_role", {}).get("name") == "quorum.kube.etcd"
    )
    play_vars = {name: trust_as_template(text) for name, text in plays("reset")[0]["vars"].items()}

    assert "guide" == templated(role["vars"]["etcd_cluster_name"], {**play_vars, "kube_cluster_name": "guide"})


@pytest.mark.parametrize("setting", ["cluster_name", "source"])
def test_reset_has_the_defaults_of_the_topology(setting):
    assert VARIABLES[f"kube_{setting}"].default == templated(plays("reset")[0]["vars"][f"__{setting}"], {})
