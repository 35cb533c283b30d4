# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What `--limit` means for the hosts outside it. Ansible applies it to plays, but not to delegates."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from difflib import get_close_matches
from pathlib import Path
from typing import Any, NamedTuple

from ansible.inventory.manager import InventoryManager, split_host_pattern
from ansible.parsing.dataloader import DataLoader

_INTERNAL = "quorum.kube.internal."
# Besides the modules named *_info, these leave their host as it is. They call the API, or hold the lock.
_SERVING_MODULES = (
    "cluster_lock",
    "endpoint_downtime",
    "k8s",
    "kubeadm_join_credentials",
    "kubeadm_objects",
    "kubelet_certificates",
    "metrics_server",
    "node_drain",
)
_SERVING_STEPS = {"kubeadm_endpoint": ("check", "verify"), "node_certificates": ("sign",)}


class Limit(NamedTuple):
    """The hosts outside `--limit`, in the order of the inventory. Each negated host is also excluded."""

    excluded: tuple[str, ...] = ()
    negated: tuple[str, ...] = ()
    unmatched: tuple[str, ...] = ()  # the patterns after a `!` that name neither a host nor a group

    def objection(self, host: str, module: str, options: Mapping[str, Any]) -> str:
        """Return why the module must not run on the host, or "" if it may."""
        if host in self.negated:
            return f"--limit negates {host}, so this run does not contact it (expected a limit without !{host})"
        if host in self.excluded and changes_its_host(module, options):
            return f"--limit excludes {host}, which {module} would change (expected a limit that includes it)"
        return ""


def parse_limit(variables: Mapping[str, Any]) -> Limit:
    """Return the limit of the run with these task variables. The controller is never outside it."""
    limit = variables.get("ansible_limit")
    if not limit:
        return Limit()
    # Like the lookup inventory_hostnames, which does not know the form @FILE.
    inventory = InventoryManager(DataLoader(), parse=False)
    for group, hosts in variables["groups"].items():
        inventory.add_group(group)
        for host in hosts:
            inventory.add_host(host, group=group)

    negated: set[str] = set()
    unmatched = []
    for pattern in _patterns(str(limit)):
        if pattern.startswith("!"):
            matches = inventory.get_hosts(pattern[1:])
            negated.update(host.name for host in matches)
            if not matches and pattern[1:] not in variables["groups"]:
                unmatched.append(pattern[1:])
    inventory.subset(str(limit))
    included = {"localhost", *(host.name for host in inventory.get_hosts())}
    excluded = tuple(str(host) for host in variables["groups"]["all"] if host not in included)
    return Limit(excluded, tuple(host for host in excluded if host in negated), tuple(unmatched))


def limit_errors(variables: Mapping[str, Any]) -> Iterator[str]:
    """Report each negation that matches nothing. Ansible only warns, and then logs in to the host that was meant."""
    for pattern in parse_limit(variables).unmatched:
        similar = get_close_matches(pattern, [str(host) for host in variables["groups"]["all"]], n=1)
        hint = f"; did you mean !{similar[0]}?" if similar else ""
        yield f"--limit: !{pattern} matches no host (expected a host or a group of the inventory){hint}"


def changes_its_host(module: str, options: Mapping[str, Any]) -> bool:
    """Return whether a call of one of the collection's modules can change its host. No public module does."""
    name = module.removeprefix(_INTERNAL)
    if name == module or name.endswith("_info") or name in _SERVING_MODULES:
        return False
    if name == "cluster_identity":
        return "record" in options or "unmanaged" in options
    return options.get("step") not in _SERVING_STEPS.get(name, ())


def _patterns(limit: str) -> list[str]:
    """Return the patterns of a limit. `@FILE` stands for the lines of that file."""
    patterns = []
    for pattern in split_host_pattern(limit):
        if pattern.startswith("@"):
            patterns += [line.strip() for line in Path(pattern[1:]).read_text(encoding="utf-8").splitlines()]
        else:
            patterns.append(pattern)
    return patterns
