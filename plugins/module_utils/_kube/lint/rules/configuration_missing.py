# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A required ConfigMap or Secret that is missing. This is never an error, because another tool may create it."""

from __future__ import annotations

from collections.abc import Iterator

from ...api.findings import BLOCKED, FRAGILE
from ...api.objects import mapping, text
from ..framework.context import CheckContext
from ..framework.objects import Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.configuration import required_references
from ..support.messages import first_and_more, similar_name

# A controller publishes these ConfigMaps in every namespace.
PUBLISHED = ("kube-root-ca.crt", "openshift-service-ca.crt")


def check(context: CheckContext) -> Diagnostics:
    # Without a snapshot, check only the namespaces that the manifests create or configure.
    namespaces = {obj.name for obj in context.of_kind("Namespace")}
    namespaces.update(obj.namespace for kind in ("ConfigMap", "Secret") for obj in context.of_kind(kind))
    generated = set(_generated_names(context))
    users: dict[tuple[str, str, str], dict[str, tuple[Workload, str]]] = {}
    for workload in context.workloads:
        for kind, name, path, name_field, _value, _volume in required_references(workload):
            field = f"{path}.{name_field}"
            users.setdefault((kind, workload.namespace, name), {}).setdefault(str(workload), (workload, field))
    for (kind, namespace, name), workloads in users.items():
        if name in PUBLISHED or (namespace, name) in generated:
            continue
        if (namespace in namespaces or context.is_complete(kind)) and not context.exists(kind, namespace, name):
            (workload, field), *dummy = workloads.values()
            message = f"{kind} {name} is not in the manifests; without it, {first_and_more([*workloads])} cannot start"
            fix = "add the object, correct the name, or set optional: true"
            similar = similar_name(name, context.names(kind, namespace), cutoff=0.75)
            if similar and (kind, namespace, similar) not in users:
                yield Diagnostic(workload, FRAGILE, field, f"{message}; no pod requires {kind} {similar}", fix)
            else:
                yield Diagnostic(workload, BLOCKED, field, message, fix, note=True)


def _generated_names(context: CheckContext) -> Iterator[tuple[str, str]]:
    """Yield the namespace and name of what operators may create, such as the Secret of a Certificate."""
    for obj in context.objects:
        if not obj.is_built_in:
            for name in (obj.name, obj.spec.get("secretName"), mapping(obj.spec.get("target")).get("name")):
                yield obj.namespace, text(name)


RULE = Rule("configuration-missing", scope=RELEASE, check=check)
