# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.control_plane import wait_for_node_contact

# The clock of the host starts at 08:00:00.
BEFORE, AFTER = "2027-01-15T07:59:59.000000Z", "2027-01-15T08:00:01.000000Z"
BACK, READY_PODS = f"echo {AFTER} True", "echo True True"


@pytest.mark.parametrize(
    "answers",
    [
        pytest.param([BACK, READY_PODS], id="a renewed lease"),
        pytest.param([f"echo {BEFORE} True", BACK, READY_PODS], id="a lease from before the restart"),
        pytest.param([f"echo {AFTER} Unknown", BACK, READY_PODS], id="a node that counts as lost"),
        pytest.param([BACK, "echo True False", BACK, READY_PODS], id="a pod that the node controller has marked"),
        pytest.param([BACK, "echo True FalseContainersNotReady"], id="a pod that is not ready for another reason"),
        pytest.param([f"echo {AFTER} False", READY_PODS], id="a node that is not ready for another reason"),
        pytest.param(["exit 1"], id="a deleted Node"),
    ],
)
def test_the_wait_ends_as_soon_as_the_node_and_its_pods_have_recovered(host, answers):
    cases = [f"{number}) {answer} ;;" for number, answer in enumerate(answers, 1)]
    host.add_script("kubectl", "echo >>count", "case $(grep -c '' count) in", *cases, "esac")

    wait_for_node_contact(host, "m1")

    assert len(answers) == len(host.calls)
    assert all("lease/m1 node/m1" in call or "spec.nodeName=m1" in call for call in host.calls)


def test_a_node_that_stays_lost_does_not_fail_the_step(host):
    host.add_script("kubectl", f"echo {BEFORE} Unknown")

    wait_for_node_contact(host, "m1")

    assert len(host.calls) > 1
