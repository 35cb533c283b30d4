# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A worker that is down does not keep the other nodes from their new system pods."""

from __future__ import annotations

import re

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._system_pods.host.rollout import (
    restore_limits,
    wait_for_rollout,
)

DONE = {"observedGeneration": 2, "desiredNumberScheduled": 5, "updatedNumberScheduled": 3, "numberAvailable": 3}


def roll_out(node, states="True Unknown Unknown", max_unavailable="1", **status):
    """Return the values that maxUnavailable gets."""
    node.on("get nodes", states)
    node.on("--ignore-not-found", {"metadata": {"generation": 2}, "status": {**DONE, **status}})
    node.on("rollingUpdate.maxUnavailable", max_unavailable)
    wait_for_rollout(node, "kube-proxy", 10)
    return re.findall(r'maxUnavailable": (\d)', " ".join(node.changes))


def test_the_rollout_passes_the_silent_workers(node):
    assert ["3", "1"] == roll_out(node)
    assert [] == node.warnings


@pytest.mark.parametrize("field", ["observedGeneration", "updatedNumberScheduled", "numberAvailable"])
def test_a_rollout_that_stops_at_another_node_warns_and_gets_its_limit_back(node, field):
    assert ["3", "1"] == roll_out(node, **{field: 1})
    assert "kube-proxy is not rolled out" in node.warnings[0]


@pytest.mark.parametrize("options", [{"states": "True False"}, {"max_unavailable": "10%"}])
def test_the_limit_stays_for_new_nodes_and_if_the_user_has_set_it(node, options):
    assert [] == roll_out(node, **options)


def test_a_raised_limit_has_a_label_until_it_is_lowered(node):
    roll_out(node)

    assert ['"true"', "null"] == re.findall(r'raised-max-unavailable": ([^}]+)', " ".join(node.changes))


@pytest.mark.parametrize(("check_mode", "limits"), [(False, ["1"]), (True, [])])
def test_the_next_run_lowers_the_limit_of_an_interrupted_one(node, check_mode, limits):
    node.check_mode = check_mode
    node.on("--selector=quorum.kube/raised-max-unavailable", {"items": [{"metadata": {"name": "coredns"}}]})

    assert ["DaemonSet coredns"] == restore_limits(node)
    assert limits == re.findall(r'maxUnavailable": (\d)', " ".join(node.changes))
