# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""With --fail-on-warnings, a new warning fails the check like an error."""

from __future__ import annotations

from pathlib import Path
from xml.etree import ElementTree

from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.test_repositories import WEB, manifest

SERVICE = manifest("v1", "Service", "web", spec={"selector": {"app": "shop"}, "ports": [{"port": 80}]})
FILES = {"m/web.yaml": WEB, "m/service.yaml": SERVICE}
STRICT = "-f m --fail-on-warnings"


def test_a_warning_is_accepted_by_default(kubectl_gate):
    assert 0 == kubectl_gate("-f m", FILES)[0]


def test_a_warning_fails_the_check_and_stays_a_warning(kubectl_gate):
    code, output, _errors = kubectl_gate(STRICT, FILES)

    assert (1, "gate: rejected (1 warning; scheduling not checked without a cluster)") == (
        code,
        output.splitlines()[-1],
    )


def test_a_note_does_not_fail_the_check(kubectl_gate):
    assert 0 == kubectl_gate(STRICT, {"m/service.yaml": SERVICE})[0]


def test_a_waived_warning_does_not_fail_the_check(kubectl_gate):
    waiver = '"annotations": {"quorum.kube/waive": "{rules: [service-*], reason: later, until: 2999-01-01}"}, "name"'

    assert 0 == kubectl_gate(STRICT, {**FILES, "m/service.yaml": SERVICE.replace('"name"', waiver)})[0]


def test_the_report_of_a_failed_check_is_a_baseline(kubectl_gate):
    kubectl_gate(f"{STRICT} --report old.json", FILES)

    assert 0 == kubectl_gate(f"{STRICT} --baseline old.json")[0]


def test_the_test_case_of_the_object_fails(kubectl_gate):
    kubectl_gate(f"{STRICT} --report gate.xml", FILES)

    totals = ElementTree.fromstring(Path("gate.xml").read_bytes()).attrib

    assert ("1", "0") == (totals["failures"], totals["skipped"])


def test_a_release_that_is_not_checked_keeps_its_exit_code(kubectl_gate):
    files = {"m/a/kustomization.yaml": "resources: [../../other]", "other/kustomization.yaml": "resources: []"}

    assert 3 == kubectl_gate(f"-R {STRICT}", files)[0]
