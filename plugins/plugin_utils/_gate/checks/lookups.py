# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read from a live cluster the ConfigMaps and Secrets that a release requires or updates, and drop their values."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from http import HTTPStatus
from typing import NamedTuple

from ....module_utils._kube.api.documents import Document
from ....module_utils._kube.api.findings import NOTE, Finding, Subject
from ....module_utils._kube.api.names import dns1123_subdomain_errors, resource_of
from ....module_utils._kube.api.objects import Object, items, mappings
from ....module_utils._kube.api.operator_pods import with_operator_pods
from ....module_utils._kube.api.workloads import is_workload, pod_templates
from ....module_utils._kube.lint.framework.creators import Creators, Lookup
from ....module_utils._kube.lint.framework.objects import InputObject, Workload
from ....module_utils._kube.lint.support.configuration import KINDS, PUBLISHED, required_references, without_values
from ....module_utils._kube.results.gate import GATED
from ....module_utils._kube.validation.custom.catalog import Catalog
from ....module_utils._kube_api.access import ClusterAccess
from ....module_utils._kube_api.api_reader import StatusError, api_path
from ....module_utils._kube_api.kube_api import connect
from ..releases.files import DECLARATIONS, kind_of
from ..request.request import Request

Key = tuple[str, str, str]  # kind, namespace, name


class _Release(NamedTuple):
    name: str
    objects: Sequence[InputObject]
    workloads: Sequence[Workload]


class _Use(NamedTuple):
    release: str
    subject: Subject
    field: str


def with_lookups(request: Request, access: ClusterAccess) -> tuple[Request, list[Finding]]:
    """Return the request with the answers, and one note for all objects that the user may not read."""
    releases = list(_releases(request))
    objects = [obj for release in releases for obj in release.objects]
    uses = _uses(releases)
    # An apply need not read its own objects: its dry run rejects the change of an immutable one.
    updates = _updates(releases) if request.options.state == GATED else {}
    stored = _read(request, access, dict.fromkeys([*uses, *updates]))
    creators, writers = Creators(objects), list(map(_writers, releases))
    lookups = {key: Lookup(value) for key, value in stored.items()}
    for key in uses.keys() & stored.keys():
        lookups[key] = Lookup(stored[key], _creator(request, writers, creators, key))
    needed = {**{key: use for key, use in updates.items() if use.field}, **uses}
    unread = {key: use for key, use in needed.items() if key not in stored}
    return request._replace(lookups=lookups), [_forbidden_finding(unread)] if unread else []


def _read(request: Request, access: ClusterAccess, keys: Iterable[Key]) -> dict[Key, Object | None]:
    """Return the objects without their values, and None for a missing one. Omit those that the user may not read."""
    stored: dict[Key, Object | None] = {}
    forbidden: set[tuple[str, str]] = set()
    with connect(access) as client:
        for kind, namespace, name in keys:
            if (kind, namespace) in forbidden:
                continue
            request.budget.spend()
            try:
                found = client.find(f"{api_path('v1', resource_of(kind), namespace)}/{name}")
            except StatusError as error:
                if error.status != HTTPStatus.FORBIDDEN:
                    raise
                forbidden.add((kind, namespace))
            else:
                stored[kind, namespace, name] = without_values(found, found.get("immutable") is True) if found else None
    return stored


def _updates(releases: Sequence[_Release]) -> dict[Key, _Use]:
    """Return the ConfigMaps and Secrets of the releases. The use of an immutable one has that field."""
    updates = {}
    for release in releases:
        for obj in release.objects:
            key = obj.kind, obj.namespace, obj.name
            if obj.is_built_in and obj.kind in KINDS and not _is_invalid(key):
                updates[key] = _Use(release.name, obj.subject, "immutable" if obj.value.get("immutable") else "")
    return updates


