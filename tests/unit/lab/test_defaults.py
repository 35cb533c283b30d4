"""The defaults of each role are generated from its argument_specs."""

from __future__ import annotations

from pathlib import Path

import pytest
from quorum_ci.defaults import defaults_text

ROLES = sorted(Path(__file__).resolve().parents[3].glob("roles/*"))


@pytest.mark.parametrize("role", ROLES, ids=lambda role: role.name)
def test_the_defaults_are_up_to_date(role):
    assert defaults_text(role) == (role / "defaults/main.yml").read_text(encoding="utf-8"), "run: make defaults"
