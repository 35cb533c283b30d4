# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follow the references between the objects of Flux and Argo CD, across the releases of a repository.

Sources: the API references of Flux 2.9, and Argo CD 3.4, "Projects" and "Multiple Sources for an Application".
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from fnmatch import fnmatchcase
from typing import NamedTuple

from ....module_utils._kube.api.documents import Document
from ....module_utils._kube.api.findings import ERROR, NOTE, WARNING, Finding, Subject
from ....module_utils._kube.api.objects import Object, field_at, items, mapping, mappings, text
from ....module_utils._kube.api.urls import without_credentials
from ....module_utils._kube.api.workloads import api_group
from ....module_utils._kube.scheduling.cluster.snapshot import Snapshot
from ..policy.field import closest
from ..policy.model import NEVER_RECONCILED
from ..releases.declarations.argo_cd import sources_of
from ..releases.files import APPLICATION, HELM_RELEASE, identity, kind_of
from ..releases.model import Build, Chart
from ..releases.repository import Repository

MISSING = "reference-missing"
# For each kind, the fields that name another object, and the kind of that object unless the reference has one.
_REFERENCES = {
    "Alert": {"providerRef": "Provider"},
    "HelmChart": {"sourceRef": ""},
    "HelmRelease": {"chart.spec.sourceRef": "", "chartRef": "", "dependsOn": "HelmRelease", "valuesFrom": ""},
    "ImagePolicy": {"imageRepositoryRef": "ImageRepository"},
    "ImageUpdateAutomation": {"sourceRef": "GitRepository"},
    "Kustomization": {
        "dependsOn": "Kustomization",
        "healthChecks": "",
        "postBuild.substituteFrom": "",
        "sourceRef": "",
    },
}
_FLUX_KINDS = frozenset(
    [*_REFERENCES, "Bucket", "GitRepository", "HelmRepository", "ImageRepository", "OCIRepository", "Provider"]
)
_OFTEN_EXTERNAL = frozenset(["AppProject", "ConfigMap", "Secret"])  # An operator or an administrator creates them.
_KINDS = _FLUX_KINDS | _OFTEN_EXTERNAL
_BUILT_IN = frozenset([("AppProject", "default"), ("GitRepository", "flux-system"), ("OCIRepository", "flux-system")])


class _Object(NamedTuple):
    """A deployed object. Its `namespace` is empty if nothing names one."""

    value: Object
    namespace: str
    environment: str | None  # None if it is only written, or if it is in the cluster


class _Reference(NamedTuple):
    field: str
    kind: str
    namespace: str
    name: str
    value: Object = {}


