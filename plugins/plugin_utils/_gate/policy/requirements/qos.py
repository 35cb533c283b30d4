# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`qos`: the pod has one of the given QoS classes."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from .....module_utils._kube.api.edits import OR_SENTENCE, Edit, either
from .....module_utils._kube.api.workloads import WORKLOADS, PodTemplateRef
from .....module_utils._kube.resources.guarantee import FieldChange
from .....module_utils._kube.resources.qos import BEST_EFFORT, BURSTABLE, GUARANTEED, QOS_CLASSES
from .....module_utils._kube.results.qos import QosResult
from .....module_utils._kube.results.workload import WorkloadReport
from ..field import Field
from .requirement import Violation

NO_AMOUNTS = "set equal requests and limits for cpu and memory; the gate found no amounts that pass all its checks"


class Qos(NamedTuple):
    classes: tuple[str, ...]

    @classmethod
    def parse(cls, field: Field) -> Qos:
        return cls(field.choices(QOS_CLASSES))

    def violations(self, workload: WorkloadReport) -> Iterator[Violation]:
        qos = workload.qos
        if qos is None or qos.qos_class in self.classes:
            return
        fix = ""
        if BURSTABLE in self.classes and qos.qos_class == BEST_EFFORT:
            fix = "request cpu or memory in at least one container"
        elif GUARANTEED in self.classes and qos.to_guaranteed:
            fix = _to_guaranteed(qos, workload.template, len(workload.placements))
        yield Violation(f"is {qos.qos_class}, not {' or '.join(self.classes)}: {qos.reason}", fix)


def _to_guaranteed(qos: QosResult, template: PodTemplateRef, pods: int) -> str:
    """The gate tries each way, because a node, a quota or another rule may forbid its amounts."""

    def way(changes: Sequence[FieldChange], summary: str, cost: str) -> Edit:
        if template.is_derived:  # The operator copies `spec.resources` into its container.
            changes = [each._replace(field=f"spec.resources.{each.field.split('.resources.')[-1]}") for each in changes]
        settings = qos.settings(changes)
        if not (template.is_derived or template.kind in WORKLOADS):  # A custom resource may have several templates.
            settings += f" of {template.path}"
        text = f"{summary}{cost}: {settings}" if qos.by_lower_limits else settings + cost
        return Edit(text, {change.field: change.after for change in changes})

    ways = [way(qos.to_guaranteed, "raise the requests", qos.price(pods))]
    if qos.by_lower_limits:
        ways.append(way(qos.by_lower_limits, "lower the limits", qos.risk))
    return either(*ways, separator=OR_SENTENCE, fallback=NO_AMOUNTS)
