# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether a run has made the cluster worse: the problems of status after it, against those from before."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence

from ....module_utils._base.log_text import one_line
from ....module_utils._kubeadm.effects import advice
from .context import StatusContext

Problems = Mapping[str, Sequence[str]]
"""The lines of each check, by its file and function: `hosts.units`."""

# Workloads cause these at any time. The checks of effects find the cases that a run causes.
_OF_TENANTS = (
    "hosts.resources",
    "kubernetes.pressure",
    "kubernetes.sandboxes",
    "kubernetes.network_policies",
    "kubernetes.webhooks",
)
# The module node_effects makes this comparison itself.
_EFFECTS = "effects.failures"
# A drain takes a broken pod to another host.
_MOVING = "kubernetes.system_pods"
# With a problem in one of these groups, a node can fail a check of its effects through no fault of the run.
_OF_THE_CLUSTER = ("effects", "endpoint", "kubernetes", "resilience")


def without_new_nodes(context: StatusContext, problems: Problems) -> Problems:
    """Return the baseline of a run that joins hosts: what a blank host lacks must not excuse a broken node.

    In a cluster that does not work, such as one without a pod network, a new node cannot work either.
    """
    joined = {context.host_name(node.name) for node in context.cluster.nodes}
    new = {host.name for host in context.inspected_hosts(context.kubeadm_nodes - joined)}
    of_others = {check: [line for line in lines if words(line).isdisjoint(new)] for check, lines in problems.items()}
    of_others = {check: lines for check, lines in of_others.items() if lines}
    return of_others if is_working(of_others) else problems


def compare(context: StatusContext, baseline: Problems | None, after: Problems, removed: Collection[str]) -> Problems:
    """Return the problems for which the run fails: the new ones, and those of checks that have failed an earlier run.

    Without a baseline, nothing is new.
    """
    recorded = {name for host in context.hosts for name in host.health.regressions}
    known = after if baseline is None else baseline
    before = {check: lines for check, lines in known.items() if check not in recorded}
    worse = new_problems(before, after, [host.name for host in context.hosts], () if baseline is None else removed)
    return {check: lines for check, lines in worse.items() if _name(check) not in context.topology["verify_ignore"]}


def is_working(problems: Problems) -> bool:
    """Return whether each node should pass all checks of its effects, although the cluster has these problems."""
    return not any(check.partition(".")[0] in _OF_THE_CLUSTER and check not in _OF_TENANTS for check in problems)


def _name(check: str) -> str:
    """Return the name for `kube_verify_ignore`."""
    group, _dot, function = check.partition(".")
    return function if group == "effects" else group.replace("_", "-")


def new_problems(
    before: Problems, after: Problems, hosts: Collection[str] = (), removed: Collection[str] = ()
) -> dict[str, list[str]]:
    """Return the new lines of each check that finds more than before, or finds something on other hosts.

    A line alone can change with a number in it. The earlier problems of `removed` hosts leave with them, and so excuse
    no others.
    """
    worse = {}
    for check, lines in after.items():
        earlier = [line for line in before.get(check, ()) if words(line).isdisjoint(removed)]
        new = [line for line in lines if line not in before.get(check, ())]
        if len(lines) <= len(earlier):
            affected = words(" ".join(earlier)).intersection(hosts)
            named = {line: words(line).intersection(hosts) for line in new if check != _MOVING and affected}
            new = [line for line, names in named.items() if names and names.isdisjoint(affected)]
        if new and check not in (*_OF_TENANTS, _EFFECTS):
            worse[check] = new
    return worse


def failure(context: StatusContext, worse: Problems, playbook: str) -> str:
    """Return the message with which the run fails, or "". `worse` is the result of `compare`."""
    by_name: dict[str, list[str]] = {}
    for check, lines in worse.items():
        by_name.setdefault(_name(check), []).extend(lines)
    for host in context.hosts:
        for entry in host.effects:
            if entry["is_new"]:
                by_name.setdefault(one_line(entry["check"]), []).append(one_line(f"{host.name}: {entry['error']}"))
    names = [name for name in by_name if name not in context.topology["verify_ignore"]]
    if not names:
        return ""
    return "\n".join(
        [
            "all steps have run, but the cluster has problems that it did not have before:",
            *(f"  {name}: {line}" for name in names for line in by_name[name]),
            f"What to do: {advice(playbook)}.",
            "Later runs also fail until these problems are gone.",
            f"To accept them, add -e kube_verify_ignore={','.join(names)}",
        ]
    )


def words(text: str) -> set[str]:
    """Return the words of a text, of which some can be the names of hosts."""
    return set(re.findall(r"[\w.-]*\w", text))
