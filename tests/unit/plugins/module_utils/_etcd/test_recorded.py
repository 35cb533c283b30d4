# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Responses of real members of each minor version. `recorded/record.py` records them."""

from __future__ import annotations

import importlib.util
import json
from pathlib import Path

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._etcd.cluster import EtcdCluster, MemberStatus
from ansible_collections.quorum.kube.plugins.module_utils._etcd.defrag import blocking_errors, list_databases
from ansible_collections.quorum.kube.plugins.module_utils._etcd.host.client import RejectedError, parse_response
from ansible_collections.quorum.kube.plugins.module_utils._etcd.host.member import TRANSIENT
from ansible_collections.quorum.kube.plugins.module_utils._etcd.members import (
    by_peer_url,
    health_error,
    leader_id,
    parse_members,
    parse_status,
)
from ansible_collections.quorum.kube.plugins.module_utils._etcd.membership import MembershipView, plan_join
from ansible_collections.quorum.kube.plugins.module_utils._etcd.versions import NEWEST, parse_version

DIRECTORY = Path(__file__).parent / "recorded"
VERSIONS = sorted(path.stem for path in DIRECTORY.glob("*.json"))
PROGRAM = Path(__file__).resolve().parents[5] / "roles" / "etcd" / "files" / "etcd_backup.py"
DOWN = "http://127.0.0.1:23990: Connection refused"


@pytest.fixture(params=VERSIONS)
def version(request):
    return request.param


@pytest.fixture
def recording(version):
    return json.loads((DIRECTORY / f"{version}.json").read_text())


@pytest.fixture
def backup(monkeypatch):
    monkeypatch.syspath_prepend(PROGRAM.parent)
    spec = importlib.util.spec_from_file_location("etcd_backup", PROGRAM)
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


def statuses(answers):
    return {name: parse_status(answer) if answer else None for name, answer in answers.items()}


def cluster(part):
    """Return the cluster in one part of a recording."""
    found = parse_members(part["members"])
    by_name = statuses(part["statuses"])
    entries = tuple(
        MemberStatus(member, by_name.get(member.name), "" if by_name.get(member.name) else DOWN)
        for member in found.members
    )
    return EtcdCluster(found, entries, ())


def test_the_newest_patch_of_each_minor_version_is_recorded():
    assert [str(version) for dummy, version in sorted(NEWEST.items())] == VERSIONS


def test_healthy_members(version, recording):
    found, by_name = parse_members(recording["well"]["members"]), statuses(recording["well"]["statuses"])

    assert [("m1", 23791, False), ("m10", 23991, False), ("m2", 23891, False)] == [
        (member.name, int(member.peer_urls[0].rpartition(":")[2]), member.learner) for member in found.members
    ]
    assert ["", "", ""] == [health_error(one) for one in by_name.values()]
    assert {version} == {one.version for one in by_name.values()}
    assert {member.id for member in found.members} == {one.id for one in by_name.values()}
    assert {found.cluster_id} == {one.cluster_id for one in by_name.values()}
    assert [leader_id(list(by_name.values()))] == [one.id for one in by_name.values() if one.is_leader]
    assert {6} == {one.revision for one in by_name.values()}
    assert all(one.size >= one.in_use > 0 for one in by_name.values())


def test_E3_matches_the_exact_peer_url(recording):
    found = parse_members(recording["well"]["members"]).members

    assert "m1" == by_peer_url(found, "http://127.0.0.1:23791").name
    assert by_peer_url(found, "http://127.0.0.1:2379") is None


def test_a_learner_has_no_name_until_it_starts_and_no_vote_until_it_is_promoted(recording):
    before, after = parse_members(recording["learner"]["members"]), parse_members(recording["learner"]["started"])
    new, started = (by_peer_url(found.members, "http://127.0.0.1:24091") for found in (before, after))

    assert ("", (), True) == (new.name, new.client_urls, new.learner)
    assert new._replace(name="m3", client_urls=("http://127.0.0.1:24090",)) == started
    assert (3, 2) == (len(after.voters), after.quorum)
    learner = parse_status(recording["learner"]["statuses"]["m3"])
    assert (True, "") == (learner.learner, health_error(learner))


