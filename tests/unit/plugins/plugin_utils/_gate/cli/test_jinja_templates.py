# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`kubectl-gate` has no variables to render a Jinja template with."""

from __future__ import annotations

import pytest

MANIFEST = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}"
FILES = {"templates/a.yml.j2": MANIFEST, "templates/b.yml.j2": "{% if a %}", "plain.yml": MANIFEST}
ADVICE = "(expected manifests; to check templates, use the option template of quorum.kube.manifest in a play)"


@pytest.mark.parametrize(
    ("arguments", "found"),
    [
        ("-f templates/a.yml.j2", "is a Jinja template"),
        ("-f plain.yml -f templates/*.j2", "and 1 more are Jinja templates"),
        ("-f templates", "and 1 more are Jinja templates"),
    ],
)
def test_templates_get_one_message(kubectl_gate, arguments, found):
    assert (2, "", f"error: -f: templates/a.yml.j2 {found} {ADVICE}\n") == kubectl_gate(arguments, FILES)


@pytest.mark.parametrize("arguments", ["-R -f .", "-f plain.yml -f templates/* --exclude *.j2"])
def test_templates_that_are_not_named_do_not_stop_the_check(kubectl_gate, arguments):
    assert 0 == kubectl_gate(arguments, FILES)[0]
