# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options that all modules with manifest input share."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, Optional

from .._base.errors import InputError, Problem, ProblemCollector
from .._kube.api.documents import Documents
from .._kube.api.names import dns1123_label_errors
from .._kube.api.quantity import QuantityError, parse_quantity
from .._kube.api.template_paths import parse_template_paths
from .._kube.api.versions import FeatureGates, default_feature_gates, parse_feature_gates
from .._kube.api.workloads import TemplatePaths, is_workload
from .manifests import FileFilter, ObjectFilter, RenderedTemplate, load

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
    """Loaded manifests, with the settings under which they are checked."""

    documents: Documents
    gates: FeatureGates
    template_paths: TemplatePaths
    namespace: str


class ManifestOptions(NamedTuple):
    """The values of `ARGUMENT_SPEC`. Only the action `manifest` has `templates`."""

    src: Sequence[str]
    definition: Any
    namespace: str
    kubernetes_version: Optional[str]
    feature_gates: Optional[Mapping[str, Any]]
    pod_template_paths: Optional[Mapping[str, Any]]
    templates: Sequence[RenderedTemplate] = ()

    @classmethod
    def from_params(cls, params: Mapping[str, Any]) -> ManifestOptions:
        return cls(**{name: params[name] for name in ARGUMENT_SPEC})

    def read(
        self, include: ObjectFilter, processes: int = 1, select: FileFilter = list, keeps_duplicates: bool = False
    ) -> ManifestInput:
        """Load the workloads and the objects that `include` accepts. Raise one `InputError` with all problems."""
        collector = ProblemCollector()
        if dns1123_label_errors(self.namespace):
            collector.problems.append(Problem("namespace", f'"{self.namespace}"', "a DNS label, such as shop-2"))
        gates = collector.collect(
            lambda: parse_feature_gates(self.kubernetes_version, self.feature_gates), default_feature_gates()
        )
        paths: TemplatePaths = collector.collect(lambda: parse_template_paths(self.pod_template_paths), {})
        documents = collector.collect(
            lambda: load(
                self.src,
                self.definition,
                lambda value: include(value) or is_workload(value, paths),
                processes,
                select,
                keeps_duplicates,
                self.templates,
            ),
            Documents([], [], {}),
        )
        collector.raise_if_any()
        return ManifestInput(documents, gates, paths, self.namespace)


def parse_bytes(option: str, value: Optional[str]) -> Optional[int]:
    """Return the bytes of an optional quantity. Raise `InputError` unless it is positive."""
    if value is None:
        return None
    try:
        amount = parse_quantity(value).value()
    except QuantityError as error:
        raise InputError([Problem(option, f'"{value}": {error}', "a quantity such as 16Gi")]) from None
    if amount <= 0:
        raise InputError([Problem(option, f'"{value}" is not more than zero', "a quantity such as 16Gi")])
    return amount
