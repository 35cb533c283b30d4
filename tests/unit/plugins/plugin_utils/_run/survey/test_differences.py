# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lines of the plan for the results of the survey's calls."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.filter.internal.runtime_needs_drain import runtime_needs_drain
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import KUBELET_DROP_IN, KUBELET_UNIT_DROP_IN
from ansible_collections.quorum.kube.plugins.module_utils._linux.files import file_diff, private_diff
from ansible_collections.quorum.kube.plugins.module_utils._security.plan import ServerState
from ansible_collections.quorum.kube.plugins.plugin_utils._run.survey.differences import differences, refusals
from ansible_collections.quorum.kube.plugins.plugin_utils._run.survey.later_parts import later_lines
from ansible_collections.quorum.kube.plugins.plugin_utils._run.survey.walk import Call, Outcome

CONTAINERD = "/etc/containerd/config.toml"
IMAGES = 'version = 3\n[plugins."io.containerd.cri.v1.images"]\n'


def outcome(module, options=None, **result):
    return Outcome(Call(f"quorum.kube.internal.{module}", options or {}), {"changed": True, **result})


def lines(*outcomes, **security):
    return [f"{difference.text}; {difference.cost}" for difference in differences(outcomes, security)]


def written(before, after, path="/a", apply="reload"):
    options = {"name": "haproxy", "files": ["/a"], "apply": apply}
    return lines(outcome("service_config", options, diff=[file_diff(path, before, after)]))


@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        ("a\n  balance first\n", "a\n  balance source\n", "/a: balance first → balance source"),
        ("a\n", "a\nb\n", "/a gets b"),
        ("a {\n}\n", "a {\n}\nb {\n  c\n}\n", "/a gets 2 lines"),
        ("a\n", "a\n", "/a has another owner or mode"),
        ("", "a\n", "/a is missing"),
        ("a\n", "a\nb\nc\nd\ne\n", "/a gets 4 lines"),
        ("a\nb hidden\n", "a\nc\n", "/a gets 1 line and loses 1 line"),
        ("a\n", "a\nstats auth admin:hidden\n", "/a gets 1 line"),
        ("url http://a:hidden@b\n", "url http://b\n", "/a gets 1 line and loses 1 line"),
    ],
)
def test_a_file_shows_a_few_lines_but_none_that_may_be_secret(before, after, expected):
    assert [f"{expected}; applies in place; haproxy reloads"] == written(before, after)


def test_the_cost_is_what_the_module_does_after_it_has_written_the_file():
    assert ["/a is missing; restarts haproxy"] == written("", "a", apply="restart")
    assert ["/b is missing; applies in place"] == written("", "a", "/b", apply="restart")
    assert written("", "a", "/etc/etcd/etcd.service")[0].endswith("restarts etcd; one member at a time")


@pytest.mark.parametrize(
    ("added", "expected", "drains"),
    [
        ("max_concurrent_downloads = 9", "max_concurrent_downloads the default → 9; restarts containerd", False),
        (
            'registry.configs.a.auth.username = "hidden"',
            "registry.configs.a.auth.username changes; restarts containerd",
            False,
        ),
        ('snapshotter = "overlayfs"', "snapshotter the default → overlayfs; restarts containerd", False),
        ('new = "hidden"', "new changes; drains the node and restarts containerd", True),
    ],
)
def test_the_plan_and_the_play_agree_on_a_field_of_containerd(added, expected, drains):
    assert [expected] == written(IMAGES, IMAGES + added, CONTAINERD)
    assert drains == runtime_needs_drain([file_diff(CONTAINERD, IMAGES, IMAGES + added)])


@pytest.mark.parametrize("before", ["", "damaged"])
def test_a_lost_configuration_of_containerd_is_repaired_without_a_drain(before):
    assert not runtime_needs_drain([file_diff(CONTAINERD, before, IMAGES + "new = 1")])


@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [("", "b", "is missing"), ("a", "b", "differs"), ("a", "a", "has another owner or mode"), ("a", "", "is obsolete")],
)
def test_a_private_file_shows_only_how_it_changes(before, after, expected):
    found = outcome("registry_mirrors", diff=[private_diff("/a", before, after)])

    assert [f"/a {expected}; applies in place"] == lines(found)


