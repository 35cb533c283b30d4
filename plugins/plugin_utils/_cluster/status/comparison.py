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
_OF_TENANTS = ("hosts.resources", "kubernetes.pressure", "kubernetes.sandboxes", "kubernetes.network_policies")
# The module node_effects makes this comparison itself.
_EFFECTS = "effects.failures"
# A drain takes a broken pod to another host.
_MOVING = "kubernetes.system_pods"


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
    """Return the message with which the run fails, or "". `worse` is the result of `new_problems`."""
    by_name: dict[str, list[str]] = {}
    for check, lines in worse.items():
        group, _dot, function = check.partition(".")
        by_name.setdefault(function if group == "effects" else group.replace("_", "-"), []).extend(lines)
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
            f"To accept such problems in a run, add -e kube_verify_ignore={','.join(names)}",
        ]
    )


def words(text: str) -> set[str]:
    """Return the words of a text, of which some can be the names of hosts."""
    return set(re.findall(r"[\w.-]*\w", text))
