# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The flags and files of the security features, and the plan that changes them."""

from __future__ import annotations

import itertools
import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._backup.backup import named_files
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._security import security
from ansible_collections.quorum.kube.plugins.module_utils._security.plan import Plan, ServerState, plan
from ansible_collections.quorum.kube.plugins.module_utils._security.security import (
    AUDIT_LOG,
    ENCRYPTION,
    FILES,
    POD_SECURITY,
    Settings,
)

ALL_ON, ALL_OFF = dict.fromkeys(FILES, True), dict.fromkeys(FILES, False)
POD = {
    "spec": {
        "containers": [
            {"command": ["kube-apiserver", "--audit-log-maxage=7"], "volumeMounts": [{"name": "k8s-certs"}]}
        ],
        "volumes": [{"name": "k8s-certs"}],
    }
}
OLD = ServerState("", True, [], [], {}, 0, "", False, False, [], [])
NEW = OLD._replace(enabled=[*FILES], key_checksums={"1": "sum1"}, write_key=1, level="baseline", configured=[*FILES])
REQUESTS = [
    {},
    {ENCRYPTION: True},
    {ENCRYPTION: False},
    {"encryption_key_version": 2},
    {ENCRYPTION: True, AUDIT_LOG: True, POD_SECURITY: "restricted"},
    {ENCRYPTION: False, AUDIT_LOG: False, POD_SECURITY: "privileged"},
]


def with_flags(**flags):
    args = [{"name": name.replace("_", "-"), "value": value} for name, value in flags.items()]
    return {"kind": "ClusterConfiguration", "apiServer": {"extraArgs": args}}


def cluster(state, **changes):
    return {host: state._replace(node_name=host, **changes.get(host, {})) for host in "abc"}


def apply(states, step):
    """Return the states after a step, as the module control_plane_settings leaves them."""
    state, settings = states[step.host], step.settings

    def features(current):
        return [name for name in FILES if settings.features.get(name, name in current)]

    if step.step == "configuration":
        return {host: other._replace(configured=features(other.configured)) for host, other in states.items()}
    if step.step == "server":
        state = state._replace(
            enabled=features(state.enabled),
            key_checksums={str(key): f"sum{key}" for key in settings.read_keys or ()} or state.key_checksums,
            write_key=settings.write_key,
            level=state.level if settings.pod_security == "privileged" else settings.pod_security,
            needs_restart=False,
            needs_rewrite=state.needs_rewrite or settings.write_key != state.write_key,
        )
    return {**states, step.host: state._replace(needs_rewrite=False) if step.step == "finish" else state}


def outline(result):
    return [f"{step.step} {step.host}" for step in result.steps]


@pytest.mark.parametrize(
    ("requested", "flags", "expected"),
    [
        pytest.param({}, {}, Settings([1], 1, True, "baseline"), id="all is on by default"),
        pytest.param(REQUESTS[-1], {}, Settings([], 0, False, "privileged"), id="all can be off"),
        pytest.param(
            {},
            {"encryption_provider_config": "/own", "audit_log_path": "-", "admission_control_config_file": "/own"},
            Settings(None, 1, None, None),
            id="the user's flags win",
        ),
    ],
)
def test_the_settings_of_a_new_cluster(requested, flags, expected):
    assert expected == security.new_cluster_settings(requested, with_flags(**flags))


def test_cis_defaults_yield_to_the_user():
    config = [with_flags(profiling="true"), {"kind": "KubeletConfiguration", "podPidsLimit": -1}]

    cluster, kubelet = security.with_cis_defaults(config)
    flags = security.configured_flags(cluster)

    assert ("true", "false") == (flags["profiling"], flags["service-account-extend-token-expiration"])
    assert -1 == kubelet["podPidsLimit"]


@pytest.mark.parametrize(
    ("fields", "expected"), [({}, True), ({"serverTLSBootstrap": False}, False), ({"tlsCertFile": "own.crt"}, False)]
)
def test_the_api_server_verifies_kubelets_only_if_the_cluster_signs_their_certificates(fields, expected):
    cluster, kubelet = security.with_cis_defaults([with_flags(), {"kind": "KubeletConfiguration", **fields}])

    assert expected == kubelet["serverTLSBootstrap"]
    assert expected == ("kubelet-certificate-authority" in security.configured_flags(cluster))


def test_the_manifest_and_kubeadm_get_the_same_flags_and_keep_those_of_the_user():
    pod = {"spec": security.spec_with_features(POD, ALL_ON)}
    config = security.cluster_with_features(with_flags(audit_log_maxage="7"), ALL_ON)

    assert security.configured_flags(config) == security.pod_flags(pod)
    assert list(FILES) == security.enabled_features(security.pod_flags(pod))
    assert pod["spec"] == security.spec_with_features(pod, ALL_ON) == security.spec_with_features(pod, {})
    assert POD["spec"] == security.spec_with_features(pod, ALL_OFF)
    assert {"audit-log-maxage": "7"} == security.configured_flags(security.cluster_with_features(config, ALL_OFF))


