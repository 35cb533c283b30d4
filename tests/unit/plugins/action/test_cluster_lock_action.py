# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action `cluster_lock`: when a run takes the lock from another."""

from __future__ import annotations

import pytest
from ansible.errors import AnsibleConnectionFailure, AnsibleError
from ansible_collections.quorum.kube.plugins.action.internal import cluster_lock
from ansible_collections.quorum.kube.plugins.plugin_utils._run.lock.holder import this_run

OWN = this_run("site")
ENDED, RUNNING = {**OWN, "playbook": "upgrade"}, {**OWN, "controller": "another"}


def held_by(holder):
    return {"lease": {"holder": holder, "seconds_left": 61}}


@pytest.mark.parametrize(
    ("other", "force", "replaced", "warnings"),
    [
        pytest.param(RUNNING, "false", [], 0, id="it runs"),
        pytest.param(ENDED, False, [ENDED], 0, id="it has ended"),
        pytest.param(RUNNING, True, [RUNNING], 1, id="it must give way"),
    ],
)
def test_a_run_replaces_only_a_holder_that_has_ended_or_must_give_way(controller, other, force, replaced, warnings):
    controller.replies = [held_by(other)]

    result = controller.run(cluster_lock, holder=OWN, force=force)

    assert replaced == [options["replaces"] for options in controller.sent[1:]]
    assert (not replaced, warnings) == ("conflict" in result, len(controller.warnings))


def test_a_third_run_that_is_faster_keeps_the_lock(controller):
    controller.replies = [held_by(ENDED), held_by(RUNNING)]

    assert "its lock expires in 2 min" in controller.run(cluster_lock, holder=OWN)["conflict"]


def test_a_node_that_runs_no_module_has_failed_and_a_lost_one_is_unreachable(controller):
    controller.replies = [AnsibleError("wrong password"), AnsibleConnectionFailure("no route")]

    assert {"failed": True, "msg": "wrong password"} == controller.run(cluster_lock, holder=OWN)
    with pytest.raises(AnsibleConnectionFailure):
        controller.run(cluster_lock, holder=OWN)
