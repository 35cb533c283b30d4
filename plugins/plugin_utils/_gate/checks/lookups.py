# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask a live cluster whether it has the ConfigMaps and Secrets that pods require, and that their release lacks."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from http import HTTPStatus
from typing import NamedTuple

from ....module_utils._kube.api.documents import Document
from ....module_utils._kube.api.findings import NOTE, Finding
from ....module_utils._kube.api.names import dns1123_subdomain_errors, resource_of
from ....module_utils._kube.api.objects import items, mappings
from ....module_utils._kube.api.operator_pods import with_operator_pods
from ....module_utils._kube.api.workloads import is_workload, pod_templates
from ....module_utils._kube.lint.framework.creators import Creators, Lookup
from ....module_utils._kube.lint.framework.objects import InputObject, Workload
from ....module_utils._kube.lint.support.configuration import PUBLISHED, required_references
from ....module_utils._kube.validation.custom.catalog import Catalog
from ....module_utils._kube_api.access import ClusterAccess
from ....module_utils._kube_api.api_reader import StatusError, api_path
from ....module_utils._kube_api.kube_api import connect
from ..releases.files import DECLARATIONS, kind_of
from ..request.request import Request

# Even the metadata is dropped at once, because an annotation can have the data of a Secret.
_METADATA = "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1"
Key = tuple[str, str, str]  # kind, namespace, name


class _Release(NamedTuple):
    name: str
    objects: Sequence[InputObject]
    workloads: Sequence[Workload]


class _Use(NamedTuple):
    release: str
    workload: Workload
    field: str


def with_lookups(request: Request, access: ClusterAccess) -> tuple[Request, list[Finding]]:
    """Return the request with the answers, and one note for all objects that the user may not read."""
    releases = list(_releases(request))
    uses = _uses(releases)
    exists: dict[Key, bool] = {}
    forbidden: set[tuple[str, str]] = set()
    with connect(access) as client:
        for kind, namespace, name in uses:
            if (kind, namespace) in forbidden:
                continue
            request.budget.spend()
            path = f"{api_path('v1', resource_of(kind), namespace)}/{name}"
            try:
                exists[kind, namespace, name] = bool(client.find(path, accept=_METADATA))
            except StatusError as error:
                if error.status != HTTPStatus.FORBIDDEN:
                    raise
                forbidden.add((kind, namespace))
    creators = Creators([obj for release in releases for obj in release.objects])
    lookups = {
        key: Lookup(True) if found else Lookup(False, _creator(request, releases, creators, key))
        for key, found in exists.items()
    }
    unread = {key: use for key, use in uses.items() if key not in exists}
    return request._replace(lookups=lookups), [_forbidden_finding(unread)] if unread else []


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
    """Return the first use of each object to look up. No object has an invalid name, such as a placeholder."""
    uses: dict[Key, _Use] = {}
    for release in releases:
        own, creators = {obj.identity for obj in release.objects}, Creators(release.objects)
        for workload in release.workloads:
            for reference in required_references(workload):
                key = kind, namespace, name = reference.kind, workload.namespace, reference.name
                is_supplied = ("", *key) in own or name in PUBLISHED or name in creators.names(kind, namespace)
                if not (is_supplied or dns1123_subdomain_errors(name) or dns1123_subdomain_errors(namespace)):
                    uses.setdefault(key, _Use(release.name, workload, f"{reference.path}.{reference.name_field}"))
    return uses


def _creator(request: Request, releases: Sequence[_Release], creators: Creators, key: Key) -> str:
    """Return what may still create an object that the cluster lacks, or ""."""
    kind, namespace, name = key
    if name in creators.names(kind, namespace):
        return "the operator of another release"
    if resource := creators.possible_creator(kind, namespace, name):
        return str(resource)
    for release in releases:
        for workload in release.workloads:
            # Without an account of its own, a Job has no rights. One that needs the object never starts.
            if workload.is_job and workload.namespace == namespace and workload.spec.get("serviceAccountName"):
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
    return Finding("unknown", NOTE, use.workload.owner.subject, message, field=use.field, release=use.release)