class References:
    """The objects that the releases deploy, and that the repository or the cluster has."""

    def __init__(self, builds: Sequence[Build], repository: Repository, snapshot: Snapshot) -> None:
        self._objects: dict[str, dict[str, list[_Object]]] = defaultdict(lambda: defaultdict(list))  # by kind and name
        for build in builds:
            for document in build.documents.documents:
                self._add(document.value, _namespace(document.value, build), build.release.environment)
        built = {(kind, name) for kind, by_name in self._objects.items() for name in by_name}
        for document in repository.documents(list(repository.files)).documents:
            if identity(document.value)[::2] not in built:
                self._add(document.value, "", None)
        for value in (value for kind in _KINDS for value in snapshot.of(kind)):
            self._add(value, identity(value)[1], None)

        # A chart rarely has objects of Flux, but any other release that is not built may.
        unknown = [build.release for build in builds if build.failure and not isinstance(build.release.source, Chart)]
        self._has_gaps = {release.environment for release in unknown if release.subject.kind != HELM_RELEASE[1]}
        self._self_managed = {build.release.environment for build in builds if build.release.manages_itself}

    def _add(self, value: Object, namespace: str, environment: str | None) -> None:
        kind, _namespace, name = identity(value)
        if kind in _KINDS:
            self._objects[kind][name].append(_Object(value, namespace, environment))
        elif kind in ("ExternalSecret", "SealedSecret"):
            self._objects["Secret"][text(field_at(value, "spec.target.name")) or name].append(
                _Object({}, namespace, environment)
            )

    def findings(self, build: Build) -> Iterator[Finding]:
        """Yield the findings about the objects of Flux and Argo CD in one release."""
        for document in build.documents.documents:
            if api_group(document.value).endswith(".toolkit.fluxcd.io"):
                yield from self._of_flux(document, build)
            elif kind_of(document.value) == APPLICATION:
                yield from self._of_application(document, build)

    def _of_flux(self, document: Document, build: Build) -> Iterator[Finding]:
        value, environment = document.value, build.release.environment
        subject, spec = _subject(document, build), mapping(value.get("spec"))
        own = _Object(value, _namespace(value, build), environment)
        if kind_of(value) == HELM_RELEASE and "chart" in spec and "chartRef" in spec:
            yield _stop(subject, "spec.chartRef", "Flux accepts either chart or chartRef", "remove one of them")
        for reference in _references(own):
            found = self._resolve(reference, environment)
            if not found:
                yield from self._missing(reference, subject, build)
            elif reference.field.startswith("spec.valuesFrom"):
                yield from _missing_key(reference, found, subject)
            elif reference.field.startswith("spec.dependsOn") and self._leads_to(reference, own):
                message = f"it waits for {reference.name}, which in turn waits for it, so Flux deploys neither"
                yield _stop(subject, reference.field, message, "remove one dependency of the cycle")

    def _resolve(self, reference: _Reference, environment: str) -> list[_Object]:
        """Return the objects that a reference may mean. Those of a self-managed cluster are in no other one."""
        named = self._objects[reference.kind].get(reference.name, [])
        found = [
            other
            for other in named
            if "" in (other.namespace, reference.namespace) or other.namespace == reference.namespace
        ]
        if own := [other for other in found if other.environment == environment]:
            return own
        if environment in self._self_managed:
            return [other for other in found if other.environment not in self._self_managed]
        return found

    def _leads_to(self, start: _Reference, target: _Object) -> bool:
        pending, seen = [start], set()
        while pending:
            for dependency in self._resolve(pending.pop(), target.environment or ""):
                if dependency.value is target.value:
                    return True
                if dependency.environment == target.environment and id(dependency.value) not in seen:
                    seen.add(id(dependency.value))
                    pending += (found for found in _references(dependency) if found.field.startswith("spec.dependsOn"))
        return False

    def _missing(self, reference: _Reference, subject: Subject, build: Build) -> Iterator[Finding]:
        """Yield an error if the reference is misspelled or misplaced. Otherwise another tool may create the object."""
        kind, name, environment = reference.kind, reference.name, build.release.environment
        by_name = self._objects[kind]
        elsewhere = [other.namespace for other in by_name.get(name, ()) if other.namespace != reference.namespace]
        if (kind, name) in _BUILT_IN and (reference.namespace in ("", "flux-system") or kind == "AppProject"):
            return
        is_external = kind in _OFTEN_EXTERNAL
        if elsewhere and not is_external:
            severity, fix = ERROR, f"set namespace: {elsewhere[0]} in the reference, or move the {kind}"
        elif name in by_name:
            severity, fix = NOTE if is_external else WARNING, f"deploy the {kind} here, too"
        elif any(re.fullmatch(rf"{re.escape(name)}-[245-9bcdfghkmt]{{10}}", other) for other in by_name):
            severity, fix = (
                ERROR,
                "kustomize adds a hash to its name; set disableNameSuffixHash, or add a nameReference",
            )
        elif similar := _misspelled(name, list(by_name)):
            severity, fix = WARNING if kind == "Secret" else ERROR, f"did you mean {similar}?"
        else:
            severity, fix = NOTE if is_external else WARNING, f"correct the name, or add the {kind}"
        if severity == ERROR and (environment in self._has_gaps or build.release.guess):
            severity = WARNING
        title = Subject(kind, "", reference.namespace, name).title
        effect = (
            "Argo CD does not sync this Application" if kind == "AppProject" else "Flux does not reconcile this object"
        )
        yield Finding(
            MISSING, severity, subject, f"no release deploys {title}; without it, {effect}", fix, reference.field
        )

    def _of_application(self, document: Document, build: Build) -> Iterator[Finding]:
        subject, spec = _subject(document, build), mapping(document.value.get("spec"))
        destination = mapping(spec.get("destination"))
        if destination.get("name") and destination.get("server"):
            yield _stop(subject, "spec.destination", "Argo CD accepts either name or server", "remove one of them")
        yield from _unknown_sources(spec, subject)
        reference = _Reference("spec.project", "AppProject", "", text(spec.get("project")))
        if not _is_literal(reference.name):
            return
        projects = self._resolve(reference, build.release.environment)
        if not projects:
            yield from self._missing(reference, subject, build)
            return
        refusals = [dict(_refusals(spec, mapping(project.value.get("spec")))) for project in projects]
        is_certain = not build.release.guess and all(project.environment is not None for project in projects)
        for field, what in refusals[0].items():
            if all(field in other for other in refusals):
                message = f"the project {reference.name} does not permit {what}"
                finding = _stop(subject, field, message, "permit it in the AppProject, or use another project")
                # A repository that is scoped to the project is permitted, too, and only its Secret shows that.
                yield (
                    finding
                    if is_certain and field == "spec.destination.namespace"
                    else finding._replace(severity=WARNING)
                )


