# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Without the CEL runtime, as on Python 3.15, a check with CEL rules is incomplete, and each summary says why."""

from __future__ import annotations

import sys
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.documents import Document
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.apply import ObjectResult
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.workload import subject_of
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.checks import gate_findings, gate_request
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.apply.apply import with_server_results
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cel import runtime
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.run import run_gate
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import options, run_default
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.updates import app, node, pod_of, resource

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
    assert ("accepted" if not is_violated else "rejected" if has_runtime else "incomplete") == run.result.status
    assert is_violated != run.passed
    assert [is_violated and not has_runtime] * 3 == [LIMIT in each for each in summaries]


@pytest.fixture
def no_runtime(monkeypatch):
    monkeypatch.setitem(sys.modules, "cel_expr_python", None)
    monkeypatch.setattr(runtime, "_evaluators", {})


def answered(manifests, cluster, *admitted):
    """Return the status after a dry run in which the API server has admitted some of the manifests."""
    result = run_default(definition=manifests, cluster_objects=[node("n1"), *cluster])
    sent = [ObjectResult(subject_of(each, "default"), each.value) for each in result.documents]
    sent = [each._replace(assumed=each.subject.name not in admitted) for each in sent]
    return with_server_results(result, sent, dry_run=True).status


@pytest.mark.parametrize(
    ("admitted", "status"), [(["daily", "weekly"], "accepted"), (["daily", "settings"], "incomplete")]
)
@pytest.mark.parametrize("cluster", [[CRD], policy("example.com", "backups")], ids=["CRD", "policy"])
def test_a_dry_run_answers_only_for_the_objects_that_it_has_admitted(no_runtime, cluster, admitted, status):
    backups = [resource("example.com/v1", "Backup", name) for name in ("daily", "weekly")]

    assert status == answered([*backups, resource("v1", "ConfigMap", "settings")], cluster, *admitted)


def test_the_dry_run_of_a_workload_does_not_answer_for_its_pods(no_runtime):
    assert "incomplete" == answered([app()], policy("", "pods"), app()["metadata"]["name"])


def test_a_crd_without_resources_skips_no_rule(no_runtime):
    crd = {**CRD, "spec": {**CRD["spec"], "scope": "Namespaced"}}
    crd["spec"]["versions"] = [{"name": "v1", "served": True, "storage": True, "schema": SCHEMA}]

    assert "accepted" == run_default(definition=[crd]).status


def test_an_addon_warns_of_skipped_rules(no_runtime):
    params = {"cluster_objects": [node("n1"), *policy("", "pods")]}
    request = gate_request([Document(app(), "web.yml", 1, None)], params)

    findings = gate_findings(SimpleNamespace(network=False), request)

    assert ["warning"] == [each.severity for each in findings if "Python 3.14" in each.fix]


@pytest.mark.parametrize("question", [{"drain": ["n1"]}, {"survive": 1}])
@pytest.mark.parametrize(("plural", "gaps"), [("pods", ["cel"]), ("services", [])])
def test_a_policy_for_pods_makes_a_drain_or_a_node_failure_incomplete(no_runtime, question, plural, gaps):
    database = app(kind="StatefulSet")
    cluster = [node("n1"), node("n2"), database, pod_of(database, 0), *policy("", plural)]

    result = run_default(cluster_objects=cluster, snapshot_complete=True, **question)

    assert gaps == [gap.name for gap in result.gaps]
