# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The flags of a static pod, also of one that was edited by hand."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.static_pods import list_flag, parse_flags, with_flag

LINES = {
    "as kubeadm writes it": ("    - --a=b=c\n", [("a", "b=c")]),
    "in double quotes": ('    - "--a=b"\n', [("a", "b")]),
    "in single quotes": ("    - '--a=b:'\n", [("a", "b:")]),
    "before a comment": ("    - --a=b  # was --a=c\n", [("a", "b")]),
    "in quotes before a comment": ('    - "--a=b # c" # "d"\n', [("a", "b # c")]),
    "with a number sign": ("    - --a=b#c\n", [("a", "b#c")]),
    "before white space": ("    -  --a=b \r\n", [("a", "b")]),
    "commented out": ("    # - --a=b\n#    - --a=c\n", []),
    "without a value": ("    - --a\n    - --b=\n", [("a", ""), ("b", "")]),
    "twice": ("    - --a=b\n    - --a=c\n", [("a", "b"), ("a", "c")]),
}


@pytest.mark.parametrize(("manifest", "expected"), LINES.values(), ids=list(LINES))
def test_a_flag_is_read_as_the_component_gets_it(manifest, expected):
    assert expected == parse_flags(manifest)


def test_each_occurrence_adds_to_a_list():
    assert ["b", "c", "d"] == list_flag("- --a=b,c\n- --ab=x\n- --a=c,d\n", "a")


def test_an_edit_keeps_quotes_comments_and_other_flags():
    manifest = '# - --a=b\n- "--a={}" # --a=b\n- --ab=b # --a=b\n'

    assert manifest.format("c") == with_flag(manifest.format("b"), "a", "c")
