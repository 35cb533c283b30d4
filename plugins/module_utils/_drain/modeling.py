# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a prediction on a live cluster, without the objects that it cannot model.

The API server accepts more than the models do, such as a quantity of 5,000 digits. No tenant may stop a run that way.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import NamedTuple, TypeVar

from .._base.log_text import excerpt
from .._kube.api.findings import WARNING, Finding, Subject
from .._kube.api.objects import Object, field_at, text
from .._kube.api.versions import FeatureGates
from .._kube.api.workloads import WorkloadKey
from .._kube.scheduling.cluster.loader import pod_error
from .force import key_of

Result = TypeVar("Result")
_ERRORS = (ArithmeticError, AttributeError, LookupError, RecursionError, TypeError, ValueError)
_MAX_REASON_LENGTH = 300


class Omission(NamedTuple):
    """A Pod or a whole Namespace that a prediction has left out."""

    key: WorkloadKey
    reason: str

    @property
    def finding(self) -> Finding:
        kind, namespace, name = self.key
        message = (
            f"the prediction leaves it out, because it cannot be modeled: {excerpt(self.reason, _MAX_REASON_LENGTH)}"
        )
        return Finding("unknown", WARNING, Subject(kind, "v1", namespace, name), message, "check that yourself")

    def __str__(self) -> str:
        return f"{self.finding.object.title}: {self.finding.message}"


def predict(
    objects: Sequence[Object], gates: FeatureGates, prediction: Callable[[Sequence[Object]], Result]
) -> tuple[Result, list[Omission]]:
    """Return the result of a prediction without side effects, and what it had to leave out.

    That is each malformed pod, and each namespace with which it still fails. Raise its error if it fails without any.
    """
    omissions: list[Omission] = []
    while True:
        try:
            return prediction(objects), omissions
        except _ERRORS as error:
            found = [] if omissions else _malformed_pods(objects, gates)
            found = found or _failing_namespace(objects, prediction, error)
            if not found:
                raise
        omissions += found
        keys = {omission.key for omission in found}
        objects = [
            item
            for item in objects
            if not _namespace(item) or keys.isdisjoint((key_of(item), ("Namespace", "", _namespace(item))))
        ]


def _malformed_pods(objects: Sequence[Object], gates: FeatureGates) -> list[Omission]:
    pods = (item for item in objects if item["kind"] == "Pod" and _namespace(item))
    return [Omission(key_of(pod), error) for pod in pods if (error := pod_error(pod, gates))]


def _failing_namespace(
    objects: Sequence[Object], prediction: Callable[[Sequence[Object]], object], error: Exception
) -> list[Omission]:
    """Search for the shortest list of namespaces with which the prediction fails, and return its last one, if any."""
    names = ["", *sorted(set(map(_namespace, objects)) - {""})]
    passing, failing = -1, len(names) - 1
    while failing - passing > 1:
        middle = (passing + failing) // 2
        try:
            prediction([item for item in objects if _namespace(item) <= names[middle]])
            passing = middle
        except _ERRORS as earlier:
            failing, error = middle, earlier
    return [Omission(("Namespace", "", names[failing]), f"{type(error).__name__}: {error}")] if failing else []


def _namespace(item: Object) -> str:
    return text(field_at(item, "metadata.namespace"))
