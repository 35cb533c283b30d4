# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which volume comes from which snapshot, and what a plan says about the others."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._backup.retention import Listed
from ansible_collections.quorum.kube.plugins.module_utils._backup.volumes import DEFAULT_PARENT, Volume, volume_name
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.backup import repository
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.backup.volume_plan import (
    CAUTION,
    START_EMPTY,
    VolumeContext,
    plan_volume_restore,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.backup.volume_storage import VolumeStorage
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils.volume_cluster import cluster
from ansible_collections.quorum.kube.tests.unit.plugins.volumes import DB, FILES, directory

MIB = 1 << 20
SENDS = {"kube_volume_repository": "/storage", "kube_backup_repository_password": "a long enough password"}
VOLUME = Volume("shop/db", "n1", DB)
BLANK = {"paths": [], "free_bytes": {DEFAULT_PARENT: 1000 * MIB}}
REPLACE = {
    "kube_restore_claims": ["shop/db"],
    "kube_restore_from": "repository:11111111",
    "kube_confirm": "volume_restore:example",
}


def snapshot(day, *paths):
    tags = tuple(f"bytes={volume_name(path)}:{100 * MIB}" for path in paths)
    return Listed(str(day) * 64, day * 86400, "", "n1", "ca=a", paths, tags)


SNAPSHOTS = [snapshot(1, DB), snapshot(2, DB, FILES), snapshot(3, FILES)]


def plan(volumes=(VOLUME,), state=BLANK, snapshots=SNAPSHOTS, users=(), check_mode=False, **variables):
    def listing(_host):
        assert snapshots is not None, "the plan needs no repository"
        return snapshots

    states = {"n1": state} if state else {}
    context = VolumeContext(cluster(**{**SENDS, **variables})[0], volumes, states, listing, dict(users))
    return plan_volume_restore(context, check_mode, lambda _text: None)


def sources(result):
    return [(each.snapshot[0], each.source, each.replaces) for each in result.downloads.get("n1", ())]


def test_a_missing_volume_comes_from_the_newest_snapshot_that_has_it():
    result = plan()

    assert [("2", DB, False)] == sources(result)
    assert (
        "volumes to restore:\n  shop/db on n1, from repository:22222222 of 1970-01-03 00:00:00 UTC (100 MiB)"
        == result.text()
    )
    assert CAUTION in result.as_dict()["result"]


def test_a_directory_that_exists_stays_and_needs_no_repository():
    result = plan(state={**BLANK, "paths": [DB]}, snapshots=None)

    assert ([], False) == (sources(result), result.as_dict()["needs_attention"])


@pytest.mark.parametrize(
    ("changes", "reason"),
    [
        (
            {"volumes": [VOLUME._replace(node="old")]},
            (
                "it is bound to the node old, and no host has that name now; "
                "to get it back, give a new host that name, at any address"
            ),
        ),
        ({"kube_volume_backup_exclude": ["shop/*"]}, "kube_volume_backup_exclude leaves it out"),
        ({"kube_volume_repository": ""}, "n1 has no kube_volume_repository, so its volumes are in no backup"),
        ({"snapshots": SNAPSHOTS[2:]}, "no snapshot in volumes-n1 has it"),
        ({"snapshots": [snapshot(1, directory("shop/db", 9))]}, "no snapshot in volumes-n1 has it"),
    ],
)
def test_a_plan_names_a_volume_that_does_not_come_back(changes, reason):
    result = plan(**changes)

    assert [f"  shop/db: {reason}", START_EMPTY] == result.as_dict()["result"].splitlines()[1:]
    assert ([], ["shop/db"]) == (sources(result), result.as_dict()["lost"])


@pytest.mark.parametrize(
    ("changes", "reason"),
    [
        ({"state": None}, "n1 is unreachable, has failed, or is outside --limit"),
        ({"volumes": [VOLUME._replace(path="/etc/cron.d")]}, "one that the add-on local-path has chosen"),
    ],
)
def test_a_plan_names_a_volume_that_it_cannot_check(changes, reason):
    result = plan(**changes)

    assert reason in result.unchecked["shop/db"]
    assert ([], True) == (sources(result), result.as_dict()["needs_attention"])


@pytest.mark.parametrize("path", [DB, directory("shop/db", 9)], ids=["the same claim", "one that was created again"])
def test_a_replacement_takes_the_snapshot_with_the_id(path):
    result = plan([VOLUME._replace(path=path)], {**BLANK, "paths": [path]}, **REPLACE)

    assert [("1", DB, True)] == sources(result)
    assert path == result.downloads["n1"][0].path


def test_without_an_id_the_plan_lists_the_snapshots_of_the_claim():
    result = plan(kube_restore_claims=["shop/db"])

    assert ["repository:22222222", "repository:11111111"] == [line.split()[0] for line in result.notes[1:-1]]
    assert [] == sources(result)


def test_check_mode_needs_no_confirmation():
    assert [("1", DB, True)] == sources(plan(check_mode=True, **{**REPLACE, "kube_confirm": ""}))


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({"state": {**BLANK, "free_bytes": {DEFAULT_PARENT: 355 * MIB}}}, "n1: 355 MiB free in .*356 MiB"),
        ({"volumes": [VOLUME._replace(path=directory("shop/db", 1, "/data/local-path"))]}, "n1: kube_data_dir.*/data,"),
        ({"kube_restore_from": "backup.vault"}, "no file has volumes"),
        ({"kube_restore_from": "repository:11111111"}, "kube_restore_claims: not set"),
        ({"kube_restore_claims": ["shop/other"]}, "shop/other: in no snapshot"),
        ({**REPLACE, "kube_restore_from": ""}, "kube_restore_from: no ID"),
        ({**REPLACE, "kube_confirm": ""}, "volume_restore:example"),
        ({**REPLACE, "users": {"shop/db": ["db-0"]}}, "shop/db: in use by the pod db-0"),
        ({**REPLACE, "volumes": []}, "shop/db: no claim with a volume"),
        ({**REPLACE, "state": None}, "a reachable host"),
        ({**REPLACE, "state": {**BLANK, "free_bytes": {}}}, "0 MiB free"),
        ({**REPLACE, "kube_volume_repository": ""}, "n1: kube_volume_repository: not set"),
        ({**REPLACE, "volumes": [VOLUME._replace(path="/etc")]}, "n1: the path /etc"),
        ({**REPLACE, "kube_restore_from": "repository:44444444"}, "0 snapshots with the ID"),
        ({**REPLACE, "kube_restore_from": "repository:33333333"}, "0 volumes of that name"),
    ],
)
def test_a_plan_refuses(changes, expected):
    with pytest.raises(InputError, match=expected):
        plan(**changes)


