# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A required ConfigMap or Secret that is missing. This is always a note, because another tool may create it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from ...api.findings import BLOCKED
from ...api.objects import mapping, text
from ..framework.context import CheckContext
from ..framework.objects import Object, Workload, indexed
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.messages import first_and_more

# A controller publishes these ConfigMaps in every namespace.
PUBLISHED = ("kube-root-ca.crt", "openshift-service-ca.crt")
# The fields that refer to an object: its kind, and the subfield with its name.
IN_VOLUME = (("configMap", "ConfigMap", "name"), ("secret", "Secret", "secretName"))
IN_PROJECTION = (("configMap", "ConfigMap", "name"), ("secret", "Secret", "name"))
IN_ENV_FROM = (("configMapRef", "ConfigMap", "name"), ("secretRef", "Secret", "name"))
IN_ENV = (("configMapKeyRef", "ConfigMap", "name"), ("secretKeyRef", "Secret", "name"))


def check(context: CheckContext) -> Diagnostics:
    # Without a snapshot, check only the namespaces that the manifests create or configure.
    namespaces = {obj.name for obj in context.of_kind("Namespace")}
    namespaces.update(obj.namespace for kind in ("ConfigMap", "Secret") for obj in context.of_kind(kind))
    generated = set(_generated_names(context))
    users: dict[tuple[str, str, str], dict[str, tuple[Workload, str]]] = {}
    for workload in context.workloads:
        for kind, name, field in _required_objects(workload):
            if name not in PUBLISHED and (workload.namespace, name) not in generated:
                users.setdefault((kind, workload.namespace, name), {}).setdefault(str(workload), (workload, field))
    for (kind, namespace, name), workloads in users.items():
        if (namespace in namespaces or context.is_complete(kind)) and not context.exists(kind, namespace, name):
            (workload, field), *dummy = workloads.values()
            message = f"{kind} {name} is not in the manifests; without it, {first_and_more([*workloads])} cannot start"
            fix = "add the object, correct the name, or set optional: true"
            yield Diagnostic(workload, BLOCKED, field, message, fix, note=True)


def _required_objects(workload: Workload) -> Iterator[tuple[str, str, str]]:
    for volume_path, volume in workload.indexed("volumes"):
        yield from _references(volume, volume_path, IN_VOLUME)
        for path, source in indexed(volume.get("projected"), "sources", f"{volume_path}.projected"):
            yield from _references(source, path, IN_PROJECTION)
    for container_path, container in workload.containers:
        for path, source in indexed(container, "envFrom", container_path):
            yield from _references(source, path, IN_ENV_FROM)
        for path, variable in indexed(container, "env", container_path):
            if "valueFrom" in variable:
                yield from _references(mapping(variable["valueFrom"]), f"{path}.valueFrom", IN_ENV)


def _references(source: Object, path: str, fields: Iterable[tuple[str, str, str]]) -> Iterator[tuple[str, str, str]]:
    for field, kind, name_field in fields:
        reference = mapping(source.get(field))
        if (name := text(reference.get(name_field))) and reference.get("optional") is not True:
            yield kind, name, f"{path}.{field}.{name_field}"


def _generated_names(context: CheckContext) -> Iterator[tuple[str, str]]:
    """Yield the namespace and name of what operators may create, such as the Secret of a Certificate."""
    for obj in context.objects:
        if obj.group:
            for name in (obj.name, obj.spec.get("secretName"), mapping(obj.spec.get("target")).get("name")):
                yield obj.namespace, text(name)


RULE = Rule("configuration-missing", scope=RELEASE, check=check)
