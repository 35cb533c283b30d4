# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Variables of the roles that their role would refuse, after roles before it have changed hosts."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from difflib import get_close_matches
from typing import Any

from ..inventory.findings import PreflightFinding, merge_duplicates
from ..inventory.hostvars import Unreadable
from ..option_values import value_mistakes
from .context import Findings, PreflightContext
from .role_options import COLLECTION, role_options, role_prefixes
from .spelling import NEAR, unread


def role_values(view: PreflightContext) -> Findings:
    """Each value has the type and the choices of its option. One that only a later task can compute is left alone."""
    hosts, options = view.site.inventory.hosts, role_options()
    judged: dict[tuple[str, str], list[tuple[str, str]]] = {}
    findings = []
    for host in hosts:
        for name in sorted(host.variables.keys() & options.keys()):
            option, value = options[name], host.variables[name]
            if isinstance(value, Unreadable) and not value.is_broken:
                continue
            key = (name, repr(value))
            if key not in judged:
                judged[key] = list(_mistakes(name, option.spec, value))
            mend = f"correct {name}; ansible-doc --type role {COLLECTION}.{option.role} describes it"
            findings += [PreflightFinding("value", host.name, name, *mistake, mend) for mistake in judged[key]]
    yield from merge_duplicates(findings, len(hosts))


def misspelt(view: PreflightContext) -> Findings:
    """A variable near an option of the role whose name it begins with; others may be the site's own, or results."""
    hosts = view.site.inventory.hosts
    ours = {name for host in hosts for name in host.others if name.startswith(role_prefixes())}
    unknown = sorted(ours - role_options().keys())
    near = {name: _near(name) for name in unknown}
    findings = [
        unread(host.name, name, near[name]) for name in unknown for host in hosts if near[name] and name in host.others
    ]
    yield from merge_duplicates(findings, len(hosts))


def _near(name: str) -> list[str]:
    """Options of the role that are spelt nearly so, judged without the role's name, which they have in common."""
    prefix = next(prefix for prefix in role_prefixes() if name.startswith(prefix))
    rests = [option.removeprefix(prefix) for option in role_options() if option.startswith(prefix)]
    return [prefix + rest for rest in get_close_matches(name.removeprefix(prefix), rests, n=2, cutoff=NEAR)]


def _mistakes(name: str, spec: Mapping[str, Any], value: Any) -> Iterator[tuple[str, str]]:
    """What was found and what is expected."""
    if isinstance(value, Unreadable):
        yield value.reason, "a template that Jinja can read"
    else:
        yield from value_mistakes(name, spec, value)
