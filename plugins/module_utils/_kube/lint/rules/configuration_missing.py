# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A required ConfigMap or Secret that is missing. This is never an error, because another tool may create it."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from functools import cache, partial

from ...api.findings import BLOCKED, FRAGILE
from ...api.objects import fields_at, mapping, mappings, text
from ...api.operators import custom_kind
from ..framework.context import CheckContext
from ..framework.objects import Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.configuration import (
    DATA_FIELDS,
    KINDS,
    PUBLISHED,
    Reference,
    is_copied,
    required_references,
    used_objects,
)
from ..support.messages import first_and_more, namespace_fix
from ..support.partners import FITS, PROVEN, UNFIT, UNKNOWN, Wanted, named_partner

SERVING_CERTIFICATE = "service.beta.openshift.io/serving-cert-secret-name"
# Unrelated objects have these keys, too: a single word, a certificate, or a file with a generic name.
COMMON_KEY = re.compile(r"[a-zA-Z]+|(ca|tls)\.\w+|(config|credentials|key|settings)\.\w+")


def check(context: CheckContext) -> Diagnostics:
    # Without a snapshot, check only the namespaces that the manifests create or configure.
    namespaces = {obj.name for obj in context.of_kind("Namespace")}
    namespaces.update(obj.namespace for kind in KINDS for obj in context.of_kind(kind))
    generated = {*_generated_names(context), *_named_by_jobs(context)}
    objects = (obj for kind in KINDS for obj in context.of_kind(kind, ""))
    elsewhere = {(obj.kind, obj.name): obj for obj in objects if not is_copied(obj)}
    users: dict[tuple[str, str, str], list[tuple[Workload, Reference]]] = {}
    for workload in context.workloads:
        for reference in required_references(workload):
            users.setdefault((reference.kind, workload.namespace, reference.name), []).append((workload, reference))
    used = cache(partial(used_objects, context))
    for (kind, namespace, name), uses in users.items():
        lookup, is_generated = context.lookups.get((kind, namespace, name)), (namespace, name) in generated
        if name in PUBLISHED or context.exists(kind, namespace, name) or (lookup.stored if lookup else is_generated):
            continue
        other = elsewhere.get((kind, name))
        is_known = lookup or context.is_complete(kind)
        if not (other or is_known or namespace in namespaces or context.names(kind, namespace)):
            continue
        workload, reference = uses[0]
        field = f"{reference.path}.{reference.name_field}"
        workloads = first_and_more([*dict.fromkeys(str(each) for each, _reference in uses)])
        effect = f"without it, {workloads} cannot start"
        message = f"{kind} {name} is " + (
            "neither in the manifests nor in the cluster" if lookup else "not in the manifests"
        )
        fix = "add the object, or correct the name"
        wanted = Wanted(kind, namespace, name, workload.name)
        if is_generated:
            yield Diagnostic(workload, BLOCKED, field, f"{message}; a Job or an operator may create it", fix, note=True)
        elif other:
            message = f"{kind} {name} is in namespace {other.namespace}, not in {namespace}; {effect}"
            fix = namespace_fix(workload.owner, other.namespace) or namespace_fix(other, namespace)
            yield Diagnostic(workload, FRAGILE, field, message, fix or f"add the object to namespace {namespace}")
        elif reason := context.creators.withheld.get((kind, namespace, name)):
            yield Diagnostic(workload, FRAGILE, field, f"{message}, and {reason}; {effect}", fix)
        elif partner := named_partner(context, wanted, used(), partial(_fit, context, uses), other_kinds=KINDS):
            yield Diagnostic(workload, FRAGILE, field, f"{message}{partner.hint}; {effect}", fix)
        elif lookup and lookup.creator:
            yield Diagnostic(workload, BLOCKED, field, f"{message}; {lookup.creator} may create it", fix, note=True)
        elif lookup:
            yield Diagnostic(workload, FRAGILE, field, f"{message}; {effect}", fix)
        else:
            message += f", so the cluster, a hook or an operator must supply it for {workloads}"
            yield Diagnostic(workload, BLOCKED, field, message, fix, note=True)


def _fit(context: CheckContext, uses: Sequence[tuple[Workload, Reference]], name: str) -> str:
    workload, first = uses[0]
    obj = context.by_identity.get(("", first.kind, workload.namespace, name))
    if obj:
        keys = {str(key) for field in DATA_FIELDS for key in mapping(obj.value.get(field))}
    else:
        keys = context.creators.keys.get((workload.namespace, name), (None, None))[1] or set()
    wanted = {key for user, reference in uses for key in _wanted_keys(user, reference)}
    if not keys:
        return UNKNOWN
    if wanted:
        if not wanted <= keys:
            return UNFIT
        return FITS if all(map(COMMON_KEY.fullmatch, wanted)) else PROVEN
    has_files = all("." in key for key in keys)
    if has_files != bool(first.volume):
        return UNFIT if has_files else UNKNOWN
    return UNKNOWN if context.is_mentioned(workload.namespace, name) else FITS


def _wanted_keys(workload: Workload, reference: Reference) -> list[str]:
    keys = [text(key) for _field, key in fields_at(reference.value, "", "key", "items[].key")]
    if keys or not reference.volume or ".projected." in reference.path:
        return keys
    mounts = (mount for _path, each in workload.containers for mount in mappings(each.get("volumeMounts")))
    return [
        text(mount["subPath"]) for mount in mounts if mount.get("name") == reference.volume and mount.get("subPath")
    ]


def _generated_names(context: CheckContext) -> Iterator[tuple[str, str]]:
    """Yield the namespace and name of what unknown operators, and OpenShift for a Service, probably create."""
    for obj in context.objects:
        if name := mapping(obj.metadata.get("annotations")).get(SERVING_CERTIFICATE):
            yield obj.namespace, text(name)
        if not obj.is_built_in and not custom_kind(obj.group, obj.kind):
            for name in (obj.name, obj.spec.get("secretName"), mapping(obj.spec.get("target")).get("name")):
                yield obj.namespace, text(name)


def _named_by_jobs(context: CheckContext) -> Iterator[tuple[str, str]]:
    """Yield the namespace and each word in the settings of a Job, which probably writes an object that it names."""
    for job in (each for each in context.workloads if each.is_job):
        for path, container in job.containers:
            for _field, value in fields_at(container, path, "args[]", "command[]", "env[].value"):
                yield from ((job.namespace, word) for word in re.findall(r"[a-z0-9][a-z0-9.-]*", text(value)))


RULE = Rule("configuration-missing", scope=RELEASE, check=check)
