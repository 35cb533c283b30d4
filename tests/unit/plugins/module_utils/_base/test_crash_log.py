# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cause of a failure in a log."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.crash_log import (
    MAX_LENGTH,
    failure_cause,
    unit_exit_cause,
)

REMOVED = "the member has been permanently removed from the cluster"
NOISE = ['{"level":"info","msg":"stopped"}', '{"level":"warn","msg":"single port"}', "12", "text"]
LOST_PEER = '{"level":"warn","msg":"lost TCP streaming connection","error":"EOF"}'


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        (f'{{"level":"warn","msg":"server error","error":"{REMOVED}"}}', f"server error: {REMOVED}"),
        ('{"level":"fatal","msg":"failed to open WAL"}', "failed to open WAL"),
        ("panic: invalid freelist page", "panic: invalid freelist page"),
        ("", "lost TCP streaming connection: EOF"),
    ],
)
def test_finds_the_cause_among_its_effects(line, expected):
    assert expected == failure_cause([LOST_PEER, line, LOST_PEER, *NOISE])


def test_a_normal_log_has_no_cause():
    assert ("", "") == (failure_cause(NOISE), failure_cause([]))


KLOG = "E1230 08:00:00.000000    4711 run.go:72] "
EXITED = "kubelet.service: Main process exited, code=exited, status=1/FAILURE"
KILLED = "kubelet.service: Main process exited, code=killed, status=9/KILL"
NEXT_RUN = ["kubelet.service: Scheduled restart job, restart counter is at 3.", "Started kubelet.service - kubelet."]
JOURNALS = {
    "the error of the command": ([KLOG + r'"command failed" err="no \"x\""', KLOG + "later", EXITED], 'no "x"'),
    "the last of several errors": ([KLOG + "survived", KLOG + "deadly", "I1230 stopping", EXITED], "deadly"),
    "the first alert of haproxy": (["[ALERT]    (7) : bad line", "[ALERT]    (7) : Fatal errors", EXITED], "bad line"),
    "an unknown format": (["starting", "ValueError: no", EXITED], "ValueError: no"),
    "a line that arrives after the exit": ([EXITED, "containerd: bad TOML"], "containerd: bad TOML"),
    "no output": ([EXITED], "Main process exited, code=exited, status=1/FAILURE"),
    "a signal": ([KLOG + "survived", KILLED], "Main process exited, code=killed, status=9/KILL"),
    "the last run that has ended": (["panic: old", EXITED, *NEXT_RUN, "new", EXITED, *NEXT_RUN, KLOG + "young"], "new"),
    "no failed run": ([KLOG + "survived"], ""),
    "a long line": (["x" * 9999, EXITED], "x" * MAX_LENGTH),
}


@pytest.mark.parametrize(("journal", "expected"), JOURNALS.values(), ids=JOURNALS)
def test_finds_why_a_unit_has_exited(journal, expected):
    assert expected == unit_exit_cause(journal)
