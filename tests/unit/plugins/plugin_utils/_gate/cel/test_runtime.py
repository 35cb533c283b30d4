# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The CEL runtime returns a result only if the API server has the same. tests/kubernetes compares the functions."""

from __future__ import annotations

import subprocess
import sys

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.cel import (
    EvaluationError,
    Literal,
    NotEvaluatedError,
    paths_in,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cel import runtime
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cel.runtime import evaluate

WITHOUT_LIBRARY = """
import sys
sys.modules["cel_expr_python"] = None  # Importing it fails.
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cel.runtime import evaluate
evaluate("true", {})
"""


@pytest.mark.parametrize(
    ("expected", "expression", "value"),
    [
        (True, "self.a.size() > 1.5", {"a": "ab"}),
        (False, "quantity(self).isLessThan(quantity('1Gi'))", "1024Mi"),
        (True, "self.wait > duration('1m') && self.none == null", {"wait": Literal('duration("90s")'), "none": None}),
        ("a1", "self.find('([a-z])([0-9])')", "-a1"),
        (True, "'.indexOf(' == self && [1, 2].indexOf(2) == 1", ".indexOf("),
        (True, "cidr(self).masked().isMask() && !cidr(self).isMask()", "10.0.0.1/8"),
        (True, "unknown.field || self", True),
    ],
)
def test_results(expected, expression, value):
    assert expected == evaluate(expression, {"self": value})


@pytest.mark.parametrize(
    ("message", "expression"),
    [("no such key: b", "self.b == 1"), ("min called on empty list", "self.a.min() == 1"), ("index out", "self.a[0]")],
)
def test_errors_that_the_api_server_shares(message, expression):
    with pytest.raises(EvaluationError, match=message):
        evaluate(expression, {"self": {"a": []}})


@pytest.mark.parametrize(
    ("reason", "expression", "value"),
    [
        ("undeclared reference", "self.newFunction()", ""),
        ("Syntax error", "self ==", ""),
        ("Iteration budget", "self.all(x, self.all(y, x == y))", [1] * 200),
        ("neither a boolean nor a string", "[self]", None),
        ("not valid Unicode", "self == ''", "\ud800"),
        ("null character", "self.size() == 1", "a\0b"),
        ("unusual form", "isURL(self)", "mailto:a@example.com"),
    ],
)
def test_other_failures_are_no_result(reason, expression, value):
    with pytest.raises(NotEvaluatedError, match=reason):
        evaluate(expression, {"self": value})


def test_an_expression_that_needs_too_much_cpu_time_is_no_result(monkeypatch):
    impatient = f"import {runtime.__name__} as runtime; runtime.MAX_CPU_SECONDS = 0.001; serve()"
    monkeypatch.setattr(runtime, "_PROGRAM", runtime._PROGRAM.replace("serve()", impatient))
    monkeypatch.setattr(runtime, "_evaluators", {})
    monkeypatch.setattr(runtime, "_over_budget", set())

    with pytest.raises(NotEvaluatedError, match="it needs more than"):
        evaluate(
            "self.items.all(item, !self.text.matches('a+[bc]'))", {"self": {"items": [1] * 2000, "text": "a" * 50_000}}
        )


def test_without_the_library(monkeypatch):
    collections = evaluate.__code__.co_filename.rpartition("/ansible_collections/")[0]
    monkeypatch.setenv("PYTHONPATH", ":".join([collections, *sys.path]))

    done = subprocess.run([sys.executable, "-c", WITHOUT_LIBRARY], capture_output=True, text=True, check=False)

    assert done.stderr.endswith("NotEvaluatedError: the CEL runtime is not installed\n")


def test_paths_skip_strings_comments_and_methods():
    expression = r"""object.?spec.name.startsWith('a.b\'') ?x : f(r'\').y // params"""

    assert ["object.spec.name", ".startsWith", "x", "f", ".y"] == paths_in(expression)
