# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What status says about the volumes of local-path, and for which of that a run fails."""

from __future__ import annotations

import posixpath

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._backup.repository import UploadHealth
from ansible_collections.quorum.kube.plugins.module_utils._backup.volumes import Volume, VolumeHealth
from ansible_collections.quorum.kube.plugins.module_utils._base.data import as_data
from ansible_collections.quorum.kube.plugins.module_utils._status.health import ClusterHealth, HostHealth
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.cluster import (
    problems,
    problems_by_check,
    render,
    warnings,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.comparison import as_problems, compare
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.context import StatusContext, host_status
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.status.test_checks import NODE
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils.volume_cluster import cluster
from ansible_collections.quorum.kube.tests.unit.plugins.volumes import DB

VOLUME = Volume("shop/db", "n1", DB, created=100)
SAVED = VolumeHealth((DB,), 1000, (posixpath.basename(DB),), UploadHealth(3 * 3600, ""))
NODES = tuple(NODE._replace(name=name, labels=(f"kubernetes.io/hostname={name}",)) for name in ("m1", "n1"))


def status(volumes=(VOLUME,), state=SAVED, other_claims=(), **variables):
    """`state` is that of n1, or None if it is unreachable."""
    of_cluster = ClusterHealth(nodes=NODES, volumes=tuple(volumes), other_claims=tuple(other_claims))
    m1 = {"health": as_data(HostHealth(cluster=of_cluster))}
    n1 = {"health": as_data(HostHealth(volumes=state))} if state else {"unreachable": True, "msg": "timed out"}
    return StatusContext(cluster(**variables)[0], [host_status("m1", {"host": m1}), host_status("n1", {"host": n1})])


def of_volumes(faults):
    return {check: [str(fault) for fault in own] for check, own in faults.items() if own and "volumes." in check}


LOST = {"state": SAVED._replace(paths=())}
REMOVED = {"volumes": [VOLUME._replace(node="old")]}
FAILING = {"state": SAVED._replace(uploads=UploadHealth(3 * 3600, "no space"))}
LEFT_OUT = {"state": SAVED._replace(saved=(), left_out=(DB,))}
REPOSITORY = {"kube_backup_repository": "/cluster", "kube_backup_repository_password": "a long enough password"}
ALL_SEND = {**REPOSITORY, "kube_volume_repository": "/workers"}
HAND_MADE = {"other_claims": ["shop/uploads"]}


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({}, "1; 1 in a backup of 3 h ago, 0 in no backup"),
        ({"state": SAVED._replace(saved=())}, "1; 1 in no backup"),
        ({"state": SAVED._replace(uploads=None)}, "1; 1 in no backup"),
        ({"kube_volume_backup_exclude": ["shop/*"]}, "1; 0 in no backup, 1 excluded"),
        ({"state": None}, "1; 0 in no backup, 1 not checked"),
        (LOST, "1; 0 in no backup, 1 missing"),
        (REMOVED, "1; 0 in no backup, 1 missing"),
        ({"volumes": []}, ""),
    ],
)
def test_one_line_counts_the_volumes(changes, expected):
    assert expected == render(status(**changes)).partition("local-path volumes: ")[2].partition("\n")[0]


@pytest.mark.parametrize(
    ("changes", "check", "expected"),
    [
        ({**LOST, **ALL_SEND}, "volumes.missing", f"on n1: {DB} is missing; run quorum.kube.volume_restore"),
        (REMOVED, "volumes.missing", "shop/db is on the node old, which the cluster no longer has"),
        (FAILING, "volumes.backups", "backup of the volumes from n1: no space (last good one: 3 h ago)"),
        (LEFT_OUT, "volumes.left_out", "of n1 has left out shop/db, which the inventory does not exclude; run"),
    ],
)
def test_a_missing_volume_and_a_failed_backup_are_problems(changes, check, expected):
    (problem,) = of_volumes(problems_by_check(status(**changes)))[check]

    assert expected in problem


@pytest.mark.parametrize(
    ("variables", "lost_claims"),
    [(REPOSITORY, []), ({**ALL_SEND, "kube_volume_backup_exclude": ["shop/*"]}, []), (ALL_SEND, ["shop/db"])],
    ids=["no repository", "excluded", "in no snapshot"],
)
def test_volume_restore_is_not_advised_where_it_cannot_help(variables, lost_claims):
    (problem,) = of_volumes(problems_by_check(status(**LOST, **variables)._replace(lost_claims=lost_claims)))[
        "volumes.missing"
    ]

    assert (False, True) == ("volume_restore" in problem, "delete its claim" in problem)


