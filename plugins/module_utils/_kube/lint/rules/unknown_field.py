# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A misspelled or misplaced field, or one of a later Kubernetes version."""

from __future__ import annotations

from difflib import get_close_matches

from ...api.findings import DEAD
from ...api.objects import text
from ...validation.objects.served_apis import is_built_in
from ...validation.objects.strategies import strategy_of
from ...validation.schema.added_fields import ADDED_IN
from ...validation.schema.check import fields_of, type_at, unknown_fields
from ..framework.context import BUILT_IN_GROUPS, CheckContext
from ..framework.objects import InputObject, Object
from ..framework.rule import OBJECT, TRAP, Diagnostic, Diagnostics, Rule
from ..support.messages import did_you_mean

MESSAGE = "the API server drops this field, and kubectl rejects the object"
FIX = "correct or remove the field"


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
    for obj, result in context.custom_results:
        for path, known in result.unknown_fields:
            name = path.rpartition(".")[2]
            similar = get_close_matches(name, known, n=1, cutoff=0.75)
            yield Diagnostic(obj, DEAD, path, MESSAGE + did_you_mean("".join(similar)), FIX, value=name)
    for workload in context.decoded_workloads:
        if workload.owner.group not in BUILT_IN_GROUPS:
            yield from _check_fields(context, workload.owner, workload.spec, "PodSpec", workload.field(""))


def _check_fields(context: CheckContext, obj: InputObject, value: Object, schema: str, prefix: str) -> Diagnostics:
    for path in unknown_fields(value, schema, minor=context.gates.version.minor):
        parent, _dot, name = path.rpartition(".")
        parent_type = type_at(schema, parent)
        similar = get_close_matches(name, fields_of(parent_type), n=1, cutoff=0.75) if parent_type else []
        since = ADDED_IN.get(f"{parent_type}.{name}")
        hint = f"; it is new in Kubernetes 1.{since}" if since else did_you_mean("".join(similar))
        yield Diagnostic(obj, DEAD, prefix + path, MESSAGE + hint, FIX, value=name)


RULE = Rule("unknown-field", scope=OBJECT, check=check, group=TRAP)
