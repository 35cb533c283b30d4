# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A variable of Flux that nothing defines."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.reports import report
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.test_repositories import flux, manifest

DEFINED = {"substitute": {"DOMAIN": "example.com", "POSTGRES_HOST": "db", "ZONE_A": "a", "CLUSTER_NAME": "prod"}}
FROM_SECRET = {"substituteFrom": [{"kind": "Secret", "name": "settings"}]}
SECRET = manifest("v1", "Secret", "settings", stringData={"TIMEZONE": "ENC[AES256_GCM,data:a]"}, sops={"mac": "a"})
OBJECTS = """apiVersion: v1
kind: ConfigMap
metadata: {name: first}
---
apiVersion: v1
kind: %s
metadata: {name: web%s}
%s:
  url: https://web.%s/
"""


def missing(kubectl_gate, settings, text, kind="ConfigMap", metadata=""):
    objects = OBJECTS % (kind, metadata, "stringData" if kind == "Secret" else "data", text)
    files = {"root/a.yaml": flux("a", "app", postBuild=settings) + SECRET, "app/web.yaml": objects}
    findings = report(kubectl_gate, "-R -f .", files)["findings"]
    return [finding for finding in findings if finding["rule"] == "variable-missing"]


def test_a_misspelled_variable_is_a_warning_at_its_line(kubectl_gate):
    (finding,) = missing(kubectl_gate, DEFINED, "${DOMIAN}")

    assert ("warning", "did you mean DOMAIN?") == (finding["severity"], finding["fix"])
    assert "the variable DOMIAN is not defined, so Flux replaces it with nothing" == finding["message"]
    assert ("data.url", {"file": "app/web.yaml", "line": 9}) == (finding["field"], finding["source"])


@pytest.mark.parametrize(
    ("expected", "settings", "text"),
    [
        (["warning", "warning"], DEFINED, "${domain} ${CLSTR_NAME}"),
        (["warning"], DEFINED, "${DOMAINS:=example.org}"),
        (["note"], DEFINED, "${HOME}"),
        ([], DEFINED, "${DOMAIN} $${DOMIAN} ${POSTGRES_PORT:=5432} ${ZONE_B:=b}"),
        (["warning", "warning"], {**DEFINED, **FROM_SECRET}, "${DOMAN} ${TIMEZOME}"),
        ([], {**DEFINED, **FROM_SECRET}, "${TIMEZONE} ${HOME} ${POSTGRES_PORT} ${ZONE_B}"),
        ([], {"substitute": {}}, "${HOME}"),
    ],
)
def test_only_a_name_that_resembles_a_defined_one_is_a_warning(kubectl_gate, expected, settings, text):
    assert expected == [finding["severity"] for finding in missing(kubectl_gate, settings, text)]


def test_no_note_quotes_a_secret(kubectl_gate):
    assert [] == missing(kubectl_gate, DEFINED, "${hunter2}", kind="Secret")


def test_an_object_without_substitution_has_no_variables(kubectl_gate):
    metadata = ", labels: {kustomize.toolkit.fluxcd.io/substitute: disabled}"

    assert [] == missing(kubectl_gate, DEFINED, "${DOMIAN}", metadata=metadata)
