# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pods that the checks leave out, because the gate lacks their operator, a cluster or the CEL runtime."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ....module_utils._kube.api.cel import INSTALL_RUNTIME, NO_RUNTIME
from ....module_utils._kube.api.findings import CEL, NOTE, PODS, Finding, Skipped, Subject
from ....module_utils._kube.api.unknown_pods import asks_for_resources, find_template_paths
from ....module_utils._kube.api.workloads import TemplatePaths, api_group, pod_templates, template_source
from ....module_utils._kube.lint.framework.context import CheckContext
from ....module_utils._kube.lint.framework.objects import PATCH
from ....module_utils._kube.lint.support.configuration import PUBLISHED, required_references
from ....module_utils._kube.lint.support.messages import first_and_more
from ....module_utils._kube.results.gate import GateResult, UncheckedPods, template_option
from ....module_utils._kube.results.workload import subject_of
from ....module_utils._kube.validation.objects.served_apis import is_built_in_group
from ..cel.runtime import is_installed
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
    fix = f"{_how_to_check(gaps)}to accept unchecked pods, put `unchecked_kinds: [{', '.join(kinds)}]` into {place}"
    return result._replace(
        findings=[*result.findings, *(_finding(each, fix) for each in gaps)], unchecked_templates=unchecked
    )


def unread_configuration(context: CheckContext) -> Iterator[str]:
    """Yield the ConfigMaps and Secrets that a pod requires, and that neither the release nor the snapshot has."""
    for workload in context.workloads:
        for each in required_references(workload):
            if each.name not in PUBLISHED and not context.exists(each.kind, workload.namespace, each.name):
                yield f"{each.kind} {workload.namespace}/{each.name}"


def unchecked_successor_findings(request: Request) -> Iterator[Finding]:
    """Yield a gap if an admission policy may reject the successor of a pod after a drain or a node failure."""
    if not request.snapshot.of("ValidatingAdmissionPolicy") or is_installed():
        return
    from ....module_utils._kube.lint.replacements import successors_with_cel_rules

    keys = successors_with_cel_rules(request.snapshot.with_all_pods(), request.manifests.gates)
    if subjects := tuple(Subject(kind, "", namespace, name) for kind, namespace, name in keys):
        owners = first_and_more([subject.title for subject in subjects])
        message = f"the admission policies are not checked for the next pods of {owners}: {NO_RUNTIME}"
        skipped = Skipped(CEL, subjects, for_pods=True)
        yield Finding("admission-not-checked", NOTE, subjects[0], message, INSTALL_RUNTIME, skipped=skipped)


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


def _how_to_check(gaps: Sequence[UncheckedPods]) -> str:
    """Return the start of the fix, or "" if no resource has a pod template."""
    kinds = sorted({each.subject.kind for each in gaps if each.paths})
    values = (template_option([each for each in gaps if each.subject.kind == kind]) for kind in kinds)
    options = " and ".join(f"the option pod_template_paths {value}" for value in values)
    return options and f"to check the pods of {' and '.join(kinds)}, pass {options}; "


def _finding(pods: UncheckedPods, fix: str) -> Finding:
    message = "the gate does not know how the operator builds the pods, so it has not checked whether they run"
    skipped = Skipped(PODS, (pods.subject,), pods.kind, for_pods=True)
    return Finding(PODS_NOT_CHECKED, NOTE, pods.subject, message, fix, "spec", skipped=skipped)
