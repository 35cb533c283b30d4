# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A misspelled or misplaced field."""

from __future__ import annotations

from difflib import get_close_matches

from ...api.findings import DEAD
from ...validation.schema.check import fields_of, type_at, unknown_fields
from ..framework.context import BUILT_IN_GROUPS, CheckContext
from ..framework.objects import InputObject, Object
from ..framework.rule import OBJECT, TRAP, Diagnostic, Diagnostics, Rule
from ..support.messages import did_you_mean


def check(context: CheckContext) -> Diagnostics:
    for obj in context.decoded_objects:
        if obj.group in BUILT_IN_GROUPS and context.schemas.of(obj.value, obj.kind)[1]:
            yield from _check_fields(obj, obj.value, obj.kind, "")
    for workload in context.decoded_workloads:
        if workload.owner.group not in BUILT_IN_GROUPS:
            yield from _check_fields(workload.owner, workload.spec, "PodSpec", workload.field(""))


def _check_fields(obj: InputObject, value: Object, schema: str, prefix: str) -> Diagnostics:
    for path in unknown_fields(value, schema):
        parent, _dot, name = path.rpartition(".")
        parent_type = type_at(schema, parent)
        similar = get_close_matches(name, fields_of(parent_type), n=1, cutoff=0.75) if parent_type else []
        message = f"the API server drops this field, and kubectl rejects the object{did_you_mean(''.join(similar))}"
        yield Diagnostic(obj, DEAD, prefix + path, message, value=name)


RULE = Rule("unknown-field", scope=OBJECT, check=check, group=TRAP)
