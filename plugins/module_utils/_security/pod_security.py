# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the running pods that a stricter default level of Pod Security would reject."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Optional

from .._base.errors import Problem
from .._kube.api.versions import FeatureGates
from .._kube.validation.pod_security.default_level import EXEMPT_NAMESPACE
from .._kube.validation.pod_security.policy import LABEL, LEVELS, namespace_policies
from .plan import ServerState, Step

Object = Mapping[str, Any]


def stricter_level(steps: Sequence[Step], states: Iterable[Optional[ServerState]]) -> dict[str, str]:
    """Return the `current` and the new `level`, if the steps set one that is stricter than that of any API server."""
    planned = (step.settings.pod_security for step in steps if step.step == "server" and step.settings)
    level = next(filter(None, planned), None)
    levels = [state.settings.pod_security for state in states if state]
    # A missing or edited file has no known level, and an interrupted change has been checked already.
    if level is None or not all(each in LEVELS[: LEVELS.index(level)] for each in levels):
        return {}
    return {"current": max(map(str, levels), key=LEVELS.index), "level": level}


def rejected_pods(objects: Sequence[Object], current: str, level: str, gates: FeatureGates) -> list[Problem]:
    """Return the pods among `objects` that the `current` default level admits, but `level` does not.

    They keep running, but nothing can recreate them. `objects` also has their namespaces.
    """
    labels = {each["metadata"]["name"]: each["metadata"].get("labels", {}) for each in _of_kind(objects, "Namespace")}
    names: dict[tuple[str, str], list[str]] = {}
    for pod in filter(_is_running, _of_kind(objects, "Pod")):
        metadata, spec = pod["metadata"], _checked_spec(pod["spec"])
        namespace = metadata["namespace"]
        old, new = (namespace_policies(labels.get(namespace, {}), each).enforce for each in (current, level))
        if namespace == EXEMPT_NAMESPACE or old == new or old.violations(metadata, spec, gates, template=False):
            continue
        if reasons := new.violations(metadata, spec, gates, template=False):
            names.setdefault((namespace, ", ".join(reasons)), []).append(metadata["name"])
    return [
        Problem(
            f"namespace {namespace}",
            f"with Pod Security {level}, {', '.join(pods)} could not start again: {reasons}",
            f"pods that comply; change them, label the namespace {LABEL}enforce={current}, or set kube_drain_force",
        )
        for (namespace, reasons), pods in names.items()
    ]


def _checked_spec(spec: Object) -> Object:
    """Leave out what no new pod has, and the quantities: no level reads them, and one can be too long to parse."""
    containers = {
        field: [{**container, "resources": {}} for container in spec.get(field, ())]
        for field in ("containers", "initContainers")
    }
    return {**spec, **containers, "ephemeralContainers": [], "overhead": {}, "resources": {}}


def _of_kind(objects: Sequence[Object], kind: str) -> Iterable[Object]:
    return (each for each in objects if each["kind"] == kind)


def _is_running(pod: Object) -> bool:
    """A static pod runs even if its mirror pod is rejected."""
    metadata = pod["metadata"]
    is_mirror = "kubernetes.io/config.mirror" in metadata.get("annotations", {})
    return not (is_mirror or "deletionTimestamp" in metadata or pod["status"].get("phase") in ("Succeeded", "Failed"))
