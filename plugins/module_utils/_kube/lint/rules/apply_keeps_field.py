# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A field that stays although the manifest omits it, so the update is invalid, or has more than the manifest.

Source: sigs.k8s.io/structured-merge-diff 6 `merge/update.go`; KEP-555.
"""

from __future__ import annotations

import json
import shlex
from collections.abc import Sequence

from ...api.apply_methods import ADDON, MANIFEST, is_applier
from ...api.findings import BLOCKED, FRAGILE, STYLE
from ...api.managers import UNKNOWN_MANAGER, managers_of
from ...api.objects import field_at, items, mapping, mappings, text
from ...api.placement_fields import Step, is_placement_field, removal_patch
from ...api.stored_object import KeptField
from ..framework.context import CheckContext
from ..framework.objects import InputObject, Workload, indexed
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.applying import STRATEGIES, keeps_rolling_update

ERRORS = {
    "Deployment": "Forbidden: may not be specified when strategy `type` is 'Recreate'",
    "StatefulSet": "Invalid value: only allowed for updateStrategy 'RollingUpdate'",
}
# By tool. An error would stop `site` because of a toleration that someone has added to an add-on by hand.
TEMPLATE_CERTAINTIES = {ADDON.tool: FRAGILE, MANIFEST.tool: BLOCKED}


def check(context: CheckContext) -> Diagnostics:
    yield from _check_strategies(context)
    for obj in context.of_kind("Service", ""):
        yield from _check_ports(context, obj)
    for workload in context.workloads:
        if workload.owner.is_built_in and (kept := context.kept_fields.get(workload.key)):
            yield from _check_workload(context, workload, kept)


def _check_workload(context: CheckContext, workload: Workload, kept: Sequence[KeptField]) -> Diagnostics:
    """The collection's own tools promise the class and the nodes of the manifest. Everything else is a note."""
    tool, path = context.method_of(workload.owner).tool, workload.ref.spec_path
    placing = []
    if tool in TEMPLATE_CERTAINTIES and not workload.ref.is_pod:
        placing = [field for field in kept if (steps := _in_pod_spec(workload, field)) and is_placement_field(steps)]
    if placing:
        message = f"the pods would differ from the manifest, because {tool} keeps {_listed(workload, placing)}"
        yield Diagnostic(workload.owner, TEMPLATE_CERTAINTIES[tool], path, message, _fix(context, workload, placing))
    if others := [field for field in kept if field not in placing]:
        message = f"the result includes what {tool} keeps beside the manifest: {_listed(workload, others)}"
        yield Diagnostic(workload.owner, STYLE, "spec", message, _fix(context, workload, others))


def _in_pod_spec(workload: Workload, field: KeptField) -> Sequence[Step]:
    """Return the path of a field from the pod spec, or nothing if it is outside."""
    above = workload.ref.spec_path.split(".")
    return field.steps[len(above) :] if [step.name for step in field.steps[: len(above)]] == above else ()


def _listed(workload: Workload, kept: Sequence[KeptField]) -> str:
    by_manager: dict[str, list[str]] = {}
    for field in kept:
        by_manager.setdefault(field.manager, []).append(
            ".".join(map(str, _in_pod_spec(workload, field) or field.steps))
        )
    return "; ".join(f"{', '.join(fields)}, which {_origin(name)}" for name, fields in by_manager.items())


def _origin(manager: str) -> str:
    return "the last apply has not set" if manager == UNKNOWN_MANAGER else f'"{manager}" has set'


def _fix(context: CheckContext, workload: Workload, kept: Sequence[KeptField]) -> str:
    return f"add {'them' if kept[1:] else 'it'} to the manifest, or first run: {_removal(context, workload, kept)}"


def _removal(context: CheckContext, workload: Workload, kept: Sequence[KeptField]) -> str:
    """Return one command for all fields, because each patch starts a rollout."""
    target, path = f"{workload.kind.lower()} {workload.name} -n {workload.namespace}", workload.ref.spec_path
    if workload.kind in ("Job", "Pod") and any(_in_pod_spec(workload, field) for field in kept):  # That is immutable.
        return f"kubectl delete {target}"
    old_containers = [field for field in kept if field.steps[-1].name == "containers"]
    stored_containers = items(field_at(context.stored(workload.owner), f"{path}.containers"))
    if old_containers and len(old_containers) == len(stored_containers):  # A template needs one, so rename it.
        name = workload.indexed("containers")[0][1].get("name")
        rename = {"op": "replace", "path": f"/{path.replace('.', '/')}/containers/0/name", "value": name}
        return f"kubectl patch {target} --type=json -p {_argument([rename])}"
    return f"kubectl patch {target} -p {_argument(removal_patch(field.steps for field in kept))}"


def _argument(patch: object) -> str:
    return shlex.quote(json.dumps(patch, separators=(",", ":")))


def _check_ports(context: CheckContext, service: InputObject) -> Diagnostics:
    """Ports are merged by number, so one that was changed by hand stays beside its namesake of the manifest."""
    stored, method = context.stored(service), context.method_of(service)
    managers, ports = managers_of(stored), indexed(service.spec, "ports", "spec")
    for old in mappings(field_at(stored, "spec.ports")):
        owners = [each for each in managers if each.owns_item("spec.ports", old)]
        if not owners or any(is_applier(each, method) for each in owners):
            continue
        if any(port.get("port") == old.get("port") for _path, port in ports):
            continue
        name = text(old.get("name"))
        for path, port in ports:
            if not name or text(port.get("name")) in ("", name):
                error = f'Duplicate value: "{name}"' if name and port.get("name") else "Required value"
                message = f'{error} ({method.tool} keeps port {old.get("port")}, which "{owners[0].name}" has set)'
                fix = f"first remove or change that port: kubectl edit service {service.name} -n {service.namespace}"
                yield Diagnostic(service, BLOCKED, f"{path}.name", message, fix)
                break


def _check_strategies(context: CheckContext) -> Diagnostics:
    for kind, (path, type_) in STRATEGIES.items():
        for obj in context.of_kind(kind, "apps"):
            strategy, method = mapping(field_at(obj.value, path)), context.method_of(obj)
            if strategy.get("type") != type_ or strategy.get("rollingUpdate") is not None:
                continue
            if keeps_rolling_update(context, obj) and (method.server_side or "rollingUpdate" not in strategy):
                message = f"{ERRORS[kind]} ({method.tool} keeps the value that the API server has set as a default)"
                patch = f'{{"spec":{{"{path.partition(".")[2]}":{{"type":"{type_}","rollingUpdate":null}}}}}}'
                fix = f"first run: kubectl patch {kind.lower()} {obj.name} -n {obj.namespace} -p '{patch}'"
                yield Diagnostic(obj, BLOCKED, f"{path}.rollingUpdate", message, fix)


RULE = Rule("apply-keeps-field", scope=RELEASE, check=check)
