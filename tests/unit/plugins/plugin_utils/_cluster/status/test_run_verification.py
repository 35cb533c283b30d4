# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which checks a run makes. tests/playbooks/test_verification.py shows that the plays follow these decisions."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.verification import (
    Before,
    Changes,
    Run,
    changes_of,
    plan_verification,
)

WORKING = Before([{"check": "hosts.units"}], has_regressions=False, is_working=True)
REGRESSED = WORKING._replace(has_regressions=True)
NEW_CLUSTER = Run(has_ca=False, shows_status=True)


@pytest.mark.parametrize(
    ("run", "expected"),
    [
        pytest.param(Run(), True, id="a running cluster"),
        pytest.param(NEW_CLUSTER, False, id="a new cluster"),
        pytest.param(Run(uses_kubeadm=False), False, id="another tool may create it later"),
        pytest.param(Run("maintenance", uses_kubeadm=False), True, id="a drain needs a running cluster"),
    ],
)
def test_only_a_running_cluster_gets_a_baseline(run, expected):
    assert expected == plan_verification(run).takes_baseline


@pytest.mark.parametrize(
    ("run", "expected"),
    [
        pytest.param(Run(before=WORKING, passing=["dns"]), ["dns"], id="what has passed"),
        pytest.param(Run(before=WORKING, passing=[]), [], id="nothing has passed"),
        pytest.param(Run(before=WORKING), ["all"], id="an untested node of a working cluster"),
        pytest.param(Run(before=WORKING._replace(is_working=False)), [], id="an untested node of a broken cluster"),
        pytest.param(Run(required=["endpoint"]), ["endpoint"], id="what the playbook asks for"),
        pytest.param(NEW_CLUSTER, ["all"], id="a new cluster"),
    ],
)
def test_a_node_must_pass_these_checks_at_the_end(run, expected):
    assert expected == plan_verification(run).required_at_end


def test_each_problem_of_a_new_cluster_is_new():
    assert [] == plan_verification(NEW_CLUSTER).baseline


@pytest.mark.parametrize(
    "difference",
    [
        {"check_mode": True},
        {"has_dns": False},
        {"has_limit": True},
        {"has_pod_network": False},
        {"has_tags": True},
        {"playbook": "etcd"},
        {"uses_kubeadm": False},
    ],
    ids=str,
)
def test_an_incomplete_new_cluster_need_not_work(difference):
    verification = plan_verification(NEW_CLUSTER._replace(**difference))

    assert [] == verification.required_at_end
    assert verification.baseline is None


def test_a_run_without_changes_shows_its_baseline_and_checks_no_more():
    verification = plan_verification(Run(changes=Changes.NONE, before=WORKING))

    assert verification.shows_status
    assert not verification.tests_nodes_before
    assert not verification.checks_hosts_at_end


def test_a_harmless_change_gets_a_new_status_but_no_test_pod():
    verification = plan_verification(Run(changes=Changes.HARMLESS, before=WORKING))

    assert not verification.tests_nodes_before
    assert verification.checks_hosts_at_end
    assert [] == verification.required_at_end


def test_the_nodes_of_a_broken_cluster_are_tested_even_before_a_harmless_change():
    run = Run(changes=Changes.HARMLESS, before=WORKING._replace(is_working=False))

    assert plan_verification(run).tests_nodes_before


@pytest.mark.parametrize("changes", Changes)
def test_each_retry_repeats_the_checks_that_have_failed(changes):
    verification = plan_verification(Run(changes=changes, before=REGRESSED, passing=["dns"]))

    assert verification.tests_nodes_before
    assert verification.checks_hosts_at_end
    assert ["dns"] == verification.required_at_end


@pytest.mark.parametrize(
    ("site", "groups", "expected"),
    [
        pytest.param({}, {}, Changes.ANY, id="no plan"),
        pytest.param({"has_work": False}, {}, Changes.NONE, id="no work"),
        pytest.param({"has_work": True, "is_harmless": True}, {}, Changes.HARMLESS, id="harmless work"),
        pytest.param({"has_work": True, "is_harmless": False}, {}, Changes.ANY, id="other work"),
        pytest.param({"has_work": False}, {"__changed": ["m1"]}, Changes.ANY, id="a change outside an empty plan"),
        pytest.param(
            {"has_work": True, "is_harmless": True}, {"__changed": ["m1"]}, Changes.ANY, id="a further change"
        ),
    ],
)
def test_only_the_plan_of_site_rules_out_changes(site, groups, expected):
    assert expected == changes_of({"__site": site, "groups": groups})