def test_the_plan_names_each_field_of_the_kubelet_although_its_check_has_failed():
    before = "evictionHard:\n  nodefs.available: 1Gi\nimageGCHighThresholdPercent: 70\n"
    after = "evictionHard:\n  nodefs.available: 10%\nmaxPods: 150\n"
    failure = outcome("kubelet_update", changed=False, failed=True)

    assert [
        "evictionHard.nodefs.available 1Gi → 10%; restarts the kubelet",
        "imageGCHighThresholdPercent 70 → the default; restarts the kubelet",
        "maxPods 110 → 150; restarts the kubelet",
    ] == lines(failure, outcome("service_config", diff=[file_diff(KUBELET_DROP_IN, before, after)]))


@pytest.mark.parametrize("before", ["", "[", "text", "{a: &a {b: 1}, c: *a}"])
def test_a_lost_or_damaged_drop_in_of_the_kubelet_counts_as_empty(before):
    assert ["maxPods 110 → 150; restarts the kubelet"] == written(before, "maxPods: 150", KUBELET_DROP_IN)


def test_the_plan_names_a_flag_of_the_kubelet_from_its_file():
    assert ["--v 2 → 4; restarts the kubelet"] == written("A=--v=2", "A=--v=4", KUBELET_UNIT_DROP_IN)


def test_a_wrong_owner_of_a_key_is_no_new_certificate():
    fault = "/etc/etcd/pki/peer.key has another owner or mode, or is damaged"

    assert [f"{fault}; applies in place"] == lines(outcome("etcd_certificates", faults=[fault], issued={}))


def test_a_readable_key_of_kubeadm_is_named():
    assert ["/ca.key is missing or damaged, or has another owner or mode; applies in place"] == lines(
        outcome("kubeadm_info", changed=False, damaged_files=["/ca.key"])
    )


def test_a_stopped_service_is_started():
    assert ["etcd is not running; starts it"] == lines(outcome("etcd_service", steps=["daemon-reload", "start"]))


def test_a_security_setting_has_the_cost_of_its_variable():
    state = ServerState("m1", True, ["audit_log"], [], {}, 0, "", False, False, [], [])._asdict()

    assert ["kube_audit_log true → false; restarts kube-apiserver; one node at a time"] == lines(
        outcome("control_plane_settings_info", changed=False, state=state), audit_log=False, pod_security="privileged"
    )


PROBLEMS = [{"place": "/a", "found": "b", "expected": "c"}]


@pytest.mark.parametrize(
    ("module", "result", "expected"),
    [
        ("kubeadm", {"problems": PROBLEMS}, "/a: b (expected c)"),
        ("kubelet_update", {"problems": PROBLEMS}, "/a: b (expected c)"),
        ("etcd_service", {"problems": PROBLEMS}, "/a on n1: b (expected c)"),
        ("service_config", {"problems": PROBLEMS}, "/a on n1: b (expected c)"),
        ("control_plane_settings_info", {"state": {"problems": ["a"]}}, "a"),
    ],
)
def test_a_problem_stops_the_run_only_if_its_module_refuses(module, result, expected):
    assert [expected] == refusals([outcome(module, **result, refuses=True)], {}, "n1")
    assert [] == refusals([outcome(module, **result)], {}, "n1")


def test_a_node_without_its_binaries_refuses_nothing():
    refusal = outcome("kubelet_update", problems=PROBLEMS, refuses=True)

    assert [] == refusals([refusal, outcome("kubeadm_info", binaries={"kubeadm": ""})], {}, "n1")


@pytest.mark.parametrize(
    ("audit_log", "needs_restart", "stops"), [(True, False, 0), (False, False, 1), (True, True, 1)]
)
def test_a_second_manifest_stops_only_a_run_that_restarts_the_api_server(audit_log, needs_restart, stops):
    state = ServerState("m1", True, ["audit_log"], [], {}, 0, "", needs_restart, False, [], [])._asdict()
    found = outcome("control_plane_settings_info", state=state, obstacles=["/a.bak on m1"])

    assert ["/a.bak on m1"] * stops == refusals([found], {"audit_log": audit_log}, "n1")


