# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A reference `$(NAME)` that the kubelet leaves as text.

A value sees `envFrom`, the earlier entries of `env` and the variables of Services; `command` and `args` see all
(Kubernetes pkg/kubelet/kubelet_pods.go makeEnvironmentVariables, 1.28 - 1.38).
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Optional

from ...api.edits import edit
from ...api.findings import DEAD
from ...api.objects import fields_at, items, mapping, mappings, text
from ...kubelet.containers import variable_references
from ..framework.context import CheckContext
from ..framework.objects import Object, Workload, indexed
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.messages import did_you_mean, first_and_more, misspelled_name

VARIABLE_NAME = r"[A-Z][A-Z0-9_]+"  # Anything else is more likely a command for a shell.
DEFINE = "define it in env; the kubelet does not know the variables of the image"


def check(context: CheckContext) -> Diagnostics:
    """Charts often give all their workloads the same variables, so each problem is reported once."""
    found: dict[str, dict[object, Diagnostic]] = {}
    for workload in context.workloads:
        for path, container in workload.containers:
            if "$(" in str([container.get(name) for name in ("args", "command", "env")]):
                for each in _check_container(context, workload, path, container):
                    found.setdefault(each.message, {}).setdefault(workload, each)
    for message, diagnostics in found.items():
        first, *others = diagnostics.values()
        also = f"; also in {first_and_more([each.target for each in others])}" if others else ""
        yield first._replace(message=message + also)


def _check_container(context: CheckContext, workload: Workload, path: str, container: Object) -> Diagnostics:
    sources = [_imported(context, workload.namespace, each) for each in mappings(container.get("envFrom"))]
    imported = {name for source in sources for name in source or ()}
    unless = ", unless envFrom defines it" if None in sources else ""
    names = [text(each.get("name")) for _path, each in indexed(container, "env")]
    for field, value, position in _texts(path, container):
        for name in dict.fromkeys(variable_references(value)):
            if name in imported or name in names[:position]:
                continue
            if name in names[position + 1 :]:
                message = f"$({name}) stays as text, because {name} is defined later in env{unless}"
                env = list(items(container.get("env")))
                env.insert(position, env.pop(names.index(name, position + 1)))
                fix = edit(f"move {name} above {names[position]}", f"{path}.env", env)
                yield Diagnostic(workload, DEAD, field, message, fix)
            elif re.fullmatch(VARIABLE_NAME, name) and not unless:
                similar = misspelled_name(name, sorted({*names, *imported} - {name}))
                message = f"$({name}) stays as text, because no earlier entry of env defines it{did_you_mean(similar)}"
                # A webhook may append a variable, which the arguments see, and a program may expand the text itself.
                yield Diagnostic(workload, DEAD, field, message, DEFINE, note=not (similar or name in names))


def _texts(path: str, container: Object) -> Iterator[tuple[str, str, int]]:
    """Yield the field and value of each expanded text, and the number of entries of `env` that it sees."""
    env = indexed(container, "env", path)
    last = {text(each.get("name")): index for index, (_field, each) in enumerate(env)}
    for index, (field, variable) in enumerate(env):
        if last[text(variable.get("name"))] == index:
            yield f"{field}.value", text(variable.get("value")), index
    for field, value in fields_at(container, path, "command[]", "args[]"):
        yield field, text(value), len(env)


def _imported(context: CheckContext, namespace: str, source: Object) -> Optional[set[str]]:
    """Return the variables of an entry of `envFrom`, or None if its object is not in the manifests."""
    kind, field = ("Secret", "secretRef") if "secretRef" in source else ("ConfigMap", "configMapRef")
    obj = context.by_identity.get(("", kind, namespace, text(mapping(source.get(field)).get("name"))))
    keys = [key for name in ("data", "stringData") for key in mapping(obj.value.get(name))] if obj else []
    return {f"{text(source.get('prefix'))}{key}" for key in keys} or None


RULE = Rule("variable-not-expanded", scope=RELEASE, check=check)
