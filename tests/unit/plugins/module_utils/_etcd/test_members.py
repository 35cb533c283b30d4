# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parsing of responses recorded from etcd 3.5.33, 3.6.14 and 3.7.3."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._etcd.members import (
    EndpointStatus,
    Member,
    by_id,
    by_peer_url,
    health_error,
    hex_id,
    lag,
    leader_id,
    parse_members,
    parse_status,
)

LIST = """{"header":{"cluster_id":"807467121879225785","member_id":"7562494991401115402","raft_term":"6"},"members":[
{"ID":"3045503665355655508","name":"m10","peerURLs":["https://10.77.0.11:2380"],"clientURLs":["https://10.77.0.11:2379"]},
{"ID":"5527771478687672310","name":"m1","peerURLs":["https://10.77.0.1:2380"],"clientURLs":["https://10.77.0.1:2379"]},
{"ID":"7562494991401115402","peerURLs":["https://10.77.0.111:2380"],"isLearner":true}]}"""

M1 = Member("4cb696df5ab6e7f6", "m1", ("https://10.77.0.1:2380",), ("https://10.77.0.1:2379",), False)
M10 = Member("2a43cd72a7ac8954", "m10", ("https://10.77.0.11:2380",), ("https://10.77.0.11:2379",), False)
NAMELESS = Member("68f361207a225f0a", "", ("https://10.77.0.111:2380",), (), True)

HEADER = (
    '{"header":{"cluster_id":"14706971188910460418","member_id":"517730573628343671","revision":"1","raft_term":"2"},'
)
RAFT = '"leader":"517730573628343671","raftIndex":"4","raftTerm":"2","raftAppliedIndex":"4","dbSizeInUse":"24576"'
LATER = ',"storageVersion":"3.6.0","dbSizeQuota":"2147483648","downgradeInfo":{}}'
ANSWERS = {
    "3.5.33": HEADER + '"version":"3.5.33","dbSize":"36864",' + RAFT + "}",
    "3.6.14": HEADER + '"version":"3.6.14","dbSize":"36864",' + RAFT + LATER,
    "3.7.3": HEADER + '"version":"3.7.3","dbSize":"36864",' + RAFT + LATER,
}
BASELINE = EndpointStatus("a", "c", "3.6.14", "b", 2, 9, 9, 5, 100, 50, False, ())


def test_members_have_hex_ids_and_are_sorted_by_name():
    found = parse_members(json.loads(LIST))

    assert ("b34b311b76b15b9", (NAMELESS, M1, M10)) == (found.cluster_id, found.members)
    assert ((M1, M10), 2) == (found.voters, found.quorum)


@pytest.mark.parametrize("version", ANSWERS)
def test_parses_the_status_of_each_version(version):
    own, cluster = f"{517730573628343671:x}", f"{14706971188910460418:x}"

    found = parse_status(json.loads(ANSWERS[version]))

    assert EndpointStatus(own, cluster, version, own, 2, 4, 4, 1, 36864, 24576, False, ()) == found
    assert (True, "") == (found.is_leader, health_error(found))


@pytest.mark.parametrize(
    ("expected", "url"),
    [
        (M1, "https://10.77.0.1:2380"),
        (M10, "https://10.77.0.11:2380"),
        (NAMELESS, "https://10.77.0.111:2380"),
        (None, "https://10.77.0.1:238"),
        (None, "10.77.0.1"),
    ],
)
def test_E3_matches_the_exact_peer_url(expected, url):
    assert expected == by_peer_url(parse_members(json.loads(LIST)).members, url)


def test_E3_matches_the_exact_id():
    found = parse_members(json.loads(LIST)).members

    assert (M10, None) == (by_id(found, "2a43cd72a7ac8954"), by_id(found, "2a43"))


@pytest.mark.parametrize(
    ("expected", "number"), [("", None), ("", "0"), ("a", "10"), ("ffffffffffffffff", str(2**64 - 1))]
)
def test_ids_are_hexadecimal_and_zero_is_empty(expected, number):
    assert expected == hex_id(number)


@pytest.mark.parametrize(
    ("expected", "response", "why"),
    [
        pytest.param("", BASELINE, "", id="a follower that knows its leader"),
        pytest.param("", BASELINE._replace(learner=True), "", id="a learner"),
        pytest.param("no leader", BASELINE._replace(leader=""), "", id="no leader"),
        pytest.param("alarm:NOSPACE", BASELINE._replace(errors=("alarm:NOSPACE",)), "", id="an alarm"),
        pytest.param("Connection refused", None, "Connection refused", id="no response"),
        pytest.param("no response", None, "", id="no response and no reason"),
    ],
)
def test_E13_a_response_alone_does_not_mean_healthy(expected, response, why):
    assert expected == health_error(response, why)


def test_the_leader_is_the_one_of_the_highest_term():
    stale = BASELINE._replace(leader="old", term=1)

    assert "b" == leader_id([stale, None, BASELINE, BASELINE._replace(leader="", term=3)])
    assert "" == leader_id([None, BASELINE._replace(leader="")])


def test_lag_counts_unapplied_entries():
    assert 3 == lag([BASELINE._replace(applied=12), None, BASELINE], BASELINE)
    assert 0 == lag([], BASELINE)


@pytest.mark.parametrize(
    ("expected", "response"),
    [
        pytest.param("", {}, id="3.5 reports nothing"),
        pytest.param("", {"downgradeInfo": {}}, id="none"),
        pytest.param("3.6", {"downgradeInfo": {"enabled": True, "targetVersion": "3.6.0"}}, id="announced"),
        pytest.param("", {"downgradeInfo": {"enabled": False, "targetVersion": "3.6.0"}}, id="reverted"),
    ],
)
def test_parses_the_downgrade_target(expected, response):
    assert expected == parse_status(response).downgrade
