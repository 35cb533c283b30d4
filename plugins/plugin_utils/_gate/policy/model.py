# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A parsed policy, and the rule IDs that it can refer to."""

from __future__ import annotations

from collections.abc import Mapping
from fnmatch import fnmatchcase
from typing import TYPE_CHECKING, Any, NamedTuple

from ....module_utils._kube.lint.engine import FINDING_RULES
from ....module_utils._kube.lint.framework.rule import TRAP

if TYPE_CHECKING:
    from .requirements.requirement import Requirement

POLICY_PREFIX = "policy/"
CHANGE_THE_OBJECT = "change the object"  # the fix of `deny`
NEEDS_NEW_NODE = "needs-new-node"
SEPARATES, WAITS_FOR_JOB = "separates-pods", "waits-for-job"
BLOCKS_OTHERS = "blocks-running-workloads"
UNBUILT = "unbuilt-kustomization"
NOT_BUILT, NOT_CHECKED = "release-not-built", "release-not-checked"
PODS_NOT_CHECKED = "pods-not-checked"
NEEDS_VALUES = "it needs more values"  # the start of a reason for NOT_CHECKED
DUPLICATE_KEY, UNKNOWN_VALUE = "duplicate-key", "unknown-value"
DROPPED, NOT_DEPLOYED, UNUSED_VALUE = "object-dropped", "manifest-not-deployed", "value-not-read"
UNUSED_ENTRY = "kustomization-selects-nothing"
NEVER_RECONCILED, VARIABLE_MISSING = "never-reconciled", "variable-missing"
INPUT_RULES = frozenset(
    [
        *(DROPPED, DUPLICATE_KEY, NEVER_RECONCILED, NOT_BUILT, NOT_CHECKED, NOT_DEPLOYED, UNKNOWN_VALUE, UNUSED_VALUE),
        *(UNUSED_ENTRY, VARIABLE_MISSING),
    ]
)
WAIVER_EXPIRED, WAIVER_INVALID, WAIVER_UNUSED = "waiver-expired", "waiver-invalid", "waiver-unused"
# The API server rejects invalid objects anyway, and a waiver must not waive its own errors.
ALWAYS_ERRORS = frozenset(["invalid", "unreadable", WAIVER_EXPIRED, WAIVER_INVALID])
SCHEDULING_RULES = frozenset(
    [NEEDS_NEW_NODE, SEPARATES, WAITS_FOR_JOB, "preempts", "unknown", "unschedulable", "waiting"]
)
DRAIN_RULES = frozenset(
    ["drain-blocked", "drain-loses-data", "drain-loses-pod", "drain-pod-returns", "drain-pod-waits", "drain-preempts"]
)
CONFIGURABLE_RULES = (
    SCHEDULING_RULES
    | DRAIN_RULES
    | INPUT_RULES
    | {*FINDING_RULES, BLOCKS_OTHERS, PODS_NOT_CHECKED, TRAP, UNBUILT, WAIVER_UNUSED}
)


class Rule(NamedTuple):
    """Requirements for the workloads that `match` selects, and what to `deny` in the selected objects of any kind.

    Both are compiled JMESPath expressions, or None. `kinds` are the only ones that they allow; it is empty for any.
    """

    name: str
    severity: str
    reason: str
    match: Any
    requirements: tuple[Requirement, ...]
    deny: Any = None
    deny_field: str = ""  # the path that findings point to
    kinds: frozenset[str] = frozenset()

    @property
    def id(self) -> str:
        return POLICY_PREFIX + self.name


class PolicyTest(NamedTuple):
    """A test case: objects, and the IDs of the rules that must report a finding for them."""

    name: str
    objects: list[Mapping[str, Any]]
    cluster: list[Mapping[str, Any]]
    expect: frozenset[str]


class Policy(NamedTuple):
    """The content of a policy file. `severities` maps patterns of rule IDs to severities."""

    rules: tuple[Rule, ...] = ()
    severities: Mapping[str, str] = {}
    longest_waiver_days: int | None = None
    test_cases: tuple[PolicyTest, ...] = ()
    unwaivable: tuple[str, ...] = ()  # patterns of rule IDs
    unchecked_kinds: tuple[str, ...] = ()  # the custom resources whose pods may stay unchecked

    def is_unwaivable(self, rule: str) -> bool:
        """Return whether no annotation may waive a rule."""
        return any(fnmatchcase(rule, pattern) for pattern in self.unwaivable)

    @property
    def node_losses(self) -> set[int]:
        """The numbers of lost nodes that the gate must simulate for the rules."""
        if not self.rules:
            return set()
        from .requirements.survive_node_loss import SurviveNodeLoss

        return {each.nodes for rule in self.rules for each in rule.requirements if isinstance(each, SurviveNodeLoss)}
