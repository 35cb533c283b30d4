# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import copy

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.edits import REMOVE, value_at, with_changes

VALUE = {"list": [{"a": 1}, {"a": 2}, {"a": 3}], "map": {"example.com/a": "b", "null": None}}


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({"list[0]": REMOVE, "list[1]": REMOVE, "list[2].a": 4}, {"list": [{"a": 4}]}),
        ({"map[example.com/a]": REMOVE, "map[0]": "c"}, {"map": {"null": None, "0": "c"}}),
        ({"new.inner": 0}, {"new": {"inner": 0}}),
        ({"absent.inner": REMOVE, "list[0].a.b": REMOVE}, {}),
    ],
    ids=["indexes do not shift", "keys", "parents are created", "nothing to remove"],
)
def test_changes_apply_to_a_copy(changes, expected):
    value = copy.deepcopy(VALUE)

    assert ({**VALUE, **expected}, VALUE) == (with_changes(value, changes), value)


def test_a_field_path_has_indexes_and_keys():
    assert [2, "b", None] == [value_at(VALUE, each) for each in ("list[1].a", "map[example.com/a]", "list[3].a")]
