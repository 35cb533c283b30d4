# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans for nodes that differ from each other, or from what the collection manages."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._security import security
from ansible_collections.quorum.kube.plugins.module_utils._security.plan import plan
from ansible_collections.quorum.kube.plugins.module_utils._security.security import (
    AUDIT_LOG,
    ENCRYPTION,
    FILES,
    POD_SECURITY,
    Settings,
)
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._security.test_security import (
    NEW,
    OLD,
    POD,
    cluster,
    outline,
)

ALL = {ENCRYPTION: True, AUDIT_LOG: True, POD_SECURITY: "restricted"}


@pytest.mark.parametrize("feature", FILES)
def test_a_feature_with_a_file_of_the_user_on_one_node_is_left_alone_on_all(feature):
    result = plan(ALL, cluster(OLD, b={"user_features": [feature]}))

    assert {frozenset(FILES) - {feature}} == {frozenset(step.settings.features) for step in result.steps}
    assert (feature != ENCRYPTION, feature != ENCRYPTION) == (bool(result.new_key), "secrets a" in outline(result))


def test_one_node_that_encrypts_makes_all_read_and_write_its_key():
    result = plan({}, {**cluster(OLD), "b": NEW._replace(node_name="b")})

    assert (0, [1], 1) == (result.new_key, result.steps[-1].settings.read_keys, result.steps[-1].settings.write_key)


def test_all_nodes_read_a_key_that_one_node_may_have_used():
    result = plan({ENCRYPTION: False}, {**cluster(OLD), "b": NEW._replace(node_name="b")})

    assert [[1]] * len(result.steps) == [step.settings.read_keys for step in result.steps]


def test_a_key_that_the_only_encrypting_node_has_lost_is_not_generated_again():
    with pytest.raises(InputError, match="missing on all"):
        plan(ALL, cluster(OLD, b={"enabled": [ENCRYPTION]}))


def test_a_key_file_without_its_flag_is_not_in_use():
    leftover = OLD._replace(key_checksums={"1": "sum1"}, write_key=1)

    assert ([], []) == (list(leftover.settings.read_keys), outline(plan({}, cluster(leftover))))


def test_an_interrupted_restart_is_repeated():
    assert ["server b"] == outline(plan({}, cluster(NEW, b={"needs_restart": True})))


@pytest.mark.parametrize(
    ("changes", "is_refused"),
    [
        pytest.param({}, False, id="all nodes agree, and nothing is due"),
        pytest.param({"b": {"checksum": "own"}}, True, id="the nodes disagree"),
        pytest.param({"b": {"due": ["kube-proxy"]}}, True, id="a step would get other settings"),
    ],
)
def test_no_step_runs_with_other_settings_than_the_nodes_have_compared(changes, is_refused):
    assert is_refused == bool(plan({}, cluster(NEW._replace(checksum="hosts"), **changes), "controller").problems)


def test_only_an_enabled_feature_gets_a_file_and_flags():
    settings = Settings(None, 0, False, "baseline")
    spec = security.spec_with_features(POD, settings.features)

    assert [FILES[POD_SECURITY]] == list(security.files(settings, {}))
    assert [POD_SECURITY] == security.enabled_features(security.pod_flags({"spec": spec}))
    assert 3 == len(spec["containers"][0]["command"])


def test_a_flag_of_the_user_counts_among_the_arguments_too():
    pod = {"spec": {"containers": [{"command": ["kube-apiserver"], "args": ["--encryption-provider-config=/own"]}]}}

    assert [ENCRYPTION] == security.user_features(security.pod_flags(pod))


def test_a_disabled_audit_log_loses_its_volume_and_an_enabled_one_has_it():
    enabled = security.spec_with_features(POD, {AUDIT_LOG: True})

    assert (2, POD["spec"]) == (
        len(enabled["volumes"]),
        security.spec_with_features({"spec": enabled}, {AUDIT_LOG: False}),
    )


def test_no_key_counts_as_lost_while_a_node_that_may_have_it_is_missing():
    states = cluster(NEW._replace(key_checksums={}))

    assert not plan({}, {**states, "c": None}).steps


def test_a_cluster_of_which_no_node_responds_has_no_steps():
    assert not plan(ALL, {"a": None}).steps


def test_old_keys_that_differ_are_no_obstacle_if_the_user_has_a_file_for_the_encryption():
    own = OLD._replace(user_features=[ENCRYPTION], key_checksums={"1": "sum1"}, needs_rewrite=True)

    assert [] == outline(plan({}, cluster(own, b={"key_checksums": {"1": "other"}})))


@pytest.mark.parametrize(("changes", "expected"), [({}, []), ({"audit_log": False}, ["configuration a"])])
def test_without_an_api_the_configuration_changes_only_together_with_a_server(changes, expected):
    steps = outline(plan(changes, cluster(NEW._replace(configured=None))))

    assert expected == [step for step in steps if step.startswith("configuration")]
