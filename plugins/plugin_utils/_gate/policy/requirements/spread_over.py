# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`spread_over`: a topology spread constraint or pod anti-affinity spreads the replicas over a node label."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from .....module_utils._kube.api.objects import mapping, mappings
from .....module_utils._kube.api.selectors import SelectorError, label_selector, selects
from .....module_utils._kube.results.workload import WorkloadReport
from ..field import Field
from .requirement import Violation


class SpreadOver(NamedTuple):
    key: str
    preferred: bool = False  # Whether soft rules count.

    @classmethod
    def parse(cls, field: Field) -> SpreadOver:
        if not isinstance(field.value, Mapping):
            return cls(field.string())
        field.mapping(("key", "preferred"))
        key, preferred = field.get("key").string(), field.get("preferred", False)
        preferred.require(isinstance(preferred.value, bool), "true or false")
        return cls(key, preferred.value)

    def violations(self, workload: WorkloadReport) -> Iterator[Violation]:
        if workload.qos is None:  # Validation reports its type errors.
            return
        template = workload.pod
        labels = {str(key): str(value) for key, value in mapping(template.metadata.get("labels")).items()}
        terms = (term for term in self._terms(template.spec) if term.get("topologyKey") == self.key)
        if (template.replicas or 0) > 1 and not any(_selects(term.get("labelSelector"), labels) for term in terms):
            yield Violation(
                f"{template.replicas} replicas may all run in one {self.key}",
                f"add a topologySpreadConstraint with topologyKey {self.key}, whenUnsatisfiable "
                f"{'ScheduleAnyway' if self.preferred else 'DoNotSchedule'} and the pod's labels",
                f"{template.spec_path}.topologySpreadConstraints",
            )

    def _terms(self, spec: Mapping[str, Any]) -> Iterator[Mapping[str, Any]]:
        for constraint in mappings(spec.get("topologySpreadConstraints")):
            if self.preferred or constraint.get("whenUnsatisfiable") == "DoNotSchedule":
                yield constraint
        affinity = mapping(mapping(spec.get("affinity")).get("podAntiAffinity"))
        yield from mappings(affinity.get("requiredDuringSchedulingIgnoredDuringExecution"))
        if self.preferred:
            for term in mappings(affinity.get("preferredDuringSchedulingIgnoredDuringExecution")):
                yield mapping(term.get("podAffinityTerm"))


def _selects(selector: Any, labels: Mapping[str, str]) -> bool:
    # A missing selector selects nothing (API reference, LabelSelector).
    try:
        return isinstance(selector, Mapping) and selects(label_selector(selector), labels)
    except SelectorError:
        return False
