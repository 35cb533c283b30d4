# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An update that is invalid together with a field that stays, because the last manifest has not set it."""

from __future__ import annotations

from ...api.findings import BLOCKED
from ...api.managers import managers_of
from ...api.objects import field_at, mapping, mappings, text
from ..framework.context import CheckContext
from ..framework.objects import InputObject, indexed
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.applying import STRATEGIES, is_applier, keeps_rolling_update

ERRORS = {
    "Deployment": "Forbidden: may not be specified when strategy `type` is 'Recreate'",
    "StatefulSet": "Invalid value: only allowed for updateStrategy 'RollingUpdate'",
}


def check(context: CheckContext) -> Diagnostics:
    yield from _check_strategies(context)
    for obj in context.of_kind("Service", ""):
        yield from _check_ports(context, obj)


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
