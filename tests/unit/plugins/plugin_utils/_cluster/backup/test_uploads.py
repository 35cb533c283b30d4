# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the playbook backup says about each volume, and when it fails."""

from __future__ import annotations

import posixpath

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._backup.volumes import Volume
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.backup.uploads import Uploads, report
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils.volume_cluster import cluster
from ansible_collections.quorum.kube.tests.unit.plugins.volumes import DB

REPOSITORIES = {
    "kube_backup_repository": "/cluster",
    "kube_backup_repository_password": "a long enough password",
    "kube_volume_repository": "/workers",
}
VOLUME = Volume("shop/db", "n1", DB)
SENT = {"is_sent": True, "error": "", "age_seconds": 3, "saved": [posixpath.basename(DB)], "left_out": []}
FAILED = {**SENT, "is_sent": False, "error": "no space", "age_seconds": 3 * 3600}


def result(upload=SENT, of_cluster=SENT, volume=VOLUME, other_claims=(), outside_limit=(), **variables):
    topology = cluster(**{**REPOSITORIES, **variables})[0]
    return report(Uploads(topology, "m1", of_cluster, {"n1": upload}, outside_limit), [volume], other_claims)


def test_each_volume_has_the_age_of_its_backup():
    lines = [
        "m1 has sent the cluster to kube_backup_repository",
        "volumes:",
        "  shop/db on n1: in a backup of 0 min ago",
    ]

    assert (lines, []) == result()


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({"upload": FAILED}, "no space; its last backup is 3 h old"),
        ({"upload": {**FAILED, "saved": []}}, "no space"),
        ({"upload": {"unreachable": True}}, "the host is unreachable"),
        ({"upload": {}}, "the host has left the run"),
        ({"upload": {**SENT, "saved": []}}, f"{DB} is missing"),
        ({"upload": {**SENT, "saved": DB}}, f"{DB} is missing"),
        ({"upload": {**SENT, "saved": [], "left_out": [DB]}}, "its directory is a link, or the node's timer"),
        ({"upload": {}, "kube_volume_repository": ""}, "n1 has no kube_volume_repository"),
        ({"upload": {}, "kube_addons": [], "kube_volume_repository": ""}, "kube_addons lacks local-path"),
        ({"volume": VOLUME._replace(node="old")}, "its node is not in the inventory"),
        ({"volume": VOLUME._replace(path="/mnt/db")}, "its path is not one that the add-on"),
        ({"other_claims": ["shop/db"]}, "it is a local or hostPath volume"),
    ],
)
def test_a_volume_that_is_not_saved_fails_the_run(changes, expected):
    lines, failures = result(**changes)

    assert lines[-1].partition(": not saved: ")[2].startswith(expected)
    assert ["1 volume not saved: shop/db"] == [failure.partition(".")[0] for failure in failures]


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({"kube_volume_backup_exclude": ["shop/*"], "other_claims": ["shop/own"]}, "leaves it out"),
        ({"outside_limit": ["n1"]}, "not saved, because --limit excludes its node"),
        ({"kube_backup_repository": "", "kube_volume_repository": ""}, "no backup has the data of 1 local-path volume"),
        ({"upload": {**SENT, "error": "no prune"}}, "n1 has failed after its upload: no prune"),
    ],
)
def test_what_the_user_has_chosen_or_what_loses_no_data_is_only_named(changes, expected):
    lines, failures = result(**{"upload": FAILED, **changes})

    assert (True, []) == (expected in lines[-1], failures)


def test_a_cluster_that_is_not_in_its_repository_fails_the_run():
    assert ["m1 has not sent the cluster to its repository: no space"] == result(of_cluster=FAILED).failures
