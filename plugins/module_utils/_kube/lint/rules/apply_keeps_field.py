# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A field that stays although the manifest omits it, so the update is invalid, or is not the one that was checked.

Source: sigs.k8s.io/structured-merge-diff 6 `merge/update.go`; KEP-555.
"""

from __future__ import annotations

import json
import shlex
from collections.abc import Sequence

from ...api.apply_methods import ADDON, MANIFEST, is_applier
from ...api.findings import BLOCKED, FRAGILE
from ...api.managers import managers_of
from ...api.objects import field_at, mapping, mappings, text
from ...api.placement_fields import ABSENT, PlacementField, placement_fields, removal_patch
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
        if context.snapshot and workload.owner.is_built_in and not workload.ref.is_pod:
            yield from _check_template(context, workload)


def _check_template(context: CheckContext, workload: Workload) -> Diagnostics:
    """All predictions are about the manifest's template, so they are wrong if the stored one has more."""
    stored, method, path = context.stored(workload.owner), context.method_of(workload.owner), workload.ref.spec_path
    if method.tool not in TEMPLATE_CERTAINTIES:
        return
    stored_spec, managers = mapping(field_at(stored, path)), managers_of(stored)
    kept: list[PlacementField] = []
    by_manager: dict[str, list[str]] = {}
    for field in placement_fields(stored_spec, workload.spec):
        if field.value_in(workload.spec) is not ABSENT:
            continue
        if others := [owner.name for owner in field.owners(managers, path) if not is_applier(owner, method)]:
            kept.append(field)
            by_manager.setdefault(others[0], []).append(str(field))
    if kept:
        listed = "; ".join(f'{", ".join(fields)}, which "{name}" has set' for name, fields in by_manager.items())
        message = f"the pods would differ from the manifest, because {method.tool} keeps {listed}"
        command = _removal_command(workload, kept, len(list(mappings(stored_spec.get("containers")))))
        fix = f"add {'them' if kept[1:] else 'it'} to the manifest, or first run: {command}"
        yield Diagnostic(workload.owner, TEMPLATE_CERTAINTIES[method.tool], path, message, fix)


def _removal_command(workload: Workload, kept: Sequence[PlacementField], stored_containers: int) -> str:
    """Return one command for all fields, because each patch starts a rollout."""
    target, path = f"{workload.kind.lower()} {workload.name} -n {workload.namespace}", workload.ref.spec_path
    if workload.kind == "Job":  # Its template is immutable.
        return f"kubectl delete {target}"
    old_containers = [field for field in kept if field.steps[-1].name == "containers"]
    names = [container.get("name") for _path, container in workload.indexed("containers")]
    if names and old_containers and len(old_containers) == stored_containers:  # A template needs one, so rename it.
        rename = {"op": "replace", "path": f"/{path.replace('.', '/')}/containers/0/name", "value": names[0]}
        return f"kubectl patch {target} --type=json -p {_argument([rename])}"
    return f"kubectl patch {target} -p {_argument(removal_patch(kept, path))}"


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
