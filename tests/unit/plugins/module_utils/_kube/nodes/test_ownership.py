# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The patch for managed, unmanaged and conflicting keys."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import default_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.nodes.declarations import (
    EMPTY_DECLARATION,
    RECORD_PREFIX,
    DeclarationParser,
)
from ansible_collections.quorum.kube.plugins.module_utils._kube.nodes.ownership import (
    Conflict,
    apply_patch,
    has_record,
    plan_patch,
)
from hypothesis import given
from hypothesis import strategies as st

RECORD = RECORD_PREFIX + "inventory"
OTHER = RECORD_PREFIX + "other"


def node(labels=None, annotations=None, taints=()):
    return {
        "metadata": {
            "name": "n",
            "resourceVersion": "7",
            "labels": dict(labels or {}),
            "annotations": dict(annotations or {}),
        },
        "spec": {"taints": list(taints)},
    }


def declared(**entry):
    parser = DeclarationParser(default_feature_gates())
    found = parser.parse(entry)
    assert [] == parser.problems
    return found


def patch(labels=None, annotations=None, taints=None):
    parts = {name: part for name, part in (("labels", labels), ("annotations", annotations)) if part}
    body = {"metadata": {"resourceVersion": "7", **parts}}
    return body if taints is None else {**body, "spec": {"taints": taints}}


DB = {"key": "dedicated", "value": "db", "effect": "NoSchedule"}
UNMANAGED = {"key": "node.kubernetes.io/not-ready", "effect": "NoExecute", "timeAdded": "2026-01-01T00:00:00Z"}


@pytest.mark.parametrize(
    ("before", "desired", "expected"),
    [
        pytest.param(
            node({"unmanaged": "1"}, {"x": "1"}, [UNMANAGED]), {}, None, id="nothing declared, nothing recorded"
        ),
        pytest.param(
            node(),
            {"labels": {"a": "1"}},
            patch({"a": "1"}, {RECORD: '{"labels":["a"]}'}),
            id="a new label is recorded",
        ),
        pytest.param(
            node({"a": "1"}, {RECORD: '{"labels":["a"]}'}), {"labels": {"a": "1"}}, None, id="all is as declared"
        ),
        pytest.param(
            node({"a": "2"}, {RECORD: '{"labels":["a"]}'}),
            {"labels": {"a": "1"}},
            patch({"a": "1"}),
            id="a managed label that was changed is reset",
        ),
        pytest.param(
            node({"a": "1", "b": "1"}, {RECORD: '{"labels":["a","b"]}'}),
            {"labels": {"a": "1"}},
            patch({"b": None}, {RECORD: '{"labels":["a"]}'}),
            id="B1: what is no longer declared goes",
        ),
        pytest.param(
            node({"c": "1"}, {RECORD: '{"labels":["a"]}'}),
            {},
            patch(None, {RECORD: None}),
            id="a label that is gone already is no longer recorded",
        ),
        pytest.param(
            node({}, {"k": "v", RECORD: '{"annotations":["k"]}'}),
            {},
            patch(None, {"k": None, RECORD: None}),
            id="an annotation goes with its record",
        ),
        pytest.param(
            node(taints=[UNMANAGED]),
            {"taints": ["dedicated=db:NoSchedule"]},
            patch(None, {RECORD: '{"taints":["dedicated:NoSchedule"]}'}, [UNMANAGED, DB]),
            id="unmanaged taints keep their order and fields",
        ),
        pytest.param(
            node(annotations={RECORD: '{"taints":["dedicated:NoSchedule"]}'}, taints=[DB, UNMANAGED]),
            {"taints": ["dedicated=web:NoSchedule"]},
            patch(taints=[{**DB, "value": "web"}, UNMANAGED]),
            id="a taint with another value is one taint",
        ),
        pytest.param(
            node(annotations={RECORD: '{"taints":["dedicated:NoSchedule"]}'}, taints=[DB]),
            {"taints": ["dedicated=db:NoExecute"]},
            patch(None, {RECORD: '{"taints":["dedicated:NoExecute"]}'}, [{**DB, "effect": "NoExecute"}]),
            id="a taint with another effect is another taint",
        ),
        pytest.param(
            node(taints=[UNMANAGED, DB]),
            {"absent_taints": ["dedicated"]},
            patch(
                None,
                {RECORD: '{"removed":[{"effect":"NoSchedule","key":"dedicated","value":"db"}]}'},
                [UNMANAGED],
            ),
            id="B6: a taint that must not be there is remembered",
        ),
        pytest.param(
            node(annotations={RECORD: '{"removed":[{"effect":"NoSchedule","key":"dedicated","value":"db"}]}'}),
            {},
            patch(None, {RECORD: None}, [DB]),
            id="B6: a removed taint is restored",
        ),
        pytest.param(
            node(
                annotations={RECORD: '{"removed":[{"effect":"NoSchedule","key":"dedicated","value":"db"}]}'},
                taints=[{**DB, "value": "new"}],
            ),
            {},
            patch(None, {RECORD: None}),
            id="unless it has been set again",
        ),
    ],
)
def test_the_patch(before, desired, expected):
    plan = plan_patch(before, declared(**desired), RECORD)

    assert expected == plan.patch
    assert () == plan.conflicts
    assert None is plan_patch(apply_patch(before, plan.patch), declared(**desired), RECORD).patch


