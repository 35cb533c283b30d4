# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""JSON that is nested deeper than Python can read."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.api_json import MAX_DEPTH, parse_response


def test_only_the_deep_part_is_lost_and_brackets_in_strings_do_not_count():
    text = '\\"]}' * 200 + "\\"
    deep = f"[{json.dumps(text)}," * 100_000 + "1" + "]" * 100_000

    value, after = parse_response(f"[{deep}, {json.dumps(text)}]".encode())

    for _level in range(MAX_DEPTH - 1):
        first, value = value
        assert text == first
    assert ({}, text) == (value, after)


def test_a_truncated_document_stays_an_error():
    with pytest.raises(ValueError, match="Expecting"):
        parse_response("[" * 100_000)


def test_a_byte_that_is_not_utf8_spoils_only_its_string():
    assert {"f:\ufffd": {}, "name": "web"} == parse_response(b'{"f:\xff": {}, "name": "web"}')
