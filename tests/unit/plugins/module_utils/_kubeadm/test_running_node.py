# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which changes a running node can make, and how the fields of its configuration are compared."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.allocatable import (
    reservation_problems,
    with_kubelet_defaults,
)
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.fields import (
    Change,
    as_diff,
    change_text,
    changes,
    flatten,
    with_changes,
)
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.next_step import ApiServer, HostState, next_step
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.node_defaults import (
    kubelet_drop_in,
    without_default_thresholds,
)
from ansible_collections.quorum.kube.plugins.module_utils._kubelet.kubelet_settings import KubeletChange
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import kube_object

STATIC = {"cpuManagerPolicy": "static"}


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ({}, {**STATIC, "maxPods": 50}, True),
        (STATIC, {**STATIC, "kubeReserved": {"cpu": "1"}}, True),
        (STATIC, {**STATIC, "kubeReserved": {"memory": "1Gi"}}, False),
        ({}, {"kubeReserved": {"cpu": "1"}}, False),
    ],
)
def test_only_a_change_of_assigned_cpus_or_memory_needs_a_drain(old, new, expected):
    change = KubeletChange({}, old, new)

    assert (expected, expected) == (change.needs_drain, change.resets_managers)


@pytest.mark.parametrize("new", [{"podPidsLimit": 4096}, {"featureGates": {"New": True}}, {"fieldOfTomorrow": 1}])
def test_a_field_without_a_class_needs_a_drain_but_the_managers_keep_their_state(new):
    change = KubeletChange({}, {}, new)

    assert (True, False) == (change.needs_drain, change.resets_managers)


def test_no_default_of_the_collection_needs_a_drain():
    """Otherwise a lost drop-in, or a new release of the collection, would drain every node."""
    assert not KubeletChange({}, {}, {**kubelet_drop_in(2**32, 0, {}), "resolvConf": "/a"}).needs_drain


def test_the_plan_has_each_field_with_its_cost():
    change = KubeletChange({}, {}, {"maxPods": 150, "podPidsLimit": 9, "staticPodURLHeader": {"Cookie": ["hidden"]}})

    assert [
        ("maxPods 110 → 150", "restarts the kubelet", "restart"),
        ("podPidsLimit the default → 9", "drains the node and restarts the kubelet", "drain"),
        ("staticPodURLHeader.Cookie changes", "drains the node and restarts the kubelet", "drain"),
    ] == list(change.differences())


@pytest.mark.parametrize(
    ("old", "new", "is_rejected"), [(False, True, False), (None, False, False), (True, False, True)]
)
def test_a_kubelet_can_start_but_not_stop_to_request_its_certificate(old, new, is_rejected):
    change = KubeletChange({}, {"serverTLSBootstrap": old}, {"serverTLSBootstrap": new})

    assert is_rejected == bool(list(change.problems("n1")))


def test_huge_pages_are_not_allocatable_and_a_static_pod_keeps_its_room():
    capacity = {"cpu": "2", "memory": "4Gi", "hugepages-2Mi": "2Gi", "pods": "110"}
    node = kube_object("Node", "n1", status={"capacity": capacity, "allocatable": {**capacity, "memory": "2Gi"}})
    spec = {"containers": [{"resources": {"requests": {"memory": "1Gi"}}}]}
    static = kube_object(
        "Pod", "static", spec=spec, creationTimestamp="2", annotations={"kubernetes.io/config.mirror": ""}
    )
    pods = [static, kube_object("Pod", "web", spec=spec, creationTimestamp="1")]

    (problem,) = reservation_problems(node, pods, {"kubeReserved": {"memory": "1Mi"}}, 4 * 2**30)

    assert problem.found.endswith("would stop shop/web")
    assert [] == list(reservation_problems(node, pods * 2, {}, 4 * 2**30))


@pytest.mark.parametrize(("merges", "count"), [(False, 5), (True, 1)])
def test_own_thresholds_replace_those_of_the_kubelet_unless_they_merge(merges, count):
    drop_in = {"evictionHard": {"memory.available": "1Gi"}, "mergeDefaultEvictionSettings": merges}

    assert count == len(without_default_thresholds(drop_in)["evictionHard"])


def test_two_unknown_cas_are_not_the_same():
    assert "foreign" == next_step("n1", ["m1"], HostState(["kubelet.conf"], "", None), [ApiServer("m1", "", "")]).state


