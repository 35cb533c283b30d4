# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the role etcd would refuse, as far as the inventory and the files of the controller tell it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

from jinja2 import Template

from ...module_utils._etcd.declared import ca_host_problems, version_problems
from ...module_utils._kube.api.errors import Problem
from ..ca import key_problems
from ..inventory.findings import INVENTORY, PreflightFinding, merge_duplicates
from ..inventory.hostvars import FOLDER, Host
from .context import Findings, PreflightContext
from .role_options import role_options

RELEASE = {"etcd_version": (str, int, float), "etcd_extra_flags": Mapping}
AUTHORITY = {"etcd_ca_dir": str, "etcd_ca_host": str, "etcd_ca_key_dir": str, "etcd_ca_passphrase": str}


def unfit_releases(view: PreflightContext) -> Findings:
    """Each member's release may run, with the flags that it is given."""
    findings = [
        _finding(host.name, problem)
        for host in _members(view)
        for values in _values(host, RELEASE, {})
        for problem in version_problems(str(values["etcd_version"]), values["etcd_extra_flags"])
    ]
    yield from merge_duplicates(findings, len(view.site.etcd))


def unusable_authority(view: PreflightContext) -> Findings:
    """Who keeps the authority's key may do so, and a key that the controller keeps opens.

    Left to the role: a key on another host, and everything where the variables of the role have not been read.
    """
    if not AUTHORITY.keys() <= view.site.inventory.named:
        return
    for host in _members(view)[:1]:
        known = {FOLDER: host.variables.get(FOLDER), "etcd_cluster_name": view.site.settings["kube_cluster_name"]}
        for values in _values(host, AUTHORITY, known):
            for problem in _keeper(view, values["etcd_ca_host"]) or _key(values):
                yield _finding(INVENTORY, problem)


def _keeper(view: PreflightContext, keeper: str) -> list[Problem]:
    members = [
        {"name": name, "address": str(address)}
        for name in view.site.etcd
        for address in view.site.member(name).addresses
    ]
    host = next((host for host in view.site.inventory.hosts if host.name == keeper), None)
    address = str(host.variables.get("ansible_host", "")) if host else ""
    return ca_host_problems(members, keeper, address, view.site.inventory.groups.get("all", ()))


def _key(values: Mapping[str, Any]) -> list[Problem]:
    if values["etcd_ca_host"] != "localhost":
        return []
    place = Path(values["etcd_ca_key_dir"], "ca.key").expanduser()
    key = unread = ""
    try:
        key = place.read_text(encoding="utf-8")
    except (OSError, UnicodeDecodeError) as error:
        unread = str(error)
    certificate = Path(values["etcd_ca_dir"], "ca.crt").expanduser()
    return key_problems(str(place), key, unread, certificate, values["etcd_ca_passphrase"])


def _members(view: PreflightContext) -> list[Host]:
    if view.site.etcd_mode != "external":
        return []
    return [host for host in view.site.inventory.hosts if host.name in view.site.etcd]


def _values(host: Host, wanted: Mapping[str, Any], known: Mapping[str, Any]) -> Iterator[dict[str, Any]]:
    """What the host has for these variables, or the role's defaults in terms of `known` and of each other.

    Nothing where one cannot be computed here or has a wrong form: the latter is a finding of its own.
    """
    values = dict(known)
    for name, form in wanted.items():
        values[name] = host.variables[name] if name in host.variables else _default(name, values)
        if not isinstance(values[name], form):
            return
    yield values


def _default(name: str, known: Mapping[str, Any]) -> Any:
    default = role_options()[name].spec["default"]
    return Template(default).render(known) if isinstance(default, str) else default


def _finding(host: str, problem: Problem) -> PreflightFinding:
    return PreflightFinding("value", host, problem.place, problem.found, problem.expected, f"correct {problem.place}")
