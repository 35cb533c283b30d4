# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Complete validation results, one table per topic."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import (
    default_feature_gates,
    parse_feature_gates,
)
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.validator import Validator
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kube.validation.table_cases import (
    Case,
    cases,
    lines,
)

VALIDATOR = Validator(parse_feature_gates("1.37", None))


@pytest.mark.parametrize("case", cases(), ids=lambda case: case.name)
def test_errors_match_the_api_server(case: Case) -> None:
    assert case.errors == lines(case.value, default_feature_gates())


def test_an_error_line_consists_of_its_fields() -> None:
    for case in cases():
        for error in VALIDATOR.validate(case.value):
            assert error.text.startswith(f"{error.field}: {error.type}")
            assert error.text.endswith(error.message)
