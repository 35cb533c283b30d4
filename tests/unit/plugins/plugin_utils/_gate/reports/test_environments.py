# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The reports of a repository with two clusters say where to edit, and which cluster they mean."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.conftest import kubectl_gate
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.reports import report
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.test_repositories import (
    flux,
    helm_release,
    manifest,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.releases.test_as_deployed import (
    CHART,
)

__all__ = ["kubectl_gate"]

SERVICE = "apiVersion: v1\nkind: Service\nmetadata: {name: a}\nspec:\n  type: {{ .Values.type }}\n  ports: [{port: 80}]"
LONG = "clusters/eu-west-1/a-rather-long-name"


@pytest.fixture
def fleet(kubectl_gate):
    """Return the arguments for two clusters that install a chart from the cache."""
    charts = manifest(
        "source.toolkit.fluxcd.io/v1", "HelmRepository", "flux-system", spec={"url": "https://example.com"}
    )
    release = helm_release("HelmRepository", chart={"chart": "shop"}, values={"type": "NodePort"})
    files = {f"cache/{name}": text for name, text in CHART.items()}
    files["cache/chart/templates/service.yaml"] = SERVICE
    files["repo/app/a.yaml"] = charts + release
    for name in ("production", "staging"):
        files[f"repo/{LONG}-{name}/a.yaml"] = flux("a", "app") + flux("self", f"{LONG}-{name}")
    files["policy.yml"] = "rules: [{name: a, deny: \"spec.type == 'NodePort'\"}]\nunwaivable: [policy/*]"
    kubectl_gate("-R -f repo", files)
    return "-R -f repo --chart-cache cache --policy policy.yml"


def test_an_unwaivable_finding_names_its_value_and_the_template_of_the_chart(kubectl_gate, fleet):
    finding = report(kubectl_gate, fleet)["findings"][0]

    assert ("change the value type", "shop/templates/service.yaml") == (finding["fix"], finding["template"]["file"])


def test_a_list_of_releases_keeps_what_tells_them_apart(kubectl_gate, fleet):
    assert re.search(r"in 2 releases: .*production, ….*staging\n", kubectl_gate(f"{fleet} -v")[1])


def test_a_workload_of_several_clusters_comes_with_its_environment(kubectl_gate, fleet):
    output = kubectl_gate(f"{fleet} -v --report a.html")[1]
    data = json.loads(re.search(r'\{"version":1,.*?(?=</script>)', Path("a.html").read_text(encoding="utf-8"))[0])
    expected = [f"repo/{LONG}-production", f"repo/{LONG}-staging"]

    assert expected == re.findall(r"(?m)^Pod default/web +BestEffort .* (\S+)$", output)
    assert expected == [data["texts"][number] for number in data["environments"]]