@pytest.mark.parametrize(
    ("old", "new", "differs"),
    [
        ("30m0s", "30m", False),
        ("30m", "31m", True),
        ("", "0s", True),
        ([{"a": 1, "b": ""}], [{"a": 1}], False),
        ([{"a": 1}], [{"a": 2}], True),
    ],
)
def test_the_spelling_of_go_is_no_change(old, new, differs):
    assert differs == bool(changes({("field",): old}, {("field",): new}, [("field",)]))


def test_a_change_keeps_all_other_fields_and_entries():
    document = {"a": 1, "b": 2, "apiServer": {"certSANs": ["x", "y"], "extraArgs": [{"name": "v"}, {"name": "own"}]}}
    applied = [
        Change(("a",), 1, None),
        Change(("c", "d"), None, 3),
        Change(("apiServer", "certSANs", "x"), True, None),
        Change(("apiServer", "certSANs", "z"), None, True),
        Change(("apiServer", "extraArgs", "v"), [], None),
    ]

    assert {
        "b": 2,
        "c": {"d": 3},
        "apiServer": {"certSANs": ["y", "z"], "extraArgs": [{"name": "own"}]},
    } == with_changes(document, applied)


@pytest.mark.parametrize("document", [{"extraArgs": {"v": "2"}}, {"extraArgs": ["--v=2"]}, {"certSANs": "api"}])
def test_a_list_of_another_form_is_rejected(document):
    with pytest.raises(InputError):
        flatten(document)


@pytest.mark.parametrize(
    "change", [Change(("extraEnvs", "API_TOKEN"), "hidden", None), Change(("proxy",), None, "http://a:hidden@proxy")]
)
def test_a_diff_shows_no_secret(change):
    assert "hidden" not in str(as_diff("title", [change])) + change_text(change)


def test_a_kubelet_can_return_to_the_value_with_which_it_has_joined():
    old, new = {"cgroupDriver": "cgroupfs"}, {"cgroupDriver": "systemd"}

    assert [0, 1] == [len(list(KubeletChange(base, old, new).problems("n1"))) for base in (new, old)]
    assert [] == list(KubeletChange({}, {"serverTLSBootstrap": "stale"}, {"serverTLSBootstrap": True}).problems("n1"))


def test_a_field_that_the_drop_in_loses_is_inherited_only_with_the_same_value_and_no_flag_overrides_it():
    change = KubeletChange({"maxPods": 50, "podPidsLimit": 2}, {"maxPods": 50, "podPidsLimit": 1, "port": 1}, {})

    assert (["maxPods"], []) == (change.inherited(), list(change.overridden("n1", {"port": "2"})))


@pytest.mark.parametrize(
    ("old", "new", "limit", "expected_effects"),
    [
        ({}, {"maxPods": 50, "evictionHard": {"pid.available": "1"}}, {"maxPods": 50}, []),
        ({"maxPods": 50}, {}, {"maxPods": 110}, ["pressure"]),
        ({}, {"cpuManagerPolicy": "static", "systemReserved": {"cpu": "1"}}, {}, ["restarts"]),
    ],
)
def test_a_change_knows_whether_it_limits_the_pods_and_which_checks_say_nothing(old, new, limit, expected_effects):
    change = KubeletChange({}, old, new)

    assert (limit, expected_effects) == (change.pod_limit, change.expected_effects)


@pytest.mark.parametrize("merges", [False, True])
def test_the_default_thresholds_reserve_room_only_if_they_apply(merges):
    configuration = {"evictionHard": {"nodefs.available": "1%"}, "mergeDefaultEvictionSettings": merges}

    assert merges == ("memory.available" in with_kubelet_defaults(configuration)["evictionHard"])


@pytest.mark.parametrize(("priority", "stopped"), [(2_000_000_000, "old"), (1_999_999_999, "new")])
def test_a_critical_pod_keeps_its_room_before_an_older_one(priority, stopped):
    capacity = {"cpu": "2", "memory": "2Gi", "pods": "110"}
    node = kube_object("Node", "n1", status={"capacity": capacity, "allocatable": capacity})
    spec = {"containers": [{"resources": {"requests": {"memory": "1Gi"}}}]}
    old = kube_object("Pod", "old", spec=spec, creationTimestamp="1")
    new = kube_object("Pod", "new", spec={**spec, "priority": priority}, creationTimestamp="2")

    (problem,) = reservation_problems(node, [old, new], {"kubeReserved": {"memory": "1Mi"}}, 2 * 2**30)

    assert problem.found.endswith(f"would stop shop/{stopped}")
