# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A required ConfigMap or Secret that is missing. This is never an error, because another tool may create it."""

from __future__ import annotations

import re
from collections.abc import Iterator

from ...api.findings import BLOCKED, FRAGILE
from ...api.objects import fields_at, mapping, text
from ...api.operators import custom_kind
from ..framework.context import CheckContext
from ..framework.objects import InputObject, Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.configuration import required_references
from ..support.messages import first_and_more, similar_name

# A controller publishes these ConfigMaps in every namespace.
PUBLISHED = ("kube-root-ca.crt", "openshift-service-ca.crt")
# With these annotations, a controller copies the object to other namespaces.
COPIERS = ("kubed.appscode.com/", "reflector.v1.k8s.emberstack.com/", "replicator.v1.mittwald.de/")
SERVING_CERTIFICATE = "service.beta.openshift.io/serving-cert-secret-name"


def check(context: CheckContext) -> Diagnostics:
    # Without a snapshot, check only the namespaces that the manifests create or configure.
    namespaces = {obj.name for obj in context.of_kind("Namespace")}
    namespaces.update(obj.namespace for kind in ("ConfigMap", "Secret") for obj in context.of_kind(kind))
    generated = {*_generated_names(context), *_named_by_jobs(context)}
    objects = (obj for kind in ("ConfigMap", "Secret") for obj in context.of_kind(kind, ""))
    elsewhere = {(obj.kind, obj.name): obj.namespace for obj in objects if not _is_copied(obj)}
    users: dict[tuple[str, str, str], dict[str, tuple[Workload, str]]] = {}
    for workload in context.workloads:
        for kind, name, path, name_field, _value, _volume in required_references(workload):
            field = f"{path}.{name_field}"
            users.setdefault((kind, workload.namespace, name), {}).setdefault(str(workload), (workload, field))
    for (kind, namespace, name), workloads in users.items():
        if name in PUBLISHED or (namespace, name) in generated or context.exists(kind, namespace, name):
            continue
        other = elsewhere.get((kind, name))
        if other or namespace in namespaces or context.names(kind, namespace) or context.is_complete(kind):
            (workload, field), *dummy = workloads.values()
            effect = f"without it, {first_and_more([*workloads])} cannot start"
            message = f"{kind} {name} is not in the manifests"
            fix = "add the object, or correct the name"
            similar = similar_name(name, context.names(kind, namespace), cutoff=0.75)
            if other:
                message = f"{kind} {name} is in namespace {other}, not in {namespace}; {effect}"
                yield Diagnostic(workload, FRAGILE, field, message, f"add the object to namespace {namespace}")
            elif reason := context.creators.withheld.get((kind, namespace, name)):
                yield Diagnostic(workload, FRAGILE, field, f"{message}, and {reason}; {effect}", fix)
            elif similar and (kind, namespace, similar) not in users:
                message += f"; {effect}; no pod requires {kind} {similar}"
                yield Diagnostic(workload, FRAGILE, field, message, fix)
            else:
                message += f", so the cluster, a hook or an operator must supply it for {first_and_more([*workloads])}"
                yield Diagnostic(workload, BLOCKED, field, message, fix, note=True)


def _is_copied(obj: InputObject) -> bool:
    return any(text(name).startswith(COPIERS) for name in mapping(obj.metadata.get("annotations")))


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
