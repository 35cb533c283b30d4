# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the API server has done with one pod of a workload in a dry run."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from ...api.objects import Object, mappings, text

CONTAINER_LISTS = ("initContainers", "containers")


class PodAnswer(NamedTuple):
    """The pod is admitted, unless there is a `denial` or a reason why the server was `not_asked`.

    `spec` is the `written` pod spec with the changes that the model of the built-in plugins does not predict.
    """

    written: Object = {}
    spec: Object = {}
    stored: Object = {}  # `written` with what admission changes in the workload itself. A DaemonSet selects by this.
    labels: Mapping[str, str] = {}  # that admission adds or changes
    changes: Sequence[str] = ()  # a phrase for each change that can affect the QoS class or the nodes
    denial: str = ""
    is_impersonated: bool = False  # The pod was sent as its controller.
    not_asked: str = ""

    @property
    def is_answered(self) -> bool:
        return not self.not_asked

    @property
    def is_admitted(self) -> bool:
        return not (self.not_asked or self.denial)

    def pod_spec(self, spec: Object) -> Object:
        """Return a spec with the changes of admission. The trial of a fix has another spec than the written one."""
        result: Object = _merged(self.written, self.spec, spec)
        return result

    def stored_spec(self, spec: Object) -> Object:
        """Return a spec as the controller of the workload reads it."""
        result: Object = _merged(self.written, self.stored, spec)
        return result

    def with_resources(self, spec: Object) -> Object:
        """Return a spec with only its own containers, which have the resources that admission gives them."""
        admitted, result = self.pod_spec(spec), dict(spec)
        for field in CONTAINER_LISTS:
            if spec.get(field):
                resources = {name: each.get("resources") for name, each in by_name(admitted.get(field)).items()}
                result[field] = [
                    {**each, "resources": resources.get(text(each.get("name")), each.get("resources"))}
                    for each in mappings(spec[field])
                ]
        return result


def by_name(values: object) -> dict[str, Object]:
    """Return containers or volumes by their names."""
    return {text(each.get("name")): each for each in mappings(values)}


def _merged(written: Any, admitted: Any, edited: Any, field: str = "") -> Any:
    """Combine the changes of admission and those of an edit. If both change one value, the edit wins."""
    if admitted == written:
        return edited
    if edited == written:
        return admitted
    if field in CONTAINER_LISTS:
        return list(_merged(by_name(written), by_name(admitted), by_name(edited)).values())
    if isinstance(admitted, dict):
        old, new = written or {}, edited or {}
        merged = {key: _merged(old.get(key), admitted.get(key), new.get(key), key) for key in {**admitted, **new}}
        return {key: value for key, value in merged.items() if value is not None}
    if isinstance(admitted, list):
        return [*(edited or ()), *(each for each in admitted if each not in (written or ()))]
    return edited
