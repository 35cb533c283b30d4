# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No rule crashes on unexpected values anywhere in the inputs of the tables."""

from __future__ import annotations

import copy
import random
import sys
from pathlib import Path
from typing import Any, NamedTuple

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import default_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.lint.engine import run_rules
from ansible_collections.quorum.kube.plugins.module_utils._kube.lint.framework.context import CheckContext
from ansible_collections.quorum.kube.plugins.module_utils._kube.lint.framework.objects import catalog_of
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.snapshot import Snapshot
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cel.runtime import evaluate
from ansible_collections.quorum.kube.tests.kubernetes.odd_values import spoil

TABLES = Path(__file__).parent / "tables"
ROUNDS = 15


class Document(NamedTuple):
    value: dict[str, Any]
    source: dict[str, Any]


@pytest.mark.parametrize("rule", sorted(path.stem for path in TABLES.glob("*.yml")))
def test_no_rule_crashes_on_odd_values(rule: str) -> None:
    if rule.startswith(("admission-", "cel-")) and sys.version_info < (3, 11):
        pytest.skip("CEL runs on the controller")
    cases = yaml.safe_load((TABLES / f"{rule}.yml").read_text(encoding="utf-8"))
    for seed in range(ROUNDS):
        source = random.Random(f"{rule} {seed}")
        case = copy.deepcopy(source.choice(cases))
        spoil(source.choice(case["input"]), source)
        if case.get("cluster") and source.random() < 0.3:
            spoil(source.choice(case["cluster"]), source)
        documents = [Document(value, {"file": "f", "document": 1, "line": None}) for value in case["input"]]
        snapshot = Snapshot(case["cluster"]) if "cluster" in case else None
        try:
            catalog = catalog_of(documents, snapshot, default_feature_gates(), evaluate)
            findings = run_rules(CheckContext(documents, snapshot, catalog=catalog)).findings
        except Exception as error:
            raise AssertionError(f"seed {seed} of {rule}: {case['case']}") from error
        assert all(finding.message and finding.fix for finding in findings)
