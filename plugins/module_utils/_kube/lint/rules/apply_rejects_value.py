# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What only server-side apply rejects: a repeated key in a list, and null in a custom resource.

Source: sigs.k8s.io/structured-merge-diff 6 `typed/validate.go`; the markers `+listMapKey` in k8s.io/api 0.37.
"""

from __future__ import annotations

from collections.abc import Mapping

from ...api.edits import REMOVE, Edit, either
from ...api.findings import BLOCKED
from ...api.objects import Object, mapping
from ...validation.field import go_json
from ..framework.context import CheckContext
from ..framework.objects import Workload, indexed
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule

POD_LISTS = {"hostAliases": ("ip",), "imagePullSecrets": ("name",)}
CONTAINER_LISTS = {"env": ("name",), "ports": ("containerPort", "protocol")}
DEFAULTS = {"name": "", "protocol": "TCP"}


def check(context: CheckContext) -> Diagnostics:
    for workload in context.workloads:
        if workload.owner.is_built_in and context.method_of(workload.owner).server_side:
            yield from _duplicates(context, workload, workload.spec, workload.ref.spec_path, POD_LISTS)
            for path, container in workload.containers:
                yield from _duplicates(context, workload, container, path, CONTAINER_LISTS)
    for obj, result in context.custom_results:
        method = context.method_of(obj)
        if not method.server_side:
            continue
        for path, type_ in result.nulls:
            message = f'{method.tool} fails: Invalid value: "null": {path} in body must be of type {type_}'
            fix = either(Edit("remove the field", {path: REMOVE}), "give it a value")
            yield Diagnostic(obj, BLOCKED, path, message, fix)


def _duplicates(
    context: CheckContext, workload: Workload, parent: Object, path: str, lists: Mapping[str, tuple[str, ...]]
) -> Diagnostics:
    for name, keys in lists.items():
        seen = set()
        for field, item in indexed(parent, name, path):
            key = ",".join(f"{each}={go_json(mapping(item).get(each) or DEFAULTS.get(each))}" for each in keys)
            if key in seen:
                message = f"{context.method_of(workload.owner).tool} fails: duplicate entries for key [{key}]"
                yield Diagnostic(workload, BLOCKED, field, message, "merge the entries into one")
            seen.add(key)


RULE = Rule("apply-rejects-value", scope=RELEASE, check=check)
