# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The report for terminals."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.gate import PolicyTestCounts
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import MANIFESTS, gated
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.reports.findings import (
    finding,
    render,
    result,
    waived,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.updates import app, node, pod_of, resource

WHOLE = """\
Deployment shop/web  web.yml
  4  error    invalid  spec.replicas
              must be at least 2
              fix: set it to 2
  4  note     trap  spec.replicas
              one is none
              fix: set it to 2

Deployment shop/old  old.yml
  4  waived   trap  spec.replicas
              one is none
              fix: set it to 2
              waived until 2027-01-31: until the move

0 pod templates
gate: rejected (1 error, 1 note, 1 waived)
"""


def test_whole_report() -> None:
    actual = result(
        finding(file="old.yml", name="old", waived=waived()),
        finding(severity="note"),
        finding("invalid", "error", message="spec.replicas: must be at least 2"),
    )

    assert render("text", actual) == WHOLE


def test_pods_in_a_table() -> None:
    lines = render("text", gated([str(MANIFESTS)])).splitlines()

    start = lines.index("workload                            class       valid  runs on")
    assert [
        "Pod shop/cache                      Guaranteed  yes    fits 2 of 5 nodes",
        "Pod research/training               Burstable   no     no node",
        "CronJob shop/nightly-report         BestEffort  yes    fits 2 of 5 nodes",
        "DaemonSet monitoring/node-exporter  Burstable   yes    5 of 5 nodes",
        "StatefulSet shop/db                 Guaranteed  yes    fits 2 of 5 nodes",
        "Deployment shop/web                 Burstable   yes    fits 2 of 5 nodes",
    ] == lines[start + 1 : start + 7]
    assert "6 pod templates: 2 Guaranteed, 3 Burstable, 1 BestEffort" == lines[-2]


CASES = {
    "1 test case for 2 rules, all passed": {"cases": 1, "rules": 2, "unexpected": 0},
    "3 test cases for 1 rule, 2 failed": {"cases": 3, "rules": 1, "unexpected": 2},
}


@pytest.mark.parametrize(("line", "tested"), CASES.items(), ids=CASES)
def test_the_cases_of_a_policy_are_counted(line: str, tested: dict[str, int]) -> None:
    alone = result(policy_test=PolicyTestCounts(**tested))
    beside = alone._replace(workloads=gated([str(MANIFESTS)]).workloads[:1])

    assert f"{line}\ngate: accepted (no findings)\n" == render("text", alone)
    assert (
        f"{line}\n1 pod template: 1 Guaranteed\ngate: accepted (no findings)\n"
        == render("text", beside).rpartition("\n\n")[2]
    )


def test_of_many_pods_those_that_fit_are_counted() -> None:
    pod = {"apiVersion": "v1", "kind": "Pod", "spec": {"containers": [{"name": "a", "image": "a"}]}}
    pods = [{**pod, "metadata": {"name": f"p{number}"}} for number in range(150)]
    pods[7] = {**pods[7], "spec": {**pod["spec"], "nodeSelector": {"disk": "ssd"}}}

    lines = render("text", gated(definition=pods)).splitlines()

    start = lines.index("workload        class       valid  runs on")
    assert ["Pod default/p7  BestEffort  yes    no node", "149 more are valid and fit", ""] == lines[
        start + 1 : start + 4
    ]


def test_an_empty_result() -> None:
    assert render("text", result()) == "0 pod templates\ngate: accepted (no findings)\n"


@pytest.mark.parametrize(
    ("last", "more"),
    [
        ("gate: accepted (no findings; only metadata checked for 3 objects)", {"state": "gated"}),
        ("gate: accepted (no findings)", {"state": "present"}),
        ("gate: rejected (no findings)", {"state": "gated", "unreadable": [{}]}),
    ],
)
def test_objects_that_only_an_api_server_can_validate_are_counted(last: str, more: dict[str, object]) -> None:
    actual = result(skipped_kinds={"ConfigMap": 2, "Ingress": 1}, **more)

    assert last == render("text", actual).splitlines()[-1]


def test_colors_are_optional() -> None:
    actual = result(finding("invalid", "error"))

    assert "\x1b[" not in render("text", actual)
    assert "\x1b[31;1merror  \x1b[0m" in render("text", actual, color=True)


def test_a_name_cannot_command_the_terminal() -> None:
    actual = render("text", result(finding(name="a\x1b[2Jb", message="c\x07\r\x9bd")))

    assert {"\n"} == {character for character in actual if ord(character) < 32 or 127 <= ord(character) < 160}
    assert "a\\x1b[2Jb" in actual


def test_lines_keep_to_the_width() -> None:
    actual = render("text", result(finding(message="word " * 100)), width=80)

    assert max(map(len, actual.splitlines())) <= 80


def test_an_unknown_format_lists_the_formats() -> None:
    with pytest.raises(InputError) as caught:
        gated([str(MANIFESTS)], report=[{"format": "htm", "path": "gate"}])

    assert str(caught.value).startswith(
        "report[0]: unknown format 'htm' (expected format: codequality, github, html, json, junit, sarif, text;"
    )


def test_long_names_leave_tables_readable() -> None:
    longest = "-".join(["x" * 62] * 4)
    pod = {"kind": "Pod", "apiVersion": "v1", "metadata": {"name": longest, "namespace": "y" * 63}}
    pod["spec"] = {"containers": [{"name": "c", "image": "i"}]}
    actual = gated(definition=pod, mode="sequence")

    lines = render("text", actual, width=80).splitlines()

    table = lines[next(number for number, line in enumerate(lines) if line.startswith("workload")) :][:2]
    assert [] == [line for line in table if len(line) > 80]
    assert [
        f"Pod {'y' * 22}…{'x' * 25}  BestEffort  yes    node-1",
    ] == [line for line in lines if "…" in line]


def test_a_long_name_and_a_long_field_stand_in_lines_of_their_own() -> None:
    field = f"spec.{'template.' * 12}spec"
    lines = render("text", result(finding(name="w" * 80, field=field))).splitlines()

    assert [f"Deployment shop/{'w' * 80}", "  web.yml", "  4  warning  trap", f"                {field}"] == lines[:4]


def test_the_first_to_be_evicted_on_each_node() -> None:
    names = [f"node-{number:02}" for number in range(13)]
    status = {"allocatable": {"memory": "8Gi", "pods": "9"}}
    nodes = [{"kind": "Node", "metadata": {"name": name}, "status": status} for name in names]
    container = {"name": "c", "image": "i", "resources": {"limits": {"memory": "1Gi"}}}
    specs = [{"nodeName": name, "containers": [container]} for name in names[:12] + names]
    specs[-1]["priorityClassName"] = "system-node-critical"
    pods = [
        {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": f"web-{number}"}, "spec": spec}
        for number, spec in enumerate(specs)
    ]

    report = render(
        "text", gated(definition=pods, cluster=nodes, namespace="shop", mode="sequence", snapshot_complete=True)
    )
    lines = report.split("\n\n")[-2].splitlines()

    assert "evicted first under memory pressure" == lines[0]
    assert "  node-00: shop/web-0 requests 1Gi and may use no more; priority 0" == lines[1]
    assert "2 more nodes are in the JSON report" == lines[11]


def test_the_table_names_the_nodes_that_the_pods_get() -> None:
    nodes = [node("n1"), node("n2")]

    report = render("text", gated(definition=[app(3)], cluster=nodes, mode="sequence"))

    assert "Deployment default/web  Burstable  yes    n1 (2 pods), n2" in report.splitlines()


def test_many_nodes_are_counted() -> None:
    nodes = [node(f"n{number}") for number in range(4)]

    report = render("text", gated(definition=[app(5)], cluster=nodes, mode="sequence"))

    assert "4 of 4 nodes, up to 2 pods on one" in report


@pytest.mark.parametrize(
    ("resources", "steps"),
    [
        (
            {"requests": {"cpu": "250m"}, "limits": {"cpu": "1500m", "memory": "1Gi"}},
            [
                "for Guaranteed: set requests.cpu=1500m in c, which reserves 1250m more cpu; not tried on the nodes",
                "or: set limits.cpu=250m in c, which throttles the CPU at that limit",
                "for exclusive CPUs: also set requests.cpu=2, limits.cpu=2 in c",
            ],
        ),
        (
            {"requests": {"cpu": "2", "memory": "1Gi"}},
            [
                "for Guaranteed: set limits.cpu=2, limits.memory=1Gi in c",
                "for exclusive CPUs: the same change gives c 2 CPUs",
            ],
        ),
        (
            {"limits": {"cpu": "2", "memory": "1Gi"}},
            ["exclusive CPUs: 2 CPUs for c, on a node with cpuManagerPolicy: static"],
        ),
    ],
)
def test_a_class_comes_with_the_smallest_steps_up(resources: dict[str, object], steps: list[str]) -> None:
    report = render("text", gated(definition=[app(container={"resources": resources})]))

    _heading, _why, *lines = report.split("\n\n")[-2].splitlines()
    assert steps == [line.strip() for line in lines]


def test_the_pods_that_already_run_are_ranked_too() -> None:
    release = app(container={"resources": {"limits": {"cpu": "1"}}}, pod={"priorityClassName": "high"})
    high = resource("scheduling.k8s.io/v1", "PriorityClass", "high", value=10)

    report = render(
        "text", gated(definition=[release], cluster=[node("n1"), high, pod_of(app(name="batch"), 0)], mode="sequence")
    )

    assert "  n1: default/batch-0 has no limit and requests nothing; priority 0" in report.splitlines()


def test_no_order_is_shown_if_the_other_pods_are_unknown() -> None:
    report = render("text", gated(definition=[app()], cluster=[node("n1")], mode="sequence"))

    assert "evicted first" not in report
