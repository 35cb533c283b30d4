# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import re
from itertools import product

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.custom.patterns import compile_pattern

TEXTS = ["".join(each) for length in range(5) for each in product("ab", repeat=length)]
REPEATS = ("", "?", "*", "+", "{0}", "{2}", "{0,}", "{2,}", "{0,2}", "{1,3}")


@pytest.mark.parametrize("form", ["^(a%s)%s$", "^(a%s|b)%sa$", "b(a%sb?)%sb", r"(\ba%s|$)%sb"])
def test_nested_repeats_match_as_in_python(form):
    patterns = [form % pair for pair in product(REPEATS, repeat=2)]

    assert [] == [
        (pattern, text)
        for pattern, text in product(patterns, TEXTS)
        if compile_pattern(pattern)(text) != bool(re.search(pattern, text))
    ]