@pytest.mark.parametrize("refusal", ["promotion", "hasty addition"])
def test_transient_rejections_are_recognized(recording, refusal):
    refused = recording["learner"][refusal]

    with pytest.raises(RejectedError) as error:
        parse_response("https://h", refused["status"], json.dumps(refused["answer"]))

    assert any(reason in str(error.value) for reason in TRANSIENT)


@pytest.mark.parametrize(
    ("refusal", "reason"), [("compacted", "has been compacted"), ("unknown member", "member not found")]
)
def test_rejections_of_repeated_requests_are_recognized(recording, refusal, reason):
    refused = recording["refusals"][refusal]

    with pytest.raises(RejectedError, match=reason):
        parse_response("https://h", refused["status"], json.dumps(refused["answer"]))


def test_E21_the_member_that_is_full_is_known_by_its_alarm(recording):
    found = cluster({**recording["well"], **recording["full"]})

    assert {"m2"} == {db.member.name for db in list_databases(found) if db.nospace}
    assert [] == blocking_errors(found)
    assert all("NOSPACE" in one.health_error for one in found.statuses)
    assert "mvcc: database space exceeded" in recording["full"]["write"]["answer"]["message"]


def test_E9_one_failed_member_can_be_replaced(version, recording):
    found = cluster(recording["one down"])
    healthy = {one.member.id for one in found.statuses if not one.health_error}
    view = MembershipView(found.member_list, healthy, healthy, parse_version(version))

    assert {"m10": DOWN} == {one.member.name: one.health_error for one in found.statuses if one.health_error}
    assert ["remove", "add", "start", "promote"] == [
        step.verb for step in plan_join(view, "m10", "http://127.0.0.1:23991", has_data=False)
    ]


def test_E9_two_failed_members_mean_no_leader_and_no_join(version, recording):
    found = cluster(recording["two down"])
    view = MembershipView(found.member_list, set(), {found.statuses[0].member.id}, parse_version(version))

    assert "no leader" == found.statuses[0].health_error
    assert (
        recording["two down"]["linearizable members"] is None
        or "status" in recording["two down"]["linearizable members"]
    )
    with pytest.raises(InputError, match="quorum is lost: 0 of 3 voting members healthy, quorum 2"):
        plan_join(view, "m10", "http://127.0.0.1:23991", has_data=False)


def test_E13_a_snapshot_comes_from_a_healthy_follower(recording, backup):
    well = recording["well"]["etcdctl"]["endpoint status"]
    leading = {
        entry["Endpoint"] for entry in well if entry["Status"]["leader"] == entry["Status"]["header"]["member_id"]
    }

    assert 1 == len(leading)
    assert backup.best_member(well) not in leading
    assert "http://127.0.0.1:24090" != backup.best_member(recording["learner"]["etcdctl"]["endpoint status"])
    assert backup.best_member(recording["full"]["etcdctl"]["endpoint status"]) is not None
    assert "http://127.0.0.1:23990" not in {
        entry["Endpoint"] for entry in recording["one down"]["etcdctl"]["endpoint status"]
    }
    assert backup.best_member(recording["one down"]["etcdctl"]["endpoint status"]) is not None
    assert backup.best_member(recording["two down"]["etcdctl"]["endpoint status"]) is None


def test_E13_etcdctl_and_the_gateway_list_the_same_members(recording):
    spoken = recording["well"]["etcdctl"]["member list"]

    assert {(f"{member['ID']:x}", member["name"]) for member in spoken["members"]} == {
        (member.id, member.name) for member in parse_members(recording["well"]["members"]).members
    }


def test_a_snapshot_reports_revision_and_keys(recording):
    assert (6, 1) <= (recording["snapshot"]["revision"], recording["snapshot"]["totalKey"])
