# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which kinds the gate can validate, and which ones extensions of the API server serve."""

from __future__ import annotations

from collections.abc import Iterable

from ...module_utils._kube.api.objects import Object, mapping, mappings, text
from ...module_utils._kube.api.workloads import TemplatePaths, is_workload
from ...module_utils._kube.scheduling.cluster.snapshot import Snapshot
from ...module_utils._kube.validation.objects.any_object import IsServed


def is_fully_validated(value: Object, template_paths: TemplatePaths) -> bool:
    """Return whether the object is a workload or a Node."""
    return value.get("kind") == "Node" or is_workload(value, template_paths)


def served_by_extension(manifests: Iterable[Object], snapshot: Snapshot) -> IsServed:
    """Return a test for whether a CRD or APIService serves a version and kind, or the cluster has such objects."""
    defined: set[tuple[str, str]] = set()
    aggregated: set[str] = set()
    for value in (*manifests, *snapshot.of("CustomResourceDefinition"), *snapshot.of("APIService")):
        spec = mapping(value.get("spec"))
        if value["kind"] == "APIService":
            aggregated.add(f"{spec.get('group')}/{spec.get('version')}")
        elif value["kind"] == "CustomResourceDefinition":
            kind = text(mapping(spec.get("names")).get("kind"))
            versions = (each.get("name") for each in mappings(spec.get("versions")) if each.get("served") is not False)
            defined.update((f"{spec.get('group')}/{version}", kind) for version in versions)

    def is_served(version: str, kind: str) -> bool:
        in_cluster = (each.get("apiVersion") for each in snapshot.of(kind))
        return (version, kind) in defined or version in aggregated or version in in_cluster

    return is_served
