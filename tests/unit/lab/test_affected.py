"""Which scenarios of this repository `make scenarios` chooses for a changed file."""

from __future__ import annotations

import subprocess

import pytest
from quorum_ci import affected, plans

SCENARIOS = {name for group in plans.SCENARIO_GROUPS for name in group}


def chosen(name):
    return {scenario for scenario in SCENARIOS if affected.affecting(scenario, [name])}


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("roles/etcd/README.md", set()),
        ("tests/playbooks/test_plays.py", set()),
        ("molecule/hosts/verify.yml", {"hosts"}),
        ("molecule/hosts/deleted.yml", {"hosts"}),
        ("molecule/site/verify.yml", {"site", "chaos", "ip6"}),
        ("molecule/etcd/writer.py", {"adopt", "dual_stack", "etcd", "etcd_upgrade", "operate", "two_hosts"}),
        ("playbooks/maintenance.yml", {"adopt", "cluster", "operate", "preflight"}),
        ("plugins/module_utils/_upgrade/host/steps.py", {"adopt", "dual_stack", "operate", "two_hosts"}),
        ("molecule/lab/lab.py", SCENARIOS),
    ],
)
def test_a_file_affects_the_scenarios_that_use_it(name, expected):
    assert expected == chosen(name)


def test_a_role_affects_its_own_scenario_and_those_that_run_site():
    found = chosen("roles/keepalived/templates/keepalived.conf.j2")

    assert {"keepalived", "failover", "site", "smoke", "operate"} <= found
    assert found.isdisjoint({"etcd", "hosts", "ssh_trust"})


def test_changes_include_commits_edits_and_new_files_but_not_the_progress_of_the_base(tmp_path, monkeypatch):
    script = """
        commit() { touch "$@"; git add .; git -c user.name=a -c user.email=a@example.com commit -m "$1"; }
        git init --initial-branch=base; commit edited same
        git checkout -b work; commit committed
        git checkout base; commit upstream
        git checkout work; echo more >edited; touch new
    """
    subprocess.run(["bash", "-ec", script], cwd=tmp_path, check=True, capture_output=True)
    monkeypatch.setattr(affected, "ROOT", tmp_path)

    assert ["committed", "edited", "new"] == affected.changed_files("base")
