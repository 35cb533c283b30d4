# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An autoscaler whose target does not exist or cannot be scaled (Kubernetes pkg/controller/podautoscaler)."""

from __future__ import annotations

from ...api.findings import DEAD
from ...api.objects import Object, mapping, text
from ...api.workloads import SCALABLE_KINDS, WORKLOADS, api_group
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.autoscalers import autoscalers
from ..support.messages import did_you_mean, not_found, similar_name


def check(context: CheckContext) -> Diagnostics:
    for obj, _minimum, _maximum, target in autoscalers(context):
        kind, namespace, name = target
        if error := _scale_error(context, mapping(obj.spec.get("scaleTargetRef"))):
            message = f"the autoscaler never scales: FailedGetScale: {error}"
            version = "v1" if kind == "ReplicationController" else "apps/v1"
            fix = f"set apiVersion: {version}" if kind in SCALABLE_KINDS else "target a Deployment or StatefulSet"
            field = "apiVersion" if kind in SCALABLE_KINDS else "kind"
            yield Diagnostic(obj, DEAD, f"spec.scaleTargetRef.{field}", message, fix)
            continue
        if kind not in SCALABLE_KINDS or target in context.by_key or context.exists(*target):
            continue
        similar, certain = similar_name(name, context.names(kind, namespace)), context.knows_all(kind)
        if similar != name:  # Otherwise the target is malformed, which validation reports.
            message = f"{not_found(*target, certain)}, so the autoscaler has no target{did_you_mean(similar)}"
            fix = "correct spec.scaleTargetRef"
            yield Diagnostic(obj, DEAD, "spec.scaleTargetRef.name", message, fix, note=not certain)


def _scale_error(context: CheckContext, target: Object) -> str:
    """The controller looks up the kind by group, and ignores the version. A group with a dot is a custom one."""
    kind, group = text(target.get("kind")), api_group(target)
    if "." in group or not kind or (not group and context.gates.has("scale targets need a group")):
        return ""  # Validation reports a missing kind or group.
    # The REST mapper also knows each kind in lowercase (client-go restmapper/discovery.go).
    known = next((name for name in WORKLOADS if kind in (name, name.lower())), None)
    if known is None or WORKLOADS[known].groups[0] != group:
        return f'no matches for kind "{kind}" in group "{group}"'
    return "" if known in SCALABLE_KINDS else f"a {known} has no scale subresource"


RULE = Rule("autoscaler-without-target", scope=RELEASE, check=check)