NODE_DIFF = {
    "after_header": "n2",
    "before": "label disk=hdd\n",
    "after": "label disk=ssd\nannotation key=secret\nannotation node-labels.quorum.kube/a={}\ntaint a:NoExecute\n",
}


@pytest.mark.parametrize(
    ("found", "expected"),
    [
        (
            outcome("node_labels", diff=[NODE_DIFF]),
            [
                "n2: loses the label disk=hdd; applies in place",
                "n2: gets the label disk=ssd; applies in place",
                "n2: gets the annotation key; applies in place",
                "n2: gets the taint a:NoExecute; evicts the pods that do not tolerate it",
            ],
        ),
        (outcome("pod_network", diff=[file_diff("/a", "", "b")]), ["n1: /a is missing; applies in place"]),
        (
            outcome("pod_network", diff={"prepared": "missing: a route\n"}),
            ["n1: the pod network has lost a route; applies in place"],
        ),
        (outcome("kubeadm_objects", differences=[["a", "b"]]), ["the cluster: a; b"]),
        (
            outcome("metrics_server", {"enabled": False}, objects=["Service/a"]),
            ["the cluster: Service a is obsolete; deletes it"],
        ),
        (
            outcome("network_policy_service", {"enabled": False}),
            ["n1: it enforces NetworkPolicy; removes the service and its rules"],
        ),
        (outcome("node_labels", diff=[1]), []),
    ],
)
def test_a_later_part_continues_the_plan(found, expected):
    assert expected == later_lines("n1", *found)


def test_a_malformed_result_has_no_lines():
    malformed = outcome("kubelet_update", differences=[1], problems=[1], refuses=True)

    assert ([], []) == (lines(malformed), refusals([malformed], {}, "n1"))


@pytest.mark.parametrize(
    ("module", "result", "expected"),
    [
        ("ssh_trust_key", {}, "its SSH key is missing"),
        ("certificate_timer", {"units": {"a.timer": ["start"]}}, "a.timer is not running"),
        ("kernel_settings", {"steps": ["a 0 -> 1"]}, "kernel: a 0 → 1"),
        ("package_hold", {"packages": ["kubelet"]}, "a system update could replace kubelet"),
        ("container_images", {"imported": ["a"]}, "containerd lacks 1 image"),
        ("kubeadm", {"differences": [["a", "b"]]}, ""),
        ("ssh_trust_key", {"changed": False}, ""),
        ("service_config", {"changed": False, "steps": ["start"], "diff": [file_diff("/a", "", "a")]}, ""),
        ("config_files", {"diff": [file_diff("/a", "a", "")]}, "/a is obsolete"),
        ("config_files", {"diff": [file_diff("/var/lib/quorum.kube/record", "", "a")]}, ""),
        ("config_files", {"diff": [file_diff(CONTAINERD, "a = 1", "a = 1 # hidden")]}, f"{CONTAINERD} differs"),
    ],
)
def test_each_module_with_work_has_its_line(module, result, expected):
    assert [True] * bool(expected) == [line.startswith(expected) for line in lines(outcome(module, **result))]


@pytest.mark.parametrize(
    ("before", "after", "evicts"),
    [("", "taint a:NoExecute", True), ("taint a:NoExecute", "", False), ("", "taint a:NoSchedule", False)],
)
def test_only_a_new_taint_with_no_execute_evicts(before, after, evicts):
    found = outcome("node_labels", diff=[file_diff("n1", before, after)])

    assert evicts == ("evicts the pods" in later_lines("n1", *found)[0])


def test_a_node_with_its_binaries_can_refuse_a_setting():
    problems = [{"place": "/etc/default/kubelet", "found": "a", "expected": "b"}]
    outcomes = [
        outcome("kubeadm_info", binaries={"kubeadm": "1.34.3"}),
        outcome("kubelet_update", problems=problems, refuses=True),
    ]

    assert 1 == len(refusals(outcomes, {}, "n1"))
