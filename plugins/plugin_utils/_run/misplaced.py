# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the collection's variables in the two places where a run would ignore them, wholly or in part.

The topology and the plans read `hostvars`, which lacks the variables of a play. And for an imported playbook, Ansible
reads `group_vars` and `host_vars` beside that one, and not beside the user's.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader
from jinja2.exceptions import UndefinedError

from ...module_utils._base.change_classes import RUN
from .._cluster.inventory.findings import PreflightFinding
from .._cluster.inventory.hostvars import cluster_hosts
from .._cluster.inventory.variables.definitions import VARIABLES, parse_variable
from .._cluster.preflight.role_options import change_class, role_options
from .._cluster.preflight.wiring import overridden_variables
from .._values.plain import plain
from .output import warn

# The beginnings of the options of one run that the tasks read from the play.
READ_FROM_PLAY = (
    *("kube_confirm", "kube_discover_dir", "kube_etcd_remove", "kube_etcd_serial", "kube_failover_test_", "kube_gate_"),
    *("kube_load_balancer_serial", "kube_reset_images", "kube_snapshot_", "kube_survey", "kube_timeout_factor"),
)


def play_errors(names: Collection[str], task_vars: Mapping[str, Any], template: Callable[[Any], Any]) -> list[str]:
    """Return the lines about those of a play's variables that a host lacks, or has with another value."""
    misplaced = []
    for name in sorted(filter(_needs_inventory, names)):
        hosts = (task_vars["hostvars"][host] for host in cluster_hosts(task_vars["groups"]))
        if any(name not in host or host[name] != template(task_vars[name]) for host in hosts):
            misplaced.append(name)
    if not misplaced:
        return []
    return [
        f"The vars of import_playbook set {', '.join(misplaced)}, which the run would ignore wholly or in part.",
        f"Move them to {_inventory_dir(task_vars)}/group_vars, beside the inventory, or pass them with -e.",
    ]


def directory_errors(playbooks: Iterable[Path], task_vars: Mapping[str, Any], loader: DataLoader) -> list[str]:
    """Return the lines about each file beside a playbook with a value that a host of the cluster would not get."""
    lines = []
    for directory in dict.fromkeys(path.parent for path in playbooks):
        for path, hosts in _variable_files(directory, task_vars["groups"], loader):
            settings = _own_settings(path, loader)
            if not settings:
                continue
            lacking, differing = set[str](), set[str]()
            for host in hosts:
                used = task_vars["hostvars"][host]
                lacking.update(name for name in settings if name not in used)
                others = [name for name in settings if name in used and not _is_same(name, settings, used)]
                differing.update(_overriding(others, host, directory, task_vars["hostvars"], loader))
            if lacking:
                lines.append(f"{path} sets {', '.join(sorted(lacking))}, which the run would ignore.")
            if names := ", ".join(sorted(differing)):
                lines.append(f"{path} and the inventory differ in {names}, and the run would ignore that file.")
    if lines:
        lines.append(
            "Ansible does not pass the files beside your playbook on to one that it imports."
            f" Move these variables to group_vars or host_vars beside the inventory, in {_inventory_dir(task_vars)}."
        )
    return lines


def _overriding(
    names: Collection[str], host: str, directory: Path, hostvars: Mapping[str, Any], loader: DataLoader
) -> list[str]:
    """Return the names that have another value in the plays of that directory.

    Ansible decides that, because `-e` and some places of the inventory win there, too.
    """
    if not names:
        return []
    used, basedir = _values(names, hostvars[host]), loader.get_basedir()
    loader.set_basedir(str(directory))
    try:
        own = _values(names, hostvars[host])
    except AnsibleError:  # The host has a file there that cannot be opened, so the order is unknown.
        return list(names)
    finally:
        loader.set_basedir(basedir)
    return [name for name in names if not _is_same(name, own, used)]


def _values(names: Iterable[str], variables: Mapping[str, Any]) -> dict[str, Any]:
    """A template that fails, as without the facts of a play, has no value. Nor has a vault that stays closed."""
    values = {}
    for name in names:
        with suppress(AnsibleError, UndefinedError):
            values[name] = json.loads(json.dumps(plain(variables[name]), default=str))
    return values


def _is_same(name: str, first: Mapping[str, Any], second: Mapping[str, Any]) -> bool:
    """Also compare what the values mean, because an INI file has `true` and `2` as text."""
    values = [_values([name], variables) for variables in (first, second)]
    if values[0] == values[1]:
        return True
    if name not in VARIABLES or not all(values):
        return False
    findings: list[PreflightFinding] = []
    parsed = [parse_variable("", each, name, findings) for each in values]
    return parsed[0] == parsed[1] and not findings


def _needs_inventory(name: str) -> bool:
    if name in VARIABLES:
        return not name.startswith(READ_FROM_PLAY)
    change = change_class(name)
    return name in role_options() and not (change and change.kind == RUN)


def _variable_files(directory: Path, groups: Mapping[str, Any], loader: DataLoader) -> Iterator[tuple[str, list[str]]]:
    """Yield each file that Ansible would read in a playbook's directory, with the cluster's hosts that it is for."""
    cluster = set(cluster_hosts(groups))
    for kind, owners in (("group_vars", groups), ("host_vars", {host: [host] for host in sorted(cluster)})):
        for owner, members in owners.items():
            if hosts := [host for host in members if host in cluster]:
                yield from ((path, hosts) for path in loader.find_vars_files(str(directory / kind), owner))


def _own_settings(path: str, loader: DataLoader) -> dict[str, Any]:
    """A role variable that the playbooks set themselves belongs to another role with the same prefix."""
    try:
        content = loader.load_from_file(path, cache="all", unsafe=True, trusted_as_template=True)
    except AnsibleError as error:  # such as a vault that only the repository's other playbooks open
        warn(f"cannot check {path} for variables that belong beside the inventory: {error.message}")
        return {}
    if not isinstance(content, Mapping):
        return {}
    return {
        name: value
        for name, value in content.items()
        if name in VARIABLES or (name in role_options() and name not in overridden_variables())
    }


def _inventory_dir(task_vars: Mapping[str, Any]) -> str:
    return str(task_vars.get("inventory_dir") or "the directory of an inventory file")
