# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The scope of `kube_drain_force`, and the objects that a prediction leaves out."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._drain.force import key_of, parse_force
from ansible_collections.quorum.kube.plugins.module_utils._drain.modeling import predict
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import default_feature_gates


def item(kind, namespace, name, owner=()):
    owners = [{"kind": owner[0], "name": owner[1], "controller": True}] if owner else []
    return {"kind": kind, "metadata": {"namespace": namespace, "name": name, "ownerReferences": owners}}


@pytest.mark.parametrize(
    ("value", "expected"),
    [("Yes", True), (False, False), ([], False), (["yes"], ["yes"]), ("b, a/deploy/web", ["a/Deployment/web", "b"])],
)
def test_the_option_is_a_boolean_or_a_list(value, expected):
    assert expected == parse_force(value).as_option() == parse_force(expected).as_option()


def test_all_invalid_entries_are_reported():
    with pytest.raises(InputError) as raised:
        parse_force(["a/web", "A", "a/service/web", "a/job/", True, "a"])

    assert ["'a/web'", "'A'", "'a/service/web'", "'a/job/'", "True"] == [
        problem.found for problem in raised.value.problems
    ]


def test_a_workload_covers_its_pods_but_none_of_another_namespace():
    objects = [
        item("Pod", "a", "web-1-x", ("ReplicaSet", "web-1")),
        item("ReplicaSet", "a", "web-1", ("Deployment", "web")),
        item("Pod", "a", "db-0", ("StatefulSet", "db")),
        item("Pod", "b", "web-1-x", ("ReplicaSet", "web-1")),
    ]
    force = parse_force("a/deployment/web").with_dependents(objects)

    assert [True, True, False, False] == [force.covers(key_of(value)) for value in objects]


def test_a_prediction_leaves_out_only_the_namespaces_with_which_it_fails():
    def names(objects):
        return [int(value["metadata"]["name"]) for value in objects]

    objects = [item("Job", *place) for place in (("", "0"), ("a", "1"), ("b", "x"), ("c", "3"), ("d", "y"))]

    result, omissions = predict(objects, default_feature_gates(), names)

    assert ([0, 1, 3], ["b", "d"]) == (result, [omission.key[2] for omission in omissions])
    with pytest.raises(ValueError, match="node"):
        predict([item("Node", "", "node"), *objects], default_feature_gates(), names)
