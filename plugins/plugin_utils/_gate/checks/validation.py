# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the objects of a release, each only once."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import cache, partial
from typing import Any

from ....module_utils._kube.api.documents import Document
from ....module_utils._kube.api.node_ports import node_port_range
from ....module_utils._kube.api.objects import Object, mapping, mappings, text
from ....module_utils._kube.api.operator_pods import with_operator_pods
from ....module_utils._kube.api.workloads import PodTemplateRef, TemplatePaths, is_workload
from ....module_utils._kube.lint.framework.objects import PATCH, catalog_of
from ....module_utils._kube.resources.limit_ranges import LimitRange
from ....module_utils._kube.results.qos import QosResult, pod_qos
from ....module_utils._kube.results.validity import ValidityChecker, ValidityResult
from ....module_utils._kube.scheduling.cluster.snapshot import Snapshot, in_namespace, namespaced_name
from ....module_utils._kube.scheduling.cluster.updates import is_recreated
from ....module_utils._kube.validation.objects.any_object import IsServed
from ....module_utils._kube.validation.schema.check import SchemaCache
from ....module_utils._kube.validation.service_network import ServiceNetwork, families_of_cluster, subnets_of
from ..cel.runtime import evaluate
from ..releases.budget import Budget
from ..request.request import Request


class Validation:
    """The schemas of a release, and the results so far. Its trials share them, because no fix changes a CRD."""

    def __init__(self, request: Request) -> None:
        loaded, gates, paths, namespace = request.manifests
        values = [each.value for each in loaded.documents]
        self.paths = with_operator_pods(paths, values, namespace)
        self.schemas = SchemaCache()
        limited = partial(_evaluate, request.budget)
        self.catalog = catalog_of([*request.crds, *loaded.documents], request.snapshot, gates, limited, namespace)
        network = _service_network(request, values)
        self._checker = ValidityChecker(gates, self.paths, namespace, self.schemas, self.catalog, network)
        self._is_served = _served_by_extension(values, request.snapshot)
        self._results: dict[int, ValidityResult] = {}  # by the ID of the document, which its result keeps in use
        self._gates, self._node = gates, request.node
        self._qos: dict[tuple[int, str], tuple[Sequence[LimitRange], QosResult]] = {}

    def of(self, documents: Iterable[Document]) -> tuple[list[ValidityResult], list[Document]]:
        """Return the results to report, and the documents without invalid supporting objects, which have no effect."""
        results, usable = [], []
        for document in documents:
            if is_fully_validated(document.value, self.paths):
                results.append(self._once(document, self._checker.validate))
            elif PATCH not in document.value:
                result = self._once(document, lambda each: self._checker.validate_other(each, self._is_served))
                if result.errors or result.skipped:
                    results.append(result)
                if result.errors:
                    continue
            usable.append(document)
        return results, usable

    def qos_of(self, owner: ValidityResult, template: PodTemplateRef, ranges: Sequence[LimitRange]) -> QosResult:
        """Return the QoS of a template in a result of `of`. It changes only with its object and the LimitRanges."""
        key = id(owner.document), template.path
        if key not in self._qos or self._qos[key][0] != ranges:
            self._qos[key] = ranges, pod_qos(owner.subject, template, self._gates, self._node, ranges)
        return self._qos[key][1]

    def _once(self, document: Document, validate: Callable[[Document], ValidityResult]) -> ValidityResult:
        if id(document) not in self._results:
            self._results[id(document)] = validate(document)
        return self._results[id(document)]


def _evaluate(budget: Budget, expression: str, variables: Mapping[str, Any]) -> bool | str:
    budget.spend()
    return evaluate(expression, variables)


def _service_network(request: Request, manifests: Sequence[Object]) -> ServiceNetwork:
    """Return the Services of the cluster, and its ranges. The option counts only if the cluster shows no family."""

    @cache
    def services() -> dict[tuple[str, str], Object]:
        return {namespaced_name(service): service for service in request.snapshot.of("Service")}

    def stored(manifest: Object) -> Object:
        if is_recreated(manifest):
            return {}
        return services().get(namespaced_name(in_namespace(manifest, request.manifests.namespace)), {})

    cidrs = request.snapshot.of("ServiceCIDR")
    families = families_of_cluster(cidrs)
    subnets = subnets_of([*cidrs, *(each for each in manifests if each["kind"] == "ServiceCIDR")]) if families else []
    node_ports = cache(partial(node_port_range, request.snapshot.of("Pod")))
    return ServiceNetwork(families or request.options.service_families, stored, subnets, node_ports)


def is_fully_validated(value: Object, template_paths: TemplatePaths) -> bool:
    """Return whether the object is a workload or a Node."""
    return value.get("kind") == "Node" or is_workload(value, template_paths)


def _served_by_extension(manifests: Iterable[Object], snapshot: Snapshot) -> IsServed:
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
