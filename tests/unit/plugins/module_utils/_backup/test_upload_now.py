# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module backup_upload. tests/kubernetes/test_volumes.py runs it with the real restic."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._backup.host.upload_state import VOLUMES, write_state
from ansible_collections.quorum.kube.plugins.module_utils._backup.repository import UploadState
from ansible_collections.quorum.kube.plugins.modules.internal import backup_upload

OLD = UploadState(1_800_000_000 - 7200, saved=("old",))
NEW = UploadState(1_800_000_000, saved=("old", "new"))


def send(host, *runs, active="inactive", url="/repository", **options):
    """Each start of the service leaves the next state of `runs`, and fails if that has an error."""
    host.write(VOLUMES.settings, json.dumps({"repository": {"url": "/repository"}}))
    write_state(host, OLD, VOLUMES)
    for number, state in enumerate(runs):
        host.write(f"/runs/{number}", json.dumps(state._asdict()))
    start = f'mv "runs/$(ls runs | head -n 1)" .{VOLUMES.state} && grep -q \'"error": ""\' .{VOLUMES.state}'
    host.add_script("systemctl", f'if [ "$1" = show ]; then echo ActiveState={active}; else {start}; fi')
    return host.run_module(backup_upload, job="volumes", url=url, **options)


def test_a_new_backup_is_reported_with_its_volumes(host):
    expected = {
        "changed": True,
        "is_sent": True,
        "error": "",
        "age_seconds": 0,
        "saved": ["old", "new"],
        "left_out": [],
    }

    assert expected == send(host, NEW)


def test_an_upload_that_has_begun_earlier_does_not_count(host):
    result = send(host, OLD._replace(last_good=NEW.last_good - 1), NEW, active="activating")

    assert (True, ["old", "new"]) == (result["is_sent"], result["saved"])


@pytest.mark.parametrize(
    ("state", "expected"),
    [
        pytest.param(OLD._replace(error="no space"), (False, "no space", 7200), id="the upload fails"),
        pytest.param(NEW._replace(error="no prune"), (True, "no prune", 0), id="only the retention fails"),
        pytest.param(OLD, (False, f"see journalctl --unit={VOLUMES.unit}.service", 7200), id="nothing is recorded"),
    ],
)
def test_only_a_new_good_backup_counts_as_sent(host, state, expected):
    result = send(host, state)

    assert expected == (result["is_sent"], result["error"], result["age_seconds"])


def test_a_timer_with_another_repository_is_not_started(host):
    result = send(host, NEW, url="/new")

    assert "another repository than the inventory" in result["error"]
    assert (False, []) == (result["is_sent"], host.calls)


def test_a_node_without_its_timer_needs_site(host):
    result = host.run_module(backup_upload, job="cluster", url="/repository")

    assert "the node has no timer for its repository; run quorum.kube.site --tags backup_repository" == result["error"]
