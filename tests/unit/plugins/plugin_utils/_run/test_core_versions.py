# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The tested versions of ansible-core."""

from __future__ import annotations

import pytest
from ansible import release
from ansible_collections.quorum.kube.plugins.plugin_utils._run.core_versions import untested_core


@pytest.mark.parametrize(
    ("version", "expected"),
    [("2.20.0", None), ("2.22.1rc1", None), ("2.99.0.dev0", "2.99"), ("2.200.1", "2.200"), ("3.0.0", "3.0")],
)
def test_only_the_minor_version_counts(monkeypatch, version, expected):
    monkeypatch.setattr(release, "__version__", version)

    assert expected == untested_core()
