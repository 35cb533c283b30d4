# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether an eviction ends a Job."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.jobs import INDEX_FAILURES, job_failure
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import prune_object

EVICTION = {"onPodConditions": [{"type": "DisruptionTarget"}]}


def policy(*rules, limit=0):
    return {
        "backoffLimit": limit,
        "podFailurePolicy": {"rules": [{"action": action, **rule} for action, rule in rules]},
    }


def codes(operator, *values):
    return {"onExitCodes": {"operator": operator, "values": list(values)}}


CASES = {
    "the default": ({}, {"failed": 5}, ""),
    "its last retry": ({}, {"failed": 6}, "its backoffLimit is 6, and it has failed 6 of its pods"),
    "an uncounted failure": (
        {"backoffLimit": 1},
        {"uncountedTerminatedPods": {"failed": ["uid"]}},
        "its backoffLimit is 1, and it has failed 1 of its pods",
    ),
    "no retry": ({"backoffLimit": 0}, {}, "its backoffLimit is 0"),
    "a retry for each index": ({"backoffLimitPerIndex": 2}, {"failed": 50}, ""),
    "its index has used it": ({"backoffLimitPerIndex": 1}, {}, "its backoffLimitPerIndex is 1"),
    "evictions are ignored": (policy(("Ignore", EVICTION)), {}, ""),
    "or counted": (policy(("Count", EVICTION), ("Ignore", EVICTION)), {}, "its backoffLimit is 0"),
    "or fatal": (policy(("FailJob", EVICTION), limit=9), {}, "its podFailurePolicy has the action FailJob"),
    "another exit code": (policy(("FailJob", codes("In", 42)), ("Ignore", EVICTION)), {}, ""),
    "an earlier rule for the signal": (
        policy(("FailJob", codes("NotIn", 1)), ("Ignore", EVICTION)),
        {},
        "its podFailurePolicy has the action FailJob",
    ),
    "both signals are ignored": (policy(("Ignore", codes("In", 137, 143))), {}, ""),
    "only one is": (policy(("Ignore", codes("In", 143))), {}, "its backoffLimit is 0"),
}


@pytest.mark.parametrize(("spec", "status", "expected"), CASES.values(), ids=CASES)
def test_the_eviction_of_one_pod(spec, status, expected):
    pod = prune_object({"kind": "Pod", "metadata": {"annotations": {INDEX_FAILURES: "1"}}})

    assert expected == job_failure({"spec": spec, "status": status}, pod)


def test_no_container_exits_on_a_dead_node():
    job = {"spec": policy(("FailJob", codes("NotIn", 1)), ("Ignore", EVICTION))}

    assert "" == job_failure(job, {}, exits=False)
