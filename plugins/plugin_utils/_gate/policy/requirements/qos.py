# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`qos`: the pod has one of the given QoS classes."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from .....module_utils._kube.resources.guarantee import FieldChange
from .....module_utils._kube.resources.qos import BEST_EFFORT, BURSTABLE, GUARANTEED, QOS_CLASSES
from .....module_utils._kube.results.workload import WorkloadReport
from ..field import Field
from .requirement import Violation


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
        elif GUARANTEED in self.classes:
            fix = _settings(qos.to_guaranteed) + qos.price(len(workload.placements))
            if qos.by_lower_limits:
                fix += f"; or {_settings(qos.by_lower_limits)}{qos.risk}"
        yield Violation(f"is {qos.qos_class}, not {' or '.join(self.classes)}: {qos.reason}", fix)


def _settings(changes: Sequence[FieldChange]) -> str:
    return " and ".join(f"set {change.field} to {change.after}" for change in changes)
