# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which checks a run makes before and after its changes, and which of them a node must pass."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from enum import Enum, auto
from typing import Any, NamedTuple

_CHANGED_GROUP = "__changed"
_ALL = ("all",)
_SET_UP_HOSTS = ("add_node", "site")
# With kube_bootstrap: none, only these playbooks can count on a cluster that runs.
_NEED_A_CLUSTER = ("maintenance", "remove_node")


class Changes(Enum):
    """What a run may change. The table in playbooks/plays/survey.yml marks the harmless parts."""

    NONE = auto()
    HARMLESS = auto()
    ANY = auto()


class Before(NamedTuple):
    """What the action `status` has returned before the first change."""

    baseline: Sequence[Mapping[str, str]] | None
    has_regressions: bool
    is_working: bool


class Run(NamedTuple):
    """What is known about a run so far. The defaults are those of a plain `site` on a running cluster."""

    playbook: str = "site"
    uses_kubeadm: bool = True
    has_ca: bool = True  # at the start of the run
    has_pod_network: bool = True
    has_dns: bool = True
    check_mode: bool = False
    has_limit: bool = False
    has_tags: bool = False
    changes: Changes = Changes.ANY
    before: Before | None = None
    passing: Sequence[str] | None = None  # the checks of this node before the first change; None if it had none
    required: Sequence[str] | None = None  # from a playbook without a baseline
    shows_status: bool = False  # even without a baseline


class Verification(NamedTuple):
    """The decisions of plays/baseline.yml, tasks/effects.yml and plays/verify.yml, in the order of a run."""

    takes_baseline: bool
    joins_nodes: bool
    tests_nodes_before: bool
    required_after_change: list[str]
    checks_hosts_at_end: bool
    required_at_end: list[str]
    shows_status: bool
    baseline: Sequence[Mapping[str, str]] | None


def changes_of(variables: Mapping[str, Any]) -> Changes:
    """Return what a run may change. Only the plan of `site` narrows that, until something changes outside the plan."""
    plan = variables.get("__site")
    if not plan or _CHANGED_GROUP in variables["groups"]:
        return Changes.ANY
    if not plan["has_work"]:
        return Changes.NONE
    return Changes.HARMLESS if plan["is_harmless"] else Changes.ANY


def plan_verification(run: Run) -> Verification:
    """Return what the run checks on one host."""
    has_cluster = run.uses_kubeadm and run.has_ca
    shows_status = run.before is not None or run.shows_status or (run.required is not None and has_cluster)
    tests_nodes = _tests_nodes(run)
    # In a site without changes, the baseline is still true at the end.
    checks_hosts = tests_nodes or run.changes is Changes.HARMLESS
    return Verification(
        takes_baseline=has_cluster or run.playbook in _NEED_A_CLUSTER,
        joins_nodes=_sets_up_hosts(run),
        tests_nodes_before=has_cluster and tests_nodes,
        required_after_change=list(_working_before(run)),
        checks_hosts_at_end=shows_status and checks_hosts,
        required_at_end=list(_required_at_end(run)) if tests_nodes else [],
        shows_status=shows_status,
        baseline=_baseline(run),
    )


def _tests_nodes(run: Run) -> bool:
    """Return whether the run needs the slow checks of the module node_effects, which start a pod."""
    if run.before is None or run.before.has_regressions:
        return True
    if run.changes is Changes.HARMLESS:
        # A change outside the plan can follow. Only in a working cluster is it known what each node must then pass.
        return not run.before.is_working
    return run.changes is Changes.ANY


def _sets_up_hosts(run: Run) -> bool:
    return run.playbook in _SET_UP_HOSTS and not run.has_tags


def _creates_cluster(run: Run) -> bool:
    """Return whether the run creates a cluster, and leaves no part of it for later."""
    is_new = run.uses_kubeadm and not run.has_ca
    is_complete = _sets_up_hosts(run) and run.has_pod_network and run.has_dns and not run.has_limit
    return is_new and is_complete and not run.check_mode


def _working_before(run: Run) -> Sequence[str]:
    """Return the checks that the node has passed. Without its own result, a node of a working cluster has all."""
    if run.passing is not None:
        return run.passing
    return _ALL if run.before and run.before.is_working else ()


def _required_at_end(run: Run) -> Sequence[str]:
    if run.required is not None:
        return run.required
    return _ALL if _creates_cluster(run) else _working_before(run)


def _baseline(run: Run) -> Sequence[Mapping[str, str]] | None:
    """Return the problems that do not fail the run; None if they are unknown. Each problem of a new cluster is new."""
    if _creates_cluster(run):
        return []
    return run.before.baseline if run.before else None
