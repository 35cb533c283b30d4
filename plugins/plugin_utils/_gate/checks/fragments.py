# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Recognize workloads that are incomplete because they are input for kustomize."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from pathlib import PurePath

from ....module_utils._kube.api.findings import ERROR, NOTE, Finding, Subject
from ....module_utils._kube.api.objects import mapping, mappings
from ....module_utils._kube.api.workloads import JOB_KINDS
from ....module_utils._kube.lint.framework.objects import PATCH
from ....module_utils._kube.results.workload import WorkloadReport
from ..policy.model import UNBUILT

_DIRECTORIES = frozenset(["base", "bases", "components", "kustomize", "overlays", "patches"])
_FIX = "check the directory of its kustomization.yaml instead, or complete the manifest"


def with_fragments(findings: Sequence[Finding], workloads: Sequence[WorkloadReport], is_final: bool) -> list[Finding]:
    """Replace the findings that follow from the missing parts of a workload with one.

    That one is a note if both content and path are those of a patch or base, unless the input `is_final`: nothing
    will complete it. Invalid values in its pod spec stay errors.
    """
    invalid = {each.object for each in findings if each.rule == "invalid"}
    if not invalid:
        return list(findings)
    merged = []
    independent: dict[Subject, set[str]] = {}
    for workload in (each for each in workloads if each.subject in invalid):
        subject, missing = workload.subject, _missing_parts(workload)
        is_input = not is_final and _is_kustomize_input(workload, missing)
        if is_input or (len(missing) > 1 and _has_kustomize_sign(workload)):
            role = "patch" if {"image", "pod spec"} & set(missing) else "base or patch"
            parts = " or ".join(filter(None, [", ".join(missing[:-1]), missing[-1]]))
            finding = Finding(
                "invalid", ERROR, subject, f"this is probably a kustomize {role}: it has no {parts}", _FIX
            )
            if is_input:
                finding = finding._replace(rule=UNBUILT, severity=NOTE, message=f"not checked: {finding.message}")
            merged.append(finding)
            independent[subject] = set(_invalid_values(workload))
    kept = (each for each in findings if each.object not in independent or each.field in independent[each.object])
    return list(_explain_fragments([*merged, *kept], workloads))


def _is_kustomize_input(workload: WorkloadReport, missing: Sequence[str]) -> bool:
    """A single missing part is a common error, so it needs a clearer sign than several do."""
    path = PurePath(workload.subject.file)
    if PATCH in workload.template.owner or path.parent.name == "patches":
        return bool(missing)
    return _has_kustomize_sign(workload) and len(missing) > 1


def _has_kustomize_sign(workload: WorkloadReport) -> bool:
    path = PurePath(workload.subject.file)
    is_named = "patch" in re.split(r"[-_.]", path.stem) or not _DIRECTORIES.isdisjoint(path.parts)
    return is_named or PATCH in workload.template.owner


def _invalid_values(workload: WorkloadReport) -> Iterator[str]:
    for error in workload.errors:
        is_set = error.type in ("Invalid value", "Unsupported value") and error.value
        if is_set and error.field.startswith(workload.template.spec_path):
            yield error.field


def _missing_parts(workload: WorkloadReport) -> list[str]:
    template = workload.template
    owner, containers = template.owner, list(mappings(template.spec.get("containers")))
    selects_pods = template.kind in ("DaemonSet", "Deployment", "ReplicaSet", "StatefulSet")
    has_part = {
        "apiVersion": "apiVersion" in owner,
        "selector": not selects_pods or "selector" in mapping(owner.get("spec")),
        "pod labels": not selects_pods or "labels" in template.metadata,
        "restartPolicy": template.kind not in JOB_KINDS or "restartPolicy" in template.spec,
        "image": containers and all("image" in each for each in containers),
    }
    if workload.qos is None:  # A field has the wrong type.
        return []
    if selects_pods and has_part["selector"]:  # The template is more likely misplaced.
        return [] if template.spec else ["pod spec"]
    return [name for name, is_set in has_part.items() if not is_set]


def _explain_fragments(findings: Sequence[Finding], workloads: Sequence[WorkloadReport]) -> Iterator[Finding]:
    """Kustomize may add a missing selector or pod spec. Say so if it may be near, and keep the independent errors."""
    near = {each.subject for each in workloads if _has_kustomize_sign(each)}
    unset = {each.subject for each in workloads if mapping(each.template.owner.get("spec")).get("selector") is None}
    fragments = unset & {each.object for each in findings if (each.rule, each.field) == ("invalid", "spec.selector")}
    empty = {(each.subject, f"{each.template.spec_path}.containers") for each in workloads if not each.template.spec}
    for each in findings:
        hint = "; if kustomize adds it, check the kustomization" if each.object in near else ""
        if each.rule == "invalid" and (each.object, each.field) in empty:
            yield each._replace(fix=f"add the pod spec{hint}")
        elif each.object not in fragments:
            yield each
        elif each.field == "spec.selector":
            yield each._replace(fix=f"add a selector for the pod labels{hint}")
        elif each.severity == ERROR and each.field != "spec.template.metadata.labels":
            yield each