def test_an_unmanaged_key_is_a_conflict_even_if_equal():
    before = node({"a": "1", "b": "2"}, {"c": "3", OTHER: '{"labels":["b"]}'}, [DB])
    desired = declared(labels={"a": "1", "b": "9"}, annotations={"c": "9"}, taints=["dedicated=web:NoSchedule"])

    kept, taken = plan_patch(before, desired, RECORD), plan_patch(before, desired, RECORD, take=True)

    of_other = Conflict("label", "b", "9", "2", "other")
    assert None is kept.patch
    assert (
        Conflict("label", "a", "1", "1", ""),
        of_other,
        Conflict("annotation", "c", "9", "3", ""),
        Conflict("taint", "dedicated:NoSchedule", "web", "db", ""),
    ) == kept.conflicts
    assert (of_other,) == taken.conflicts
    record = '{"annotations":["c"],"labels":["a"],"taints":["dedicated:NoSchedule"]}'
    assert patch(None, {"c": "9", RECORD: record}, [{**DB, "value": "web"}]) == taken.patch


def test_the_diff_shows_only_changed_keys():
    before = node({"a": "1", "gone": "x"}, {RECORD: '{"labels":["a","gone"]}'}, [UNMANAGED])

    plan = plan_patch(before, declared(labels={"a": "2"}, taints=["dedicated=db:NoSchedule", "slow:NoExecute"]), RECORD)

    assert ("label a=1", "label gone=x", f'annotation {RECORD}={{"labels":["a","gone"]}}') == plan.before
    assert (
        "label a=2",
        f'annotation {RECORD}={{"labels":["a"],"taints":["dedicated:NoSchedule","slow:NoExecute"]}}',
        "taint dedicated=db:NoSchedule",
        "taint slow:NoExecute",
    ) == plan.after


@pytest.mark.parametrize("text", ["", "{", "[]", '{"labels":"a"}', '{"labels":[1]}', '{"removed":["a"]}'])
def test_a_malformed_record_is_rejected(text):
    with pytest.raises(InputError) as raised:
        plan_patch(node(annotations={RECORD: text}), EMPTY_DECLARATION, RECORD)

    assert [f"node n: metadata.annotations[{RECORD}]"] == [problem.place for problem in raised.value.problems]


KEYS = st.sampled_from(["a", "b", "c"])
TEXTS = st.dictionaries(KEYS, st.sampled_from(["1", "2"]))
EFFECTS = st.sampled_from(["NoSchedule", "NoExecute"])
TAINTS = st.lists(
    st.builds(lambda key, effect, value: {"key": key, "value": value, "effect": effect}, KEYS, EFFECTS, KEYS),
    unique_by=lambda taint: (taint["key"], taint["effect"]),
)
DECLARATIONS = st.builds(lambda labels, taints: declared(labels=labels, taints=taints), TEXTS, TAINTS)


@given(labels=TEXTS, taints=TAINTS, declarations=st.lists(DECLARATIONS, max_size=4))
def test_only_unmanaged_keys_remain_after_any_declarations(labels, taints, declarations):
    before = current = node(labels, {}, taints)
    for declaration in [*declarations, EMPTY_DECLARATION]:
        current = apply_patch(current, plan_patch(current, declaration, RECORD).patch)
        assert labels.items() <= current["metadata"]["labels"].items()
        assert [taint for taint in current["spec"]["taints"] if taint in taints] == taints

    assert before == current
    assert not has_record(current, RECORD)


def test_a_control_plane_node_that_has_joined_as_schedulable_gets_the_taint_when_that_is_reverted():
    key = "node-role.kubernetes.io/control-plane"
    joined, schedulable = node({key: ""}), declared(absent_taints=[{"key": key}])
    recorded = apply_patch(joined, plan_patch(joined, schedulable, RECORD).patch)

    assert ([], None) == (recorded["spec"]["taints"], plan_patch(recorded, schedulable, RECORD).patch)
    assert [{"key": key, "effect": "NoSchedule"}] == plan_patch(recorded, EMPTY_DECLARATION, RECORD).patch["spec"][
        "taints"
    ]
