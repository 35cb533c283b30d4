# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The workloads that `kube_drain_force` gives up."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, NamedTuple

from .._base.errors import InputError, Problem
from .._kube.api.names import dns1123_label_errors, dns1123_subdomain_errors
from .._kube.api.workloads import WORKLOADS, WorkloadKey, kind_named
from .drain import Object, controller_of

EXPECTED = "true, false, or a list of NAMESPACE and NAMESPACE/KIND/NAME, such as shop/deployment/web"
_BOOLEANS = {"true": True, "yes": True, "false": False, "no": False, "": False}


class Force(NamedTuple):
    """Everything if it `is_total`, and otherwise the workloads of some namespaces, and some single ones."""

    is_total: bool = False
    namespaces: frozenset[str] = frozenset()
    workloads: frozenset[WorkloadKey] = frozenset()

    def covers(self, workload: WorkloadKey) -> bool:
        """Return whether a drain may harm a workload or pod. See `with_dependents`."""
        return self.is_total or workload[1] in self.namespaces or workload in self.workloads

    def with_dependents(self, objects: Sequence[Object]) -> Force:
        """Also cover the objects that a covered workload controls, such as a Deployment's ReplicaSets and pods."""
        covered = set(self.workloads)
        if covered:
            for _level in range(2):
                for item in (item for item in objects if "metadata" in item):
                    owner, key = controller_of(item), key_of(item)
                    if (owner.get("kind"), key[1], owner.get("name")) in covered:
                        covered.add(key)
        return self._replace(workloads=frozenset(covered))

    def entries_without_pods(self, objects: Sequence[Object]) -> list[str]:
        """Return the entries that cover no pod and no claim of a cluster, as misspelled ones do."""
        keys = [key_of(item) for item in objects if item.get("kind") in ("PersistentVolumeClaim", "Pod")]
        forces = {entry: parse_force([entry]).with_dependents(objects) for entry in self._entries()}
        return [entry for entry, force in forces.items() if not any(map(force.covers, keys))]

    def as_option(self) -> bool | list[str]:
        """Reverse `parse_force`."""
        return self._entries() or self.is_total

    def _entries(self) -> list[str]:
        return sorted([*self.namespaces, *(f"{namespace}/{kind}/{name}" for kind, namespace, name in self.workloads)])


def parse_force(value: Any) -> Force:
    """Parse a boolean, a list, or a text with commas. Raise InputError with all invalid entries."""
    text = "" if value is None else str(value).lower()
    if text in _BOOLEANS:
        return Force(_BOOLEANS[text])
    entries = [entry.strip() for entry in value.split(",")] if isinstance(value, str) else value
    if not isinstance(entries, list):
        raise InputError([Problem("kube_drain_force", repr(value), EXPECTED)])
    namespaces, workloads, problems = set(), set(), []
    for entry in entries:
        namespace, *rest = str(entry).split("/")
        is_valid = isinstance(entry, str) and not dns1123_label_errors(namespace)
        if is_valid and not rest:
            namespaces.add(namespace)
        elif is_valid and len(rest) == 2 and kind_named(rest[0]) in WORKLOADS and not dns1123_subdomain_errors(rest[1]):
            workloads.add((kind_named(rest[0]), namespace, rest[1]))
        else:
            problems.append(Problem("kube_drain_force", repr(entry), EXPECTED))
    if problems:
        raise InputError(problems)
    return Force(False, frozenset(namespaces), frozenset(workloads))


def key_of(item: Object) -> WorkloadKey:
    """Return the kind, namespace and name of an object. The items of a list of pods have no kind."""
    return item.get("kind", "Pod"), item["metadata"].get("namespace", ""), item["metadata"].get("name", "")


def force_hint(namespace: str) -> str:
    """Return how to force a drain without harm to other namespaces."""
    return f"or accept that with -e kube_drain_force={namespace}"
