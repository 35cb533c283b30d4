# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import manifest_path
from ansible_collections.quorum.kube.plugins.module_utils._settings.host.restart import (
    restart_static_pod,
    wait_for_node_contact,
)
from ansible_collections.quorum.kube.plugins.module_utils._settings.host.state import restart_marker

NAME = "kube-scheduler"


def test_a_component_that_never_starts_gets_its_files_back_and_stays_due(host):
    host.add_script("kubectl", "echo new")
    host.write(manifest_path(NAME), "old")
    host.write("/config", "old")
    host.write("/proc/net/tcp", "")
    host.write(f"/var/log/pods/kube-system_{NAME}-n_1/{NAME}/0.log", "time stderr F Error: no such plugin\n")

    with pytest.raises(InputError) as raised:
        restart_static_pod(host, NAME, {}, {"/config": "new"})

    assert [NAME, "rollback"] == [problem.place for problem in raised.value.problems]
    assert raised.value.problems[0].found.endswith("Error: no such plugin")
    assert ("old", "old", True) == (
        host.read(manifest_path(NAME)),
        host.read("/config"),
        host.exists(restart_marker(NAME)),
    )


# The clock of the host starts at 08:00:00.
BEFORE, AFTER = "2027-01-15T07:59:59.000000Z", "2027-01-15T08:00:01.000000Z"


@pytest.mark.parametrize(
    "answers",
    [
        pytest.param([f"echo {AFTER} True"], id="a renewed lease"),
        pytest.param([f"echo {BEFORE} True", f"echo {AFTER} True"], id="a lease from before the restart"),
        pytest.param([f"echo {AFTER} Unknown", f"echo {AFTER} True"], id="a node that counts as lost"),
        pytest.param([f"echo {AFTER} False"], id="a node that is not ready for another reason"),
        pytest.param(["exit 1"], id="a deleted Node"),
    ],
)
def test_the_wait_for_a_node_ends_with_its_first_contact(host, answers):
    cases = [f"{number}) {answer} ;;" for number, answer in enumerate(answers, 1)]
    host.add_script("kubectl", "echo >>count", "case $(grep -c '' count) in", *cases, "esac")

    wait_for_node_contact(host, "m1")

    assert [True] * len(answers) == ["--namespace=kube-node-lease lease/m1 node/m1" in call for call in host.calls]


def test_a_node_that_stays_lost_does_not_fail_the_step(host):
    host.add_script("kubectl", f"echo {BEFORE} Unknown")

    wait_for_node_contact(host, "m1")

    assert len(host.calls) > 1