def test_a_backup_finds_all_files():
    files = security.files(Settings([1], 1, True, "baseline"), {1: security.new_key()})

    assert sorted(FILES.values()) == named_files(security.cluster_with_features({}, ALL_ON), files.get)


@pytest.mark.parametrize(("write_key", "first"), [(0, "identity"), (1, "key1"), (2, "key2")])
def test_the_first_provider_writes(write_key, first):
    text = security.encryption_file({1: "a", 2: "b"}, write_key)
    provider = json.loads(text)["resources"][0]["providers"][0]

    assert first == (provider["secretbox"]["keys"][0]["name"] if write_key else next(iter(provider)))
    assert ({1: "a", 2: "b"}, write_key) == security.parse_encryption_file(text)


@pytest.mark.parametrize("text", ["kind: X", "[]", security.encryption_file({1: "a"}, 1).replace("secrets", "*.*")])
def test_an_edited_encryption_file_is_recognized(text):
    assert security.parse_encryption_file(text) is None


@pytest.mark.parametrize("state", [OLD, NEW])
def test_without_variables_a_running_cluster_stays_as_it_is(state):
    assert Plan([], 0, []) == plan({}, cluster(state))


def test_one_node_that_has_lost_its_flags_switches_nothing_off():
    result = plan({}, cluster(NEW, a={"enabled": [ENCRYPTION]}))

    assert [("a", Settings([1], 1, True, "baseline"))] == [(step.host, step.settings) for step in result.steps]


def test_encryption_starts_after_all_can_read():
    result = plan({ENCRYPTION: True}, cluster(OLD))
    servers = ["server a", "server b", "server c"]

    assert [*servers, "configuration a", *servers, "secrets a", "finish a", "finish b", "finish c"] == outline(result)
    assert 1 == result.new_key


@pytest.mark.parametrize(("start", "first", "second"), list(itertools.product([OLD, NEW], REQUESTS, REQUESTS)))
def test_any_run_can_follow_an_interrupted_one(start, first, second):
    for count in range(len(plan(first, cluster(start)).steps) + 1):
        states, stored = cluster(start), {start.write_key}
        for requested, limit in ((first, count), (second, None)):
            for step in plan(requested, states).steps[:limit]:
                states = apply(states, step)
                writers = {state.settings.write_key for state in states.values()}
                stored = writers if step.step == "secrets" else stored | writers
                for state in states.values():
                    assert stored <= {0, *state.settings.read_keys}
                    assert stored == {0} or ENCRYPTION in state.configured, "a node that joins can read"

        assert [] == plan(second, states).steps
        assert [states["a"].settings] * 3 == [state.settings for state in states.values()]
        assert {states["a"].write_key} == stored


def test_a_feature_whose_flags_all_manifests_have_lost_returns():
    steps = plan({}, cluster(NEW._replace(enabled=[]))).steps

    assert [NEW.settings] * 3 == [step.settings for step in steps if step.step == "server"][-3:]


def test_a_node_that_may_be_broken_goes_first():
    states = cluster(NEW, b={"needs_restart": True}, c={"ready": False, "configured": None})

    assert ["server c", "server b", "server a"] == outline(plan({POD_SECURITY: "restricted"}, states))


@pytest.mark.parametrize(
    "states",
    [
        pytest.param({**cluster(NEW), "d": None}, id="a host is down or excluded"),
        pytest.param(cluster(NEW._replace(control_plane=["a", "d"])), id="a node is not in the inventory"),
    ],
)
def test_nothing_changes_without_all_nodes(states):
    result = plan({"encryption_key_version": 2}, states)

    assert ((), ["d"]) == (result.steps, [warning.split()[-1] for warning in result.warnings])
    assert Plan([], 0, []) == plan({}, states)


def test_a_lower_version_of_the_key_is_not_ignored_silently():
    states = cluster(NEW._replace(key_checksums={"2": "a"}, write_key=2))

    assert [] == plan({"encryption_key_version": 2}, states).warnings
    assert "the cluster has the key 2" in plan({"encryption_key_version": 1}, states).warnings[0]


def test_a_feature_of_the_user_on_any_node_stays():
    result = plan({ENCRYPTION: True}, cluster(OLD, b={"user_features": [ENCRYPTION]}))

    warning = "kube_encryption_at_rest has no effect, because the API servers use a file of your own for that"
    assert Plan([], 0, [warning]) == result


@pytest.mark.parametrize(
    ("states", "message"),
    [
        (cluster(NEW, b={"key_checksums": {"1": "other"}}), "different keys"),
        (cluster(NEW._replace(key_checksums={}, write_key=0, needs_restart=True)), "missing on all"),
    ],
)
def test_lost_or_contradictory_keys_are_never_replaced(states, message):
    with pytest.raises(InputError, match=message):
        plan({ENCRYPTION: True}, states)
