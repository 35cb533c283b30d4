# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Custom resources of a kind that neither the cluster nor the manifests define."""

from __future__ import annotations

from ...api.findings import BLOCKED
from ...api.objects import field_at, text
from ...api.workloads import api_group
from ...validation.custom.catalog import CRD
from ..framework.context import CheckContext
from ..framework.objects import InputObject
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.messages import first_and_more


def check(context: CheckContext) -> Diagnostics:
    if not context.is_complete(CRD):
        return
    services = context.after_apply("APIService", "apiregistration.k8s.io").values()
    aggregated = {text(field_at(each, "spec.group")) for each in services if field_at(each, "spec.service")}
    by_kind: dict[tuple[str, str], list[InputObject]] = {}
    for obj in context.objects:
        is_local = obj.group.endswith(".config.k8s.io")  # a configuration file, such as a Kustomization
        if not (obj.is_built_in or is_local or obj.group in aggregated or context.catalog.crd_of(obj.value)):
            by_kind.setdefault((obj.group, obj.kind), []).append(obj)
    for (group, kind), objects in by_kind.items():
        if group not in map(api_group, context.existing(kind).values()):
            problem = f'no matches for kind "{kind}" in version "{objects[0].value["apiVersion"]}"'
            message = f"{problem}: no CRD defines it, so the API server rejects {first_and_more(objects)}"
            fix = "install the CRD first, add it to the manifests, or correct apiVersion and kind"
            yield Diagnostic(objects[0], BLOCKED, "kind", message, fix, note=not context.is_complete("APIService"))


RULE = Rule("crd-missing", scope=RELEASE, check=check)
