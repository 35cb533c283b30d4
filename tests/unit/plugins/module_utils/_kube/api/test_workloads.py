# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.template_paths import (
    find_values,
    parse_template_paths,
)
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.workloads import (
    flatten_list,
    is_workload,
    pod_templates,
    replica_count,
)

SPEC = {"containers": [{"name": "a"}]}
TEMPLATE = {"metadata": {"labels": {"app": "web"}}, "spec": SPEC}

KINDS = [
    ("v1", "Pod", {"spec": SPEC}, "", "spec", 1),
    ("v1", "PodTemplate", {"template": TEMPLATE}, "template", "template.spec", 0),
    (
        "v1",
        "ReplicationController",
        {"spec": {"template": TEMPLATE, "replicas": 3}},
        "spec.template",
        "spec.template.spec",
        3,
    ),
    ("apps/v1", "Deployment", {"spec": {"template": TEMPLATE}}, "spec.template", "spec.template.spec", 1),
    (
        "apps/v1",
        "ReplicaSet",
        {"spec": {"template": TEMPLATE, "replicas": 0}},
        "spec.template",
        "spec.template.spec",
        0,
    ),
    (
        "apps/v1",
        "StatefulSet",
        {"spec": {"template": TEMPLATE, "replicas": 2}},
        "spec.template",
        "spec.template.spec",
        2,
    ),
    ("apps/v1", "DaemonSet", {"spec": {"template": TEMPLATE}}, "spec.template", "spec.template.spec", None),
    ("batch/v1", "Job", {"spec": {"template": TEMPLATE}}, "spec.template", "spec.template.spec", 1),
    (
        "batch/v1",
        "CronJob",
        {"spec": {"jobTemplate": {"spec": {"template": TEMPLATE, "parallelism": 4}}}},
        "spec.jobTemplate.spec.template",
        "spec.jobTemplate.spec.template.spec",
        4,
    ),
]

JOBS = [
    ({}, 1),
    ({"parallelism": 4}, 4),
    ({"parallelism": 4, "completions": 2}, 2),
    ({"completions": 9}, 1),
    ({"suspend": True}, 0),
]

PATHS = [
    ("spec.template", ["spec.template"]),
    ("spec.workers[*].template", ["spec.workers[0].template", "spec.workers[1].template"]),
    ("spec.workers[].template", ["spec.workers[0].template", "spec.workers[1].template"]),
    ("spec.workers[-1].template", ["spec.workers[1].template"]),
    ("spec.roles.*.template", ["spec.roles.head.template", "spec.roles.tail.template"]),
    ('spec."pod-template"', ["spec.pod-template"]),
    ("[spec.template, spec.workers[0].template]", ["spec.template", "spec.workers[0].template"]),
    ("spec.absent.template", []),
    ("spec.workers[9].template", []),
]

CUSTOM = {
    "apiVersion": "example.com/v1",
    "kind": "Training",
    "metadata": {"name": "t", "namespace": "ml"},
    "spec": {
        "replicas": 5,
        "template": TEMPLATE,
        "pod-template": TEMPLATE,
        "workers": [{"template": TEMPLATE}, {"template": TEMPLATE}],
        "roles": {"head": {"template": TEMPLATE}, "tail": {"template": TEMPLATE}},
        "pod": SPEC,
    },
}


@pytest.mark.parametrize("api_version, kind, fields, path, spec_path, replicas", KINDS, ids=[row[1] for row in KINDS])
def test_each_kind_holds_its_pods(api_version, kind, fields, path, spec_path, replicas):
    document = {"apiVersion": api_version, "kind": kind, "metadata": {"name": "x"}, **fields}

    (found,) = pod_templates(document, namespace="shop")

    assert (api_version, kind, "x", "shop", path, spec_path, SPEC, replicas) == (
        found.api_version,
        found.kind,
        found.name,
        found.namespace,
        found.path,
        found.spec_path,
        found.spec,
        found.replicas,
    )
    assert {} == found.metadata or TEMPLATE["metadata"] == found.metadata or kind == "Pod"


@pytest.mark.parametrize("spec, expected", JOBS)
def test_a_job_runs_no_more_pods_than_it_needs(spec, expected):
    assert expected == replica_count({"kind": "Job", "spec": spec})
    assert expected == replica_count({"kind": "CronJob", "spec": {"jobTemplate": {"spec": spec}}})


def test_a_suspended_cron_job_runs_none():
    assert 0 == replica_count({"kind": "CronJob", "spec": {"suspend": True}})


def test_the_namespace_of_the_object_overrides_the_default():
    assert (
        "own"
        == pod_templates({"kind": "Pod", "metadata": {"namespace": "own"}, "spec": SPEC}, namespace="shop")[0].namespace
    )


@pytest.mark.parametrize(
    "document",
    [
        {"apiVersion": "v1", "kind": "Service"},
        {"apiVersion": "example.com/v1", "kind": "Deployment", "spec": {"template": TEMPLATE}},
        {"apiVersion": "apps/v1", "kind": "Pod", "spec": SPEC},
        {"kind": 5},
        {},
    ],
)
def test_other_kinds_hold_none(document):
    assert ([], False) == (pod_templates(document), is_workload(document))


def test_odd_workloads_hold_an_empty_pod():
    for spec in (None, [], "text", {"template": 5}, {"template": {"spec": []}}):
        assert [{}] == [found.spec for found in pod_templates({"kind": "Deployment", "spec": spec})]


def test_lists_are_expanded_in_order():
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p"}, "spec": SPEC}
    typed = {"apiVersion": "v1", "kind": "PodList", "items": [{"metadata": {"name": "q"}, "spec": SPEC}]}
    document = {"apiVersion": "v1", "kind": "List", "items": [pod, {"kind": "List", "items": [typed]}, 5]}

    assert [("Pod", "p"), ("Pod", "q")] == [(found.kind, found.name) for found in pod_templates(document)]
    assert [{"kind": "List"}] == list(flatten_list({"kind": "List"}))
    assert [] == list(flatten_list({"kind": "List", "items": None}))


@pytest.mark.parametrize("path, places", PATHS)
def test_templates_of_custom_resources_are_found_by_path(path, places):
    paths = parse_template_paths({"Training": path})

    assert places == [found.path for found in pod_templates(CUSTOM, paths)]
    assert places == [found.path for found in find_values(CUSTOM, paths["Training"])]
    assert all(found.spec == SPEC and found.replicas == 5 for found in pod_templates(CUSTOM, paths))


def test_a_path_may_lead_to_a_pod_specification():
    (found,) = pod_templates(CUSTOM, parse_template_paths({"example.com/v1/Training": "spec.pod"}))

    assert ("spec.pod", "spec.pod", SPEC) == (found.path, found.spec_path, found.spec)


def test_all_invalid_paths_are_reported():
    with pytest.raises(InputError) as raised:
        parse_template_paths({"A": "spec..template", "B": "spec.template", "C": "spec[?a]", "D": "", "E": "a.b["})

    assert ["A", "C", "D", "E"] == [problem.place.rpartition(".")[2] for problem in raised.value.problems]
    with pytest.raises(InputError, match="list found"):
        parse_template_paths(["spec.template"])