@pytest.mark.parametrize(
    "changes",
    [
        pytest.param({"state": VolumeHealth((DB,), 1000)}, id="in no backup"),
        pytest.param({**LOST, "volumes": [VOLUME._replace(created=1000)]}, id="created after the host was read"),
        pytest.param({**LOST, "volumes": [VOLUME._replace(path="/mnt/db")]}, id="where the host has not looked"),
        pytest.param({"state": None}, id="unreachable"),
        pytest.param({"state": SAVED._replace(saved=()), **ALL_SEND}, id="created during or after the last backup"),
        pytest.param({**LEFT_OUT, "kube_volume_backup_exclude": ["shop/*"]}, id="left out as the inventory says"),
        pytest.param({**LEFT_OUT, "volumes": []}, id="left out, and no longer bound"),
    ],
)
def test_a_volume_is_no_problem(changes):
    assert {} == of_volumes(problems_by_check(status(**changes)))


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        pytest.param(LOST, [], id="after restore"),
        pytest.param(REMOVED, [], id="after remove_node"),
        pytest.param(LEFT_OUT, [], id="a timer with the settings of an earlier run"),
        pytest.param(FAILING, ["volumes.backups"], id="a backup that now fails"),
    ],
)
def test_a_loss_fails_no_run(changes, expected):
    baseline, context = as_problems(problems_by_check(status())), status(**changes)

    assert expected == list(compare(context, baseline, problems_by_check(context), ()))


def unsent(**changes):
    return [
        line.removeprefix("no backup has the volume of ")
        for line in warnings(status(**changes))
        if "no backup has" in line
    ]


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({**ALL_SEND, **HAND_MADE}, "shop/uploads: it is a local or hostPath volume, but none of the add-on"),
        (REPOSITORY, "shop/db: n1 has no kube_volume_repository; set that and run site"),
        ({**REPOSITORY, "kube_addons": []}, "shop/db: kube_addons lacks local-path"),
        ({**REPOSITORY, "kube_addons": [{"name": "local-path", "src": "a.yml"}]}, "shop/db: kube_addons lacks"),
        ({**ALL_SEND, "volumes": [VOLUME._replace(path="/mnt/db")]}, "shop/db: its path on n1 is not one that"),
        ({**ALL_SEND, "state": VolumeHealth((DB,), 1000)}, "shop/db: n1 has no timer for its repository yet"),
        ({**ALL_SEND, "n1": {"kube_node_name": "other"}}, "shop/db: its node n1 is not in the inventory"),
    ],
)
def test_a_volume_that_no_timer_sends_is_a_warning_with_its_reason(changes, expected):
    (warning,) = unsent(**changes)

    assert warning.startswith(expected)
    assert warning.endswith(", or list the claim in the inventory's kube_volume_backup_exclude")


@pytest.mark.parametrize("is_own_run", [True, False])
def test_an_unsaved_volume_is_a_problem_only_for_the_playbook_status(is_own_run):
    context = status(**REPOSITORY)._replace(is_own_run=is_own_run)

    assert is_own_run == ("no backup has the volume of shop/db" in str(problems(context)))
    assert is_own_run != ("no backup has the volume of shop/db" in str(warnings(context)))


@pytest.mark.parametrize(
    "changes",
    [
        pytest.param(ALL_SEND, id="saved"),
        pytest.param({**ALL_SEND, "state": SAVED._replace(saved=())}, id="new"),
        pytest.param({**ALL_SEND, "state": None}, id="unreachable"),
        pytest.param({**REPOSITORY, **REMOVED}, id="already a problem"),
        pytest.param(HAND_MADE, id="no repository"),
        pytest.param({**REPOSITORY, **HAND_MADE, "kube_volume_backup_exclude": ["shop/*"]}, id="excluded"),
        pytest.param(
            {**ALL_SEND, "volumes": [VOLUME._replace(path="/mnt/db")], "kube_volume_backup_exclude": ["shop/db"]},
            id="excluded, although its directory names no claim",
        ),
    ],
)
def test_a_volume_is_no_warning(changes):
    assert [] == unsent(**changes)
