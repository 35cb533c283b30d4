# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the modules that judge manifests have in common: their options."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple, Optional

from .._kube.api.errors import InputError, Problem, ProblemCollector
from .._kube.api.names import dns1123_label_errors
from .._kube.api.quantity import QuantityError, parse_quantity
from .._kube.api.template_paths import Path, parse_template_paths
from .._kube.api.versions import FeatureGates, default_feature_gates, parse_feature_gates
from .._kube.api.workloads import TemplatePaths, is_workload
from .manifests import Documents, ObjectFilter, load

ARGUMENT_SPEC: dict[str, dict[str, Any]] = {
    "src": {"type": "list", "elements": "path", "default": []},
    "definition": {"type": "raw"},
    "namespace": {"type": "str", "default": "default"},
    "kubernetes_version": {"type": "str"},
    "feature_gates": {"type": "dict"},
    "pod_template_paths": {"type": "dict"},
}
REQUIRED_ONE_OF = [("src", "definition")]


class ManifestInput(NamedTuple):
    """The manifests of a module run and the release that they are judged by."""

    documents: Documents
    gates: FeatureGates
    template_paths: TemplatePaths
    namespace: str


def read_input(params: Mapping[str, Any], understood: ObjectFilter = lambda document: False) -> ManifestInput:
    """The input behind a module's parameters; kinds that are `understood` count beside those that hold pods.

    The mistakes of all of them raise one `InputError`.
    """
    mistakes, namespace = ProblemCollector(), params["namespace"]
    if dns1123_label_errors(namespace):
        mistakes.problems.append(Problem("namespace", f'"{namespace}"', "the name of a namespace, such as shop-2"))
    gates = mistakes.collect(
        lambda: parse_feature_gates(params["kubernetes_version"], params["feature_gates"]), default_feature_gates()
    )
    none: dict[str, tuple[Path, ...]] = {}
    paths = mistakes.collect(lambda: parse_template_paths(params["pod_template_paths"]), none)
    documents = mistakes.collect(lambda: _loaded(params, paths, understood), Documents([], [], {}))
    mistakes.raise_if_any()
    return ManifestInput(documents, gates, paths, namespace)


def _loaded(params: Mapping[str, Any], paths: TemplatePaths, understood: ObjectFilter) -> Documents:
    return load(
        params["src"], params["definition"], lambda document: is_workload(document, paths) or understood(document)
    )


def byte_option(params: Mapping[str, Any], name: str) -> Optional[int]:
    """The bytes of an option that is a quantity and more than zero; None where it isn't set."""
    value = params[name]
    if value is None:
        return None
    try:
        amount = parse_quantity(value).value()
    except QuantityError as error:
        raise InputError([Problem(name, f'"{value}": {error}', "a quantity such as 16Gi")]) from None
    if amount <= 0:
        raise InputError([Problem(name, f'"{value}" is not more than zero', "a quantity such as 16Gi")])
    return amount
