# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of what the pods of a node experience, while all its components are healthy."""

from __future__ import annotations

from collections.abc import Iterator

from .....module_utils._base.log_text import one_line
from ...inventory.findings import abbreviate
from ..causes import POD, Fault, on_hosts
from ..context import StatusContext, hosts_by_error

# Other checks of status report these, also outside a run that changes something.
_ALWAYS_CHECKED = ("dns", "duplicates", "endpoint", "token")


def token(context: StatusContext) -> Iterator[Fault]:
    """Report the nodes whose pods cannot log in to the API, as after a change of the issuer or of its key."""
    if names := [host.name for host in context.inspected_hosts() if host.health.rejects_pod_tokens]:
        fix = "restore the API servers' service-account-issuer and api-audiences, or restart all pods"
        yield Fault(f"the API rejects the tokens of the pods on {abbreviate(names)}", fix, hosts=names)


def duplicates(context: StatusContext) -> Iterator[Fault]:
    """Report pods that containerd has lost, and has started again."""
    for host in context.inspected_hosts():
        if pods := host.health.duplicate_pods:
            fix = f"run quorum.kube.maintenance --limit {host.name} -e kube_maintenance_reboot=always"
            found = f"{one_line(abbreviate(pods))} on {host.name}: two copies run, and share their volumes"
            yield Fault(found, fix, hosts=[host.name], subjects=pods)


def failures(context: StatusContext) -> Iterator[Fault]:
    """Report what the module node_effects has tried without success."""
    errors = (
        (one_line(f"{entry['check']}: {entry['error']}"), host.name)
        for host in context.hosts
        for entry in host.effects
        if entry["is_new"] or entry["check"] not in _ALWAYS_CHECKED
    )
    for error, names in hosts_by_error(errors).items():
        found = f"on {', '.join(names)}, the check {error.replace(': ', ' fails: ', 1)}"
        yield Fault(found, "see docs/guides/troubleshooting.md", on_hosts(POD, names), is_symptom=True, hosts=names)
