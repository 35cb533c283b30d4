# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Recognize that a custom resource has pods, although the gate does not know its operator."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

from .objects import Object, mapping, mappings
from .operators import INSTALLERS, custom_kind
from .workloads import api_group

# Their pod specs are patterns, and their amounts are bounds or describe nodes.
_GROUPS_WITHOUT_PODS = (".config.k8s.io", "gatekeeper.sh", "karpenter.sh", "kubewarden.io", "kyverno.io")
_KINDS_WITHOUT_PODS = ("MachinePool", "NodeClass", "NodeGroup", "NodePool", "Policy", "Quota")
_CHART_VALUES = ("chartValues", "helmValues", "values", "valuesInline", "valuesObject")
_POD_RESOURCE = re.compile(r"cpu|memory|[a-z0-9-]+(\.[a-z0-9-]+)+/[\w.-]+")  # The name of a device has a domain.


def find_template_paths(manifest: Object) -> list[str]:
    """Return the paths of all that looks like a pod template in a custom resource, as `pod_template_paths` has them."""
    paths = (path.removesuffix(".spec") for path, value in _settings(manifest) if _is_pod_spec(path, value))
    return list(dict.fromkeys(paths))


def asks_for_resources(manifest: Object) -> bool:
    """Return whether the custom resource of an unknown operator has requests or limits of CPU, memory or devices."""
    if custom_kind(api_group(manifest), manifest["kind"]):
        return False
    for _path, value in _settings(manifest):
        names = [*mapping(value.get("requests")), *mapping(value.get("limits"))]
        if any(_POD_RESOURCE.fullmatch(str(name)) for name in names):
            return True
    return False


def _settings(manifest: Object) -> Iterator[tuple[str, Object]]:
    """Yield the mappings of the spec that may describe pods, each with its path."""
    kind = manifest["kind"]
    if kind in INSTALLERS or kind.endswith(_KINDS_WITHOUT_PODS) or api_group(manifest).endswith(_GROUPS_WITHOUT_PODS):
        return
    unseen: list[tuple[str, Any]] = [("spec", manifest.get("spec"))]
    for path, value in unseen:
        if isinstance(value, list):
            unseen += ((f"{path}[*]", entry) for entry in value)
        elif isinstance(value, dict):
            yield path, value
            if not _is_pod_spec(path, value):
                unseen += ((_below(path, str(name)), value[name]) for name in value if name not in _CHART_VALUES)


def _is_pod_spec(path: str, value: Object) -> bool:
    containers = mappings(value.get("containers"))
    return any("image" in each or ("name" in each and path.endswith(".spec")) for each in containers)


def _below(path: str, name: str) -> str:
    return f"{path}.{name}" if name.isidentifier() else f'{path}."{name}"'
