# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A misspelled or misplaced field, or one of a later Kubernetes version."""

from __future__ import annotations

import re
from difflib import get_close_matches

from ...api.apply_methods import CLIENT_SIDE, HELM_3, SERVER_SIDE
from ...api.edits import value_at
from ...api.findings import BLOCKED, DEAD
from ...api.objects import fields_at, mapping, text
from ...validation.custom.gitops_fields import VERSIONS, is_known_name, known_crd
from ...validation.objects.served_apis import is_built_in
from ...validation.objects.strategies import strategy_of
from ...validation.schema.added_fields import ADDED_IN
from ...validation.schema.check import fields_of, type_at, unknown_fields
from ..framework.context import BUILT_IN_GROUPS, CheckContext
from ..framework.objects import InputObject, Object
from ..framework.rule import OBJECT, TRAP, Diagnostic, Diagnostics, Rule
from ..support.messages import did_you_mean

MESSAGE = "the API server drops this field"
FIX = "correct or remove the field"
HANDLERS = frozenset(["exec", "grpc", "httpGet", "sleep", "tcpSocket"])


def check(context: CheckContext) -> Diagnostics:
    for obj in context.decoded_objects:
        if obj.group in BUILT_IN_GROUPS and context.schemas.of(obj.value, obj.kind)[1]:
            yield from _check_fields(context, obj, obj.value, obj.kind, "")
    for obj in context.objects:
        if (strategy := strategy_of(obj.value)) and is_built_in(
            text(obj.value.get("apiVersion")), obj.kind, context.gates
        ):
            type_errors, has_unknown_fields = context.schemas.of(obj.value, strategy.schema)
            if has_unknown_fields and not type_errors:
                yield from _check_fields(context, obj, obj.value, strategy.schema, "")
    custom = list(_check_custom_resources(context))
    yield from custom
    reported = {(each.target, each.field) for each in custom}
    for workload in context.decoded_workloads:
        if workload.owner.group not in BUILT_IN_GROUPS:
            found = _check_fields(context, workload.owner, workload.spec, "PodSpec", workload.field(""))
            yield from (each for each in found if (each.target, each.field) not in reported)


def _check_custom_resources(context: CheckContext) -> Diagnostics:
    for obj, result in context.custom_results:
        for path, known in result.unknown_fields:
            name = path.rpartition(".")[2]
            similar = get_close_matches(name, known, n=1, cutoff=0.75)
            is_from_table = known_crd(obj.value) and not context.catalog.crd_of(obj.value)
            fix = f"{FIX}; if your {obj.kind} has it, supply its CRD with the option crds" if is_from_table else FIX
            if is_from_table and not (similar or is_known_name(name)):
                message = f"{VERSIONS} do not have this field; unless yours is newer, {MESSAGE}"
                yield Diagnostic(obj, DEAD, path, message, fix, value=name)
                continue
            certainty = _certainty(context, obj, path)
            message = _message(context, obj, certainty) + did_you_mean("".join(similar))
            yield Diagnostic(obj, certainty, path, message, fix, value=name)


def _check_fields(context: CheckContext, obj: InputObject, value: Object, schema: str, prefix: str) -> Diagnostics:
    for path in unknown_fields(value, schema, minor=context.gates.version.minor):
        parent, _dot, name = path.rpartition(".")
        while parent and not type_at(schema, parent):  # The name has dots, as that of a label.
            parent = parent.rpartition(".")[0]
        name, parent_type = path.removeprefix(f"{parent}."), type_at(schema, parent)
        similar = get_close_matches(name, fields_of(parent_type), n=1, cutoff=0.75) if parent_type else []
        since = ADDED_IN.get(f"{parent_type}.{name}")
        hint = f"; it is new in Kubernetes 1.{since}" if since else did_you_mean("".join(similar))
        certainty = DEAD if prefix else _certainty(context, obj, path)  # A CRD may add fields to a pod spec.
        place = "" if hint else _right_place(value, schema, parent, name)
        fix = f"move it to {prefix}{place}" if place else FIX
        yield Diagnostic(obj, certainty, prefix + path, _message(context, obj, certainty) + hint, fix, value=name)


