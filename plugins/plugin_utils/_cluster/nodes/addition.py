# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan the addition of worker nodes. Preflight checks the new hosts afterward."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from difflib import get_close_matches
from typing import NamedTuple

from ....module_utils._base.errors import InputError, Problem
from ....module_utils._base.unmanaged import HOSTS, SSH_TRUST
from ..inventory.topology import Topology
from ..inventory.variables.named_addons import LOCAL_PATH
from .context import count

_VARIABLE = "kube_add_node"


class AdditionPlan(NamedTuple):
    """What add_node does. `lines` describe it for people; see `tainted_host` and `addons_before_join`."""

    lines: list[str]
    hosts: list[str]
    tainted: str
    addons: list[str]


def plan_addition(topology: Topology, in_run: Collection[str], negated: Collection[str]) -> AdditionPlan:
    """Return the plan, or raise InputError with all problems. `in_run` has the hosts that `--limit` includes."""
    names = list(dict.fromkeys(filter(None, topology.settings[_VARIABLE] or ())))
    if not names:
        raise InputError([Problem(_VARIABLE, "not set", f"names of worker nodes: -e {_VARIABLE}=node-3,node-4")])
    problems = list(_host_problems(topology, names, negated))
    if topology.settings["kube_bootstrap"] == "none":
        problems.append(Problem("kube_bootstrap", "none", "kubeadm; use the tool that created the cluster"))
    excluded = [host.name for host in topology.hosts if host.name not in in_run and host.name not in negated]
    if excluded:
        expected = "no limit, or only negations such as '!HOST', because every host must learn about the new ones"
        problems.append(Problem("--limit", f"it excludes {count(len(excluded), 'host')}", expected))
    if problems:
        raise InputError(problems)

    lines = [f"{name}: set up the host, and join the cluster as a worker node" for name in names]
    lines.append(f"{count(len(in_run) - len(names), 'other host')}: {_updates(topology, names)}")
    lines += (f"{name}: not contacted, so it cannot reach the new pods until the next site" for name in negated)
    if addons := addons_before_join(topology, names):
        lines.append(f"the add-on {LOCAL_PATH}: put the volumes of the new nodes below their kube_data_dir")
    return AdditionPlan(lines, names, tainted_host(topology, names, in_run), addons)


def addons_before_join(topology: Topology, new_hosts: Collection[str]) -> list[str]:
    """Return the add-ons to update first. A pending pod would get its volume on the system disk of a new node."""
    has_data_dir = any(topology.data_dir(host) for host in topology.hosts if host.name in new_hosts)
    return [addon.name for addon in topology.named_addons if addon.name == LOCAL_PATH and has_data_dir]


def tainted_host(topology: Topology, new_hosts: Collection[str], in_run: Collection[str]) -> str:
    """Return the host that has the control plane taint because `new_hosts` join, or "". It may have it already.

    By default, a control plane node lacks its taint only while it is the only node (`parse_nodes` in the inventory).
    """
    staying = set(topology.kubeadm_nodes).difference(new_hosts)
    if len(staying) != 1 or len(topology.kubeadm_nodes) == 1:
        return ""
    host = next(host for host in topology.hosts if host.name in staying)
    is_default = "kube_node" not in host.groups and host.settings["kube_control_plane_schedulable"] is None
    return host.name if is_default and host.name in in_run else ""


def _updates(topology: Topology, added: list[str]) -> str:
    """Return what plays/other_hosts.yml changes on the other hosts. It leaves their unmanaged parts alone."""
    others = [topology.unmanaged(host) for host in topology.hosts if host.name not in added]
    updates = {
        "/etc/hosts": any(HOSTS not in unmanaged for unmanaged in others),
        "the routes": topology.network != "none",
        "the SSH keys": any(SSH_TRUST not in unmanaged for unmanaged in others),
        "the firewall": topology.settings["kube_firewall"] == "manage",
    }
    due = [name for name, is_due in updates.items() if is_due]
    if len(due) > 1:
        return f"update {', '.join(due[:-1])} and {due[-1]}"
    return f"update {due[0]}" if due else "nothing to update"


def _host_problems(topology: Topology, names: list[str], negated: Collection[str]) -> Iterator[Problem]:
    groups = {host.name: host.groups for host in topology.hosts}
    for name in names:
        if name not in groups:
            similar = get_close_matches(name, groups, n=1)
            fix = f"did you mean {similar[0]}? Otherwise add it there" if similar else "add it there"
            yield Problem(_VARIABLE, f"{name} is not in the inventory", f"a host of the group kube_node; {fix}")
        elif other_groups := [group for group in groups[name] if group != "kube_node"]:
            expected = "a host that is only in kube_node; run quorum.kube.site, because other hosts must change, too"
            yield Problem(_VARIABLE, f"{name} is in {' and '.join(other_groups)}", expected)
        elif name in negated:
            yield Problem("--limit", f"it negates {name}", f"a limit that includes the hosts of {_VARIABLE}")