def _releases(request: Request) -> Iterator[_Release]:
    """An object of Flux or Argo CD creates no more than the release that the gate has built from it."""
    loaded, gates, given_paths, default = request.manifests
    catalog = Catalog((), gates)
    inputs: list[tuple[str, str, list[Document]]] = [] if request.builds else [("", default, loaded.documents)]
    for build in request.builds:
        documents = [each for output in build.outputs for each in output.documents]
        documents = [each for each in documents if kind_of(each.value) not in DECLARATIONS]
        inputs.append((build.release.name, build.release.namespace or default, documents))
    for name, namespace, documents in inputs:
        paths = with_operator_pods(given_paths, [each.value for each in documents], namespace)
        objects = [InputObject(document, namespace, catalog) for document in documents]
        owners = (obj for obj in objects if is_workload(obj.value, paths))
        workloads = [Workload(obj, ref, gates) for obj in owners for ref in pod_templates(obj.value, paths, namespace)]
        yield _Release(name, objects, [each for each in workloads if not each.ref.is_derived])


def _uses(releases: Sequence[_Release]) -> dict[Key, _Use]:
    """Return the first use of each object that a pod requires, and that its release lacks."""
    uses: dict[Key, _Use] = {}
    for release in releases:
        own, creators = {obj.identity for obj in release.objects}, Creators(release.objects)
        for workload in release.workloads:
            for reference in required_references(workload):
                key = kind, namespace, name = reference.kind, workload.namespace, reference.name
                is_supplied = ("", *key) in own or name in PUBLISHED or name in creators.names(kind, namespace)
                if not (is_supplied or _is_invalid(key)):
                    uses.setdefault(
                        key, _Use(release.name, workload.owner.subject, f"{reference.path}.{reference.name_field}")
                    )
    return uses


def _is_invalid(key: Key) -> bool:
    """No object has an invalid name, such as a placeholder."""
    return bool(dns1123_subdomain_errors(key[1]) or dns1123_subdomain_errors(key[2]))


def _writers(release: _Release) -> _Release:
    """Return the part of a release that can write other objects."""
    roles = [obj for obj in release.objects if obj.kind in ("ClusterRole", "Role")]
    return _Release(release.name, roles, [workload for workload in release.workloads if workload.is_job])


def _creator(request: Request, releases: Sequence[_Release], creators: Creators, key: Key) -> str:
    """Return what may still create or change an object, or ""."""
    kind, namespace, name = key
    if name in creators.names(kind, namespace):
        return "the operator of another release"
    if resource := creators.possible_creator(kind, namespace, name):
        return str(resource)
    for release in releases:
        for workload in release.workloads:
            # Without an account of its own, a Job has no rights. One that needs the object never starts.
            if workload.namespace == namespace and workload.spec.get("serviceAccountName"):
                needed = ((each.kind, each.name) for each in required_references(workload))
                if (kind, name) not in needed:
                    return str(workload)
        for role in release.objects:
            if (role.kind, role.namespace) in (("ClusterRole", ""), ("Role", namespace)) and _may_create(role, kind):
                return f"a pod with the {role}"
    return next((f"the release {build.release.name}" for build in request.builds if build.failure), "")


def _may_create(role: InputObject, kind: str) -> bool:
    for rule in mappings(role.value.get("rules")):
        resources, verbs = items(rule.get("resources")), items(rule.get("verbs"))
        if (resource_of(kind) in resources or "*" in resources) and ("create" in verbs or "*" in verbs):
            return True
    return False


def _forbidden_finding(unread: dict[Key, _Use]) -> Finding:
    ((kind, namespace, name), use), *others = unread.items()
    which = f"{kind} {namespace}/{name}" + (f" and {len(others)} more exist" if others else " exists")
    resources = " and ".join(sorted({resource_of(key[0]) for key in unread}))
    message = f"not known whether {which}, because you may not get {resources} there"
    return Finding("unknown", NOTE, use.subject, message, field=use.field, release=use.release)