def _right_place(value: Object, schema: str, parent: str, name: str) -> str:
    """Return the path of the nearest unset field of that name in an enclosing or a nested object, or "".

    An empty key has probably lost its content, so it comes first. As the `command` of its container, that of a hook
    would replace the program.
    """
    steps = parent.split(".") if parent else []
    enclosing = [".".join(steps[:length]) for length in reversed(range(len(steps)))]
    empty, nested = _nested(value, schema, parent)
    for path in (*empty, *enclosing, *nested):
        struct, field = type_at(schema, path), f"{path}.{name}".lstrip(".")
        if struct and name in fields_of(struct) and value_at(value, field) is None:
            return field
    return _mapping_for(value, schema, parent, name, empty)


def _mapping_for(value: Object, schema: str, parent: str, name: str, empty: list[str]) -> str:
    """Return the path of an entry in the empty mapping with free keys that was last written before it, or ""."""
    written = mapping(value_at(value, parent))
    if name not in written or isinstance(written[name], (dict, list)):
        return ""
    names = list(written)
    before, after = names[: names.index(name)], names[names.index(name) :]  # kustomize sorts the keys.
    for sibling in (*reversed(before), *after):
        start = f"{parent}.{sibling}".lstrip(".")
        for path in reversed(empty):
            holder, _dot, field = path.rpartition(".")
            has_free_keys = fields_of(type_at(schema, holder))[field].startswith("{")
            is_blank = value_at(value, path) is None or [sibling] == before[-1:]  # Charts write `{}` on purpose.
            if f"{path}.".startswith(f"{start}.") and has_free_keys and is_blank:
                return f"{path}[{name}]"
    return ""


def _nested(value: Object, schema: str, parent: str) -> tuple[list[str], list[str]]:
    """Return the empty objects below a path, and all objects, the nearest first. Those that it lacks come last.

    A probe or a hook without a handler counts as one with an empty `exec`.
    """
    queue, empty, present, absent = [parent], [], [], []
    while queue:
        path = queue.pop(0)
        present.append(path)
        struct, written = type_at(schema, path), mapping(value_at(value, path))
        for name in fields_of(struct) if struct else ():
            field, child = f"{path}.{name}".lstrip("."), written.get(name)
            if child:
                queue.append(f"{field}[0]" if isinstance(child, list) else field)
            elif name == "status":
                continue
            elif name in written or (name == "exec" and HANDLERS.isdisjoint(written)):
                queue.append(field)
                empty.append(field)
            elif path == parent:
                absent.append(field)
    return empty, present[1:] + absent


def _message(context: CheckContext, obj: InputObject, certainty: str) -> str:
    """Without server-side apply, only kubectl is known to be strict. For Argo CD, see argoproj/argo-cd#16817."""
    method = context.method_of(obj)
    is_kubectl = method in (CLIENT_SIDE, SERVER_SIDE)
    if certainty == BLOCKED and (is_kubectl or method.server_side):
        return f"{MESSAGE}, and {'kubectl' if is_kubectl else method.tool} rejects the object"
    return MESSAGE


def _certainty(context: CheckContext, obj: InputObject, path: str) -> str:
    """Helm 3 only warns, and client-side apply ignores an unknown field that is null."""
    method = context.method_of(obj)
    is_null = not any(each == path for each, _value in fields_at(obj.value, "", re.sub(r"\[\d+\]", "[]", path)))
    is_plain = path.rpartition(".")[2].isalnum()
    return DEAD if method.tool == HELM_3.tool or (is_null and is_plain and not method.server_side) else BLOCKED


RULE = Rule("unknown-field", scope=OBJECT, check=check, group=TRAP)
