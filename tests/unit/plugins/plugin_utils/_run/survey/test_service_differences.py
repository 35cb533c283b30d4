# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the plan of `site` says about a service of the collection, with the results of the real modules."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.modules.internal import backup_repository, certificate_timer, host_metrics
from ansible_collections.quorum.kube.plugins.plugin_utils._run.survey.differences import differences
from ansible_collections.quorum.kube.plugins.plugin_utils._run.survey.walk import Call, Outcome
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._linux.test_managed_units import (
    METRICS,
    REPOSITORY,
    systemd,  # noqa: F401 - a fixture
)


@pytest.mark.parametrize(
    ("module", "options", "unit", "program"),
    [
        (host_metrics, METRICS, "quorum-kube-metrics-collector.timer", "metrics_collector.pyz"),
        (backup_repository, REPOSITORY, "quorum-kube-backup.timer", "backup.pyz"),
        (
            certificate_timer,
            {"node_name": "m1", "address": "10.0.0.1"},
            "quorum-kube-certificates.timer",
            "certificates.pyz",
        ),
    ],
)
def test_the_plan_says_whether_the_unit_or_the_program_differs(host, module, options, unit, program):
    name, path = module.__name__.rpartition(".")[2], f"/usr/local/lib/quorum.kube/{program}"

    def plan(**values):
        result = host.run_module(module, check_mode=True, **values)
        return [each.text for each in differences([Outcome(Call(name, values), result)], {})]

    host.run_module(module, **options)
    host.write(path, "of the last release")
    assert [f"the program {path} is missing, or from another version of the collection"] == plan(**options)

    host.run_module(module, **options)
    host.remove(f"/run/{unit}.active")
    assert [f"{unit} is not running"] == plan(**options)

    off = {} if module is backup_repository else {**options, "enabled": False}
    assert [f"a service of {name} is obsolete"] == plan(**off)
