# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The expressions of an admission policy with the real runtime: what docs/cel.md promises."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.admission.matching import Request
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.admission.policies import Expressions
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cel.runtime import evaluate

WEB = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": {"replicas": 1}}
FAILING = "object.spec.missing == 1"


def outcome(validation, conditions=(), **settings):
    """Return the denials of an update, and the reasons for which validations are not evaluated."""
    policy = {
        "matchConditions": [{"name": "a", "expression": condition} for condition in conditions],
        "validations": [{"expression": validation, "message": "violated"}],
        **settings,
    }
    skipped = []
    request = Request(WEB, "deployments", "shop", stored=WEB, namespace_object={"metadata": {"name": "shop"}})
    return [denial.message for denial in Expressions(evaluate, policy, request).denials(skipped)], skipped


def test_a_match_condition_that_fails_denies_the_request():
    (message,), skipped = outcome("true", [FAILING])

    assert (True, []) == (message.startswith(f"expression '{FAILING}' resulted in error"), skipped)


@pytest.mark.parametrize(
    ("conditions", "settings"),
    [([FAILING], {"failurePolicy": "Ignore"}), ([FAILING, "false"], {})],
    ids=["failures are ignored", "another condition is false"],
)
def test_a_policy_is_skipped_despite_a_match_condition_that_fails(conditions, settings):
    assert ([], []) == outcome("false", conditions, **settings)


@pytest.mark.parametrize(
    "path",
    ["oldObject.spec.paused", "oldObject.metadata.finalizers", "namespaceObject.metadata.finalizers"],
)
def test_a_field_that_a_snapshot_omits_decides_nothing(path):
    assert ([], [f"it reads {path}"]) == outcome(f"has({path})")


def test_a_field_that_a_snapshot_keeps_decides():
    assert (["violated"], []) == outcome("oldObject.spec.replicas > 1")
