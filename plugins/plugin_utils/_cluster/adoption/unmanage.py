# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan the playbook unmanage, and check its result. Both start from what unmanage_info has found on each host."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any, NamedTuple

from ....module_utils._adoption.unmanage import traces
from ....module_utils._base.errors import InputError, Problem
from ..inventory.findings import abbreviate
from ..inventory.topology import Topology
from ..inventory.variables.confirmation import confirmation_problems

Results = Mapping[str, Mapping[str, Any]]
"""By host of the run."""

_GUIDE = "docs/guides/existing-cluster.md#leave-the-collection"
_LEAVING = f"{_GUIDE} names what depends on the collection, and how to replace it"


class UnmanagePlan(NamedTuple):
    """What the playbook unmanage does. `lines` describe it for people."""

    lines: list[str]
    hosts: list[str]


def plan_unmanage(topology: Topology, results: Results) -> UnmanagePlan:
    """Return the plan, or raise InputError with all problems."""
    if problems := list(_problems(topology, results)):
        raise InputError(problems)
    changes = list(_changes(topology, results))
    if not changes:
        return UnmanagePlan([f"Nothing is left to remove from the cluster {_name(topology)}."], [])
    lines = [f"unmanage leaves the cluster {_name(topology)} to plain kubeadm, and stops no workload:"]
    lines += (f"  {change}" for change in changes)
    if hosts := [host for host, result in results.items() if traces.KUBELET_DIRECTORY in _texts(result, "paths")]:
        lines.append(
            f"The kubelet restarts on {abbreviate(hosts)}. The next kubeadm upgrade replaces its config.yaml: "
            "to keep these settings, put them into the ConfigMap kubelet-config, or into a patch."
        )
    return UnmanagePlan([*lines, *_what_stays(results)], list(results))


def require_confirmation(topology: Topology) -> None:
    """Raise InputError unless the user has confirmed the plan."""
    if problems := confirmation_problems(topology.settings["kube_confirm"], "unmanage", _name(topology)):
        raise InputError(problems)


def summarize(topology: Topology, results: Results) -> list[str]:
    """Return the last lines of the run. Raise InputError if a host has not responded, or the plan is not complete."""
    problems = list(_silent_hosts(results))
    problems += (Problem("still to do", line, "nothing; repeat the run") for line in _changes(topology, results))
    if problems:
        raise InputError(problems)
    return [f"The collection no longer manages the cluster {_name(topology)}.", *_what_stays(results)]


def _name(topology: Topology) -> str:
    return str(topology.settings["kube_cluster_name"])


def _problems(topology: Topology, results: Results) -> Iterator[Problem]:
    if topology.settings["kube_bootstrap"] == "none":
        yield Problem("kube_bootstrap", "none", "an adopted cluster; quorum.kube.reset removes the load balancers")
        return
    # After a restore on blank hosts, no host is adopted, but the cluster still has its unmanaged parts.
    if not (topology.settings["kube_unmanaged"] or any(host.settings["kube_adopted"] for host in topology.hosts)):
        found = "the collection has created it: the inventory has neither kube_adopted nor kube_unmanaged"
        yield Problem(f"the cluster {_name(topology)}", found, f"an adopted cluster; {_LEAVING}")
        return
    if excluded := [host.name for host in topology.hosts if host.name not in results]:
        yield Problem("--limit", f"it excludes {abbreviate(excluded)}", "none, because their timers would go on")
    yield from _silent_hosts(results)
    for part, hosts, _paths in _groups(results, traces.dependencies):
        yield Problem(hosts, part, f"only parts that kubeadm can operate; {_LEAVING}")
    if nodes := _texts(_of_cluster(topology, results), "unfinished_nodes"):
        expected = "none; repeat that upgrade, maintenance, site or rebalance first"
        yield Problem(abbreviate(nodes), "an interrupted run has work left there", expected)


def _silent_hosts(results: Results) -> Iterator[Problem]:
    for host, result in results.items():
        if "paths" not in result:
            found = str(result.get("msg") or "").strip() or "no response"
            yield Problem(host, found.splitlines()[-1], "a working host; repair it, or run quorum.kube.remove_node")


def _changes(topology: Topology, results: Results) -> Iterator[str]:
    yield from _texts(_of_cluster(topology, results), "objects")
    for title, hosts, _paths in _groups(results, traces.removed):
        yield f"{hosts}: remove {title}"


def _what_stays(results: Results) -> Iterator[str]:
    for reason, hosts, paths in _groups(results, traces.kept):
        yield f"Stays on {hosts} ({reason}):"
        yield from (f"  {path}" for path in paths)
    if signed := [host for host, result in results.items() if result.get("requests_certificate")]:
        yield f"You must approve the serving certificates of the kubelets on {abbreviate(signed)}; see {_GUIDE}."
    yield "You must renew the certificates and take the backups yourself. Existing backups stay."


def _of_cluster(topology: Topology, results: Results) -> Mapping[str, Any]:
    """Only a control plane node is a witness about the objects."""
    witnesses = (results.get(host.name, {}) for host in topology.hosts if "kube_control_plane" in host.groups)
    return next((result for result in witnesses if "objects" in result), {})


def _groups(
    results: Results, classify: Callable[[Iterable[str]], dict[str, list[str]]]
) -> Iterator[tuple[str, str, list[str]]]:
    """Yield each title of `classify` with the hosts that have it, and their paths."""
    groups: dict[str, dict[str, list[str]]] = {}
    for host, result in results.items():
        for title, paths in classify(_texts(result, "paths")).items():
            groups.setdefault(title, {})[host] = paths
    for title, by_host in groups.items():
        yield title, abbreviate(list(by_host)), sorted({path for paths in by_host.values() for path in paths})


def _texts(result: Mapping[str, Any], key: str) -> list[str]:
    """Return a list of a result, whatever the host has sent."""
    value = result.get(key)
    return [" ".join(str(item).split()) for item in value] if isinstance(value, list) else []
