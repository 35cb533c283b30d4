# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every rule has its section in docs/lint_rules.md, and its example there triggers it."""

from __future__ import annotations

import re
import sys
from pathlib import Path
from typing import Any, NamedTuple

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import default_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.lint.engine import FINDING_RULES, run_rules
from ansible_collections.quorum.kube.plugins.module_utils._kube.lint.framework.context import CheckContext
from ansible_collections.quorum.kube.plugins.module_utils._kube.lint.framework.objects import catalog_of
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.schedule import (
    ScheduleOptions,
    ScheduleReport,
    ScheduleRequest,
    release_report,
)
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.owners import without_replaced_pods
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.snapshot import Snapshot
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cel.runtime import evaluate

PAGE = next(
    parent / "docs/lint_rules.md" for parent in Path(__file__).resolve().parents if (parent / "galaxy.yml").is_file()
)
RULES = sorted(FINDING_RULES)
SIMULATED = (
    "autoscaler-exceeds-capacity",
    "loss-not-survived",
    "replicas-not-spread",
    "rollout-stuck",
    "scheduler-missing",
)
API_VERSIONS = {
    "admissionregistration.k8s.io/v1": (
        "ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding ValidatingWebhookConfiguration"
    ),
    "apps/v1": "DaemonSet Deployment StatefulSet",
    "autoscaling/v2": "HorizontalPodAutoscaler",
    "batch/v1": "Job",
    "networking.k8s.io/v1": "Ingress IngressClass NetworkPolicy",
    "policy/v1": "PodDisruptionBudget",
    "rbac.authorization.k8s.io/v1": "Role",
}


class Document(NamedTuple):
    value: dict[str, Any]
    source: dict[str, Any]


class Documents(NamedTuple):
    documents: list[Document]
    unreadable: list[dict[str, Any]]
    skipped: dict[str, int]


def sections() -> dict[str, str]:
    """Return the text of each section by its heading."""
    parts = PAGE.read_text(encoding="utf-8").split("\n## ")[1:]
    return {part.partition("\n")[0]: part for part in parts}


def completed(value: dict[str, Any]) -> dict[str, Any]:
    """Add what the page says that its examples omit."""
    kind = value["kind"]
    value.setdefault("apiVersion", next((key for key, kinds in API_VERSIONS.items() if kind in kinds.split()), "v1"))
    name = value.setdefault("metadata", {}).setdefault("name", "web")
    pod = value if kind == "Pod" else None
    if kind in ("DaemonSet", "Deployment", "StatefulSet"):
        pod = value.setdefault("spec", {}).setdefault("template", {})
        labels = pod.setdefault("metadata", {}).setdefault("labels", {"app": name})
        value["spec"].setdefault("selector", {"matchLabels": labels})
    elif kind == "Job":
        pod = value["spec"]["template"]
    elif kind == "Node":
        value["metadata"].setdefault("labels", {})["kubernetes.io/hostname"] = name
        value.setdefault("status", {"allocatable": {"cpu": 4, "memory": "8Gi", "pods": 110}})
    if pod is not None:
        for container in pod.setdefault("spec", {}).setdefault("containers", [{}]):
            container.setdefault("image", container.setdefault("name", "web"))
    return value


def example(section: str) -> tuple[list[Document], Snapshot | None]:
    """Return the manifests and the cluster of a section's example."""
    (text,) = re.findall(r"```yaml\n(.*?)```", section, re.DOTALL)
    manifests, _comment, cluster = text.partition("# In the cluster\n")
    documents = [
        Document(completed(value), {"file": "example.yml", "document": number, "line": None})
        for number, value in enumerate((each for each in yaml.safe_load_all(manifests) if each), start=1)
    ]
    if not cluster:
        return documents, None
    values = [document.value for document in documents]
    return documents, without_replaced_pods(Snapshot(map(completed, yaml.safe_load_all(cluster))), values, "default")


def simulate(documents: list[Document], snapshot: Snapshot | None) -> ScheduleReport:
    request = ScheduleRequest(
        manifests=Documents(documents, [], {}),
        snapshot=snapshot,
        gates=default_feature_gates(),
        template_paths={},
        namespace="default",
        profiles=None,
        options=ScheduleOptions(sequence=True, survive=1, rollout=True),
    )
    return release_report(request)


def test_the_sections_are_the_rules_in_their_order() -> None:
    assert [*RULES, "trap"] == list(sections())


def test_the_index_links_to_each_section() -> None:
    index = PAGE.read_text(encoding="utf-8").partition("\n## ")[0]
    assert sorted(sections()) == re.findall(r"\]\(#(.+?)\)", index)


@pytest.mark.parametrize("rule", RULES)
def test_a_section_has_a_reason_an_example_and_a_fix(rule: str) -> None:
    section = sections().get(rule, "")
    assert ["**Why.**", "```yaml", "**Fix.**"] == re.findall(r"^\*\*\w+\.\*\*|^```yaml", section, re.MULTILINE)


@pytest.mark.parametrize("rule", RULES)
def test_the_example_of_a_section_is_found_by_its_rule(rule: str) -> None:
    if rule == "admission-denied" and sys.version_info < (3, 11):
        pytest.skip("CEL runs on the controller")
    documents, snapshot = example(sections()[rule])
    context = CheckContext(
        documents, snapshot, catalog=catalog_of(documents, snapshot, default_feature_gates(), evaluate)
    )
    if rule in SIMULATED:
        schedule = simulate(documents, snapshot)
        context = CheckContext(
            documents,
            snapshot,
            rollouts=schedule.rollouts,
            survival=schedule.survival,
            forecasts={key: each for (key, _path), each in schedule.forecasts.items()},
        )
    assert rule in [finding.rule for finding in run_rules(context).findings]
