# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A field that the API server accepts and then drops, because its feature gate is off in this version."""

from __future__ import annotations

from collections.abc import Iterator

from ...api.findings import DEAD
from ...api.objects import field_at, text
from ...validation.objects.served_apis import is_built_in
from ...validation.objects.strategies import strategy_of
from ...validation.schema.gated_fields import disabled_fields, dropped_fields
from ..framework.context import CheckContext
from ..framework.objects import InputObject, Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule

EFFECTS = {
    "CrossNamespaceVolumeDataSource": ", together with the data source, so the volume starts empty",
    "ImageVolume": ", together with the volume and its mounts",
    "SidecarContainers": ", so this is an ordinary init container: the other containers start only after it ends",
    "UserNamespacesSupport": ", so the pod runs without a user namespace",
}


def check(context: CheckContext) -> Diagnostics:
    for obj, field, gate in _dropped(context):
        if field_at(context.stored(obj), field) is None:  # A stored object that uses the field keeps it.
            message = f"Kubernetes {context.gates.version} drops this field{EFFECTS.get(gate, '')}"
            fix = f"use a cluster with the feature gate {gate}; if yours has it, add it to the option feature_gates"
            yield Diagnostic(obj, DEAD, field, message, fix)


def _dropped(context: CheckContext) -> Iterator[tuple[InputObject, str, str]]:
    disabled = disabled_fields(context.gates)
    for obj in context.objects:
        if (strategy := strategy_of(obj.value)) and is_built_in(
            text(obj.value.get("apiVersion")), obj.kind, context.gates
        ):
            yield from ((obj, *each) for each in dropped_fields(obj.value, strategy.schema, disabled))
    for workload in context.workloads:
        obj = workload.owner
        value, schema, path = (
            (obj.value, obj.kind, "") if obj.is_built_in else (workload.spec, "PodSpec", workload.ref.spec_path)
        )
        yield from ((obj, *each) for each in dropped_fields(value, schema, disabled, path))
        yield from ((obj, *each) for each in _restart_policies(context, workload))


def _restart_policies(context: CheckContext, workload: Workload) -> Iterator[tuple[str, str]]:
    """Before 1.34, the restart policy of an ordinary container is invalid."""
    gates = context.gates
    lists = [] if gates.enabled("SidecarContainers") else [("initContainers", "SidecarContainers")]
    if gates.exists("ContainerRestartRules") and not gates.enabled("ContainerRestartRules"):
        lists.append(("containers", "ContainerRestartRules"))
    for name, gate in lists:
        yield from (
            (f"{path}.restartPolicy", gate) for path, each in workload.indexed(name) if each.get("restartPolicy")
        )


RULE = Rule("field-dropped", scope=RELEASE, check=check)