def test_the_error_about_space_names_the_largest_claim_and_how_to_leave_it_out():
    sparse = snapshot(1, DB, FILES)._replace(tags=(f"bytes={volume_name(FILES)}:{100 << 30}",))

    with pytest.raises(InputError) as error:
        plan([VOLUME, Volume("shop/files", "n1", FILES)], snapshots=[sparse], kube_volume_backup_exclude=["logs/*"])

    assert (
        "102656 MiB, for 2 volumes; the largest is shop/files, with 102400 MiB; to go on without that one, "
        "add -e 'kube_volume_backup_exclude=logs/*,shop/files', and then run site without it"
    ) == error.value.problems[0].expected


def test_the_advice_to_go_on_without_volumes_ends_with_a_run_of_site(monkeypatch):
    monkeypatch.setenv("PATH", "")

    with pytest.raises(InputError, match=r"exclude=\*/\*', and then run site without it\)$"):
        VolumeStorage(*cluster(**SENDS)).snapshots("n1")


def test_a_restore_skips_a_snapshot_from_the_future(monkeypatch):
    monkeypatch.setattr(repository, "listing", lambda *_arguments: [SNAPSHOTS[0], SNAPSHOTS[1]._replace(time=2**40)])

    assert SNAPSHOTS[:1] == VolumeStorage(*cluster(**SENDS)).snapshots("n1")


def test_the_plan_says_that_a_snapshot_lacks_unreadable_files():
    damaged = snapshot(4, DB)._replace(tags=("incomplete",))

    assert "it lacks files that the node could not read" in plan(snapshots=[*SNAPSHOTS, damaged]).text()


def test_the_list_marks_the_snapshots_from_before_a_claim_was_created_again():
    new = directory("shop/db", 9)

    result = plan(
        [VOLUME._replace(path=new)], snapshots=[snapshot(1, DB), snapshot(2, new)], kube_restore_claims="shop/db"
    )

    assert [False, True] == [line.endswith("created again") for line in result.notes if " UTC " in line]
