# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Without the CEL runtime, as on Python 3.15, each summary says that rules were not checked. Notes are easy to miss."""

from __future__ import annotations

import sys

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cel import runtime
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.run import run_gate
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import options
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.updates import app, node, resource

LIMIT = "CEL rules not checked; fix: pip install"
ADMISSION = "admissionregistration.k8s.io/v1"


def policy(group, plural):
    rule = {"apiGroups": [group], "apiVersions": ["v1"], "operations": ["*"], "resources": [plural]}
    spec = {"matchConstraints": {"resourceRules": [rule]}, "validations": [{"expression": "false"}]}
    binding = {"policyName": "none", "validationActions": ["Deny"]}
    return [
        resource(ADMISSION, "ValidatingAdmissionPolicy", "none", spec=spec),
        resource(ADMISSION, "ValidatingAdmissionPolicyBinding", "none", spec=binding),
    ]


SCHEMA = {"openAPIV3Schema": {"type": "object", "x-kubernetes-validations": [{"rule": "false"}]}}
CRD = resource(
    "apiextensions.k8s.io/v1",
    "CustomResourceDefinition",
    "backups.example.com",
    spec={
        "group": "example.com",
        "names": {"kind": "Backup", "plural": "backups"},
        "versions": [{"name": "v1", "served": True, "schema": SCHEMA}],
    },
)
CASES = {
    "a rule of a CRD": (resource("example.com/v1", "Backup", "daily"), [CRD], True),
    "a policy for the object": (app(), policy("apps", "deployments"), True),
    "a policy for its pods": (app(), policy("", "pods"), True),
    "a policy for another kind": (app(), policy("", "services"), False),
}


@pytest.mark.parametrize("has_runtime", [True, False])
@pytest.mark.parametrize(("manifest", "cluster", "is_violated"), CASES.values(), ids=CASES)
def test_a_violated_rule_is_an_error_or_named_as_not_checked(
    monkeypatch, tmp_path, manifest, cluster, is_violated, has_runtime
):
    if not has_runtime:
        monkeypatch.setitem(sys.modules, "cel_expr_python", None)
        monkeypatch.setattr(runtime, "_evaluators", {})
    text, page = tmp_path / "gate.txt", tmp_path / "gate.html"
    reports = [{"format": "text", "path": str(text)}, {"format": "html", "path": str(page)}]

    run = run_gate(
        options(definition=[manifest], cluster_objects=[node("n1"), *cluster], report=reports, state="gated")
    )

    summaries = run.message, text.read_text(encoding="utf-8").splitlines()[-1], page.read_text(encoding="utf-8")
    assert (is_violated and has_runtime) == run.result.has_errors
    assert [is_violated and not has_runtime] * 3 == [LIMIT in each for each in summaries]
