# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pods that the checks of a release leave out: those of unknown operators, and all if there is no cluster."""

from __future__ import annotations

from collections.abc import Iterator

from ....module_utils._kube.api.findings import NOTE, PODS, Finding, Skipped
from ....module_utils._kube.api.unknown_pods import asks_for_resources, find_template_paths
from ....module_utils._kube.api.workloads import TemplatePaths, api_group, pod_templates, template_source
from ....module_utils._kube.lint.framework.objects import PATCH
from ....module_utils._kube.results.gate import GateResult, UncheckedPods
from ....module_utils._kube.results.workload import subject_of
from ....module_utils._kube.validation.objects.served_apis import is_built_in_group
from ..policy.model import PODS_NOT_CHECKED
from ..request.request import Request


def with_unchecked_pods(result: GateResult, request: Request, paths: TemplatePaths) -> GateResult:
    """Return the result with the unchecked pods. Against a cluster, each custom resource among them is a gap."""
    unchecked = list(_custom_resources(request, paths))
    if not result.nodes:
        return result._replace(unchecked_templates=unchecked, without_cluster=[w.subject for w in result.workloads])
    gaps = [each for each in unchecked if not each.is_accepted]
    kinds = sorted({*request.policy.unchecked_kinds, *request.configuration.unchecked_kinds})
    kinds += sorted({each.kind for each in gaps})
    place = ".kubectl-gate.yaml or the policy" if request.configuration.is_possible else "the policy"
    fix = f"to accept that, put `unchecked_kinds: [{', '.join(kinds)}]` into {place}"
    return result._replace(
        findings=[*result.findings, *(_finding(each, fix) for each in gaps)], unchecked_templates=unchecked
    )


def _custom_resources(request: Request, paths: TemplatePaths) -> Iterator[UncheckedPods]:
    """A path of the user that matches nothing checks no pod, either."""
    accepted = {*request.policy.unchecked_kinds, *request.configuration.unchecked_kinds}
    for document in request.manifests.documents.documents:
        value, group = document.value, api_group(document.value)
        if is_built_in_group(group) or PATCH in value:
            continue
        if callable(template_source(value, paths)) or pod_templates(value, paths):
            continue
        found, kind = find_template_paths(value), f"{value['kind']}.{group}"
        if found or asks_for_resources(value):
            is_accepted = not accepted.isdisjoint([kind, value["kind"]])
            yield UncheckedPods(subject_of(document, request.manifests.namespace), kind, found, is_accepted)


def _finding(pods: UncheckedPods, fix: str) -> Finding:
    message = "the gate does not know how the operator builds the pods, so it has not checked whether they run"
    skipped = Skipped(PODS, (pods.subject,), pods.kind, for_pods=True)
    return Finding(PODS_NOT_CHECKED, NOTE, pods.subject, message, fix, "spec", skipped=skipped)