def _namespace(value: Object, build: Build) -> str:
    is_known = build.release.is_declared and build.release.namespace != "default"
    return identity(value, build.release.namespace if is_known else "")[1]


def _subject(document: Document, build: Build) -> Subject:
    return Subject.from_object(document.value, document.source, build.release.namespace)


def _stop(subject: Subject, field: str, message: str, fix: str) -> Finding:
    return Finding(NEVER_RECONCILED, ERROR, subject, message, fix, field)


def _is_literal(name: str) -> bool:
    return bool(name) and "${" not in name and "{{" not in name


def _references(owner: _Object) -> Iterator[_Reference]:
    """Yield the references of an object of Flux that must exist."""
    spec = mapping(owner.value.get("spec"))
    for path, default_kind in _REFERENCES.get(owner.value["kind"], {}).items():
        if path == "healthChecks" and spec.get("wait"):  # Flux then ignores them.
            continue
        found = field_at(spec, path)
        entries = {f"{path}[{index}]": entry for index, entry in enumerate(items(found))} or {path: found}
        for field, entry in entries.items():
            value = mapping(entry)
            kind, name = text(value.get("kind")) or default_kind, text(value.get("name"))
            namespace = text(value.get("namespace")) or owner.namespace
            is_known = kind in (_FLUX_KINDS if path == "healthChecks" else _KINDS)
            if is_known and _is_literal(name + namespace) and name and not value.get("optional"):
                yield _Reference(f"spec.{field}.name", kind, namespace, name, value)


def _misspelled(name: str, names: Sequence[str]) -> str:
    """Return the name that was probably meant. `db-1` and `db-2`, or `web` and `web-db`, are two objects."""
    similar = closest(name, names, cutoff=0.85)
    is_series = re.sub(r"\d|-\w$", "", similar) == re.sub(r"\d|-\w$", "", name)
    return "" if is_series or abs(len(similar) - len(name)) > 1 else similar


def _missing_key(reference: _Reference, found: Sequence[_Object], subject: Subject) -> Iterator[Finding]:
    key = text(reference.value.get("valuesKey")) or "values.yaml"
    if reference.kind != "ConfigMap" or any(other.environment is None for other in found):
        return
    if not any(key in mapping(other.value.get("data")) for other in found):
        message = f"the ConfigMap {reference.name} has no key {key}, so Flux does not install the chart"
        yield _stop(subject, reference.field.removesuffix(".name"), message, "set valuesKey to one of its keys")


def _unknown_sources(spec: Object, subject: Subject) -> Iterator[Finding]:
    """Yield an error for each values file such as `$values/prod.yaml` whose source does not exist."""
    sources = sources_of(spec)
    names = {f"${text(source.get('ref'))}" for source in sources.values()}
    for field, source in sources.items():
        for index, file in enumerate(items(field_at(source, "helm.valueFiles"))):
            first = text(file).partition("/")[0]
            if re.fullmatch(r"\$(?!ARGOCD_|KUBE_)[\w-]+", first) and first not in names:
                message = f"no source has ref: {first[1:]}, so Argo CD cannot read this file"
                yield _stop(
                    subject, f"{field}.helm.valueFiles[{index}]", message, "add that source, or correct the name"
                )


def _refusals(spec: Object, project: Object) -> Iterator[tuple[str, str]]:
    """Yield the fields of an Application that no pattern of its project matches. One with `!` matches all others."""

    def is_permitted(name: str, patterns: Sequence[str]) -> bool:
        return not _is_literal(name) or any(
            pattern.startswith("!") or fnmatchcase(name, pattern) for pattern in patterns
        )

    def normalized(url: object) -> str:
        return re.sub(r"^\w+://|\.git/?$|/$", "", text(url).lower())

    namespace = text(field_at(spec, "destination.namespace"))
    if not is_permitted(namespace, [text(entry.get("namespace")) for entry in mappings(project.get("destinations"))]):
        yield "spec.destination.namespace", f"the namespace {namespace}"
    for field, source in sources_of(spec).items():
        if not is_permitted(
            normalized(source.get("repoURL")), list(map(normalized, items(project.get("sourceRepos"))))
        ):
            yield f"{field}.repoURL", f"the repository {without_credentials(text(source.get('repoURL')))}"
